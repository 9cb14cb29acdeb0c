import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { RUN_FLAGS } from '../../../../src/course/scenario/wanted-run.ts';
import { wantedRun } from '../../../../src/course/scenario/command-line.ts';
import { defineScenario } from '../../../../src/sim/scenario.ts';
import { parse } from '../../../../src/terminal/usage.ts';
import { rumorHere } from '../../support/cli.ts';
import { temporaryFolder } from '../../support/code-folder.ts';

const writesOf = (length: number) =>
  Array.from({ length }, (_, i) => ({ round: 1, node: 0, key: `key ${i}`, value: 'a', version: 1 }));

test.each([
  '2 --nodes 1001 --fanout 999',
  '2 --nodes 1100 --proxies 1000',
  '4 --nodes 100000 --fanout 100 --rounds 3',
  '2 --nodes 10000 --fanout 999',
  '5 --nodes 1100 --fanout 1000 --rounds 2',
  '5 --nodes 10000 --probe-order random',
  '7 --nodes 380 --cut 190@1-20',
  '6 --nodes 1500 --cut 750@2-30 --rounds 6',
  '6 --nodes 1500 --loss 0.05',
  '5 --nodes 1000 --loss 1',
  '5 --nodes 520 --cut 260@1-20 --decay blind-counter',
  '5 --nodes 230 --cut 115@1-20 --fanout 20',
])('accepts a run that correct code can handle: %s', (words) => {
  expect(() => wantedRun(parse({ name: 'play', flags: RUN_FLAGS }, words.split(' ')), 'solutions')).not.toThrow();
});

test.each([
  ['a cut', '6 --nodes 1500 --cut 750@2-30'],
  ['heavy loss', '7 --nodes 1000 --loss 0.4'],
  ['late acks', '5 --nodes 1000 --latency 600'],
  ['many crashes', `5 --nodes 2000 ${Array.from({ length: 1000 }, (_, id) => `--kill ${id}@2`).join(' ')}`],
])('a large group with %s is refused before anything is played', (_, words) => {
  const args = parse({ name: 'play', flags: RUN_FLAGS }, words.split(' '));
  expect(() => wantedRun(args, 'solutions')).toThrow('at most 405 nodes');
});

test.each([
  ['4 --nodes 100000 --fanout 100', 'at most 50 with 100000 nodes'],
  ['2 --nodes 200000 --fanout 500 --kill 17@2 --latency 20-1000', 'at most 50 with 200000 nodes'],
  ['2 --nodes 10000 --rounds 100000 --min-rounds 100000', 'at most 2000 with 10000 nodes'],
  ['5 --nodes 1500 --proxies 1400 --loss 0.01', 'at most 999'],
])('%s is refused before anything is played', (words, limit) => {
  expect(() => wantedRun(parse({ name: 'play', flags: RUN_FLAGS }, words.split(' ')), 'solutions')).toThrow(limit);
});

test('many keys alone are no reason to refuse a run', () => {
  expect(defineScenario({ writes: writesOf(2000) }).writes).toHaveLength(2000);
});

test('ten thousand keys among forty nodes are refused before anything is played', () => {
  const file = join(temporaryFolder(), 'keys.json');
  writeFileSync(file, JSON.stringify({ writes: writesOf(10_000) }));
  const args = parse({ name: 'play', flags: RUN_FLAGS }, ['2', '--scenario', file]);
  expect(() => wantedRun(args, 'solutions')).toThrow('at most 7500 with 40 nodes');
  expect(() => wantedRun({ ...args, positionals: ['4'] }, 'solutions')).toThrow('at most 1500 from step 04 on');
});

test.each([5, 10])('ten thousand keys are also refused in a run of %i rounds', (rounds) => {
  const file = join(temporaryFolder(), 'keys.json');
  writeFileSync(file, JSON.stringify({ rounds, writes: writesOf(10_000) }));
  const args = parse({ name: 'play', flags: RUN_FLAGS }, ['4', '--scenario', file]);
  expect(() => wantedRun(args, 'solutions')).toThrow('at most 1500 from step 04 on');
});

function runWithKeys(words: string, keys: number, overRounds = 1) {
  const file = join(temporaryFolder(), 'keys.json');
  const writes = writesOf(keys).map((write, i) => ({ ...write, round: 1 + (i % overRounds) }));
  writeFileSync(file, JSON.stringify({ rounds: overRounds + 19, writes }));
  const args = parse({ name: 'play', flags: RUN_FLAGS }, [...words.split(' '), '--scenario', file]);
  return () => wantedRun(args, 'solutions');
}

test.each([
  ['4 --nodes 200 --fanout 3', 4200, 3],
  ['4 --nodes 5000', 1400, 1],
  ['4 --nodes 20000 --decay blind-counter', 4000, 1],
  ['2 --nodes 20000', 4000, 1],
  ['3 --nodes 2000 --fanout 10', 4000, 40],
  ['4 --fanout 6 --rounds 10', 4000, 1],
])('%s with %i keys over %i rounds reports the key limit', (words, keys, overRounds) => {
  expect(runWithKeys(words, keys, overRounds)).toThrow(/at most \d+ with \d+ nodes and fanout/);
});

test.each([
  ['4 --nodes 40', 4200, 3],
  ['4 --rounds 10', 5000, 1],
  ['4 --nodes 200 --fanout 3', 4200, 100],
  ['4 --nodes 40 --decay blind-counter', 3000, 1],
  ['2 --nodes 10000', 300, 1],
  ['2 --nodes 20000 --kill 0@1', 4000, 1],
])('%s may have %i keys over %i rounds', (words, keys, overRounds) => {
  expect(runWithKeys(words, keys, overRounds)).not.toThrow();
});

test('correct code may send feedback for each of a thousand keys', async () => {
  const file = join(temporaryFolder(), 'keys.json');
  writeFileSync(file, JSON.stringify({ nodes: 2, writes: writesOf(1100) }));
  const played = await rumorHere(['play', '4', '--code', 'solutions', '--scenario', file]);
  expect(played).toMatchObject({ code: 0, stderr: '' });
});

test('step 01 allows full fanout with 1,000 nodes, and reports the limit with 10,000', async () => {
  const words = 'play 1 --fanout 999 --rounds 1 --code solutions --plain --nodes'.split(' ');
  const play = (nodes: number) => rumorHere([...words, String(nodes)]);
  expect((await play(1000)).code).toBe(0);
  expect((await play(10_000)).stderr).toContain('at most 500 with 10000 nodes');
});
