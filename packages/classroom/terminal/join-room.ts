import { transform } from 'esbuild';
import { codeFolder } from '../../../src/course/source/code-folder.ts';
import { solutionIfGiven } from '../../../src/course/content/material.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';
import { FIRST_STEP, indexOfStep, STEPS } from '../../../src/course/content/course-steps.ts';
import { joinWithOwnCode, type RoomConnection } from '../room/join-room.ts';
import { joinHosted } from '../room/join-hosted.ts';
import { sanitizeName, validateName } from '../room/badge.ts';
import { isComplete, whyIgnored, type MixedCode } from '../room/mixed-code.ts';
import { FAULT_DURATION_MS } from '../room/notice.ts';
import { checkCode, describeMismatch } from '../room/admission.ts';
import { parseAddress, parseJoinCode } from '../room/invitation.ts';
import { ticketIn } from '../room/join-client.ts';
import type { PeerCounts } from '../room/member-messages.ts';
import { displayOf } from '../../../src/terminal/display.ts';
import { printableName } from '../../../src/platform/text/printable.ts';
import { ENDINGS, exitCodeOf } from '../../../src/terminal/signals.ts';
import type { Arguments } from '../../../src/platform/arguments.ts';
import { UsageError } from '../../../src/platform/refusal.ts';
import { keysLine, untilQuit } from './until-quit.ts';
import { askName, defaultName } from './prompts.ts';
import { NewsRelay } from './news-relay.ts';
import { lookAt } from '../../../src/learner/progress/written-files.ts';
import { shareProgress, WHAT_IS_SHARED } from './share-progress.ts';

const JOIN_WARNING_SECONDS = 10;
/** Longer than an injected partition, which makes the projector unreachable on purpose. */
const PROJECTOR_WARNING_SECONDS = FAULT_DURATION_MS / 1_000 + 10;
const HOSTED = "on the instructor's machine, because running your code needs solutions that are not released";
const EXAMPLE = 'node rumor room 192.168.1.5 k7f3-9qmx-2wtb';
const REJOIN_ADVICE = ' If this continues, press q and rejoin with the code on the projector.';

/** Joins the room that the command's arguments name, and runs a node until the learner quits. */
export async function joinRoom(args: Arguments): Promise<number> {
  const { address, secret } = await findRoom(args.positionals);
  const projector = parseAddress(address)!;
  const code = codeFolder(args.text('code') ?? 'steps', FIRST_STEP);
  // If esbuild is blocked, fail now. Later it would look like a bug in the learner's steps.
  await transform('');
  const open = STEPS.find((step) => solutionIfGiven(ROOT, step) === undefined && !isComplete(code, step.number));
  const join = open === undefined ? joinWithOwnCode : joinHosted;
  const name = await nameOf(args);
  if (name === undefined) return 0;
  const reporter = new StatusReporter();
  const relay = new NewsRelay(
    (sentence) => reporter.say(sentence),
    (guess) => connection.updateBadge({ guess }),
  );
  const connection: RoomConnection = join({
    ...{ name, code, secret },
    host: projector.host.startsWith('127.') ? '127.0.0.1' : '0.0.0.0',
    projector,
    onNews: (news) => relay.show(news),
    isOwnWork: (step) =>
      lookAt(ROOT, code).some(
        ({ file, isCaughtUp }, index) => index === indexOfStep(step) && file === 'own' && !isCaughtUp,
      ),
    onPeerCounts: (beliefs) => reporter.reportPeers(beliefs, relay.hasNews),
    onChanged: (sentence) => reporter.say(sentence),
  });
  reporter.greet(name, connection);
  for (const why of STEPS.flatMap((step) => whyIgnored(code, step) ?? [])) reporter.say(`${why}.`);
  const sharing = shareProgress({
    name,
    code,
    secret,
    projector,
    attending: connection,
    say: (sentence) => reporter.say(sentence),
  });
  await untilQuit((key) => (key === 'h' ? sharing.toggleHelp() : relay.press(key)));
  sharing.stop();
  await connection.leave();
  return 0;
}

