/** Starts five members as separate processes, kills one, and shows the others detecting the crash. */
import { fork } from 'node:child_process';
import { setTimeout as sleep } from 'node:timers/promises';
import { join } from './index.ts';
import { settings } from './settings.ts';

const NAMES = ['anna', 'ben', 'cleo', 'dan', 'eva'];
const VICTIM = 'cleo';
const [, program, name] = process.argv;

await (name === undefined ? runDemo() : runMember(name));

/** Joins the cluster, and reports its view of the victim to the parent process. */
async function runMember(name: string): Promise<void> {
  process.on('disconnect', () => process.exit());
  const gossip = await join({ ...settings, name, secret: 'five friends', seeds: ['127.0.0.1:7101', '127.0.0.1:7102'] });
  gossip.on('member', () => process.send!(gossip.members().find((peer) => peer.name === VICTIM)?.state ?? ''));
}

/** Forks this file once per member, and prints their views every second until all have detected the crash. */
async function runDemo(): Promise<void> {
  const beliefs = new Map(NAMES.map((who) => [who, '']));
  const members = NAMES.map((who) => fork(program!, [who]).on('message', (state) => beliefs.set(who, state as string)));
  const print = (...cells: string[]) => console.log(cells.map((cell) => cell.padEnd(9)).join(''));
  console.log(`Each member's view of ${VICTIM}:\n`);
  print('second', ...NAMES);
  for (let second = 1; [...beliefs.values()].some((state) => !['dead', 'killed'].includes(state)); second++) {
    await sleep(1000);
    if (second >= 3 && [...beliefs.values()].every((state) => state === 'alive')) {
      members[NAMES.indexOf(VICTIM)]!.kill('SIGKILL');
      beliefs.set(VICTIM, 'killed');
    }
    print(`${second}`, ...beliefs.values());
  }
  for (const member of members) member.kill();
}
