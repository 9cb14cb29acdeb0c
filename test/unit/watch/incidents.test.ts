import { getEventListeners } from 'node:events';
import { incidentStorage } from '../../../src/learner/model/record/incident-activity.ts';
import { memoryStore } from '../learner/record/support.ts';
import { expect, test, vi } from 'vitest';
import { readIncidents } from '../../../src/course/content/incidents.ts';
import { investigate, type Observe } from '../../../src/course/incidents/investigation.ts';
import { observerOf } from '../../../src/learner/incidents/observe.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';
import { IncidentList } from '../../../src/watch/pages/incidents.ts';
import { entry, openSession } from './fake-session.ts';

const INCIDENTS = readIncidents(ROOT);
const observation = await investigate(INCIDENTS[0]!, 1, false, observerOf('solutions'));
const observe: Observe = async () => observation.attempt.symptom;

const TO_REMEDIES = ['return', 'return'];

/** Opens an incident whose diagnosis is stored. Every run has the evidence of incident 1, which is quick. */
async function openDiagnosed(number: number, store = memoryStore()) {
  const watch = openSession({ step: 7, code: 'solutions' });
  const storage = incidentStorage(store);
  storage.save(INCIDENTS[number - 1]!.id, { variant: 1, stage: 'remedies', hints: 0, tried: {}, estimated: [] });
  Object.assign(watch.host.incidents, storage);
  watch.host.observe.mockImplementation(observe);
  new IncidentList(watch.session, INCIDENTS, () => {}).resume(
    await investigate(INCIDENTS[number - 1]!, 1, false, observe),
  );
  return { watch, store, storage };
}

test('starting over needs a yes', async () => {
  const { watch, storage } = await openDiagnosed(1);
  expect(watch.after(entry('Start over')).words()).toContain('erase your diagnosis');
  watch.after('n');
  expect(storage.load('bad-routes')).toMatchObject({ stage: 'remedies' });
  watch.after(entry('Start over'), 'y');
  await vi.waitFor(() => expect(storage.load('bad-routes')).toMatchObject({ stage: 'diagnosis' }));
});

test('one incident leads to the next', async () => {
  const { watch } = await openDiagnosed(1);
  expect(watch.after(...TO_REMEDIES, 'return').words()).toContain('enter next incident');
  watch.after('return');
  await vi.waitFor(() => expect(watch.words()).toContain('Incident 2'));
});

test('the sizing questions continue after a restart', async () => {
  const { watch, store } = await openDiagnosed(6);
  watch.after(...TO_REMEDIES, entry('Size a cluster'));
  await vi.waitFor(() => expect(watch.words()).toContain('question 1 of 6'));
  watch.after('3', 'return');
  await vi.waitFor(() => expect(watch.words()).toContain('next question'));
  const restarted = (await openDiagnosed(6, store)).watch.after(...TO_REMEDIES, entry('Size a cluster'));
  await vi.waitFor(() => expect(restarted.words()).toContain('question 2 of 6'));
});

test('a finished request leaves no listener on a signal that outlives it', async () => {
  const { watch } = await openDiagnosed(1);
  const { signal } = new AbortController();
  watch.host.request.mockImplementation((task) => void task(signal));
  watch.after(...TO_REMEDIES, 'a');
  await vi.waitFor(() => expect(watch.words()).toContain('Remedy a'));
  expect(getEventListeners(signal, 'abort')).toEqual([]);
});

test('the list of incidents fits 81x10', () => {
  const watch = openSession().resize(81, 10);
  new IncidentList(watch.session, INCIDENTS, () => {}).show();
  expect(watch.screen()).toMatch(/1 {2}Bad routes[^]*6 {2}After the deploy[^]*enter incident 1/);
});

test.each([
  [false, true],
  [true, false],
])(
  'with step 07 passing (%s), the map opens an incident on the reference solution (%s)',
  async (passed, isReference) => {
    const watch = openSession({
      files: Array<'own'>(7).fill('own'),
      progress: { tested: { 7: { of: 'step 7', passed } } },
    });
    watch.host.observe.mockImplementation(observe);
    watch.after('l', 'i', '1', 'return');
    await vi.waitFor(() => expect(watch.words()).toContain('Incident 1'));
    expect(watch.host.observe.mock.calls[0]![1]).toBe(isReference);
  },
);
