import { availableParallelism } from 'node:os';
import { Cluster } from '../../cluster/cluster.ts';
import { tellDropping, Told } from '../../cluster/notices.ts';
import { invitation, invitationInLines } from '../../cluster/invitation.ts';
import { showLive } from '../../cluster/live.ts';
import type { Others } from '../../cluster/look.ts';
import { playScript } from '../../cluster/play-script.ts';
import { Reporter, tellRound, type RoundReport } from '../../cluster/report.ts';
import { CALM_ROUNDS, endsCalm } from '../../cluster/script.ts';
import { codeFlag } from '../../course/source/code-folder.ts';
import { hasSolutions } from '../../course/content/material.ts';
import { ROOT } from '../../platform/fs/root.ts';
import type { TraceListener } from '../../host/node/trace.ts';
import { KNOB_DEFAULTS, nodeKnobs } from '../../sim/knobs.ts';
import { defineScenario } from '../../sim/scenario.ts';
import { displayOf } from '../../terminal/display.ts';
import { printableName } from '../../platform/text/printable.ts';
import { ENDINGS, exitCodeOf } from '../../terminal/signals.ts';
import type { Command } from '../command.ts';
import type { Arguments } from '../../platform/arguments.ts';
import { UsageError } from '../../platform/refusal.ts';
import { Recorder } from '../../recording/recorder.ts';
import { addressesOf, isHere, tellLostHost } from '../../wire/own-addresses.ts';
import { NODES, OPEN_PORT, ROUND, ROUNDS, settingsOf, type Settings } from '../arguments/cluster-settings.ts';
import { CLUSTER_STEP } from '../../course/content/course-steps.ts';
import { duringActivity } from '../../terminal/activity.ts';
import { phrasesOf, readTuning, type Tuning } from '../../course/claims/tuning.ts';

/** Who has not answered after so many milliseconds is in a loop. */
const LONGEST_ANSWER = 60_000;
/** Milliseconds for members to say that they leave. */
const LONGEST_GOODBYE = 2_000;
/** Where nobody answers for so many rounds, something is wrong. */
const LONGEST_JOIN = 8;
const OUT_OF_REACH = 'other machines cannot reach this address: only local members can join';
/** On two cores, 60 members kept up with a round a second, and 30 members fell far behind with ten. */
const [MANY_NODES, ROUNDS_A_CORE] = [20, 100];
const HEAVY = 'This machine may take minutes at this rate: use fewer --nodes or a longer --round.';
const UNWRITTEN = 'Until you implement it, add --code solutions to run the reference solution.';
const WHAT_TO_CHECK =
  'Check the address and the secret. Run node rumor doctor --network to test network access.';
const SILENT = 'is not responding: the machine is overloaded, or the code has an infinite loop. Run node rumor step 8 to check.';

