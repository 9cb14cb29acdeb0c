import { chmodSync, existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, onTestFinished, test, vi } from 'vitest';
import { parseRecord, serializeRecord } from '../../../../src/course/content/submission-record.ts';
import { ALL_STEPS } from '../../../../src/course/content/course-steps.ts';
import { describeTestSource } from '../../../../src/course/source/edited-tests.ts';
import { MANIFEST_FILE } from '../../../../src/course/source/edition.ts';
import { CHECKSUMS_FILE, RELEASE_LIST } from '../../../../src/course/source/file-lists.ts';
import { checkRepository, inspectRepository, watchRepository } from '../../git/repository-state.ts';
import { undo } from '../../../../src/learner/progress/undo.ts';
import { checksum } from '../../../../src/platform/fs/checksum.ts';
import { zip } from '../../../../src/platform/fs/zip-writer.ts';
import { isSameRepository, unfinishedOperation, whyRefused } from '../../../../src/platform/process/git.js';
import { UsageError } from '../../../../src/platform/refusal.ts';
import {
  EXAMPLES,
  hostCopy,
  LESSON,
  OTHER_STEP,
  PULL,
  Repository,
  startCourse,
  STEP,
  stepWith,
  testsOf,
} from './repository.ts';

const HELPER = 'steps/03-merge/my helpér.ts';
const NEWS = { 'news.md': 'week 2' };
const STATES = ['dirty', 'staged', 'committed', 'untracked', 'no identity', 'mid-merge', 'mid-rebase'] as const;
const CHANGES: Record<string, (course: Repository) => void> = {
  ordinary: (course) => course.commit(NEWS),
  conflicting: (course) =>
    course.commit({
      ...NEWS,
      [STEP]: 'fixed',
      [LESSON]: 'new',
      [HELPER]: 'given',
      [EXAMPLES]: testsOf('given', 'fixed'),
    }),
  renamed(course) {
    course.git('mv', 'steps/03-merge', 'steps/11-merge');
    course.commit(NEWS);
  },
  amended: (course) => course.commit(NEWS, '--amend'),
};

const someFiles = fc.subarray([STEP, OTHER_STEP, LESSON, EXAMPLES], { minLength: 1 });
/** Each pair of a state and a change gets further states, the edited files and the way of pulling from the seed. */
const details = fc.record({
  also: fc.subarray(STATES.slice(0, 5)),
  files: fc.record({ committed: someFiles, staged: someFiles, dirty: someFiles, later: someFiles }),
  pullsByHand: fc.boolean(),
});
const pairs = STATES.flatMap((state) => Object.keys(CHANGES).map((change) => ({ state, change })));
const scenarios = (await fc.sample(fc.noBias(details), { seed: 77, numRuns: pairs.length })).map((each, index) => ({
  ...each,
  ...pairs[index % pairs.length]!,
}));

test.each(scenarios)('no work is lost: $state, $change (%#)', ({ state, change, also, files, pullsByHand }) => {
  const [course, student] = startCourse();
  const states = new Set([state, ...also]);
  const written: { name: string; text: string }[] = [];
  function edit(how: 'write' | 'stage' | 'commit', names: readonly string[]): void {
    for (const name of names) {
      const text = `// work ${written.length};`;
      written.push({ name, text });
      student[how]({ [name]: `${existsSync(join(student.root, name)) ? student.read(name) : ''}\n${text}\n` });
    }
  }
  const isStopped = state === 'mid-merge' || state === 'mid-rebase';
  student.git('config', 'pull.rebase', 'true');
  if (isStopped) edit('commit', [EXAMPLES]);
  if (states.has('committed')) edit('commit', files.committed);
  if (states.has('staged')) edit('stage', files.staged);
  if (states.has('dirty')) edit('write', files.dirty);
  if (isStopped) course.commit({ [EXAMPLES]: testsOf('given', 'lecture') });
  if (!isStopped || pullsByHand) CHANGES[change]!(course);
  if (isStopped) {
    expect(student.run(state === 'mid-merge' ? PULL : 'git pull --autostash')).toBe(false);
    if (!pullsByHand) CHANGES[change]!(course);
  }
  if (states.has('untracked')) edit('write', [HELPER]);
  if (states.has('no identity')) student.forgetIdentity();
  if (pullsByHand && !isStopped) student.run(PULL);
  if (pullsByHand || isStopped) edit('write', files.later);

  if (pullsByHand) student.followAdvice();
  student.followAdvice(true);

  expect(student.run(`git merge-base --is-ancestor ${course.git('rev-parse', 'HEAD')} HEAD`)).toBe(true);
  expect(student.read('news.md')).toBe('week 2');
  expect(inspectRepository(student.root)).toEqual([]);
  expect(student.pull()).toMatch(/^You have the latest commit of .*$/);
  const inPlace = student.steps();
  expect(inPlace).not.toContain('<<<<<<<');
  expect(inPlace).toContain(written.findLast(({ name }) => name === OTHER_STEP)?.text ?? '');
  const recoverable = student.recoverable();
  for (const { name, text } of written) {
    expect(pullsByHand || isStopped || name === LESSON ? recoverable : inPlace, name).toContain(text);
  }
});

