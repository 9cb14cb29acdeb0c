/** Helpers for tests of the take-home library on the virtual network. */
import { createHash } from 'node:crypto';
import { join } from 'node:path';
import { expect } from 'vitest';
import type { VirtualNetwork } from '../bench/virtual-network.ts';
import { SOLUTION_STYLES } from '../../../src/course/content/variants.ts';
import { styledFolder } from '../../../src/course/source/code-folder.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';
import type { Gossip } from '../template/index.ts';

export const SOLUTIONS = ['reference', ...SOLUTION_STYLES] as const;

export function solutionFolder(solution: (typeof SOLUTIONS)[number]): string {
  return solution === 'reference' ? join(ROOT, 'solutions') : styledFolder(ROOT, solution);
}

export const stateOf = (member: Gossip, name: string) => member.members().find((peer) => peer.name === name)?.state;
const noise = (text: string) => createHash('sha256').update(text).digest('base64');
export const missing = (member: Gossip, keys: string[]) => keys.filter((key) => member.get(key) !== noise(key)).length;

export function fill(member: Gossip, count: number): string[] {
  const keys = Array.from({ length: count }, (_, index) => noise(`${index}`));
  for (const key of keys) member.set(key, noise(key));
  return keys;
}

export function expectConnected(members: Gossip[]): void {
  const counts = members.map((member) => member.members().filter(({ state }) => state === 'alive').length);
  expect(counts).toEqual(members.map(() => members.length));
}

export async function idleBytesPerSecond(net: VirtualNetwork, size: number): Promise<number> {
  const before = net.bytes;
  await net.rounds(10);
  return (net.bytes - before) / 10 / size;
}

/** Restarts each member, and checks that it holds every key as soon as its `join` resolves. */
export async function restartInTurn(
  net: VirtualNetwork,
  all: Gossip[],
  keys: string[],
  { seeds, gap }: { seeds: string[]; gap: number },
) {
  for (const [index, member] of all.entries()) {
    await net.finish(member.leave());
    await net.rounds(gap);
    const restarted = await net.join(`n${index}`, { seeds });
    expect([restarted.joinResult, missing(restarted, keys)]).toEqual(['synced', 0]);
    all[index] = restarted;
    await net.rounds(gap);
  }
  await net.rounds(1);
  expectConnected(all);
  expect(net.warnings).toEqual([]);
}
