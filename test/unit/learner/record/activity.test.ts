import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { ALL_STEPS } from '../../../../src/course/content/course-steps.ts';
import {
  activityForZip,
  parseActivity,
  serializeActivity,
} from '../../../../src/learner/model/record/activity-file.ts';
import { ActivityStore } from '../../../../src/learner/model/record/activity-store.ts';
import { mergeActivity, NO_ACTIVITY, type Activity } from '../../../../src/learner/model/record/activity.ts';
import { codeIdOf } from '../../../../src/learner/model/record/code-id.ts';
import { pathOf } from '../../../../src/learner/model/record/record.ts';
import {
  answerTo,
  noteAnswer,
  noteHints,
  passingVersions,
} from '../../../../src/learner/model/record/step-activity.ts';
import { memoryStorage } from './support.ts';

const [FIRST, SECOND] = [ALL_STEPS[0]!, ALL_STEPS[1]!];
const PASS = { passes: { 'push/a': { source: 'mine', time: 1 } } };
const RUNS = { runs: { 'fanout 2/a': { code: 'a', scenario: '2', runs: [Array(200).fill(7)], time: 1 } } };

describe('merging', () => {
  const key = fc.tuple(fc.constantFrom('a', 'b'), fc.nat(7)).map((parts) => parts.join('/'));
  const entries = (fields: Record<string, fc.Arbitrary<unknown>>) =>
    fc.dictionary(key, fc.record({ ...fields, time: fc.nat(3) }));
  const activity = fc
    .record({
      passes: entries({ source: fc.constantFrom('x', 'y') }),
      hints: entries({ count: fc.nat(3) }),
      incidents: entries({ attempt: fc.nat(1), stage: fc.constantFrom('diagnosis', 'remedies') }),
      dares: entries({ state: fc.constantFrom('open', 'skipped', 'met') }),
    })
    .map((sections) => parseActivity(JSON.stringify({ version: 2, ...sections })) as Activity);

  test('is commutative, associative and idempotent, also at the limit', async () => {
    const property = fc.property(activity, activity, activity, (a, b, c) => {
      expect(serializeActivity(mergeActivity(a, b))).toBe(serializeActivity(mergeActivity(b, a)));
      expect(mergeActivity(mergeActivity(a, b), c)).toEqual(mergeActivity(a, mergeActivity(b, c)));
      const merged = mergeActivity(a, b);
      expect(mergeActivity(merged, b)).toBe(merged);
    });
    await fc.assert(property, { seed: 1, numRuns: 300 });
  });

  test('keeps the passing versions of the five latest copies', () => {
    const passes = Object.fromEntries([1, 2, 3, 4, 5, 6].map((time) => [`push/${time}`, { source: `v${time}`, time }]));
    const kept = passingVersions(mergeActivity(NO_ACTIVITY, { passes }), SECOND).map(({ source }) => source);
    expect(kept).toEqual(['v6', 'v5', 'v4', 'v3', 'v2']);
  });

  test('lets a new answer replace one from a computer whose clock is years ahead', () => {
    const ahead = mergeActivity(NO_ACTIVITY, { guesses: { 'push/guess': { answer: 'a', time: Date.UTC(2999) } } });
    expect(answerTo(mergeActivity(ahead, noteAnswer(ahead, SECOND, 'guess', 'b')), SECOND, 'guess')).toBe('b');
  });
});

test('a zip has no guesses or hint counts', () => {
  const personal = { ...noteAnswer(NO_ACTIVITY, FIRST, 'guess', 'b'), ...noteHints(NO_ACTIVITY, FIRST, 'gap', 2) };
  expect(activityForZip(mergeActivity(NO_ACTIVITY, personal))).toBeUndefined();
  const sent = parseActivity(activityForZip(mergeActivity(NO_ACTIVITY, { ...personal, ...PASS }))!);
  expect(sent).toEqual({ ...NO_ACTIVITY, ...PASS });
});

