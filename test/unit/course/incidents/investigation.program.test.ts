import { describe, expect, test } from 'vitest';
import { createNode } from '../../../../solutions/07-anti-entropy/anti-entropy.ts';
import { observeRun } from '../../../../src/course/claims/claims.ts';
import { readIncidents } from '../../../../src/course/content/incidents.ts';
import { dashboardOf, formatValue } from '../../../../src/course/incidents/dashboard.ts';
import { investigate, queryFor, type Observe } from '../../../../src/course/incidents/investigation.ts';
import { planRun } from '../../../../src/course/incidents/queries.ts';
import { checkSizing, sizingQuestions } from '../../../../src/course/incidents/sizing.ts';
import { counterTable, keyLines, logLines } from '../../../../src/course/incidents/tables.ts';
import { swapFor } from '../../../../src/course/incidents/variants.ts';
import { loadCode } from '../../../../src/course/source/load-code.ts';
import { ROOT } from '../../support/cli.ts';
import { solutionsWith } from '../../support/code-folder.ts';
import { runForArguments } from '../../../../src/course/scenario/command-line.ts';

const incidents = readIncidents(ROOT);
const observe: Observe = (query) => {
  const run = planRun(query, runForArguments);
  return Promise.resolve({ ...observeRun(run, createNode), scenario: run.scenario });
};
const open = (number: number, variant = 1) => investigate(incidents[number - 1]!, variant, true, observe);

test.each(incidents)('only the right answer solves a variant of incident $number', async ({ number }) => {
  const investigation = await open(number, 2);
  const { culprit, causes } = investigation.attempt.incident.diagnosis!;
  const right = causes.findIndex(({ isRight }) => isRight);
  const other = culprit === 2 ? 3 : 2;
  expect(investigation.attempt.notes).toEqual([]);
  for (const node of culprit === undefined ? [other] : [other, undefined]) {
    const { isRight, paragraphs } = await investigation.diagnose(node, right);
    expect(isRight).toBe(false);
    expect(paragraphs.join()).not.toMatch(new RegExp(`[{}]|undefined|node ${culprit}\\b`, 'i'));
  }
  for (const index of [...causes.keys()].filter((each) => each !== right)) {
    expect((await investigation.diagnose(culprit, index)).paragraphs.join()).not.toMatch(/[{}]|undefined/);
  }
  expect(investigation.stage).toBe('diagnosis');
  await investigation.diagnose(culprit, right);
  const choices = investigation.attempt.incident.followUp?.choices ?? [];
  for (const index of [...choices.keys()].sort((a, b) => Number(choices[a]!.isRight) - Number(choices[b]!.isRight))) {
    expect(investigation.stage).toBe('follow-up');
    expect(investigation.answerFollowUp(index).paragraphs.join()).not.toMatch(/[{}]| - |undefined/);
  }
  expect(investigation.stage).toBe('remedies');
});

test('every node is the culprit in one of the first 24 variants of incident 2', () => {
  const culprits = Array.from({ length: 24 }, (_, index) => swapFor(incidents[1]!, index + 1)?.[1] ?? 13);
  expect(new Set(culprits).size).toBe(24);
});

test.each([1, 2, 3])('the culprit of variant %i of incident 2 raises the most suspicions', async (variant) => {
  const { evidence, attempt } = await open(2, variant);
  const [, first] = counterTable(evidence, { by: 'suspicions', isAscending: false }).rows;
  expect(first![0]).toBe(String(attempt.incident.diagnosis!.culprit));
  expect(logLines(evidence, 'all').join()).not.toMatch(/lost|drop/);
});

test.each([1, 7])('the log, the replies and the scores of variant %i of incident 2 agree', async (variant) => {
  const investigation = await open(2, variant);
  const { evidence, attempt } = investigation;
  const deaths = evidence.log.flatMap(({ text }) => /declares node (\d+) dead/.exec(text)?.[1] ?? []);
  const timesDead = evidence.counters.map((_, node) => deaths.filter((each) => each === String(node)).length);
  expect(timesDead.indexOf(Math.max(...timesDead))).toBe(attempt.incident.diagnosis!.culprit);
  expect(evidence.log.at(-1)!.at).toBeLessThan(61_000);
  const rarer = await investigation.tryRemedy(attempt.incident.remedies[0]!);
  expect(rarer!.figures[0]).toBeLessThan(Number(attempt.symptom.figures[0]));
});

test('incident 3 logs each discarded tombstone, but none for a node that restarts empty', async () => {
  const lines = logLines((await open(3)).evidence, 'overview').filter((each) => each.includes('discards'));
  expect(lines).toHaveLength(14);
  expect(lines.join()).not.toMatch(/node (0|11):/);
});

