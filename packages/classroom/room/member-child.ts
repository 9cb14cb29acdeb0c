/** The child process that runs a learner's node in the room, so that faulty code cannot take down the parent. */
import * as v from 'valibot';
import { loadClusterCode } from '../../../src/cluster/code.ts';
import { startWatchdog, WATCHDOG } from '../../../src/cluster/watchdog.ts';
import type { StoringNode, World } from '../../../src/gossip/types.ts';
import { brief } from '../../../src/platform/text/brief.ts';
import { SocketError } from '../../../src/wire/udp.ts';
import type { Badge } from './badge.ts';
import { floodDetector, type CodeFault } from './blame-step.ts';
import { startParticipant, type RunningParticipant } from './start-participant.ts';
import { countPeers, type MemberConfig, type MemberCommand, type MemberReport } from './member-messages.ts';
import { openTransports, PROJECTOR_RELAY_ADDRESS } from './transports.ts';
import { serveMember, reportToParent } from '../../../src/cluster/member-process.ts';
import { readJson } from '../../../src/platform/schema.ts';

const [HANDLER_CPU_LIMIT_MS, LOAD_CPU_LIMIT_MS] = [2_000, 15_000];
const REPORT_INTERVAL_MS = 1_000;
const NEWS_INTERVAL_MS = 200;
const REJOIN_MS = 8_000;
/** Joining is tried over UDP once per second, this many times, before falling back to the relay. */
const UDP_JOIN_ATTEMPTS = 3;

const setCpuLimit = startWatchdog(WATCHDOG, LOAD_CPU_LIMIT_MS);
let participant: RunningParticipant | undefined;
/** Badge changes that arrived while the learner's code was loading. */
let pendingChanges: Partial<Badge> = {};
let hasFailed = false;

const report = reportToParent<MemberReport>;

async function start({ id, code: file, host, projector, secret, badge, hasOwnPush }: MemberConfig): Promise<void> {
  const code = await loadClusterCode(file);
  setCpuLimit(HANDLER_CPU_LIMIT_MS);
  const transports = await openTransports({ host, port: 0 }, projector, `${id}-${Date.now()}`);
  const run = (node: StoringNode, world: World): ReturnType<typeof code.run> => code.run(node, guarded(world));
  const seeds = [
    ...Array.from({ length: UDP_JOIN_ATTEMPTS }, () => `${projector.host}:${projector.port}`),
    PROJECTOR_RELAY_ADDRESS,
  ];
  participant = startParticipant({
    id,
    code: { ...code, run },
    secret,
    transports,
    seeds,
    badge: { ...badge, ...pendingChanges },
    hasOwnPush,
  });
  // A node that has just restarted has no news yet, which must not clear the learner's screen.
  let reported = '{}';
  setTimeout(() => (reported = ''), REJOIN_MS);
  setInterval(() => {
    const news = participant!.news();
    if (JSON.stringify(news) !== reported) report({ type: 'news', news });
    reported = JSON.stringify(news);
  }, NEWS_INTERVAL_MS);
  setInterval(() => report({ type: 'beliefs', ...countPeers(participant!.node) }), REPORT_INTERVAL_MS);
}

function updateBadge(changes: Partial<Badge>): void {
  if (participant === undefined) pendingChanges = { ...pendingChanges, ...changes };
  else participant.updateBadge(changes);
}

/** Wraps `world` to report exceptions in learner code and to enforce the rate limit. */
function guarded(world: World): World {
  const detectFlood = floodDetector();
  return {
    random: world.random,
    listen: (listener) => world.listen((from, bytes) => attempt(() => listener(from, bytes))),
    after: (milliseconds, callback) => world.after(milliseconds, () => attempt(callback)),
    send(to, bytes) {
      // Stop a flood at its source. Otherwise the peers that forward it would be blamed.
      const flood = detectFlood(
        String(readJson(v.object({ type: v.string() }), new TextDecoder().decode(bytes))?.type),
        performance.now(),
      );
      if (flood !== undefined) fail(flood);
      if (hasFailed) return;
      world.send(to, bytes);
    },
  };
}

function attempt(run: () => void): void {
  if (hasFailed) return;
  try {
    run();
  } catch (error) {
    failWithError(error);
  }
}

function failWithError(error: unknown): void {
  const stacks: string[] = [];
  for (let each = error; each instanceof Error; each = each.cause) stacks.unshift(`${each.message}\n${each.stack}`);
  const message = error instanceof Error ? error.message : `it threw ${brief(error, 300)}`;
  // esbuild names the room's copy of the file. The stack leads to the learner's own.
  const [, syntaxError] = /^Transform failed.*\n.*: ERROR: (.+)/.exec(message) ?? [];
  const sentence = syntaxError === undefined ? message : `syntax error: ${syntaxError}`;
  fail(error instanceof SocketError ? { sentence } : { sentence, stack: stacks.join('\n') });
}

function fail(fault: CodeFault): void {
  if (hasFailed) return;
  hasFailed = true;
  report({ type: 'fault', ...fault }, () => process.exit(1));
}

serveMember<MemberCommand>((command) => {
  if ('config' in command) return void start(command.config).catch(failWithError);
  if ('updateBadge' in command) return updateBadge(command.updateBadge);
  void (participant?.leave() ?? Promise.resolve()).then(() => process.exit(0));
}, failWithError);