describe('a store', () => {
  test('restores what a concurrent writer has overwritten', () => {
    const storage = memoryStorage();
    const store = new ActivityStore(storage);
    store.add(PASS);
    storage.text = serializeActivity({ ...NO_ACTIVITY, ...RUNS });
    store.save();
    expect(parseActivity(storage.text)).toMatchObject({ ...PASS, ...RUNS });
  });

  test('gives up results before code when storage is full, and saves them once there is room', () => {
    const storage = memoryStorage();
    const store = new ActivityStore(storage);
    store.add(RUNS);
    storage.limit = storage.text!.length;
    store.add(PASS);
    expect([parseActivity(storage.text!), store.problem?.kind]).toEqual([{ ...NO_ACTIVITY, ...PASS }, 'refused']);
    expect(store.read()).toMatchObject(RUNS);
    storage.limit = Infinity;
    expect(store.save()).toBe(true);
    expect(parseActivity(storage.text!)).toMatchObject({ ...PASS, ...RUNS });
  });

  test("leaves a newer release's text alone", () => {
    const storage = Object.assign(memoryStorage(), { text: '{"version":3}' });
    const store = new ActivityStore(storage);
    store.add(PASS);
    expect([storage.text, store.problem]).toEqual(['{"version":3}', { kind: 'newer' }]);
  });

  test('puts a damaged text aside', () => {
    const storage = Object.assign(memoryStorage(), { text: '{"version":2,"pas' });
    new ActivityStore(storage).add(PASS);
    expect([storage.aside, parseActivity(storage.text)]).toMatchObject(['{"version":2,"pas', PASS]);
  });

  test.each([
    ['cut off', '{"version":2,"pas', 'damaged'],
    ['with an invalid entry', '{"version":2,"passes":{"push/a":{"source":7,"time":1}}}', 'damaged'],
    ['with an invalid section', '{"version":2,"passes":7}', 'damaged'],
    ['locked', undefined, 'unreadable'],
  ])('continues from the last good copy if the text is %s, and reports it once', (_, text, kind) => {
    let copy: string | undefined;
    const problems: unknown[] = [];
    const backup = { read: () => copy, write: (whole: string) => void (copy = whole) };
    const storage = Object.assign(memoryStorage(), { backup, report: (problem: unknown) => problems.push(problem) });
    new ActivityStore(storage).add(PASS);
    Object.assign(storage, text === undefined ? { read: () => JSON.parse('locked') } : { text });
    const store = new ActivityStore(storage);
    expect([store.read(), store.read()]).toMatchObject([PASS, PASS]);
    expect([problems, storage.aside]).toEqual([[{ kind, isRestored: true }], text]);
  });

  test('writes nothing while it cannot read', () => {
    const storage = memoryStorage();
    new ActivityStore(storage).add(RUNS);
    const store = new ActivityStore({ ...storage, read: () => JSON.parse('locked') });
    store.add(PASS);
    expect([parseActivity(storage.text!), store.problem?.kind]).toMatchObject([RUNS, 'refused']);
  });
});

test.each([
  ['a comment or spacing', { [pathOf(SECOND)]: "// Mine.\r\nimport  './help.ts';" }, true],
  ['a later step', { [pathOf(ALL_STEPS[2]!)]: 'later();' }, true],
  ['a file that nothing imports', { 'steps/notes.json': '{}' }, true],
  ['an earlier step', { [pathOf(FIRST)]: 'second();' }, false],
  ['a helper', { 'steps/02-push/help.ts': 'second();' }, false],
])('the code ID notices a change to %s only if it matters', (_, change, isSame) => {
  const files = {
    [pathOf(FIRST)]: 'first();',
    [pathOf(SECOND)]: "import './help.ts';",
    'steps/02-push/help.ts': 'first();',
  };
  expect(codeIdOf(SECOND, { ...files, ...change }) === codeIdOf(SECOND, files)).toBe(isSame);
});
