import { describe, expect, test } from 'vitest';
import { parseCondition, parseReading } from '../../../../src/course/claims/claims.ts';
import { readIncidents, type Incident } from '../../../../src/course/content/incidents.ts';
import { EvidenceCollector } from '../../../../src/course/incidents/evidence.ts';
import { investigate, type Observe } from '../../../../src/course/incidents/investigation.ts';
import { incidentStorage } from '../../../../src/learner/model/record/incident-activity.ts';
import { ROOT } from '../../support/cli.ts';
import { memoryStore } from '../../learner/record/support.ts';
import { checkSizing, sizingQuestions } from '../../../../src/course/incidents/sizing.ts';
import { defineScenario } from '../../../../src/sim/scenario.ts';

const scenario = defineScenario({ nodes: 3, rounds: 1, writes: [] });
const evidence = new EvidenceCollector(scenario).finish();
const choices = [false, true].map((isRight) => ({ text: '', isRight, response: `${isRight}` }));
const RESTART = {
  letter: 'a',
  title: 'Restart the faulty node',
  outcome: ['Node 1 is fine.'],
  run: ['restart'],
  conditions: [parseCondition('flaps = 0')],
};
const INCIDENT: Incident = {
  id: 'flapping',
  number: 2,
  title: 'Flapping',
  briefing: [],
  hints: ['Sort.', 'See node 1.'],
  run: ['symptom'],
  conditions: [parseCondition('flaps = 5..')],
  comparison: [{ label: 'Flaps', reading: parseReading('flaps') }],
  costs: [],
  diagnosis: {
    culprit: 1,
    candidates: [1, 2],
    againstNode: 'Not node {node}.',
    againstNone: 'One is.',
    causes: choices,
  },
  followUp: { question: 'Why?', choices },
  remedies: [RESTART],
  hasSizing: false,
  sizing: {},
  explanation: [],
};

/** The symptom has `flaps` on the learner's code, and 9 on the reference. Only restarting the culprit ends them. */
function observer(flaps: number, afterRemedy = 0): Observe {
  return async ({ run, conditions, target }, isReference) => {
    const figure = run[0] === 'restart' && target === undefined ? afterRemedy : isReference ? 9 : flaps;
    return { scenario, evidence, figures: conditions.map(() => figure) };
  };
}

const open = (variant = 1, observe = observer(7)) => investigate(INCIDENT, variant, true, observe);

test.each([
  [7, false, '7'],
  [4, true, '9'],
])('code with %i flaps gives way to the reference: %s', async (flaps, isReference, figure) => {
  const investigation = await open(1, observer(flaps));
  expect([investigation.attempt.isReference, investigation.comparison().rows[0]]).toEqual([
    isReference,
    ['None', figure],
  ]);
});

test("the symptom's claims are checked against their own figures, which follow the compared ones", async () => {
  const incident = { ...INCIDENT, conditions: ['flaps = 5..', 'syncs = 0'].map(parseCondition) };
  const observe: Observe = async () => ({ scenario, evidence, figures: [7, 7, 0] });
  expect((await investigate(incident, 1, true, observe)).attempt.isReference).toBe(false);
});

test('an edition that lacks the runs of a variant opens the first, and says so', async () => {
  const { attempt } = await open(2, (query, isReference) =>
    query.swap ? Promise.resolve(undefined) : observer(7)(query, isReference),
  );
  expect(attempt).toMatchObject({ variant: 1, isReference: true, notes: [expect.stringContaining('variant')] });
});

test('a later variant has another culprit, in its text too, and then the first one returns', async () => {
  const [second, third] = [await open(2), await open(3)];
  expect([second.title, second.attempt.incident.hints[1]]).toEqual(['Incident 2: Flapping (variant 2)', 'See node 2.']);
  expect([(await open(1)).title, third.attempt.incident.diagnosis!.culprit]).toEqual(['Incident 2: Flapping', 1]);
});

test.each([
  [undefined, 1, ['One is.'], 'diagnosis'],
  [0, 1, ['Not node 0.', 'A test of your answer: Restart node 0. Flaps: 7, against 7 with no remedy.'], 'diagnosis'],
  [1, 0, ['false'], 'diagnosis'],
  [1, 1, ['true'], 'follow-up'],
])('naming node %s and cause %i gets %j', async (node, cause, paragraphs, stage) => {
  const investigation = await open();
  expect(await investigation.diagnose(node, cause)).toMatchObject({ paragraphs, isRight: stage === 'follow-up' });
  expect([investigation.stage, investigation.comparison().rows[1]]).toEqual([stage, ['a) Restart node 1', '?']]);
});