function stateOf(student: Repository): string[] {
  const status = student.git('--no-optional-locks', 'status', '--short');
  return [student.git('rev-parse', 'HEAD'), student.git('ls-files', '--stage'), status, student.steps()];
}

const NOTES = 'steps/03-merge/notes.txt';
const OWN_FILES = [STEP, OTHER_STEP, LESSON, EXAMPLES, HELPER, NOTES];
const copies = (['fork', 'template'] as const).flatMap((kind) =>
  (['recorded', 'upstream', 'unknown'] as const).flatMap((address) =>
    [false, true].map((isOverlapping) => ({ kind, address, isOverlapping })),
  ),
);
const twoComputers = (
  await fc.sample(
    fc.noBias(
      fc.record({
        atHome: fc.subarray(OWN_FILES, { minLength: 1, maxLength: 5 }),
        how: fc.constantFrom('write', 'stage', 'commit'),
        change: fc.constantFrom('ordinary', 'conflicting', 'renamed'),
      }),
    ),
    { seed: 113, numRuns: copies.length },
  )
).map((each, index) => ({ ...each, ...copies[index]! }));

test.each(twoComputers)(
  'no work is lost on two computers: $kind, $address, $how, $change, overlap: $isOverlapping',
  (scenario) => {
    const { kind, address, isOverlapping, atHome, how, change } = scenario;
    const inLab = OWN_FILES.filter((name) => !atHome.includes(name) || (isOverlapping && name === atHome[0]));
    const [course] = startCourse({ isRecorded: address === 'recorded' });
    const own = hostCopy(course, kind);
    const [home, lab] = [new Repository('clone', own.root), new Repository('clone', own.root)];
    function edit(computer: Repository, names: readonly string[], place: string): Record<string, string> {
      const textOf = (name: string): string => (existsSync(join(computer.root, name)) ? computer.read(name) : '');
      return Object.fromEntries(names.map((name) => [name, `${textOf(name)}\n// ${name} ${place};\n`]));
    }
    if (address === 'upstream') for (const each of [home, lab]) each.git('remote', 'add', 'upstream', course.root);
    home.commit(edit(home, atHome, 'at home'));
    home.git('push');
    lab[how](edit(lab, inLab, 'in the lab'));
    // Without an address, the author may be the only sign that a commit is the student's.
    if (address !== 'unknown') lab.forgetIdentity();
    CHANGES[change]!(course);

    if (isOverlapping) {
      const before = stateOf(lab);
      expect(() => lab.pull()).toThrow(/^nothing was changed, because git could not merge the commits/);
      expect(stateOf(lab)).toEqual(before);
      return;
    }
    lab.followAdvice(true);
    lab.git('push');
    home.followAdvice(true);

    for (const computer of [lab, home]) {
      expect(computer.read('news.md')).toBe(address === 'unknown' ? 'week 1' : 'week 2');
      expect(computer.pull()).toMatch(address === 'unknown' ? /git remote add course/ : /^You have the latest commit/);
      expect(inspectRepository(computer.root)).toEqual([]);
      const [inPlace, recoverable] = [computer.steps(), computer.recoverable()];
      const written = [
        ...atHome.map((name) => ({ name, text: `${name} at home` })),
        ...(computer === lab || how === 'commit' ? inLab : []).map((name) => ({ name, text: `${name} in the lab` })),
      ];
      // Only a lesson gives way to the course's version, and only on the computer that runs the printed command.
      for (const { name, text } of written) expect(name === LESSON ? recoverable : inPlace).toContain(text);
    }
  },
);

const RECORD = 'steps/submission.json';

/** The record of a computer on which these steps were caught up, given their attempts. */
function recordWith(attempts: Record<string, string>): Record<string, string> {
  const entries = ['02-push/push.ts', '03-merge/merge.ts'].map((file) => {
    return [file, { caughtUp: file in attempts, attempt: attempts[file] }] as const;
  });
  return { [RECORD]: serializeRecord(new Map(entries), { tracked: true }) };
}

