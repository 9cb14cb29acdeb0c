/** Draws what follows a pass, beside the test result: the actions and the takeaway. */
import { button, el } from '../../../src/browser-viewer/controls.ts';
import type { Takeaway } from '../../../src/course/content/takeaways.ts';
import type { Action } from '../../../src/learner/model/flow.ts';
import { revealPanel } from '../layout.ts';
import { renderPoints } from '../shared/render-blocks.ts';
import { currentActions, currentVisit, moveOn } from './visit.ts';

/** At most one is primary. While an experiment is unfinished, none competes with it. */
export function renderActions(): HTMLElement[] {
  const { skip, detour, onward, review } = currentActions()!;
  const { page, experiment, finished } = currentVisit().flow;
  if (skip !== undefined) return [renderAction(skip, 'link')];
  const isBusy = (page === 'decision' || page === 'prediction') && !finished.includes(experiment!.id);
  const main = detour?.isRecommended === true && page !== 'decision' && page !== 'finish' ? detour : onward;
  const actions = [detour, onward].filter((each) => each !== undefined);
  const buttons = actions.map((each) => renderAction(each, each === main && !isBusy ? 'primary' : ''));
  return review === undefined ? buttons : [...buttons, renderAction(review, 'link')];
}

function renderAction({ label, to }: Action, style: string): HTMLElement {
  if (!('page' in to)) return el('a', { href: `#${to.number}`, class: `button ${style}` }, label);
  const open = (): void => {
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
