import { expect, test } from 'vitest';
import { STEPS } from '../../../../src/course/content/course-steps.ts';
import { fileOf } from '../../../../src/course/content/step.ts';
import { regroupByLearner } from '../../submissions/regroup-by-learner.ts';
import type { Entry } from '../../../../src/platform/archives/entry.ts';

const [FIRST, SECOND] = STEPS.map(fileOf) as [string, string];

function namesAfter(...names: readonly string[]): string[] {
  const entries = names.map((name): Entry => ({
    name,
    kind: name.endsWith('/') ? 'folder' : 'file',
    inCodePage: false,
    bytes: () => Buffer.alloc(0),
  }));
  return regroupByLearner(entries).map(({ name }) => name);
}

test('regroups per-step folders by learner', () => {
  const moodle = 'Li Neu_7_assignsubmission_file_';
  const sorted = namesAfter(
    ...['notes.txt', '02-push/', '02-push/ann/', '02-push/ann/push.ts', '01-peer-selection/ann/Select-Peers.ts'],
    ...['02-push/bob.zip', '02-push/cid.ts', '02-push/dee-push.ts', `02-push/${moodle}/push.ts`],
    ...['02-push/eve_12_34_push.ts', '01-peer-selection/fay/', '02-push/.DS_Store'],
  );
  expect(sorted).toEqual([
    ...['notes.txt', 'ann/02-push', 'ann/02-push/push.ts', 'ann/01-peer-selection/Select-Peers.ts'],
    ...['bob/02-push/bob.zip', `cid/${SECOND}`, `dee/${SECOND}`, `${moodle}/02-push/push.ts`],
    ...[`eve_12_34_push/${SECOND}`, 'fay/01-peer-selection'],
  ]);
  expect(namesAfter('class/02-push/ann/push.ts', 'class/02-push/bob/push.ts')).toEqual([
    `class/ann/${SECOND}`,
    `class/bob/${SECOND}`,
  ]);
});

test.each([
  [[FIRST, '02-push/old/push.ts', '02-push/ann/push.ts', '02-push/bob/push.ts']],
  [['02-push/old/push.ts', '02-push/new/push.ts', '02-push/v2/push.ts', '02-push/mine/push.ts']],
  [['02-push/mine.ts', '03-merge/mine.ts', '02-push/README.md', '02-push/hints.md']],
  [[`ann/${SECOND}`, `bob/${SECOND}`, 'cid/02-push/a/push.ts', 'cid/02-push/b/push.ts']],
  [['ann/02-push/one/push.ts', 'bob/02-push/two/push.ts', 'bob/02-push/three/push.ts']],
])('leaves a single submission or per-learner folders unchanged: %j', (names) => {
  expect(namesAfter(...names)).toEqual(names);
});