function attemptsIn(computer: Repository): (string | undefined)[] {
  return [...parseRecord(computer.read(RECORD))!.values()].map(({ attempt }) => attempt);
}

function twoClones(course: Repository): [home: Repository, lab: Repository] {
  const own = hostCopy(course, 'fork');
  return [new Repository('clone', own.root), new Repository('clone', own.root)];
}

test.each(['write', 'stage', 'commit'] as const)("the two computers' records are combined (%s)", (how) => {
  const [course] = startCourse();
  const [home, lab] = twoClones(course);
  home.commit(recordWith({ '02-push/push.ts': 'at home', '03-merge/merge.ts': 'TODO step 03' }));
  home.git('push');
  lab.commit({ [HELPER]: 'my helper' });
  lab[how](recordWith({ '03-merge/merge.ts': 'in the lab' }));
  course.commit(NEWS);
  lab.pull();
  expect([lab.read('news.md'), ...attemptsIn(lab)]).toEqual(['week 2', 'at home', 'in the lab']);
});

test('a conflict in the record after a pull by hand needs no editing', () => {
  const [course] = startCourse();
  const [home, lab] = twoClones(course);
  home.commit(recordWith({ '02-push/push.ts': 'at home' }));
  home.git('push');
  lab.commit(recordWith({ '03-merge/merge.ts': 'in the lab' }));
  expect(lab.run(PULL)).toBe(false);
  expect(() => lab.finishPull()).toThrow('git merge --continue');
  expect(attemptsIn(lab)).toEqual(['at home', 'in the lab']);
});

test('files that the workshop wrote on both computers do not block an update', () => {
  const [course] = startCourse();
  const starter = `// corrected\n${stepWith()}`;
  const steps = { '03-merge': { starters: [starter], tests: [], baseline: [] } };
  course.commit({ [MANIFEST_FILE]: JSON.stringify({ ...JSON.parse(course.read(MANIFEST_FILE)), steps }, null, 2) });
  const [home, lab] = twoClones(course);
  const identical = { ...recordWith({}), [HELPER]: 'given', [OTHER_STEP]: 'corrected' };
  home.commit({ ...identical, [STEP]: stepWith('mine();'), 'package-lock.json': 'home' });
  home.git('push');
  lab.write({ ...identical, [STEP]: starter, 'package-lock.json': 'lab' });
  course.commit({ ...NEWS, 'package-lock.json': 'course' });
  lab.pull();
  expect([lab.read('news.md'), lab.read(STEP)]).toEqual(['week 2', stepWith('mine();')]);
  expect(lab.git('status', '--short')).toBe('');
});

test('both computers have merged the same update, and one has worked since', () => {
  const [course] = startCourse();
  const [home, lab] = twoClones(course);
  home.commit({ [STEP]: 'first' });
  home.git('push');
  course.commit(NEWS);
  lab.commit({ [HELPER]: 'my helper' });
  lab.pull();
  home.pull();
  home.commit({ [STEP]: 'second' });
  home.git('push');
  lab.pull();
  expect([lab.read(STEP), lab.read(HELPER)]).toEqual(['second', 'my helper']);
});

test.each<[string, (lab: Repository) => void]>([
  ['update --pull', (lab) => expect(() => lab.pull()).toThrow(/nothing was changed.*git pull --no-rebase/s)],
  ['a merge', (lab) => void lab.run(PULL)],
  ['a rebase', (lab) => void lab.run('git pull --rebase')],
])('a conflict in one gap does not drop the other after %s', (_how, pull) => {
  const [course] = startCourse({ isRecorded: false });
  course.commit({ [STEP]: stepWith() });
  const own = hostCopy(course, 'fork');
  const [home, lab] = [new Repository('clone', own.root), new Repository('clone', own.root)];
  home.commit({ [STEP]: stepWith('home();', 'evening();') });
  home.git('push');
  lab.commit({ [STEP]: stepWith('lab();') });
  pull(lab);
  if (unfinishedOperation(lab.root) === undefined) lab.run(PULL);
  expect(() => lab.finishPull()).toThrow(/^Your git \w+ is unfinished, and was left as it is/);
  expect(lab.read(STEP)).toContain('evening();');
});

test('uncommitted work that conflicts with the other computer gets no command that drops a side', () => {
  const [course] = startCourse();
  const own = hostCopy(course, 'fork');
  const [home, lab] = [new Repository('clone', own.root), new Repository('clone', own.root)];
  home.commit({ [STEP]: 'written at home' });
  home.git('push');
  lab.write({ [STEP]: 'written in the lab' });
  lab.run(PULL);
  expect(() => lab.finishPull()).toThrow(/Edit out the conflict markers.*then run:\n {2}node rumor update$/);
});

