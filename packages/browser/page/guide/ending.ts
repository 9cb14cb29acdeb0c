/** Draws what follows a pass, beside the test result: the actions and the takeaway. */
import { button, el } from '../../../canvas/dom.ts';
import type { Takeaway } from '../../../../src/course/content/takeaways.ts';
import type { Action } from '../../../../src/learner/model/flow.ts';
import { revealPanel } from '../layout.ts';
import { renderPoints } from '../shared/render-blocks.ts';
import { currentActions, currentVisit, moveOn } from './visit.ts';
import { noteGoingOn } from '../../../../src/learner/model/settings.ts';
import { activityStore, addActivity } from '../../shared/record-storage.ts';

/** The next thing is primary, unless it would leave a prediction that is still open. */
export function renderActions(): HTMLElement[] {
  const { skip, onward, bypass, detour, review } = currentActions()!;
  const { page, experiment, finished } = currentVisit().flow;
  if (skip !== undefined) return [renderAction(skip, 'link')];
  const isBusy = page === 'prediction' && !finished.includes(experiment!.id);
  const styled = [
    [onward, isBusy ? '' : 'primary'],
    [detour, ''],
    [bypass, 'link'],
    [review, 'link'],
  ] as const;
  return styled.flatMap(([action, style]) => (action === undefined ? [] : [renderAction(action, style)]));
}

function renderAction({ label, to }: Action, style: string): HTMLElement {
  if (!('page' in to)) return el('a', { href: `#${to.number}`, class: `button ${style}` }, label);
  const open = (): void => {
    addActivity(noteGoingOn(activityStore.read(), currentVisit().flow, to));
    moveOn({ flow: to, isOpening: to.isFirstRun && to.introduced !== undefined });
    revealPanel('guide');
    document
      .querySelector<HTMLElement>('#guide :is(.decision input, .answers button, .primary)')
      ?.focus({ preventScroll: true });
  };
  return button(label, open, style);
}

export function renderTakeaway(takeaway: Takeaway): HTMLElement {
  return el('div', { class: 'takeaway', role: 'status' }, el('h2', {}, takeaway.headline), renderPoints(takeaway));
}
