import { availableParallelism } from 'node:os';
import { Cluster } from '../../cluster/cluster.ts';
import { tellDropping } from '../../cluster/dropping.ts';
import { invitation, invitationInLines } from '../../cluster/invitation.ts';
import { showLive } from '../../cluster/live.ts';
import { HAS_FAILED, type Others } from '../../cluster/look.ts';
import { playScript } from '../../cluster/play-script.ts';
import { Reporter, tellRound, type RoundReport } from '../../cluster/report.ts';
import { CALM_ROUNDS, endsCalm } from '../../cluster/script.ts';
import { Told } from '../../cluster/told.ts';
import { codeFlag } from '../../course/code-folder.ts';
import { hasSolutions } from '../../course/material.ts';
import { ROOT } from '../../course/root.ts';
import type { TraceListener } from '../../host/trace.ts';
import { KNOB_DEFAULTS, nodeKnobs } from '../../sim/knobs.ts';
import { defineScenario } from '../../sim/scenario.ts';
import { displayOf } from '../../terminal/display.ts';
import { printableName } from '../../terminal/printable.ts';
import { ENDINGS, exitCodeOf } from '../../terminal/signal-self.ts';
import { UsageError, type Arguments, type Command } from '../../terminal/usage.ts';
import { FilmMaker } from '../../view/film/film-maker.ts';
import { topicNamed } from '../../view/topics/topics.ts';
import { addressesOf, isHere, tellLostHost } from '../../wire/own-addresses.ts';
import { NODES, OPEN_PORT, ROUND, ROUNDS, settingsOf, type Settings } from '../cluster-settings.ts';

/** Who has not answered after so many milliseconds is in a loop. */
const LONGEST_ANSWER = 60_000;
/** Milliseconds for members to say that they leave. */
const LONGEST_GOODBYE = 2_000;
/** Where nobody answers for so many rounds, something is wrong. */
const LONGEST_JOIN = 8;
const OUT_OF_REACH = 'other machines cannot reach this address: only members on this one can join';
/** On two cores, 60 members kept up with a round a second, and 30 members fell far behind with ten. */
const [MANY_NODES, ROUNDS_A_CORE] = [20, 100];
const HEAVY = 'This machine may need minutes for so many rounds a second: take fewer --nodes, or a longer --round.';
const UNWRITTEN = 'Until you have written that, add --code solutions to run the reference.';
const WHAT_TO_CHECK =
  'Is the address right, and the secret? node rumor doctor --network checks whether this machine may use the network.';
const SILENT = 'does not answer: the machine is too busy, or a loop never ends. node rumor step 8 finds such a loop.';