test("a clone that does not record the course keeps the student's gaps, and says what it checked", () => {
  const [course, student] = startCourse({ isRecorded: false });
  course.commit({ [STEP]: stepWith() });
  student.pull();
  student.write({ [STEP]: stepWith('mine();') });
  course.commit({ [STEP]: stepWith("throw new Error('TODO step 03: reworded');") });
  expect(student.pull()).toContain(`Kept your ${STEP}`);
  expect(student.pull()).toMatch(/^Found nothing new in .*\nIf that is your own repository/);
});

test.each(['a helper', 'the same author'])("commits with %s are not called the learner's", (sign) => {
  const [course, student] = startCourse({ isRecorded: false });
  if (sign === 'the same author') student.git('config', 'user.email', 'instructor@example.org');
  course.commit(sign === 'a helper' ? { [HELPER]: 'given' } : NEWS);
  expect(student.pull()).toMatch(/^Merged the new commits from [^]*\nIf that is your own repository/);
});

test('a pushed edit of a test is named, with a command that restores it', () => {
  const [course] = startCourse();
  const file = 'test/03-merge.test.ts';
  course.commit({ [file]: 'given', [RELEASE_LIST]: `${checksum(Buffer.from('given'))} ${file}\n` });
  const student = new Repository('clone', hostCopy(course, 'fork').root);
  student.commit({ [file]: 'edited' });
  student.git('push');
  const message = describeTestSource(student.root, ALL_STEPS);
  expect(message).toMatch(/in common with origin.*\ntest.03-merge.test.ts differs/);
  student.run(message.split('\n').at(-1)!);
  expect(describeTestSource(student.root, ALL_STEPS)).toBe("The tests match the workshop's release.");
});

test('a conflicting version from a repository that may be the course is backed up and named', () => {
  const [course] = startCourse({ isRecorded: false });
  course.commit({ [STEP]: `// title\n${stepWith()}` });
  const own = hostCopy(course, 'template');
  const [home, lab] = [new Repository('clone', own.root), new Repository('clone', own.root)];
  home.commit({ [STEP]: `// at home\n${stepWith()}function evening() {}\n` });
  home.git('push');
  lab.git('config', 'user.email', 'lab@example.org');
  lab.commit({ [STEP]: `// in the lab\n${stepWith()}` });
  const backup = /incoming version is backed up.* undo (\S+)/.exec(lab.pull())?.[1];
  expect(lab.read(STEP)).toContain('in the lab');
  expect(lab.read(`.workshop/backups/${backup}/03-merge/merge.ts`)).toBe(home.read(STEP));
});

function manifestNaming(course: Repository): Record<string, string> {
  const manifest = { ...JSON.parse(course.read(MANIFEST_FILE)), repository: course.root };
  return { [MANIFEST_FILE]: JSON.stringify(manifest, null, 2) };
}

test.each(['its address', 'its helpers'])('a new helper is not own work if the fetched edition records %s', (what) => {
  const [course, student] = startCourse({ isRecorded: false });
  course.commit({ [STEP]: stepWith() });
  student.pull();
  student.write({ [STEP]: stepWith('mine();') });
  const history = { 'edition/file-history.json': JSON.stringify({ helpers: { [HELPER]: 'given\n' } }, null, 2) };
  const record = what === 'its address' ? manifestNaming(course) : history;
  course.commit({ ...record, [HELPER]: 'given\n', [STEP]: `${stepWith()}corrected();\n` });
  expect(student.pull()).toMatch(/^Merged commit/);
  expect(student.read(STEP)).toBe(`${stepWith('mine();')}corrected();\n`);
});

test.each([true, false])('origin is set to a course that has moved (old address reachable: %s)', (isReachable) => {
  const [old, student] = startCourse();
  const moved = new Repository('clone', old.root);
  moved.commit({ ...manifestNaming(moved), [STEP]: 'fixed' });
  if (!isReachable) rmSync(join(old.root, '.git'), { recursive: true });
  student.write({ [STEP]: 'my work' });
  student.git('remote', 'set-url', 'origin', moved.root);
  expect(student.pull()).toContain(`of ${moved.root}.\nKept your ${STEP}`);
  expect(student.pull()).toBe(`You have the latest commit of ${moved.root}.`);
});

