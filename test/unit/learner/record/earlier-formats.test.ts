/** What 0.6.0 really stored is converted whole. See test/stored/README.md. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { decisionsOf } from '../../../../src/course/content/experiments.ts';
import { ALL_STEPS, CLUSTER_STEP } from '../../../../src/course/content/course-steps.ts';
import { DecisionPage } from '../../../../src/learner/model/decision.ts';
import { estimateIn } from '../../../../src/learner/model/record/estimate-activity.ts';
import { findingsOf } from '../../../../src/learner/model/findings.ts';
import type { Activity } from '../../../../src/learner/model/record/activity.ts';
import { activityInItems } from '../../../../src/learner/model/record/earlier-formats.ts';
import { incidentStorage } from '../../../../src/learner/model/record/incident-activity.ts';
import { loadPlayground } from '../../../../src/learner/model/record/playground-activity.ts';
import {
  answerTo,
  finishedExperiments,
  hintsSeen,
  passingVersions,
} from '../../../../src/learner/model/record/step-activity.ts';
import { activityIn } from '../../../../src/learner/progress/folder-activity.ts';
import { moveTo, STATE_FILE } from '../../../../src/learner/progress/store.ts';
import { ROOT } from '../../../../src/platform/fs/root.ts';
import { storedText, unpackInto } from '../../../stored/archives.ts';
import { CLUSTER_NODES } from '../../../stored/work.ts';
import { temporaryFolder } from '../../support/code-folder.ts';

const RELEASE = '805260d0';
const [FIRST, SECOND] = [ALL_STEPS[0]!, ALL_STEPS[1]!];
const DECISION = decisionsOf(ROOT)[8]!;

function expectFindings(activity: Activity, stored: { results: Record<string, { runs: unknown }> }) {
  const { trials } = new DecisionPage(DECISION, activity);
  for (const [value, { runs }] of Object.entries(stored.results)) expect(trials.runsOf(value)).toEqual(runs);
  expect(findingsOf([DECISION], activity, [])[0]!.choice?.label).toBe('30 rounds');
  expect(finishedExperiments(activity, CLUSTER_STEP)).toEqual([DECISION.id]);
  expect(estimateIn(activity, [])[0]).toContain(`With ${CLUSTER_NODES} nodes`);
}

function folderOfRelease() {
  const root = temporaryFolder();
  unpackInto(root, 'findings', RELEASE);
  return { root, stateFile: join(root, STATE_FILE) };
}

test("a folder's results outlast the first change to its state.json", () => {
  const { root, stateFile } = folderOfRelease();
  const { decisions } = JSON.parse(readFileSync(stateFile, 'utf8'));
  moveTo(stateFile, 3);
  expect(JSON.parse(readFileSync(stateFile, 'utf8'))).toMatchObject({ version: 2, current: 3 });
  const store = activityIn(root);
  expectFindings(store.read(), decisions[DECISION.title]);
  expect(hintsSeen(store.read(), SECOND, 'push')).toBe(1);
  expect(incidentStorage(store).load('bad-routes')).toMatchObject({ variant: 1, stage: 'diagnosis', hints: 1 });
});

test('state.json is not overwritten while its results cannot be saved', () => {
  const { root, stateFile } = folderOfRelease();
  const before = readFileSync(stateFile, 'utf8');
  writeFileSync(join(root, '.workshop/record.json'), '{"version":99}');
  expect([moveTo(stateFile, 3), readFileSync(stateFile, 'utf8')]).toEqual([false, before]);
});

test("a browser's items are converted, in the same way each time", () => {
  const storage: Record<string, string> = JSON.parse(storedText('browser-findings', RELEASE, 'storage.json')!);
  const items = Object.fromEntries(
    Object.entries(storage).map(([key, text]) => [key.replace('rumor-has-it:', ''), JSON.parse(text).value]),
  );
  const activity = activityInItems(items, []);
  expectFindings(activity, items[`decision:${DECISION.title}`]);
  expect([answerTo(activity, SECOND, 'guess'), answerTo(activity, SECOND, 'review')]).toEqual(['b', 'b']);
  expect(hintsSeen(activity, FIRST, 'selectPeers')).toBe(2);
  expect(passingVersions(activity, CLUSTER_STEP)).toMatchObject([{ source: items['last-pass:8'].source }]);
  expect(loadPlayground(activity, 'home')).toMatchObject(items['playground:home']);
  expect(incidentStorage({ read: () => activity, add() {} }).load('bad-routes')).toMatchObject({
    stage: 'remedies',
    tried: { c: { baseline: 'junk,junk,0', figures: ['fixed', 'fixed'] } },
  });
  expect(activityInItems(items, [])).toEqual(activity);
});

test("an instructor's own incident is found by its number, and a damaged item is left out", () => {
  const items = { 'incident:7': { variant: 2, stage: 'remedies' }, 'incident:1': { stage: 7 }, 'guess:99': 'a' };
  const activity = activityInItems(items, [...Array(6).fill(''), 'our-outage']);
  expect([Object.keys(activity.incidents), activity.guesses]).toEqual([['incident our-outage/2'], {}]);
});