export const cluster: Command = {
  name: 'cluster',
  summary: 'Run your node of step 08 as processes of this machine that talk over UDP, alone or with those of other machines.',
  usage: '[flags]',
  flags: {
    code: codeFlag,
    with: { type: 'string', value: 'FOLDER:N', help: 'so many of the members, the last ones, run the code of this folder: solutions:4' },
    nodes: { type: 'string', value: 'N', help: `how many members (default ${NODES})` },
    round: { type: 'string', value: 'MS', help: `how long a round takes (default ${ROUND}); the same on all machines` },
    rounds: { type: 'string', value: 'N', help: `without keys: how many rounds (default ${ROUNDS}); 0: until it is ended` },
    seed: { type: 'string', value: 'N', help: 'of the randomness of the members; the network has its own (default 1)' },
    open: { type: 'boolean', help: 'let members of other machines join, and show what to type there' },
    join: { type: 'string', multiple: true, value: 'HOST:PORT', help: 'join the cluster that has a member there; may be given several times; needs --secret' },
    secret: { type: 'string', value: 'WORDS', help: 'what members must know to be heard (default: made up anew)' },
    label: { type: 'string', value: 'NAME', help: 'two clusters with one secret do not hear each other' },
    hex: { type: 'boolean', help: 'secret and label are given in hexadecimal, which no shell changes' },
    host: { type: 'string', value: 'ADDRESS', help: 'where members listen (default 127.0.0.1; with --open or --join 0.0.0.0, which is everywhere)' },
    port: { type: 'string', value: 'N', help: `where member 0 listens (default: any that is free; with --open ${OPEN_PORT})` },
    first: { type: 'string', value: 'ID', help: 'the id of member 0 in the cluster (default 0; with --join drawn by chance, so that machines do not get in the way of each other)' },
    script: { type: 'string', value: 'DEEDS', help: 'play without keys: "kill 3@5; stop 4@8-12; start 3@15; leave 2@6; write 0=a@2; cut 0-3@5-10; loss 0.1@4-8"' },
    plain: { type: 'boolean', help: 'print one line a round, and never repaint' },
    json: { type: 'boolean', help: 'print a JSON object a round, and nothing else' },
  },
  examples: [
    'node rumor cluster',
    'node rumor cluster --nodes 8 --rounds 25 --script "kill 3@5; stop 4@8-12; write 0=a@2" --plain',
    'node rumor cluster --code steps --with solutions:4',
    'node rumor cluster --open',
    'node rumor cluster --join 192.168.1.5:7946 --secret k7f3-9qmx-2wtb',
  ],
  async run(args) {
    const settings = await settingsOf(args);
    const { round, capacity } = settings;
    const live = !args.on('json') && args.text('script') === undefined && displayOf({ plain: args.on('plain') }).animated && displayOf({ plain: false }).keys;
    const scenario = defineScenario({ nodes: capacity, writes: [{ round: 1, node: 0, key: 'rumor', value: 'a', version: 1 }] });
    const maker = new FilmMaker(scenario, topicNamed('beliefs'), 'Cluster');
    const told = new Told();
    if (isHeavy(settings)) process.stderr.write(`${HEAVY}\n`);
    const running = create(settings, maker.listen, told);
    process.on('exit', () => running.close());
    for (const signal of ENDINGS) {
      process.on(signal, () => void end(running, settings, exitCodeOf(signal)).then(process.exit));
    }
    if (live) process.stdout.write(`Starting ${settings.nodes} processes …\n`);
    await running.open();
    if (settings.open && running.members[0]!.addresses.length === 0) {
      running.close();
      throw new UsageError('member 0 listens nowhere, so nobody could join, and nothing is played');
    }
    if (live) {
      const invite = settings.open ? () => inviteOnScreen(running, settings) : undefined;
      await showLive({ cluster: running, maker, round, capacity, told, inLoop: process.env.RUMOR_IN_LOOP === '1', invite, onOthers: (others) => missOthers(others, running, settings, told) });
      process.exit(await end(running, settings, 0));
    }
    return playPlain(running, settings, args, told);
  },
};

/** Prints a line a round. Answers with 0 if at its end the truth is known. */
async function playPlain(running: Cluster, settings: Settings, args: Arguments, told: Told): Promise<number> {
  const { deeds, rounds, round } = settings;
  let invited: string | undefined;
  const invite = (): void => {
    told.sayWhile('reach', isOutOfReach(settings) ? OUT_OF_REACH : undefined);
    const now = settings.open ? inviteTo(running, settings) : undefined;
    if (now === undefined || now === invited) return;
    invited = now;
    (args.on('json') ? process.stderr : process.stdout).write(`others join with: ${now}\n`);
  };
  invite();
  const reporter = new Reporter(running);
  let last: RoundReport | undefined;
  let hasJoined = settings.seeds.length === 0;
  await playScript(running, deeds, rounds, round, async (played) => {
    // Slow is not wrong: only at the end does it matter, and then all are waited for.
    last = await reporter.look(played, played.round === rounds ? LONGEST_ANSWER : 2 * round);
    process.stdout.write(`${args.on('json') ? JSON.stringify(last) : tellRound(last)}\n`);
    hasJoined ||= last.others.known > 0;
    missOthers(last.others, running, settings, told);
    invite();
  });
  const errors = [...(last?.errors ?? []), ...(hasJoined ? [] : [`nobody at ${settings.seeds.join(', ')} answered`])];
  if (!args.on('json')) process.stdout.write(tellEnd(errors, last?.isWriteLost));
  if (!args.on('json') && hasJoined && errors.length > 0 && !errors.some((error) => error.endsWith(HAS_FAILED))) {
    process.stdout.write(`${MAY_BE_RIGHT} ${endsCalm(deeds, rounds) ? MORE_ROUNDS : NOT_CALM}\n`);
  }
  return end(running, settings, errors.length === 0 ? 0 : 1);
}

