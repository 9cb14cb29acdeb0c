/** The guide for someone who only watches. The address names the stop, so reloads, links and Back all work. */
import { lessons } from 'generated:page';
import { button, el } from '../../../src/canvas/draw/controls.ts';
import { FINALE } from '../../../src/course/content/finale.ts';
import { FINAL_TAKEAWAYS } from '../../../src/course/content/takeaways.ts';
import { findStop, tourOf, type Stop } from '../../../src/learner/model/tour.ts';
import type { Lesson } from '../../protocol.ts';
import type { Action } from '../lesson/concluded-run.ts';
import { renderExperiment, renderFinale, type ExperimentContext } from '../lesson/experiment.ts';
import { renderExcerpt } from '../lesson/lesson.ts';
import { renderWalkthrough } from '../lesson/walkthrough.ts';
import { historyState, linkToStop, linkToTask, updateHistory } from '../route.ts';
import { hasPassed } from '../testing.ts';
import { renderOnward, renderStandardRun, renderTakeaways, titleOf } from './pieces.ts';

export const TOUR = tourOf(lessons);

/** How far the viewer is within a stop. It is kept in the history entry. */
interface Position {
  readonly row?: number;
  readonly prediction?: string;
}

/** Undefined if the tour does not visit this step. */
export function tourLink({ number }: Lesson, name?: string): string | undefined {
  const stop = findStop(TOUR, number, name);
  return stop && linkToStop(stop);
}

export function renderStop(stop: Stop, lesson: Lesson): HTMLElement {
  const position: Position = historyState() ?? {};
  const previous = TOUR[TOUR.indexOf(stop) - 1];
  function onBack(): void {
    location.assign(previous === undefined ? '#home' : linkToStop(previous));
    // One tap too many must not cost the whole scene.
    if (previous?.kind === 'scene') updateHistory({ row: lesson.walkthrough!.rows.length - 1 });
  }
  const onward = actionAfter(stop);
  const title = el('div', { class: 'row' }, el('h2', {}, headingOf(stop, lesson)));
  if (stop.kind === 'scene') {
    const onSelect = (row: number): void => updateHistory({ row });
    const scene = renderWalkthrough(lesson.walkthrough!, { onward, onBack, onSelect, row: position.row });
    return el('div', { class: 'opening' }, title, renderExcerpt(lesson.opening, lesson), scene);
  }

  let action = onward;
  const primary = button(action.label, () => action.run(), 'primary');
  function offer(pending: Action | undefined): void {
    action = pending ?? onward;
    primary.textContent = action.label;
  }
  function onPredicted(prediction: string): void {
    updateHistory({ prediction });
    primary.focus({ preventScroll: true });
  }
  const content = renderContent(stop, lesson, { isOnTour: true, offer, onPredicted, prediction: position.prediction });
  return el('div', { class: 'stop' }, title, content, renderOnward(button('Back', onBack), primary));
}

function renderContent(stop: Stop, lesson: Lesson, context: ExperimentContext): HTMLElement {
  if (stop.kind === 'experiment') {
    return el('div', { class: 'experiment' }, ...renderExperiment(stop.experiment, context));
  }
  if (stop.kind === 'finale') return renderFinale(context);
  if (stop.kind === 'takeaways') return renderTakeaways(FINAL_TAKEAWAYS);
  return renderStandardRun(lesson, { isOnTour: true });
}

function headingOf({ kind }: Stop, lesson: Lesson): string {
  if (kind === 'finale') return FINALE.title;
  return kind === 'takeaways' ? 'What to take to work' : titleOf(lesson);
}

function actionAfter(stop: Stop): Action {
  const next = TOUR[TOUR.indexOf(stop) + 1];
  if (next !== undefined) return { label: labelFor(next), run: () => location.assign(linkToStop(next)) };
  const { number } = lessons.find((lesson) => !hasPassed(lesson)) ?? lessons[0]!;
  return { label: `Write step ${number}`, run: () => location.assign(linkToTask(number)) };
}

function labelFor({ kind, step, name }: Stop): string {
  const experiment = name === 'experiment-1' ? 'Now break it' : 'Next experiment';
  const scene = `Continue to step ${step}`;
  return { scene, run: 'See it run', experiment, finale: 'Put it all together', takeaways: 'Takeaways' }[kind];
}
