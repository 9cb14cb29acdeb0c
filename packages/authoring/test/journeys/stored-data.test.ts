/** What earlier releases really stored opens whole. See test/stored/README.md. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { archivePath, commitsOf, storedFiles, storedText, unpackInto } from '../../../../test/stored/archives.ts';
import {
  ANSWER,
  ATTEMPT,
  choiceIn,
  CLUSTER_NODES,
  FIRST_STEP,
  HALF_DONE,
  SECOND_STEP,
  THIRD_STEP,
} from '../../../../test/stored/work.ts';
import { ROOT, rumorHere } from '../../../../test/unit/support/cli.ts';
import { temporaryFolder } from '../../../../test/unit/support/code-folder.ts';
import { Workshop } from '../../../../test/journeys/workshop.ts';
import { demoFile } from '../../../../src/course/source/recorded-nodes.ts';
import { ALL_STEPS } from '../../../../src/course/content/course-steps.ts';
import { standardScenario } from '../../../../src/course/content/step-runs.ts';
import { hintsSeen } from '../../../../src/learner/model/record/step-activity.ts';
import { decisionsOf } from '../../../../src/course/content/experiments.ts';
import { findingsOf } from '../../../../src/learner/model/findings.ts';
import { estimateIn } from '../../../../src/learner/model/record/estimate-activity.ts';
import { incidentStorage } from '../../../../src/learner/model/record/incident-activity.ts';
import { activityIn } from '../../../../src/learner/progress/folder-activity.ts';

test.each(commitsOf('folder'))("a learner's folder from %s keeps its work, progress and backups", async (commit) => {
  const old = temporaryFolder();
  unpackInto(old, 'folder', commit);
  const workshop = Workshop.fresh();
  expect(await workshop.run('update', '--from', old)).toMatchObject({ code: 0, stderr: '' });
  expect(workshop.read(FIRST_STEP)).toContain(ANSWER);
  expect(workshop.read(THIRD_STEP)).toContain(HALF_DONE);
  expect((await workshop.run('list')).stdout).toMatch(/^01 .* done .*\n02 .* caught up /m);

  // `list` has read the progress and written it again.
  const {
    current,
    // Version 2 has the hints in `record.json`.
    hints = { 2: 1 },
    hintGaps = {},
    version,
    dueTakeaway,
  } = JSON.parse(storedText('folder', commit, '.workshop/state.json')!);
  const progress = JSON.parse(workshop.read('.workshop/state.json'));
  expect([progress, progress.dueTakeaway]).toMatchObject([{ current }, dueTakeaway]);
  const activity = activityIn(workshop.root).read();
  for (const [step, count] of Object.entries(hints)) {
    expect(hintsSeen(activity, ALL_STEPS[Number(step) - 1]!, version === 1 ? hintGaps[step] : 'push')).toBe(count);
  }
  const record = JSON.parse(workshop.read('steps/submission.json'));
  expect(record.steps['02-push/push.ts']).toEqual({ caughtUp: true, attempt: expect.stringContaining(ATTEMPT) });

  const names = Object.keys(storedFiles('folder', commit));
  for (const file of names.filter((name) => name.includes('/replays/'))) {
    expect(await workshop.run('play', '2', '--code', 'solutions', '--scenario', file)).toMatchObject({ code: 0 });
  }
  const backup = /backups\/([^/]+)/.exec(names.find((name) => name.includes('/backups/'))!)![1]!;
  expect(await workshop.run('undo', backup)).toMatchObject({ code: 0 });
  expect(workshop.read(SECOND_STEP)).toContain(ATTEMPT);
});

test.each(commitsOf('findings'))('a folder from %s has its decision, estimate and incident', (commit) => {
  const root = temporaryFolder();
  unpackInto(root, 'findings', commit);
  const store = activityIn(root);
  expect(findingsOf([decisionsOf(ROOT)[8]!], store.read(), [])[0]!.choice?.phrase).toBe(choiceIn(commit));
  expect(estimateIn(store.read(), [])[0]).toContain(`With ${CLUSTER_NODES} nodes`);
  expect(incidentStorage(store).load('bad-routes')).toMatchObject({ variant: 1, hints: 1 });
});

const ZIPS = (['submission', 'download'] as const).flatMap((kind) =>
  commitsOf(kind).map((commit) => ({ kind, commit })),
);

test.each(ZIPS)('a $kind from $commit is graded and imported', async ({ kind, commit }) => {
  const zip = archivePath(kind, commit);
  const graded = await rumorHere(['grade', zip, '--steps', '1-3', '--json']);
  const [{ steps, problem, total }] = JSON.parse(graded.stdout).submissions;
  expect([problem, steps[0].own.points, steps[2].state]).toEqual([undefined, 10, 'graded']);
  // Step 02 was caught up. The first zips did not record that, so they have no final score.
  expect(commit === '640c0a90' ? total === null : steps[1].own.points < 10).toBe(true);

  const workshop = Workshop.fresh();
  expect(await workshop.run('update', '--from', zip)).toMatchObject({ code: 0 });
  expect(workshop.read(FIRST_STEP)).toContain(ANSWER);
  expect(workshop.read(THIRD_STEP)).toContain(HALF_DONE);
});

test.each(commitsOf('report'))('a grade report from %s is merged without losing a field', async (commit) => {
  const folder = temporaryFolder();
  unpackInto(folder, 'report', commit);
  const [file, page] = [join(folder, 'report.json'), join(folder, 'class.html')];
  const merged = await rumorHere(['grade', '--merge', file, '--json', '--html', page]);
  expect(merged.code, merged.stderr).toBe(0);
  const [{ firstFailure: _derived, ...stored }] = JSON.parse(readFileSync(file, 'utf8')).submissions;
  expect(JSON.parse(merged.stdout).submissions).toMatchObject([{ total: expect.any(Number), ...stored }]);
  expect(readFileSync(page, 'utf8')).toContain('zoe');
});

test('each stored course is carried over, and its student edition is updated', async () => {
  // Recording the demos takes a minute, so one copy publishes to every edition.
  const instructor = Workshop.fresh();
  for (const commit of commitsOf('course')) {
    const [old, students] = [temporaryFolder(), temporaryFolder()];
    for (const folder of [old, students]) unpackInto(folder, 'course', commit);
    unpackInto(old, 'folder', '3aec7061');
    const imported = await Workshop.fresh().run('update', '--from', old);
    expect(imported.stdout, commit).toContain('your handouts have the solutions up to step 01');

    const published = await instructor.run('publish', students, '--solutions', '1');
    expect(published.code, published.stderr).toBe(0);
    const edition = new Workshop(students);
    const starters = (json: string): string[] => JSON.parse(json).steps['03-merge'].starters;
    const [before] = starters(storedText('course', commit, 'edition/edition.json')!);
    expect(starters(edition.read('edition/edition.json')), commit).toContain(before);
    expect(existsSync(join(students, 'solutions', '02-push'))).toBe(false);

    const play = () => edition.run('play', '3', '--code', 'solutions', '--plain');
    const demo = demoFile(ALL_STEPS[2]!, standardScenario(ALL_STEPS[2]!));
    edition.write(demo, storedFiles('course', commit)[demo]!);
    expect(await play(), commit).toMatchObject({
      code: 0,
      stdout: expect.stringMatching(/^end: .*(converged|agree)/m),
    });
  }
});