test("a branch that the student pushed to the course's repository does not hide the course's update", () => {
  const [course, home] = startCourse();
  home.git('checkout', '-b', 'work');
  home.commit({ [STEP]: 'my work' });
  home.git('push', '-u', 'origin', 'work');
  const lab = new Repository('clone', '--branch=work', course.root);
  course.commit(NEWS);
  for (const computer of [home, lab]) {
    computer.pull();
    expect([computer.read('news.md'), computer.read(STEP)]).toEqual(['week 2', 'my work']);
  }
});

test("a clone of one semester's branch stays on it", () => {
  const [course] = startCourse();
  course.git('branch', 'spring');
  const student = new Repository('clone', '--branch=spring', course.root);
  course.commit(NEWS);
  expect(student.pull()).toMatch(/^You have the latest commit/);
});

test("the course's update arrives although the student's own repository is out of reach", () => {
  const [course, student] = startCourse();
  student.git('remote', 'set-url', 'origin', join(student.root, 'gone'));
  course.commit(NEWS);
  expect(student.pull()).toMatch(/^Warning: .*gone was not checked[^]*Merged commit/);
});

test('every file in steps/ that the course replaces or removes is backed up and named', () => {
  const [course, student] = startCourse();
  rmSync(join(student.root, EXAMPLES));
  course.git('rm', OTHER_STEP);
  course.commit({ [LESSON]: 'new', [EXAMPLES]: testsOf('lecture') });
  const said = student.pull();
  expect(said).toContain(`Restored ${EXAMPLES}, which you had deleted`);
  expect(said).toContain(`Backed up ${OTHER_STEP}, ${LESSON} first`);
  undo(student.root, new Date(0));
  expect([student.read(OTHER_STEP), student.read(LESSON)]).toEqual(['other starter', 'lesson']);
});

test.each(['fork', 'template'] as const)('an update of a %s that wrote only the files can be repeated', (kind) => {
  const [course] = startCourse();
  const student = new Repository('clone', hostCopy(course, kind).root);
  student.write({ [EXAMPLES]: testsOf('given', 'mine') });
  course.commit({ ...NEWS, [EXAMPLES]: testsOf('given', 'lecture') });
  const head = student.git('rev-parse', 'HEAD');
  student.pull();
  const finished = stateOf(student).slice(1);
  student.git('reset', head);
  student.pull();
  expect(stateOf(student).slice(1)).toEqual(finished);
});

test.each([
  ['git@host: Permission denied (publickey).', false],
  ['ssh: Could not resolve hostname host', true],
  ["Authentication failed for 'https://mira:secret@host/course'", false],
])('a failed fetch shows the cause: %s', (cause, isOffline) => {
  const [, student] = startCourse();
  student.write({ 'ssh.cjs': `console.error(${JSON.stringify(cause)}); process.exit(255);` });
  vi.stubEnv('GIT_SSH_COMMAND', 'node ssh.cjs');
  student.git('remote', 'add', 'course', 'ssh://mira:secret@localhost/course');
  let message = '';
  try {
    student.pull();
  } catch (error) {
    if (error instanceof UsageError) message = error.message;
  }
  expect(message).toContain(cause.replace('mira:secret@', ''));
  expect([message.includes('offline'), message.includes('secret')]).toEqual([isOffline, false]);
});

test('git explains why it does not open a repository', () => {
  const [, student] = startCourse();
  expect(whyRefused(student.root)).toBeUndefined();
  vi.stubEnv('GIT_TEST_ASSUME_DIFFERENT_OWNER', '1');
  expect(whyRefused(student.root)).toContain('safe.directory');
});

test.each([
  ['git@host.org:ds/Course.git', true],
  ['ssh://git@host.org:22/ds/course/', true],
  ['https://host.org/mira/course', false],
])('whether %s is the recorded course', (address, expected) => {
  expect(isSameRepository(address, 'https://host.org/ds/course.git')).toBe(expected);
});

test.each<[string, (student: Repository) => unknown]>([
  ['could not fetch', (student) => student.git('remote', 'add', 'course', join(student.root, 'gone'))],
  ['index.lock.*delete', (student) => student.write({ '.git/index.lock': '' })],
  ['same lines', (student) => student.write({ [LESSON]: 'my notes' })],
  ['no branch', (student) => student.git('checkout', '--detach')],
  ['Rename yours', (student) => student.stage({ extra: 'mine' })],
  ['git failed', (student) => student.write({ extra: 'mine' })],
])('a refusal changes nothing: %s', (reason, prepare) => {
  const [course, student] = startCourse();
  student.stage({ [STEP]: 'staged' });
  student.write({ [STEP]: 'written' });
  course.commit({ ...NEWS, [LESSON]: 'new', 'extra/page.md': 'page' });
  prepare(student);
  const before = stateOf(student);
  expect(() => student.pull()).toThrow(new RegExp(`nothing was changed.*${reason}`, 's'));
  expect(stateOf(student)).toEqual(before);
});

