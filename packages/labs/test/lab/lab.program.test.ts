import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { LabTable } from '../../lab/measure.ts';
import { starterOf } from '../../../../src/course/content/gaps.ts';
import { ROOT, rumorHere } from '../../../../test/unit/support/cli.ts';
import { solutionsWith } from '../../../../test/unit/support/code-folder.ts';

/** On a busy machine the lab says how long it takes. */
const SLOW = /^This takes about .*\n/;

const FILE = '04-rumor-decay/rumor-decay.ts';

test.each(['solutions', 'unusual'])('--code %s agrees with both tables', async (folder) => {
  const { code, stdout, stderr } = await rumorHere(['lab', '--code', folder, '--trials', '3', '--json']);
  expect([code, stderr.replace(SLOW, '')]).toEqual([0, '']);
  const { tables, trials } = JSON.parse(stdout) as { tables: LabTable[]; trials: number };
  expect(trials).toBe(3);
  expect(tables.map(({ number, rows }) => [number, rows.length])).toEqual([[1, 5], [2, 5]]);
  for (const { k, figures } of tables[0]!.rows) {
    expect(Math.abs(figures.m!.deviation!), `m for k ${k}`).toBeLessThan(0.08);
    expect(Math.abs(figures.t_last!.deviation!), `t_last for k ${k}`).toBeLessThan(0.25);
  }
  expect(Math.abs(tables[0]!.rows[0]!.figures.s!.deviation!)).toBeLessThan(0.2);
  expect(tables[0]!.rows[1]!.exponent).toBeCloseTo(1, 0);
  expect(tables[1]!.rows[0]!.figures.t_last).toBeUndefined();
});

test('trials that several processes share have the mean of their seeds', async () => {
  async function trafficOf(seed: number, trials: number) {
    const flags = ['--decay', 'feedback-counter', '--seed', String(seed), '--trials', String(trials), '--json'];
    const { stdout } = await rumorHere(['lab', '--code', 'solutions', ...flags]);
    return (JSON.parse(stdout) as { tables: LabTable[] }).tables[0]!.rows[0]!.figures.m!.measured;
  }
  const [first, rest, all] = [await trafficOf(1, 4), await trafficOf(5, 17), await trafficOf(1, 21)];
  expect(all).toBeCloseTo((4 * first + 17 * rest) / 21, 10);
});

test('an untouched step answers with its own TODO sentence', async () => {
  const solution = readFileSync(join(ROOT, 'solutions', FILE), 'utf8');
  const { code, stdout, stderr } = await rumorHere(['lab', '--code', solutionsWith(FILE, () => starterOf(solution, 4))]);
  expect([code, stdout]).toEqual([1, '']);
  expect(stderr).toMatch(/^step 04, node 0, round 1: TODO step 04: /);
});

test('a variant that the code does not do is told, and not measured', async () => {
  const { code, stdout, stderr } = await rumorHere(['lab', '--code', 'plain', '--trials', '1', '--json']);
  expect([code, stderr.replace(SLOW, '')]).toEqual([0, '']);
  const { tables } = JSON.parse(stdout) as { tables: LabTable[] };
  for (const { figures } of tables[0]!.rows) expect(Math.abs(figures.m!.deviation!)).toBeLessThan(0.1);
  expect(tables.map(({ written, rows }) => [written, rows.length])).toEqual([[true, 5], [false, 0]]);
});

test('a variant without a table is measured when it is asked for', async () => {
  const { stdout } = await rumorHere(['lab', '--code', 'solutions', '--trials', '1', '--decay', 'blind-counter', '--json']);
  expect((JSON.parse(stdout) as { tables: LabTable[] }).tables.map(({ written, rows }) => [written, rows.length])).toEqual([[true, 5]]);
});

test('a rumor that never cools is told so, and not measured for ever', async () => {
  const folder = solutionsWith(FILE, (text) => text.replace('return rumor.unnecessary >= this.setup.k;', 'return false;'));
  const { code, stderr } = await rumorHere(['lab', '--code', folder, '--trials', '1']);
  expect(code).toBe(1);
  expect(stderr).toContain('with feedback-counter, k 1 and seed 1, the rumor is still hot after 300 rounds: it never cools');
});

test('pushes that answer pushes are not taken for an endless loop', async () => {
  const answer = 'this.learn(updates);\n    return push(this.setup, updates);\n    if (this.setup.decay';
  const folder = solutionsWith(FILE, (text) => text.replace('this.learn(updates);\n    if (this.setup.decay', answer));
  const { stderr } = await rumorHere(['lab', '--code', folder, '--trials', '1']);
  expect(stderr).toContain('a node should push once per round');
});

test.each([
  [['--trials', '0'], '--trials 0: expected an integer from 1 to 100000'],
  [['--seed', 'x'], '--seed x: expected an integer from 0'],
  [['--decay', 'slow'], '--decay slow; expected one of feedback-counter'],
  [['--code', 'nowhere'], '--code nowhere: no such folder'],
  [['4'], 'unexpected argument "4"'],
])('%j is refused in one sentence', async (args, sentence) => {
  const { code, stdout, stderr } = await rumorHere(['lab', ...args]);
  expect([code, stdout]).toEqual([2, '']);
  expect(stderr).toContain(sentence);
  expect(stderr.trimEnd()).not.toContain('\n');
});
