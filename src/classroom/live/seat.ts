/** The process in which somebody's node is a member of the room. Whatever their code does, it does it here. */
import { loadClusterCode } from '../../cluster/code.ts';
import { lookOn, WATCHDOG } from '../../cluster/watchdog.ts';
import type { StoringNode, World } from '../../gossip/types.ts';
import { brief } from '../../platform/text/brief.ts';
import { SocketError } from '../../wire/udp.ts';
import { fieldsIn } from './badge.ts';
import type { Fault } from './blame.ts';
import { openGuest, type OpenGuest } from './open-guest.ts';
import { beliefsOf, type Birth, type Order, type Said } from './seat-words.ts';
import { openWays, WALL_BY_RELAY } from './transports.ts';
import { serveMember, reportToParent } from '../../cluster/member-process.ts';

/** How much of the processor the code may take before it comes back, in milliseconds; and while it is loaded. */
const [PATIENCE, WHILE_LOADING] = [2_000, 15_000];
const REPORT_EVERY = 1_000;
/** In a room of 60 a member sends three messages a second, and some dozens while others join. */
const MOST_A_SECOND = 200;
/** Whoever joins hands on all that it has heard, and gets feedback for each piece: hundreds at once are in order. */
const FEEDBACK = 0.1;
/** So often, and for so many seconds, the wall is called over UDP before the relay is tried. */
const CALLS = 3;

const setPatience = lookOn(WATCHDOG, WHILE_LOADING);
let guest: OpenGuest | undefined;
let over = false;

const say = reportToParent<Said>;

async function begin({ id, code: file, host, wall, secret, badge }: Birth): Promise<void> {
  const code = await loadClusterCode(file);
  setPatience(PATIENCE);
  const ways = await openWays({ host, port: 0 }, wall, `${id}-${Date.now()}`);
  const run = (node: StoringNode, world: World): ReturnType<typeof code.run> => code.run(node, guarded(world));
  const seeds = [...Array.from({ length: CALLS }, () => `${wall.host}:${wall.port}`), WALL_BY_RELAY];
  guest = openGuest({
    id,
    code: { ...code, run },
    secret,
    ways,
    seeds,
    badge,
    onNotice: (notice) => say({ type: 'notice', notice }),
  });
  setInterval(() => say({ type: 'beliefs', ...beliefsOf(guest!.node) }), REPORT_EVERY);
}

/** The same world. What the code does wrong in it is told, and so is too much of what it does right. */
function guarded(world: World): World {
  let [second, sent] = [0, 0];
  return {
    random: world.random,
    listen: (hear) => world.listen((from, bytes) => attempt(() => hear(from, bytes))),
    after: (milliseconds, then) => world.after(milliseconds, () => attempt(then)),
    send(to, bytes) {
      const now = Math.floor(performance.now() / 1_000);
      if (now !== second) [second, sent] = [now, 0];
      // Nothing of a flood leaves this machine: others would take whoever passes it on for the culprit.
      const { type } = fieldsIn(new TextDecoder().decode(bytes));
      sent += type === 'feedback' ? FEEDBACK : 1;
      if (over || sent > MOST_A_SECOND) return tooMany(String(type));
      world.send(to, bytes);
    },
  };
}

function tooMany(sends: string): void {
  die({ sentence: `it sent more than ${MOST_A_SECOND} messages in a second`, sends });
}

function attempt(run: () => void): void {
  if (over) return;
  try {
    run();
  } catch (error) {
    dieOf(error);
  }
}

function dieOf(error: unknown): void {
  const stacks: string[] = [];
  for (let each = error; each instanceof Error; each = each.cause) stacks.unshift(`${each.message}\n${each.stack}`);
  const message = error instanceof Error ? error.message : `it threw ${brief(error, 300)}`;
  // esbuild names the room's copy of the file. The stack leads to the learner's own.
  const [, what] = /^Transform failed.*\n.*: ERROR: (.+)/.exec(message) ?? [];
  const sentence = what === undefined ? message : `syntax error: ${what}`;
  die(error instanceof SocketError ? { sentence } : { sentence, stack: stacks.join('\n') });
}

function die(fault: Fault): void {
  if (over) return;
  over = true;
  say({ type: 'fault', ...fault }, () => process.exit(1));
}

serveMember<Order>((order) => {
  if ('birth' in order) return void begin(order.birth).catch(dieOf);
  if ('wear' in order) return guest?.wear(order.wear);
  void (guest?.leave() ?? Promise.resolve()).then(() => process.exit(0));
}, dieOf);
