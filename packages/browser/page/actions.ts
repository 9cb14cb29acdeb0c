/** Catch up and Reset. Each makes a backup before it replaces code. */
import { button } from '../../canvas/dom.ts';
import { isDone } from '../../../src/runner/tests/outcome.ts';
import type { Files, Lesson } from '../shared/protocol.ts';
import { closeDialog, showDialog, showOutdatedDialog, waitInDialog } from './dom.ts';
import { emit } from './events.ts';
import { currentFiles, isCaughtUp, replaceWork, workOn, lessonOf } from './store.ts';
import type { Code, Work } from '../../../src/learner/model/record/record.ts';
import { testResults, tryStep, writtenSteps } from './testing.ts';
import { prerequisitesOf } from '../../../src/course/content/course-steps.ts';
import type { Step } from '../../../src/course/content/step.ts';
import { stepBeyond, stepsKeptByCatchUp, type Trial } from '../../../src/learner/model/catch-up.ts';

const BACKUP_NOTE = 'Your current code is backed up, and Undo restores it.';

/** Returns false, and says why, if the code is no longer `basis`. */
export function applyChanges(reason: string, basis: Files, changes: Code, others?: Code): boolean {
  if (!replaceWork(reason, basis, changes, others)) {
    showOutdatedDialog();
    return false;
  }
  closeDialog();
  emit('workReplaced');
  return true;
}

interface CatchUpPlan {
  readonly target: Step;
  readonly replaced: readonly Lesson[];
}

/** Replaces the earlier steps that fail. If none does, it offers to move on from the open step. */
export function catchUp(lesson: Lesson): Promise<void> {
  const basis = currentFiles();
  return waitInDialog(
    { name: 'Catch-up', title: `Catch up to step ${lesson.number}`, text: 'Testing your steps…' },
    () => planCatchUp(lesson),
    (plan) => offerCatchUp(lesson, plan, basis),
  );
}

async function planCatchUp(lesson: Lesson): Promise<CatchUpPlan> {
  const replaced = await replacedBy(lesson);
  if (replaced.length > 0) return { target: lesson, replaced };
  const target = stepBeyond(lesson) ?? lesson;
  return { target, replaced: await replacedBy(target) };
}

function offerCatchUp(lesson: Lesson, { target, replaced }: CatchUpPlan, basis: Files): void {
  const isMovingOn = target.number !== lesson.number;
  const title = `${isMovingOn ? 'Move on' : 'Catch up'} to step ${target.number}`;
  const withheld = replaced.find(({ solution }) => solution === undefined);
  if (withheld !== undefined) {
    return showDialog(
      title,
      `The solution to step ${withheld.number} is not released, and that step does not pass yet.`,
    );
  }
  function confirm(): void {
    const changes = Object.fromEntries(replaced.map((each) => [each.path, caughtUp(each)]));
    if (replaced.length > 0 && !applyChanges('catch-up', basis, changes)) return;
    if (isMovingOn) location.hash = `#${target.number}`;
  }
  if (replaced.length === 0) {
    if (!isMovingOn) return showDialog(title, 'The earlier steps pass, and no later step builds on this one.');
    return showDialog(title, 'All your steps so far pass.', button(title, confirm, 'primary'));
  }
  const names = replaced.map(({ file }) => file).join(', ');
  showDialog(
    title,
    `${isMovingOn ? `Stuck on step ${lesson.number}? ` : ''}The reference solution will replace ${names}.`,
    BACKUP_NOTE,
    button(isMovingOn ? 'Use the solution and move on' : 'Use the solutions', confirm, 'primary'),
  );
}

async function replacedBy(target: Step): Promise<Lesson[]> {
  const files = { ...currentFiles() };
  let withheld: Lesson | undefined;
  const trial: Trial = {
    passes: async (step) => isDone((await tryStep(step, files)).outcome),
    useSolutions(steps) {
      for (const lesson of steps.map(lessonOf)) {
        if (lesson.solution === undefined) withheld ??= lesson;
        else files[lesson.path] = lesson.solution;
      }
    },
  };
  const kept = await stepsKeptByCatchUp(target, writtenSteps(), testResults(), (use) => use(trial));
  // Without that solution, the results of the later steps are meaningless.
  if (withheld !== undefined) return [withheld];
  const others = prerequisitesOf(target).filter((step) => !kept.includes(step));
  return others.map(lessonOf).filter((each) => workOn(each).source !== each.solution);
}

function caughtUp(lesson: Lesson): Work {
  const work = workOn(lesson);
  return { source: lesson.solution!, caughtUp: true, attempt: isCaughtUp(lesson) ? work.attempt : work.source };
}

export function reset({ number, path, starter }: Lesson): void {
  const basis = currentFiles();
  const confirm = (): boolean => applyChanges('reset', basis, { [path]: { source: starter, caughtUp: false } });
  showDialog(`Reset step ${number}`, BACKUP_NOTE, button('Restore the starter', confirm, 'primary'));
}