test.each([
  [0, []],
  [3, ['Your code responds differently to this remedy. The rest describes the reference solution.']],
])('a remedy that leaves %i flaps is compared with no remedy', async (flaps, caveat) => {
  const investigation = await open(1, observer(7, flaps));
  const { page } = (await investigation.tryRemedy(RESTART, 1))!;
  expect(page.paragraphs).toEqual([`Flaps: ${flaps}, against 7 with no remedy.`, ...caveat, 'Node 1 is fine.']);
  expect(investigation.comparison().rows[1]).toEqual(['a) Restart node 1', `${flaps}`]);
});

describe('progress', () => {
  async function solved() {
    const storage = incidentStorage(memoryStore());
    const [stale, first] = [(await open()).resume(storage), (await open()).resume(storage)];
    first.nextHint();
    await first.diagnose(1, 1);
    first.answerFollowUp(1);
    await first.tryRemedy(RESTART);
    return { storage, stale };
  }
  const stateOf = (each: Awaited<ReturnType<typeof open>>) => [
    each.stage,
    each.comparison().rows[1]![1],
    each.nextHint().paragraphs!.length,
  ];

  test('keeps a tried remedy when the incident gains a cost, which the next try fills in', async () => {
    const { storage } = await solved();
    const incident = { ...INCIDENT, costs: [{ label: 'Messages', reading: parseReading('sent') }] };
    const observe: Observe = async (query, isReference) => {
      const observation = (await observer(7)(query, isReference))!;
      return { ...observation, figures: observation.figures.with(-1, query.run[0] === 'restart' ? 80 : 50) };
    };
    const investigation = (await investigate(incident, 1, true, observe)).resume(storage);
    expect(investigation.comparison().rows).toEqual([
      ['None', '7', '50'],
      ['a) Restart node 1', '0', '?'],
    ]);
    const { page } = (await investigation.tryRemedy(RESTART))!;
    expect(page.paragraphs![0]).toContain('Messages: 80, against 50 with no remedy.');
    expect(investigation.comparison().rows[1]).toEqual(['a) Restart node 1', '0', '80']);
  });

  test('survives a visit to another variant, and a window that was open all along', async () => {
    const { storage, stale } = await solved();
    stale.nextHint();
    expect(stateOf((await open(2)).resume(storage))).toEqual(['diagnosis', '?', 1]);
    expect(storage.load('flapping')!.variant).toBe(2);
    expect(stateOf((await open()).resume(storage))).toEqual(['remedies', '0', 2]);
  });

  test('keeps the diagnosis on other code, but not the figures', async () => {
    expect(stateOf((await open(1, observer(8))).resume((await solved()).storage))).toEqual(['remedies', '?', 2]);
  });

  test('ends with starting over', async () => {
    const { storage } = await solved();
    (await open()).resume(storage, true);
    expect(stateOf((await open()).resume(storage))).toEqual(['diagnosis', '?', 1]);
  });
});

describe('a cluster that sends 2 kB/s idle, 4 at one write per second, and overloads at 3', async () => {
  const observe = async ({ run }: { run: string[] }) => ({ figures: [[2, 4, 6, 12, 14][Number(run.at(-1))], 0] });
  const questions = await sizingQuestions({ observe, attempt: { incident: readIncidents(ROOT)[5] } } as never);

  test.each([
    // The bound is (10 - 2) / 2 = 4 writes per second.
    [1, 1.7, 'is too low'],
    [1, 2, 'is a good estimate'],
    [1, 3, 'fits the arithmetic, but needs a margin: this run overloads at 3'],
    [2, 1.7, 'is a good estimate'],
    [2, 4.4, 'fits the arithmetic, but needs a margin: this run overloads at 3'],
    [2, 4.5, 'is too high'],
    [3, 0.7, 'is too low'],
    [3, 2.5, 'is a good estimate'],
    [3, 2.6, 'is too high'],
    [4, 11, 'is too low'],
    [4, 18, 'is a good estimate'],
    [5, 8.3, 'is too high'],
    [5, 5, 'is a good estimate'],
    [6, 7.5, 'is a good estimate'],
    [6, 4, 'is too low'],
  ])('question %i: %d %s', async (number, answer, verdict) => {
    const { paragraphs } = await checkSizing(questions[number - 1]!, answer);
    expect(paragraphs![0]).toContain(`${answer} ${verdict}. `);
  });

  test.each([
    [1, '(10 - 2) / 2 = 4 writes per second'],
    [3, 'it would be 1.8 s: log4(5,000) = 6.1 rounds of fourfold growth, and 2.8 for the last few'],
    [4, '= 14.8 s'],
    [5, '= 21000 bytes per second. Each update costs it 16 x 200 = 3200 bytes, so the ceiling is 6.6 updates'],
    [6, '2 + 2 x 2 = 6 kB/s'],
  ])('the working of question %i has %s', (number, text) => {
    expect(questions[number - 1]!.working).toContain(text);
  });

  test('the table ends with the first rate that overloads', async () => {
    expect((await questions[0]!.measure!()).rows.map((row) => row.join())).toEqual(['1,4,0', '2,6,0', '3,12,0']);
  });
});
