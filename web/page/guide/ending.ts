/** Draws what follows a pass: the actions, the takeaway, the summary of the core course, and the end of the course. */
import { articles, lessons } from 'generated:page';
import { button, el } from '../../../src/browser-viewer/controls.ts';
import type { Takeaway } from '../../../src/course/content/takeaways.ts';
import { describeOffer, finishOf, summaryAfter } from '../../../src/learner/model/finish.ts';
import type { Action } from '../../../src/learner/model/flow.ts';
import type { Lesson } from '../../protocol.ts';
import { withInlineCode } from '../dom.ts';
import { revealPanel } from '../layout.ts';
import { showDocument } from '../lesson/markdown.ts';
import { shownStanding } from '../testing.ts';
import { currentActions, currentVisit, moveOn } from './visit.ts';

const LIBRARY = 'To run real processes, or to export a library with `node rumor take-home`, download your work.';

/** At most one is primary. While an experiment is unfinished, none competes with it. */
export function renderActions(): HTMLElement[] {
  const { skip, detour, onward, review } = currentActions()!;
  const { page, experiment, finished } = currentVisit().flow;
  if (skip !== undefined) return [renderAction(skip, 'link')];
  const isBusy = (page === 'decision' || page === 'prediction') && !finished.includes(experiment!.id);
  const main = detour?.isRecommended === true && page !== 'decision' ? detour : onward;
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

export function renderTakeaway({ headline, points }: Takeaway): HTMLElement {
  const items = points.flatMap(({ label, text }) => [el('dt', {}, label), el('dd', {}, text)]);
  return el('div', { class: 'takeaway', role: 'status' }, el('h2', {}, headline), el('dl', {}, ...items));
}

export function renderSummary(lesson: Lesson): HTMLElement {
  const takeaways = lessons.map(({ takeaway }) => takeaway);
  const { title, ideas, limit, offers } = summaryAfter(lesson, lessons.map(shownStanding), takeaways);
  const links = offers.map((offer, index) => {
    const href = `#${offer.step.number}`;
    if (index > 0) return el('a', { href }, `Or ${describeOffer(offer)}`);
    return el('a', { href, class: 'button primary' }, `Fix that in ${describeOffer(offer)}`);
  });
  const list = el('ul', {}, ...ideas.map((idea) => el('li', {}, idea)));
  return el(
    'div',
    { class: 'summary' },
    el('h2', {}, title),
    list,
    renderLimit(limit),
    el('p', { class: 'row wrap' }, ...links),
  );
}

/** What follows the learner's cluster at the end of the course. */
export function renderOffers(): HTMLElement {
  const { limit, offers } = finishOf(lessons.map(shownStanding));
  const links = offers.map((offer) => el('a', { href: `#${offer.step.number}` }, `On to ${describeOffer(offer)}`));
  if (articles[0] !== undefined) links.push(el('a', { href: `#${articles[0].id}` }, 'Diagnose an incident'));
  const library = el('p', { class: 'dim' }, ...withInlineCode(LIBRARY));
  return el('div', { class: 'offers' }, el('p', { class: 'row wrap' }, ...links), renderLimit(limit), library);
}

function renderLimit(limit: string): HTMLElement {
  const reading = button('How real systems converge', () => showDocument('docs/real-systems.md'), 'link');
  return el('p', {}, el('strong', {}, limit), ' ', reading);
}
