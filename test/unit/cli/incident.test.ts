import { describe, expect, test } from 'vitest';
import { readIncidents } from '../../../src/course/content/incidents.ts';
import { ROOT, rumorHere } from '../support/cli.ts';

const incidents = readIncidents(ROOT);

describe.each(incidents)('incident $number', (incident) => {
  test('keeps the answers out of the briefing, and links a source', async () => {
    const briefing = await rumorHere(['incident', String(incident.number)]);
    expect(briefing.stdout).toContain(incident.remedies[2]!.title);
    expect(briefing.stdout).not.toMatch(/This (fails|works)|https:|<details|claim|```/);
    expect(briefing.stdout).not.toContain(incident.hints[0]);
    const hint = await rumorHere(['incident', String(incident.number), '--hint', '1']);
    expect(incident.hints.map((text) => hint.stdout.includes(text))).toEqual([true, false]);
    const explanation = await rumorHere(['incident', String(incident.number), '--explain']);
    expect(explanation.stdout).toMatch(/https:[^]*Where our model differs/);
  });
});

test.each([
  [String(incidents.length + 1), `expected an incident number from 1 to ${incidents.length}`],
  ['--play', `expected an incident number from 1 to ${incidents.length}`],
  ['1 --remedy z', '--remedy z: expected one of a, b, c'],
  ['1 --play --hint 1', 'use --hint without --play, --remedy and --explain'],
  ['1 --play --explain', 'use only one of --play, --remedy and --explain'],
])('incident %s is refused', async (args, message) => {
  expect(await rumorHere(['incident', ...args.split(' ')])).toEqual({ code: 2, stdout: '', stderr: `${message}\n` });
});