test('the files and the index are rolled back if the branch cannot be moved', () => {
  const [course, student] = startCourse();
  student.stage({ [EXAMPLES]: testsOf('given', 'mine') });
  course.commit({ [EXAMPLES]: testsOf('given', 'lecture'), [HELPER]: 'given' });
  const hook = '.git/hooks/reference-transaction';
  student.write({ [hook]: `#!/bin/sh\n! grep -q "${course.git('rev-parse', 'HEAD')} refs/heads/"\n` });
  chmodSync(join(student.root, hook), 0o755);
  const before = stateOf(student);
  expect(() => student.pull()).toThrow('nothing was changed, because git failed');
  expect(stateOf(student)).toEqual(before);
});

test.each([false, true])('staged files stay staged and uncommitted (mid-merge: %s)', (isMerging) => {
  const [course, student] = startCourse();
  student.commit({ [EXAMPLES]: testsOf('given', 'mine') });
  course.commit({ [EXAMPLES]: testsOf('given', 'lecture') });
  if (isMerging) student.run(PULL);
  student.stage({ 'private.txt': 'secret', [STEP]: 'staged' });
  student.write({ [STEP]: 'written' });
  student.forgetIdentity();
  student.pull();
  expect(student.git('status', '--short')).toBe(`A  private.txt\nMM ${STEP}`);
});

test('work that two failed pulls put aside is found, and restored only once', () => {
  const [course, student] = startCourse();
  student.forgetIdentity();
  course.commit(NEWS, '--amend');
  for (const name of [STEP, OTHER_STEP]) {
    student.write({ [name]: 'my work' });
    // Git 2.39 leaves this state behind when a pull fails for lack of an identity.
    const stash = student.git('stash', 'create', 'autostash');
    student.git('checkout', '--', '.');
    student.git('update-ref', 'MERGE_AUTOSTASH', stash);
  }
  student.git('fetch');
  expect(() => checkRepository(student.root)).toThrow('put aside');
  student.finishPull();
  expect([student.read(STEP), student.read(OTHER_STEP)]).toEqual(['my work', 'my work']);
  expect(inspectRepository(student.root)).toMatchObject([{ kind: 'behind' }]);
  student.git('checkout', '--', '.');
  student.pull();
  expect(student.steps()).not.toContain('my work');
});

test("the student's own stash is pointed out, but neither applied nor dropped", () => {
  const [, student] = startCourse();
  student.write({ [STEP]: 'my work', [HELPER]: 'my helper' });
  student.git('stash', '--include-untracked');
  expect(checkRepository(student.root)).toContain("in git's stash");
  expect(student.finishPull()).toContain('node rumor undo 0001_');
  expect(student.read(STEP)).toBe('starter');
  undo(student.root, new Date(0));
  expect([student.read(STEP), student.read(HELPER), checkRepository(student.root)]).toEqual([
    'my work',
    'my helper',
    '',
  ]);
  expect(student.git('stash', 'list')).not.toBe('');
});

test('a copy made from a template follows the remote named course', () => {
  const [course] = startCourse({ isRecorded: false });
  const student = new Repository('clone', hostCopy(course, 'template').root);
  student.commit({ [STEP]: 'my work' });
  student.git('remote', 'add', 'course', course.root);
  for (const flags of [[], ['--amend']]) {
    course.commit({ [LESSON]: `lesson ${flags.length}` }, ...flags);
    student.pull();
    expect([student.read(STEP), student.read(LESSON)]).toEqual(['my work', course.read(LESSON)]);
  }
});

/** These files with their checksums, as `publish` writes them. */
function published(files: Record<string, string>): Record<string, string> {
  const checksums = Object.entries(files).map(([name, text]) => [name, checksum(Buffer.from(text))]);
  return { ...files, [CHECKSUMS_FILE]: JSON.stringify(Object.fromEntries(checksums), null, 2) };
}