export const cluster: Command = {
  name: 'cluster',
  summary: 'Run step 08 as real processes that gossip over UDP, on one machine or several.',
  usage: '[flags]',
  // A positional argument is an error here, which the settings report.
  unused: () => [],
  flags: {
    code: codeFlag,
    with: { type: 'string', value: 'FOLDER:N', help: 'run the code in FOLDER on the last N members, for example solutions:4' },
    nodes: { type: 'string', value: 'N', help: `number of members (default ${NODES})` },
    round: { type: 'string', value: 'MS', help: `round duration (default ${ROUND}); must match on all machines` },
    rounds: { type: 'string', value: 'N', help: `rounds to run when not interactive (default ${ROUNDS}); 0 runs until stopped` },
    seed: { type: 'string', value: 'N', help: 'random seed for the members; network timing still varies (default 1)' },
    open: { type: 'boolean', help: 'let other machines join, and print the join command' },
    join: { type: 'string', multiple: true, value: 'HOST:PORT', help: 'join a cluster through this seed node (repeatable); needs --secret' },
    secret: { type: 'string', value: 'SECRET', help: 'shared secret that encrypts and authenticates traffic (default: random)' },
    label: { type: 'string', value: 'NAME', help: 'cluster name; keeps clusters with the same secret separate' },
    hex: { type: 'boolean', help: 'read --secret and --label as hexadecimal, to avoid shell quoting' },
    host: { type: 'string', value: 'ADDRESS', help: 'address to listen on (default 127.0.0.1; with --open or --join, 0.0.0.0 for all interfaces)' },
    port: { type: 'string', value: 'N', help: `port of member 0 (default: any free port; ${OPEN_PORT} with --open)` },
    first: { type: 'string', value: 'ID', help: 'cluster-wide ID of member 0 (default 0; random with --join, to avoid collisions)' },
    script: { type: 'string', value: 'EVENTS', help: 'run scripted events instead of reading keys: "kill 3@5; stop 4@8-12; start 3@15; leave 2@6; write 0=a@2; cut 0-3@5-10; loss 0.1@4-8"' },
    plain: { type: 'boolean', help: 'print one line per round instead of redrawing the screen' },
    json: { type: 'boolean', help: 'print only JSON, one object per round' },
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
    const scenario = defineScenario({ nodes: capacity, writes: [] });
    const maker = new Recorder({ scenario, view: 'beliefs', features: CLUSTER_STEP.features, title: 'Cluster', motion: live ? 'live' : undefined });
    const told = new Told();
    if (isHeavy(settings)) process.stderr.write(`${HEAVY}\n`);
    // Watch mode passes on what the learner has decided.
    const decided = readTuning((process.env.RUMOR_SETTINGS ?? '').split(' '));
    const running = create(settings, decided, maker.listen, told);
    process.on('exit', () => running.close());
    for (const signal of ENDINGS) {
      process.on(signal, () => void end(running, settings, exitCodeOf(signal)).then(process.exit));
    }
    await duringActivity(`Starting ${settings.nodes} processes`, () => running.open());
    if (settings.open && running.members[0]!.addresses.length === 0) {
      running.close();
      throw new UsageError('cannot open the cluster: member 0 is not listening on any address');
    }
    if (live) {
      const invite = settings.open ? () => inviteOnScreen(running, settings) : undefined;
      const origin = { inLoop: process.env.RUMOR_IN_LOOP === '1', decided: phrasesOf(decided) };
      const onOthers = (others: Others): void => missOthers(others, running, settings, told);
      await showLive({ cluster: running, maker, round, capacity, told, ...origin, invite, onOthers });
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
  const errors = [...(last?.errors ?? []), ...(hasJoined ? [] : [`no response from ${settings.seeds.join(', ')}`])];
  if (!args.on('json')) process.stdout.write(tellEnd(errors, last?.isWriteLost));
  if (!args.on('json') && hasJoined && errors.length > 0 && !running.hasFailedMember) {
    process.stdout.write(`${MAY_BE_RIGHT} ${endsCalm(deeds, rounds) ? MORE_ROUNDS : NOT_CALM}\n`);
  }
  return end(running, settings, errors.length === 0 ? 0 : 1);
}

/** Gossip finds the truth by chance, so no number of rounds is always enough. */
const MAY_BE_RIGHT = 'Your code may still be correct (check it with node rumor step 8).';
const NOT_CALM = `End the run with at least ${CALM_ROUNDS} rounds without partitions, loss or other events.`;
const MORE_ROUNDS = 'Try more --rounds: convergence takes longer when many members are down or the machine is busy.';

function tellEnd(errors: readonly string[], isWriteLost = false): string {
  const writes = isWriteLost ? 'but the last write was lost with the members that held it' : 'and every write';
  if (errors.length === 0) return `end: converged; every live member has the correct membership list ${writes}.\n`;
  return `end: the cluster has not converged:\n${errors.map((error) => `  ${printableName(error)}\n`).join('')}`;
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
  told.sayOnce('nobody', `no response from ${seeds.join(', ')} yet. ${WHAT_TO_CHECK}`);
}

/** How to join right now: members get killed, and the machine may move to another network. Undefined if none is up. */
function inviteTo(running: Cluster, { host, secret, label, round }: Settings, tell = invitation): string | undefined {
  const address = running.members.find(({ state }) => state === 'up')?.addresses[0];
  if (address === undefined) return undefined;
  const addresses = addressesOf(host, Number(address.split(':').at(-1)));
  return tell(addresses, secret, label, round === ROUND ? undefined : round);
}

function create(settings: Settings, decided: Partial<Tuning>, listener: TraceListener, told: Told): Cluster {
  const { program, codeOf, nodes, seed, round, host, port, first, secret, label, seeds, deeds } = settings;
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
    knobs: nodeKnobs({ ...KNOB_DEFAULTS, fanout: 2, k: 3, ...decided }),
    isScripted: deeds.length > 0,
    listener,
    onFailure: (id, sentence, failure) => {
      if (failure?.kind === 'todo' && hasSolutions(ROOT)) told.sayOnce('unwritten', `${sentence}. ${UNWRITTEN}`);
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
