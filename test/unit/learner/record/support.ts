import { solutionOf } from '../../../../src/course/content/material.ts';
import { ActivityStore, type TextStorage } from '../../../../src/learner/model/record/activity-store.ts';
import { courseIn } from '../../../../src/learner/progress/folder-course.ts';
import { ROOT } from '../../../../src/platform/fs/root.ts';
import type { StepOutcome } from '../../../../src/runner/tests/outcome.ts';
import { ALL_STEPS } from '../../../../src/course/content/course-steps.ts';

/** Storage that refuses a text longer than `limit`. */
export function memoryStorage() {
  const storage = {
    text: undefined as string | undefined,
    aside: undefined as string | undefined,
    limit: Infinity,
    read: () => storage.text,
    write(text: string) {
      if (text.length > storage.limit) throw new RangeError('full');
      storage.text = text;
    },
    putAside: (text: string) => void (storage.aside = text),
    isFull: (error: unknown) => error instanceof RangeError,
  };
  return storage satisfies TextStorage;
}

export function memoryStore() {
  return new ActivityStore(memoryStorage());
}

/** Stands in for a step's three tests. The last `PASSES 1 2 3` in a source lists those that pass. */
export function outcomeOf(step: number, source: string): StepOutcome {
  if (source.includes('BROKEN')) return { step, tests: [], printed: '', trouble: { message: 'syntax error' } };
  const isSolution = source === solutionOf(ROOT, ALL_STEPS[step - 1]!);
  const passing = isSolution ? '123' : ([...source.matchAll(/PASSES([ \d]*)/g)].at(-1)?.[1] ?? '');
  const tests = ['1', '2', '3'].map((title) => ({ title, further: false, passed: passing.includes(title) }));
  return { step, tests, printed: '' };
}

export function fakeCourse(root: string) {
  return courseIn(root, async (step, code) =>
    outcomeOf(step.number, code[`steps/${step.folder}/${step.file}`]!.source),
  );
}