/** Gossip finds the truth by chance, so no number of rounds is always enough. */
const MAY_BE_RIGHT = 'Your code may be right (node rumor step 8 checks it).';
const NOT_CALM = `Let the run end with at least ${CALM_ROUNDS} rounds in which nothing is cut, lost or changed.`;
const MORE_ROUNDS = 'Try more --rounds: it takes longer when many members are gone, or the machine is busy.';

function tellEnd(errors: readonly string[], isWriteLost = false): string {
  const writes = isWriteLost ? 'but the last write died with all who knew it' : 'and knows every write';
  if (errors.length === 0) return `end: every living member believes the truth, ${writes}.\n`;
  return `end: the truth is not known:\n${errors.map((error) => `  ${printableName(error)}\n`).join('')}`;
}

/** Members that others know of say that they go, so that nobody has to suspect them. */
async function end(running: Cluster, { open, seeds }: Settings, code: number): Promise<number> {
  if (open || seeds.length > 0) await running.leave(LONGEST_GOODBYE);
  running.close();
  return code;
}

function isHeavy({ nodes, round }: Settings): boolean {
  return nodes >= MANY_NODES && (nodes * 1_000) / round > ROUNDS_A_CORE * availableParallelism();
}

function isOutOfReach({ open, host, port }: Settings): boolean {
  return open && addressesOf(host, port).every((address) => isHere(address));
}

/** The screen shows one message at a time, so the warning is part of the invitation. */
function inviteOnScreen(running: Cluster, settings: Settings): string | undefined {
  const lines = inviteTo(running, settings, invitationInLines);
  if (lines === undefined || !isOutOfReach(settings)) return lines;
  return `${lines.split('\n')[0]}\n${OUT_OF_REACH}`;
}

/** Says so where members of other machines should have been heard by now, or no longer can be. */
function missOthers({ known }: Others, { round }: Cluster, { seeds, host }: Settings, told: Told): void {
  told.sayWhile('host', tellLostHost(host));
  if (seeds.length === 0 || known > 0 || round < LONGEST_JOIN) return;
  told.sayOnce('nobody', `nobody at ${seeds.join(', ')} has answered yet. ${WHAT_TO_CHECK}`);
}

/** How to join right now: members get killed, and the machine may move to another network. Undefined if none is up. */
function inviteTo(running: Cluster, { host, secret, label, round }: Settings, tell = invitation): string | undefined {
  const address = running.members.find(({ state }) => state === 'up')?.addresses[0];
  if (address === undefined) return undefined;
  const addresses = addressesOf(host, Number(address.split(':').at(-1)));
  return tell(addresses, secret, label, round === ROUND ? undefined : round);
}

function create({ program, codeOf, nodes, seed, round, host, port, first, secret, label, seeds }: Settings, listener: TraceListener, told: Told): Cluster {
  return new Cluster({
    program,
    codeOf,
    nodes,
    seed,
    round,
    host,
    port,
    first,
    secret,
    label,
    knobs: nodeKnobs({ ...KNOB_DEFAULTS, fanout: 2, k: 3 }),
    listener,
    onFailure: (id, sentence) => {
      if (sentence.includes('TODO step') && hasSolutions(ROOT)) told.sayOnce('unwritten', `${sentence}. ${UNWRITTEN}`);
      else told.say(`member ${id}: ${sentence}`);
    },
    onSilent: (id) => told.sayOnce('silent', `member ${id} ${SILENT}`),
    onDropped: (id, dropping) => {
      const sentence = tellDropping(id, dropping);
      if (sentence !== undefined) told.sayOnce(dropping.why, sentence);
    },
    ...(seeds.length === 0 ? {} : { seeds }),
  });
}
