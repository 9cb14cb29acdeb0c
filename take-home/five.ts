/** Five members in one terminal, each a process. One of them is killed. What do the others believe? */
import { fork } from 'node:child_process';
import { setTimeout as sleep } from 'node:timers/promises';
import { join } from './index.ts';

const NAMES = ['anna', 'ben', 'cleo', 'dan', 'eva'];
const VICTIM = 'cleo';
const [, program, name] = process.argv;

await (name === undefined ? watch() : live(name));

/** A member joins, and tells its parent what it believes about the one that will be killed. */
async function live(name: string): Promise<void> {
  process.on('disconnect', () => process.exit());
  const gossip = await join({ name, secret: 'five friends', seeds: ['127.0.0.1:7101', '127.0.0.1:7102'] });
  gossip.on('member', () => process.send!(gossip.members().find((peer) => peer.name === VICTIM)?.state ?? ''));
}

/** Starts this file once for each name, and prints a line a second until all know. */
async function watch(): Promise<void> {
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