test.each(['fork', 'template'] as const)('a %s gets an amended edition that it never fetched', (kind) => {
  const [course] = startCourse();
  course.commit(published({ [LESSON]: 'due 3 March', 'exam.md': 'answers' }));
  const student = new Repository('clone', hostCopy(course, kind).root);
  student.write({ [STEP]: 'my work' });
  course.git('rm', 'exam.md');
  course.commit(published({ [LESSON]: 'due 5 March' }), '--amend');
  student.pull();
  expect(student.pull()).toMatch(/^You have the latest commit of .*$/);
  expect([student.read(LESSON), student.read(STEP)]).toEqual(['due 5 March', 'my work']);
  expect(existsSync(join(student.root, 'exam.md'))).toBe(false);
});

test.each(['fork', 'template'] as const)('without checksums, a %s is not blamed for an amended commit', (kind) => {
  const [course] = startCourse();
  course.commit({ [LESSON]: 'due 3 March' });
  const student = new Repository('clone', hostCopy(course, kind).root);
  course.commit({ [LESSON]: 'due 5 March' }, '--amend');
  expect(() => student.pull()).toThrow(
    /because the course changed the same lines of .* as commit \w+ \(".*", by Test\)/,
  );
  student.followAdvice(true);
  expect(student.read(LESSON)).toBe('due 5 March');
});

test.each(['write', 'commit'] as const)('a withdrawn commit is taken out, and can return (%s)', (how) => {
  const [course, student] = startCourse();
  course.commit(NEWS);
  const week2 = course.git('rev-parse', 'HEAD');
  student.pull();
  student[how]({ [STEP]: 'my work' });
  course.git('reset', '--hard', 'HEAD^');
  student.pull();
  expect([student.read('news.md'), student.read(STEP)]).toEqual(['week 1', 'my work']);
  expect(student.pull()).toMatch(/^You have the latest commit of .*$/);
  course.git('reset', '--hard', week2);
  student.pull();
  expect([student.read('news.md'), student.read(STEP)]).toEqual(['week 2', 'my work']);
});

test('a withdrawn edition is taken out of a fork, but not out of the clone that has yet to push it', () => {
  const [course, instructor] = startCourse();
  instructor.commit(published({ [LESSON]: 'answers' }));
  const student = new Repository('clone', hostCopy(instructor, 'fork').root);
  for (const computer of [student, instructor]) computer.pull();
  expect([student.read(LESSON), instructor.read(LESSON)]).toEqual([course.read(LESSON), 'answers']);
  expect(student.pull()).toMatch(/^You have the latest commit of .*$/);
});

test('a withdrawn commit that looks like work is pointed out, with a command that takes it out', () => {
  const [course, student] = startCourse();
  student.commit({ [HELPER]: 'my helper' });
  course.commit({ [STEP]: stepWith('solution();'), [LESSON]: 'answers' });
  student.pull();
  course.git('reset', '--hard', 'HEAD^');
  const said = student.pull();
  expect(said).toContain('They were not taken out');
  expect(student.run(/git restore .*/.exec(said)![0])).toBe(true);
  expect([student.read(STEP), student.read(LESSON)]).toEqual(['starter', 'lesson']);
  expect(student.pull()).toMatch(/^You have the latest commit of .*$/);
});

test('the course renames its branch', () => {
  const [course, student] = startCourse();
  course.git('branch', '-m', 'spring');
  course.commit(NEWS);
  expect(student.pull()).toContain('default branch');
  expect(student.read('news.md')).toBe('week 2');
});

test("work cloned from the student's fork stays when origin becomes the course", () => {
  const [course, fork] = startCourse();
  fork.commit({ [STEP]: stepWith('mine();'), [HELPER]: 'my helper' });
  const student = new Repository('clone', fork.root);
  student.git('remote', 'set-url', 'origin', course.root);
  course.commit(NEWS);
  student.pull();
  expect([STEP, HELPER, 'news.md'].map((name) => student.read(name))).toEqual([
    stepWith('mine();'),
    'my helper',
    'week 2',
  ]);
});

test('a failed pull by hand from the remote named course is noticed and finished', () => {
  const [course, student] = startCourse();
  student.git('remote', 'add', 'course', course.root);
  const pull = `git pull --no-rebase course ${course.git('branch', '--show-current')}`;
  course.commit({ [EXAMPLES]: testsOf('given', 'lecture') });
  student.write({ [EXAMPLES]: testsOf('given', 'mine') });
  expect(student.run(pull)).toBe(false);
  expect(inspectRepository(student.root)).toMatchObject([{ kind: 'behind' }]);
  student.git('commit', '-am', 'My test');
  expect(student.run(pull)).toBe(false);
  expect(student.finishPull()).toContain('Committed the merge');
  course.commit(NEWS, '--amend');
  student.pull();
  expect([student.read('news.md'), inspectRepository(student.root)]).toEqual(['week 2', []]);
});