/** The words are usually an address and a secret, but may be any form of the code. */
async function findRoom(words: readonly string[]): Promise<{ address: string; secret: string }> {
  const [first = '', second, third] = words;
  const isPair = parseAddress(first) !== undefined && second !== undefined && third === undefined;
  const given = isPair ? { address: first, secret: second } : undefined;
  // Watch mode has checked its code, and reports it if the room gets another.
  if (given !== undefined && process.connected) return given;
  const typed = words.join(' ');
  const code = parseJoinCode(typed);
  const check = code && (await checkCode(code.addresses, typed));
  if (check?.result === 'accepted') return check;
  if (ticketIn(typed) !== undefined && given === undefined) {
    throw new UsageError(`that link is for a browser; here, use the code on the projector: ${EXAMPLE}`);
  }
  if (check?.result === 'refused')
    throw new UsageError('the second part of the code is wrong; compare it with the slide');
  const mismatch = check && describeMismatch(check);
  if (mismatch !== undefined) throw new UsageError(mismatch);
  // The room may open later.
  if (given !== undefined) return given;
  if (check !== undefined && parseAddress(first) === undefined) {
    throw new UsageError(`cannot check the code at ${check.address}; type only its two parts: ${EXAMPLE}`);
  }
  if (parseAddress(first) === undefined) {
    throw new UsageError(`${first} is not a valid address; use the code on the projector: ${EXAMPLE}`);
  }
  if (second === undefined) throw new UsageError(`missing the secret after the address; the code has both: ${EXAMPLE}`);
  throw new UsageError(`unexpected argument ${JSON.stringify(third)}; room takes an address and a secret`);
}

/** Returns `--name`, or prompts for a name. Undefined after Ctrl-C or Ctrl-D. */
async function nameOf(args: Arguments): Promise<string | undefined> {
  const given = args.text('name');
  if (given !== undefined) {
    const why = validateName(given);
    if (why !== undefined) throw new UsageError(`--name: ${why}`);
    return sanitizeName(given);
  }
  if (!displayOf({ plain: false }).keys) return defaultName();
  // Node restores the terminal on a normal exit, but not when Ctrl+Break kills it.
  const end = (signal: NodeJS.Signals): never => process.exit(exitCodeOf(signal));
  for (const signal of ENDINGS) process.once(signal, end);
  try {
    return await askName();
  } finally {
    for (const signal of ENDINGS) process.off(signal, end);
  }
}

/** Prints a line whenever the status of the learner's node changes. */
class StatusReporter {
  #lastStatus = '';
  #secondsJoining = 0;
  #hasJoined = false;
  #secondsWithoutProjector = 0;

  say(sentence: string): void {
    process.stdout.write(`${printableName(sentence)}\n`);
  }

  greet(name: string, { mixed }: RoomConnection): void {
    this.say(`${name}, your node runs ${mixed === undefined ? HOSTED : this.#describe(mixed)}.`);
    for (const line of WHAT_IS_SHARED) this.say(line);
    this.say(keysLine('1 2 3: vote   h: ask for help   q: leave'));
  }

  #describe({ own, begun }: MixedCode): string {
    const theirs = [
      own.length === 0 ? '' : `your step${own.length > 1 ? 's' : ''} ${own.join(' ')}`,
      begun.length === 0 ? '' : `your partial work on ${begun.join(' ')}`,
    ];
    const some = theirs.filter((each) => each !== '').join(', and ');
    const runs = some === '' ? 'the reference solution' : `${some}; the reference solution fills in the rest`;
    return own.length === STEPS.length ? 'all of your steps' : runs;
  }

  /** During a demonstration, the changing counts would scroll its news away. */
  reportPeers({ others, suspect, dead, isWallGone }: PeerCounts, isDemonstrating: boolean): void {
    this.#hasJoined ||= others > 0;
    if (!this.#hasJoined && ++this.#secondsJoining === JOIN_WARNING_SECONDS) {
      this.say(
        'No response yet. Check that the address and secret match the projector and that Caps Lock is off. ' +
          'Run node rumor doctor --network to test network access.',
      );
    }
    if (isDemonstrating && others > 0) return;
    const living = others - dead;
    this.#secondsWithoutProjector = isWallGone && living > 0 ? this.#secondsWithoutProjector + 1 : 0;
    if (this.#secondsWithoutProjector === PROJECTOR_WARNING_SECONDS)
      this.say(`The instructor's machine is not responding.${REJOIN_ADVICE}`);
    const suspected = suspect === 0 ? '' : `, ${suspect} of them suspected`;
    const summary = `Your node sees ${living} live peer${living === 1 ? '' : 's'}${suspected}.`;
    const withoutPeers = this.#hasJoined && isWallGone ? 'The room is not responding. Reconnecting …' : '';
    const now = others < 1 ? withoutPeers : summary + (living === 0 ? REJOIN_ADVICE : '');
    if (now !== this.#lastStatus && now !== '') this.say(now);
    this.#lastStatus = now;
  }
}
