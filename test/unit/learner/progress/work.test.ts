import { mkdirSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { FileTrouble } from '../../../../src/platform/fs/file-errors.ts';
import { starterOf } from '../../../../src/course/content/gaps.ts';
import { draftOf } from '../../../../src/platform/fs/replace-file.ts';
import { backupsIn } from '../../../../src/learner/progress/backups.ts';
import { catchUp, readBasis, reset } from '../../../../src/learner/progress/replace-files.ts';
import { loadProgress, moveTo, STATE_FILE } from '../../../../src/learner/progress/store.ts';
import { undo } from '../../../../src/learner/progress/undo.ts';
import { STEPS } from '../../../../src/course/content/course-steps.ts';
import { fileOf } from '../../../../src/course/content/step.ts';
import { learnersRepository, numbers } from './repository.ts';

const NOW = new Date('2026-01-02T03:04:05.678Z');

describe('catch up', () => {
  test('puts the earlier solutions in place, and keeps what was there', () => {
    const { root, read, solution } = learnersRepository();
    const { changed, backup } = catchUp(root, STEPS[2]!, NOW);
    expect(numbers(changed)).toEqual([1, 2]);
    expect([read(1), read(2), read(3)]).toEqual([solution(1), solution(2), 'mine 3']);
    expect(backup).toBe('.workshop/backups/0001_2026-01-02_03-04-05.678');
    expect(readFileSync(join(root, backup!, fileOf(STEPS[1]!)), 'utf8')).toBe('mine 2');
  });

  test('a second time changes nothing, and makes no backup', () => {
    const { root } = learnersRepository();
    catchUp(root, STEPS[2]!, NOW);
    expect(catchUp(root, STEPS[2]!, NOW)).toEqual({ changed: [] });
    expect(backupsIn(root)).toHaveLength(1);
  });

  test('to the first step makes no sense', () => {
    const { root } = learnersRepository();
    expect(() => catchUp(root, STEPS[0]!, NOW)).toThrow('there is nothing to catch up on before step 1');
  });
});

test.each(['catch-up', 'reset'])('a %s replaces nothing if a file has changed since the decision', (action) => {
  const { root, read } = learnersRepository();
  const steps = STEPS.slice(0, 2);
  let basis = readBasis(root, steps);
  const change = () => (action === 'reset' ? reset(root, steps, NOW, basis) : catchUp(root, STEPS[2]!, NOW, [], basis));
  writeFileSync(join(root, 'steps', fileOf(STEPS[1]!)), 'a fix');
  expect(change).toThrow('nothing was replaced, because steps/02-push/push.ts has just changed');
  expect([read(1), read(2), backupsIn(root)]).toEqual(['mine 1', 'a fix', []]);
  basis = readBasis(root, steps);
  expect(numbers(change().changed)).toEqual([1, 2]);
});

describe('reset', () => {
  test('puts a step back to its start', () => {
    const { root, read, solution } = learnersRepository();
    reset(root, [STEPS[1]!], NOW);
    expect(read(2)).toBe(starterOf(solution(2), 2));
    expect(read(1)).toBe('mine 1');
  });

  test('of all steps leads to step 1, and undo leads back', () => {
    const { root } = learnersRepository();
    moveTo(join(root, STATE_FILE), 6);
    reset(root, STEPS, NOW);
    expect(loadProgress(join(root, STATE_FILE)).progress.current).toBe(1);
    expect(undo(root, NOW).at).toBe(6);
  });

  test('brings back a file that was deleted', () => {
    const { root, read, solution } = learnersRepository();
    rmSync(join(root, 'steps', fileOf(STEPS[3]!)));
    const { changed, backup } = reset(root, [STEPS[3]!], NOW);
    expect(numbers(changed)).toEqual([4]);
    // There was nothing to keep.
    expect(backup).toBeUndefined();
    expect(read(4)).toBe(starterOf(solution(4), 4));
  });
});

describe('when the file system refuses', () => {
  test('half-way, what was changed already is put back, and nothing looks like a backup', () => {
    const { root, read } = learnersRepository();
    rmSync(join(root, 'steps', fileOf(STEPS[0]!)));
    // A folder in the place of the draft: the third file cannot be written.
    mkdirSync(draftOf(join(root, 'steps', fileOf(STEPS[2]!))));
    const change = (): unknown => reset(root, STEPS, NOW);
    expect(change).toThrow(FileTrouble);
    expect(change).toThrow(/^nothing was changed: .*merge\.ts cannot be written: .+ \(\w+\)$/);
    expect([2, 3, 4, 5].map(read)).toEqual(['mine 2', 'mine 3', 'mine 4', 'mine 5']);
    expect(readdirSync(join(root, 'steps', STEPS[0]!.folder))).not.toContain(STEPS[0]!.file);
    expect(backupsIn(root)).toEqual([]);
    expect(readdirSync(join(root, '.workshop', 'backups'))).toEqual([]);
  });

  test('the backup, nothing is changed', () => {
    const { root, read } = learnersRepository();
    mkdirSync(join(root, '.workshop'));
    writeFileSync(join(root, '.workshop', 'backups'), '');
    expect(() => catchUp(root, STEPS[2]!, NOW)).toThrow(/^nothing was changed: .*backups cannot be written: /);
    expect([1, 2].map(read)).toEqual(['mine 1', 'mine 2']);
  });
});

test('catch-up hides no work that has the wrong ending, and a backup does not keep it from working', () => {
  const { root } = learnersRepository();
  const file = join(root, 'steps', '02-push', 'push.ts');
  renameSync(file, `${file}.txt`);
  expect(() => catchUp(root, STEPS[2]!, NOW)).toThrow('but 02-push/push.ts.txt exists: rename it');
  renameSync(`${file}.txt`, `${file}~`);
  expect(catchUp(root, STEPS[2]!, NOW).changed).toHaveLength(2);
});

test('reset makes no second folder beside one with nearly its name', () => {
  const { root } = learnersRepository();
  renameSync(join(root, 'steps', '02-push'), join(root, 'steps', '02_Push'));
  expect(() => reset(root, STEPS, NOW)).toThrow('but 02_Push/push.ts exists: rename it');
});