test('watch mode inspects a stash again only when one of its files is saved', () => {
  const [, student] = startCourse();
  vi.useFakeTimers({ toFake: ['setInterval'] });
  onTestFinished(() => void vi.useRealTimers());
  student.write({ [STEP]: 'an abandoned attempt' });
  student.git('stash');
  const check = watchRepository(student.root, () => {});
  const problem = check();
  expect(problem?.kind).toBe('stashed');
  student.write({ [OTHER_STEP]: 'my work' });
  expect(check()).toBe(problem);
  student.write({ [STEP]: 'a new attempt' });
  expect(check()).toBeUndefined();
});

function forkOnTwoComputers(): [course: Repository, home: Repository, lab: Repository] {
  const [course] = startCourse();
  const fork = hostCopy(course, 'fork');
  return [course, new Repository('clone', fork.root), new Repository('clone', fork.root)];
}

function writeZip(computer: Repository, text: string, name = STEP): Buffer {
  const bytes = Buffer.concat([...zip([{ name, bytes: Buffer.from(text) }])]);
  writeFileSync(join(computer.root, 'mira.zip'), bytes);
  return bytes;
}

function pushAll(computer: Repository): void {
  computer.git('add', '-A');
  computer.git('commit', '-m', 'Work');
  computer.git('push');
}

test.each(['untracked', 'ignored', 'staged', 'committed'])(
  'a submission that is %s does not block an update',
  (state) => {
    const [course, home, lab] = forkOnTwoComputers();
    writeZip(home, 'at home');
    pushAll(home);
    const bytes = writeZip(lab, 'in the lab');
    if (state === 'ignored') lab.write({ '.git/info/exclude': '*.zip' });
    if (state === 'staged' || state === 'committed') lab.git('add', 'mira.zip');
    if (state === 'committed') lab.git('commit', '-m', 'Submit');
    course.commit(NEWS);
    lab.pull();
    expect(lab.read('news.md')).toBe('week 2');

    home.git('rm', 'mira.zip');
    pushAll(home);
    lab.pull();
    expect(readFileSync(join(lab.root, 'mira.zip'))).toEqual(bytes);
  },
);

test('a conflict in any other zip is left to the student', () => {
  const [, home, lab] = forkOnTwoComputers();
  writeZip(home, 'at home', 'notes.md');
  pushAll(home);
  writeZip(lab, 'in the lab', 'notes.md');
  expect(() => lab.pull()).toThrow('conflict with your work here in mira.zip');
});

test.each(['write', 'commit'] as const)("the printed commands merge a student's own conflict (%s)", (how) => {
  const [course, home, lab] = forkOnTwoComputers();
  vi.stubEnv('GIT_EDITOR', 'true');
  home.write({ 'my notes.md': 'at home' });
  writeZip(home, 'at home');
  pushAll(home);
  lab[how]({ 'my notes.md': 'in the lab' });
  if (how === 'write') writeZip(lab, 'in the lab');
  lab.forgetIdentity();
  course.commit(NEWS);

  // Only the pull fails, as it does at any conflict.
  expect(() => lab.followAdvice(true)).toThrow('pull --no-rebase');
  expect(lab.read('my notes.md')).toMatch(/in the lab\n=======\nat home/);
  lab.write({ 'my notes.md': 'both' });
  lab.followAdvice(true);
  expect([lab.read('my notes.md'), lab.read('news.md')]).toEqual(['both', 'week 2']);
});

test.each(['write', 'commit', 'pull'] as const)("an upgrade's commands keep an instructor's tests (%s)", (how) => {
  const tests = 'test/03-merge.test.ts';
  const [workshop] = startCourse();
  workshop.git('rm', MANIFEST_FILE);
  workshop.commit({ [tests]: testsOf('given') });
  const instructor = new Repository('clone', workshop.root);
  instructor.git('remote', 'add', 'course', workshop.root);
  instructor[how === 'write' ? 'write' : 'commit']({ [tests]: testsOf('given', 'mine') });
  workshop.commit({ [tests]: testsOf('given', 'new') });
  if (how === 'pull') instructor.run(PULL);

  expect(() => instructor.pull()).toThrow('docs/grading.md');
  expect(() => instructor.pull()).not.toThrow('git checkout');
  if (how === 'pull') return;
  instructor.followAdvice(true);
  expect(instructor.read(tests)).toBe(testsOf('given', 'new'));
  expect(instructor.read(`${tests}.mine`)).toBe(testsOf('given', 'mine'));
});