test('the log and the keys tell the story of the stale address', async () => {
  const { evidence } = await open(4);
  expect(logLines(evidence, 4).join('\n')).toMatch(
    /12.00 s {2}node 4: starts empty\n.*writes address = "new"[^]*stores address = "old".* from node \d/,
  );
  expect(keyLines(evidence)).toEqual(['address = "old" (version 1700000301, writer 4) on 12 of 12 nodes']);
});

test('a remedy acts on the named node, and only a tried one has figures', async () => {
  const investigation = await open(3);
  const erase = investigation.attempt.incident.remedies[2]!;
  expect((await investigation.tryRemedy(erase, 5))!.figures[0]).toBe('active');
  expect((await investigation.tryRemedy(erase, 11))!.figures[0]).toBe('none');
  expect(investigation.comparison().rows.map(([, figure]) => figure)).toEqual(['active', '?', '?', 'none', '?']);
});

test('without the reference, a later variant gives way to the published one', async () => {
  const published: Observe = (query) => (query.swap ? Promise.resolve(undefined) : observe(query, true));
  const { attempt } = await investigate(incidents[3]!, 2, false, published);
  expect([attempt.variant, ...attempt.notes]).toEqual([1, expect.stringContaining('your own step 07')]);
});

describe('the overload', () => {
  const overload = incidents[5]!;
  const runWith = (flags = '') =>
    planRun(
      queryFor(overload, { run: [...overload.run, ...(flags.match(/\S+/g) ?? [])], conditions: [] }),
      runForArguments,
    );

  test('ends by itself if a failed probe starts no rumor', async () => {
    const run = runWith();
    const silent = solutionsWith('05-failure-detection/failure-detection.ts', (code) =>
      code.replace('return this.onSilence(silent);', 'return [];'),
    );
    expect(observeRun(run, await loadCode(silent, run.step)).figures[0]).toBeLessThan(4);
  });

  test('ends by itself if rumors cool without feedback, but not after a pause in the writes', () => {
    expect(observeRun(runWith('--decay blind-counter'), createNode).figures[0]).toBeLessThan(4);
    const paused = runWith('--write-rate 1,5@10,1@26,0@40,1@55');
    expect(observeRun(paused, createNode).figures[0]).toBeGreaterThan(10);
  });

  test('begins below the bound on 48 nodes, where the same writes would fit if no queue filled', () => {
    const trafficWith = (flags: string) =>
      observeRun(runWith(`--rounds 40 --nodes 48 --write-rate 3 ${flags}`), createNode).figures[0];
    expect(trafficWith('')).toBeGreaterThan(10);
    expect(trafficWith('--bandwidth 1000')).toBeLessThan(8);
  });

  test('shows on the dashboard that the same writes cost more, and that membership adds to them', async () => {
    const { evidence, attempt } = await open(6);
    const values = (name: string) =>
      dashboardOf(evidence.metrics).charts.find((chart) => chart.name === name)!.values as number[];
    const [writes, data, membership] = [values('writes'), values('data'), values('membership')];
    expect([writes[8], writes[9], writes[24], writes[25]]).toEqual([1, 5, 5, 1]);
    expect(data.at(-1)).toBeGreaterThan(2 * data[8]!);
    expect(values('hot').at(-1)).toBeGreaterThan(2 * values('hot')[8]!);
    expect([membership[8], membership.at(-1)! > 3]).toEqual([0, true]);
    expect(formatValue(values('traffic').at(-1))).toBe(String(attempt.symptom.figures[0]));
  });

  test('is followed by estimates that are checked', async () => {
    const questions = await sizingQuestions(await open(6));
    const verdicts = async (answers: number[]) => {
      const results = questions.map((each, index) => checkSizing({ ...each, measure: undefined }, answers[index]!));
      return (await Promise.all(results)).map(({ paragraphs }) => /good|low|high/.exec(paragraphs![0]!)![0]);
    };
    expect(await verdicts([4, 4, 1, 15, 6, 4])).toEqual(['good', 'good', 'good', 'good', 'good', 'good']);
    expect(await verdicts([1, 8, 10, 4, 100, 2.5])).toEqual(['low', 'high', 'high', 'low', 'high', 'low']);
    const measured = Number((await questions[5]!.measure!()).rows[1]![2]);
    expect((await checkSizing(questions[5]!, measured)).paragraphs![0]).toContain('good estimate');
    const { paragraphs, table } = await checkSizing(questions[0]!, 4);
    expect(paragraphs![0]).toContain('needs a margin: this run overloads at 4');
    expect(table!.rows.map(([, , dead]) => Number(dead) > 0)).toEqual([false, false, false, true]);
  });
});
