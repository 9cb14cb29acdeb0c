import { describe, expect, test } from 'vitest';
import { readIncidents } from '../../../src/course/content/incidents.ts';
import { ROOT, rumorHere } from '../support/cli.ts';
import { solutionsWith } from '../support/code-folder.ts';

const incidents = readIncidents(ROOT);

describe.each(incidents)('incident $number', (incident) => {
  test('keeps the answers out of the briefing, and links a source', async () => {
    const briefing = await rumorHere(['incident', String(incident.number)]);
    expect(briefing.stdout).toContain(incident.briefing[0]);
    expect(briefing.stdout).not.toContain(incident.remedies[0]!.title);
    expect(briefing.stdout).not.toMatch(/This (fails|works)|https:|<details|claim|```/);
    expect(briefing.stdout).not.toContain(incident.hints[0]);
    const hint = await rumorHere(['incident', String(incident.number), '--hint', '1']);
    expect(incident.hints.map((text) => hint.stdout.includes(text))).toEqual([true, false]);
    const explanation = await rumorHere(['incident', String(incident.number), '--explain']);
    expect(explanation.stdout).toMatch(/https:[^]*Where our model differs/);
  });
});

const edited = (from: string, to: string) =>
  solutionsWith('07-anti-entropy/anti-entropy.ts', (code) => code.replace(from, to));

test('a pipe gets the evidence, and a right answer gets the remedies, on code without bonus tasks', async () => {
  const run = async (flags: string) =>
    (await rumorHere(['incident', '2', '--code', 'plain', ...flags.split(' ')])).stdout;
  expect(await run('--plain')).toMatch(/node 13: suspects node \d[^]*^ median [^]*suspicions raised.s +[_.]/m);
  expect(await run('--node 4 --answer 2')).toMatch(/does not fit[^]*Stop node 4 at 12 s/);
  expect(await run('--node 13 --answer 2')).toMatch(/That is the cause[^]*c\) Stop node 13 at 12 s +\?/);
});

test('says so and runs the reference when the code avoids the symptom', async () => {
  const keepsTombstones = edited('this.forgetTheOld();', '');
  const { stdout } = await rumorHere(['incident', '3', '--remedy', 'a', '--plain', '--code', keepsTombstones]);
  expect(stdout).toMatch(/^Your code avoids this symptom[^]*This fails[^]*Reference solution[^]*on "active"/);
});

test.each([
  ['1', 5],
  ['3', 11],
])('remedy b of incident 3 erases a healthy node in variant %s', async (variant, node) => {
  const { stdout } = await rumorHere(['incident', '3', '--remedy', 'b', '--variant', variant, '--plain']);
  expect(stdout).toMatch(new RegExp(`Erase node ${node} before[^]*This fails. Node ${node} returns[^]*on "active"`));
});

test('reports code that throws', async () => {
  const { code, stderr } = await rumorHere([
    'incident',
    '3',
    '--code',
    edited('this.round++', 'throw new Error("no")'),
  ]);
  expect([code, stderr]).toEqual([1, expect.stringContaining('Error: no')]);
});

test.each([
  [String(incidents.length + 1), `expected an incident number from 1 to ${incidents.length}`],
  ['--play', `expected an incident number from 1 to ${incidents.length}`],
  ['1 --remedy z', '--remedy z: expected one of a, b, c, d'],
  ['2 --answer 1', '--answer needs --node: the faulty node, or none'],
  ['2 --show packets', '--show packets: expected dashboard, counters, logs or keys'],
  ['2 --why 1', '--why: this incident has no question after its diagnosis'],
  ['6 --question 4 --answer 15kB', '--answer 15kB: expected a number of seconds, such as 2.5'],
  ['2 --question 1', '--question applies only to incident 6'],
  ['1 --play --hint 1', 'use --hint without --play, --remedy and --explain'],
  ['1 --play --explain', 'use --explain without --play and --remedy'],
])('incident %s is refused', async (args, message) => {
  expect(await rumorHere(['incident', ...args.split(' ')])).toEqual({ code: 2, stdout: '', stderr: `${message}\n` });
});
