/** The Download dialog, with its preview of the points. */
import { button, el } from '../../canvas/dom.ts';
import { labelOf } from '../../../src/course/content/step.ts';
import { isDone } from '../../../src/runner/tests/outcome.ts';
import type { Files, Lesson } from '../shared/protocol.ts';
import { applyChanges } from './actions.ts';
import { exportZip } from './archive.ts';
import { closeDialog, isShown, saveFile, showDialog, table } from './dom.ts';
import { courseLessons, currentFiles, isCaughtUp, isPreviewed, unreadableSteps, workOn } from './store.ts';
import type { Work } from '../../../src/learner/model/record/record.ts';
import { passingWork, testStep } from './testing.ts';
import { savePage } from './saved-page.ts';
import { scoreOf, type Score } from './score-preview.ts';
import { describePoints, explainTests, isDoneHere, POINTS, sum } from '../../grading/scores.ts';

/** Opens the Download dialog. The zip can be saved while the preview is still running. */
export function download(): void {
  const name = el('input', { required: '', autofocus: '', autocomplete: 'name' });
  const label = el('label', { class: 'row' }, 'Your name', name);
  const form = el('form', { class: 'row' }, label, el('button', { class: 'primary' }, 'Save zip'));
  form.onsubmit = (event) => {
    event.preventDefault();
    saveFile(`${name.value.trim() || 'steps'}.zip`, exportZip(name.value.trim()));
    closeDialog();
  };
  const unreadable = unreadableSteps().map(
    ({ file }) => `Your saved ${file} could not be read, so the zip contains what the editor shows instead.`,
  );
  const warnings = el('div', { role: 'status' });
  const results = courseLessons
    .filter(isPreviewed)
    .map((lesson) => ({ lesson, cell: el('span', { class: 'dim' }, '…') }));
  const rows = results.map(({ lesson, cell }) => [`${labelOf(lesson.number)} ${lesson.title}`, cell]);
  const uses = 'Hand in the zip, import it in another browser, or continue in the terminal:';
  const command = el('pre', {}, 'node rumor update --from NAME.zip');
  const total = el('p', { role: 'status' });
  showDialog(
    'Download your work',
    ...unreadable,
    warnings,
    table(['Step', 'Result'], rows),
    total,
    uses,
    command,
    form,
    el('p', { class: 'row' }, button('Save for home', savePage), 'One offline file with this page and your work.'),
  );
  void preview(results, warnings, total);
}

async function preview(
  results: { lesson: Lesson; cell: HTMLElement }[],
  warnings: HTMLElement,
  total: HTMLElement,
): Promise<void> {
  const basis = currentFiles();
  const scores = new Map<number, Score>();
  for (const { lesson, cell } of results) {
    if (!isShown(cell)) return;
    const score = await scoreOf(lesson, scores);
    scores.set(lesson.number, score);
    cell.textContent = statusOf(lesson, score);
    if (score.run !== undefined && score.waitsFor === undefined) {
      cell.append(` (${score.points === undefined ? `? of ${POINTS} points` : describePoints(score.run)})`);
      cell.className = isDoneHere(score.run) ? 'good' : 'bad';
    }
    const passing = passingVersion(lesson);
    if (passing.source === workOn(lesson).source) continue;
    const losesPoints = isCaughtUp(lesson) && !passing.caughtUp && score.points !== POINTS;
    if (losesPoints || !isDone((await testStep(lesson)).outcome))
      warnings.append(regression(lesson, basis, losesPoints));
  }
  const points = [...scores.values()].flatMap((score) => score.points ?? []);
  const bound = points.length < scores.size || [...scores.values()].some(({ run }) => run?.atLeast) ? 'at least ' : '';
  total.append(`Total: ${bound}${sum(points)} of ${POINTS * scores.size} points. `);
  total.append('Your instructor decides which steps count.');
  if ([...scores.values()].some(({ waitsFor }) => waitsFor !== undefined)) {
    total.append(' A waiting step is graded on the reference solutions, and earns full points if it is correct.');
  }
}

function statusOf(lesson: Lesson, { run, waitsFor, isSolution }: Score): string {
  if (isSolution === true) return 'matches the reference solution: your instructor decides its points';
  if (waitsFor !== undefined) return `waiting: cannot be scored here until step ${labelOf(waitsFor.number)} passes`;
  if (isCaughtUp(lesson)) return `» caught up: ${run === undefined ? 'no points' : 'your attempt counts'}`;
  if (run === undefined) return 'not started';
  if (isDoneHere(run)) return '✓ passes';
  if (run.trouble !== undefined && run.gaps === undefined) return '✗ the tests cannot run';
  return `✗ ${explainTests(run)}`;
}

/** The learner's own code that last passed, or else the solution of a caught-up step. */
function passingVersion(lesson: Lesson): Work {
  const work = workOn(lesson);
  const [own = work] = passingWork(lesson);
  return own.caughtUp ? { ...work, source: lesson.solution ?? work.source } : own;
}

/** Lessons ask learners to break working code, and it is easy to forget to undo that. */
function regression(lesson: Lesson, basis: Files, isReplaced: boolean): HTMLElement {
  const restore = button('Restore the passing version', () => {
    if (applyChanges('undo', basis, { [lesson.path]: passingVersion(lesson) })) download();
  });
  const now = isReplaced ? 'is caught up' : 'fails';
  return el('p', { class: 'notice' }, `Step ${lesson.number} used to pass, but ${now} now. `, restore);
}
