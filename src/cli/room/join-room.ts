import { createInterface } from 'node:readline/promises';
import { transform } from 'esbuild';
import { codeFolder } from '../../course/source/code-folder.ts';
import { solutionIfGiven } from '../../course/content/material.ts';
import { ROOT } from '../../platform/fs/root.ts';
import { STEPS } from '../../course/content/steps.ts';
import { joinWithOwnCode, type RoomConnection } from '../../classroom/live/join-room.ts';
import { joinHosted } from '../../classroom/live/join-hosted.ts';
import { sanitizeName, validateName } from '../../classroom/live/badge.ts';
import { isComplete, whyIgnored, type MixedCode } from '../../classroom/live/mixed-code.ts';
import { FAULT_DURATION_MS, type Notice, type Question } from '../../classroom/live/notice.ts';
import { PORT } from '../../classroom/live/invitation.ts';
import type { PeerCounts } from '../../classroom/live/member-messages.ts';
import { displayOf } from '../../terminal/display.ts';
import { printableName } from '../../terminal/printable.ts';
import { ENDINGS, exitCodeOf } from '../../terminal/signals.ts';
import { UsageError, type Arguments } from '../../terminal/usage.ts';
import { isMistyped } from '../../wire/own-addresses.ts';
import { keysLine, untilQuit } from './until-quit.ts';
import { userName } from '../arguments/user-name.ts';
import { shareProgress, WHAT_IS_SHARED } from './share-progress.ts';

const PLACE = /^([\w.-]{1,253})(?::(\d{1,5}))?$/;
/** Where nobody answers for so many seconds, something is wrong. */
const LONGEST_JOIN = 10;
/** In seconds. An act may cut you off from the wall for a while, and that is no reason to leave. */
const LONGEST_WITHOUT_WALL = FAULT_DURATION_MS / 1_000 + 10;
const HOSTED = "on the instructor's machine, because running your code needs solutions that are not released";
const ALONE = ' If this continues, press q and rejoin with the command on the projector.';

/** Is a member of the room at `where` until its owner leaves. */
export async function joinRoom(where: string, secret: string | undefined, args: Arguments): Promise<number> {
  const [, host, port = String(PORT)] = PLACE.exec(where) ?? [];
  if (host === undefined || isMistyped(host) || Number(port) < 1 || Number(port) > 65_534) {
    throw new UsageError(
      `${where} is not a valid address; use the command on the projector: node rumor room 192.168.1.5 k7f3-9qmx-2wtb`,
    );
  }
  if (secret === undefined) throw new UsageError('missing the secret after the address; copy it from the projector');
  const code = codeFolder(args.text('code') ?? 'steps', STEPS[0]!);
  // If esbuild may not run, it must fail here: later it would look like a fault in their steps.
  await transform('');
  const open = STEPS.find((step) => solutionIfGiven(ROOT, step) === undefined && !isComplete(code, step.number));
  const join = open === undefined ? joinWithOwnCode : joinHosted;
  const name = await nameOf(args);
  if (name === undefined) return 0;
  const projector = { host, port: Number(port) };
  const teller = new Teller();
  const attending = join({
    ...{ name, code, secret },
    host: host.startsWith('127.') ? '127.0.0.1' : '0.0.0.0',
    projector,
    onNotice: (notice) => teller.ask(notice),
    onPeerCounts: (beliefs) => teller.tellBeliefs(beliefs),
    onChanged: (sentence) => teller.say(sentence),
  });
  teller.greet(name, attending);
  for (const why of STEPS.flatMap((step) => whyIgnored(code, step) ?? [])) teller.say(`${why}.`);
  const stopSharing = shareProgress({ name, code, secret, projector, attending, wantsHelp: () => teller.wantsHelp });
  await untilQuit((key) => teller.press(key, attending));
  stopSharing();
  await attending.leave();
  return 0;
}

/** Nothing but a name is asked for. Undefined after Ctrl-C or Ctrl-D. */
async function nameOf(args: Arguments): Promise<string | undefined> {
  const given = args.text('name');
  if (given !== undefined) {
    const why = validateName(given);
    if (why !== undefined) throw new UsageError(`--name: ${why}`);
    return sanitizeName(given);
  }
  const usual = validateName(userName()) === undefined ? userName() : 'anonymous';
  if (!displayOf({ plain: false }).keys) return usual;
  // Node gives the terminal back when it exits, but not when Ctrl+Break kills it.
  const end = (signal: NodeJS.Signals): never => process.exit(exitCodeOf(signal));
  for (const signal of ENDINGS) process.once(signal, end);
  const reader = createInterface({ input: process.stdin, output: process.stdout });
  try {
    for (;;) {
      const typed = (await reader.question(`Your name on the projector (default: ${printableName(usual)}): `)).trim();
      const why = typed === '' ? undefined : validateName(typed);
      if (why === undefined) return typed === '' ? usual : sanitizeName(typed);
      process.stdout.write(`${why}.\n`);
    }
  } catch (error) {
    if ((error as Error).name === 'AbortError') return undefined;
    throw error;
  } finally {
    reader.close();
    for (const signal of ENDINGS) process.off(signal, end);
  }
}

/** Tells the owner of a node what becomes of it. Each line is appended, and none is repeated. */
class Teller {
  #question: Question | undefined;
  #believed = '';
  #silent = 0;
  #hasJoined = false;
  #withoutWall = 0;
  #help = false;

  get wantsHelp(): boolean {
    return this.#help;
  }

  say(sentence: string): void {
    process.stdout.write(`${printableName(sentence)}\n`);
  }

  greet(name: string, { mixed }: RoomConnection): void {
    this.say(`${name}, your node runs ${mixed === undefined ? HOSTED : this.#describe(mixed)}.`);
    for (const line of WHAT_IS_SHARED) this.say(line);
    this.say(keysLine('a b c: guess   h: ask for help   q: leave'));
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

  tellBeliefs({ others, suspect, dead, isWallGone }: PeerCounts): void {
    this.#hasJoined ||= others > 0;
    if (!this.#hasJoined && ++this.#silent === LONGEST_JOIN) {
      this.say(
        'No response yet. Check that the address and secret match the projector and that Caps Lock is off. ' +
          'Run node rumor doctor --network to test network access.',
      );
    }
    const living = others - dead;
    this.#withoutWall = isWallGone && living > 0 ? this.#withoutWall + 1 : 0;
    if (this.#withoutWall === LONGEST_WITHOUT_WALL) this.say(`The instructor's machine is not responding.${ALONE}`);
    const doubts = suspect === 0 ? '' : `, ${suspect} of them suspected`;
    const believed = `Your node sees ${living} live peer${living === 1 ? '' : 's'}${doubts}.`;
    const withoutPeers = this.#hasJoined && isWallGone ? 'The room is not responding. Reconnecting …' : '';
    const now = others < 1 ? withoutPeers : believed + (living === 0 ? ALONE : '');
    if (now !== this.#believed && now !== '') this.say(now);
    this.#believed = now;
  }

  ask({ question }: Notice): void {
    const isKnown = question?.number === this.#question?.number;
    this.#question = question;
    if (question === undefined || isKnown) return;
    this.say(`\n${question.text}\n${question.answers.map((answer, i) => `  ${'abc'[i]}  ${answer}`).join('\n')}`);
  }

  press(key: string, attending: RoomConnection): void {
    const answer = this.#question?.answers['abc'.indexOf(key)];
    if (answer !== undefined) {
      attending.updateBadge({ guess: `${this.#question!.number}${key}` });
      this.say(`Your guess: ${answer}.`);
    } else if (key === 'h') {
      this.#help = !this.#help;
      attending.updateBadge({ help: this.#help });
      this.say(
        this.#help ? 'The projector shows that you need help. Press h again to cancel.' : 'Help request canceled.',
      );
    }
  }
}
