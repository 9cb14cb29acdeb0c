/** Draws what follows a pass: the actions, the takeaway, the summary of the core course, and the end of the course. */
import { articles, lessons, workers } from 'generated:page';
import { button, el } from '../../../src/canvas/draw/controls.ts';
import type { Takeaway } from '../../../src/course/content/takeaways.ts';
import { describeOffer, finishOf, SCORECARD_TITLE, summaryAfter } from '../../../src/learner/model/finish.ts';
import type { Action } from '../../../src/learner/model/flow.ts';
import type { Scorecard } from '../../../src/explore/scorecard/designs.ts';
import type { Lesson, RunnerApi } from '../../protocol.ts';
import { withInlineCode } from '../dom.ts';
import { renderFindings } from '../lab/findings.ts';
import { revealPanel } from '../layout.ts';
import { showDocument } from '../lesson/markdown.ts';
import { isServedByRoom } from '../route.ts';
import { describeFault } from '../simulation/author.ts';
import { currentFiles } from '../store.ts';
import { describeError } from '../syntax-error.ts';
import { shownStanding } from '../testing.ts';
import { WorkerClient } from '../worker-client.ts';
import { currentActions, currentVisit, moveOn } from './visit.ts';

const LIBRARY = 'To run real processes, or to export a library with `node rumor take-home`, download your work.';

const worker = new WorkerClient<RunnerApi>(workers.runner, 20_000);
let measured: { readonly code: string; readonly card: Promise<Scorecard> } | undefined;

/** At most one is primary. While an experiment is unfinished, none competes with it. */
export function renderActions(): HTMLElement[] {
  const { skip, detour, onward } = currentActions()!;
  const { page, experiment, finished } = currentVisit().flow;
  if (skip !== undefined) return [renderAction(skip, 'link')];
  const isBusy = (page === 'decision' || page === 'prediction') && !finished.includes(experiment!.title);
  const main = detour?.isRecommended === true ? detour : onward;
  const actions = [detour, onward].filter((each) => each !== undefined);
  return actions.map((each) => renderAction(each, each === main && !isBusy ? 'primary' : ''));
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
  const { title, ideas, limit, offers } = summaryAfter(lesson, lessons.map(shownStanding), takeaways, isServedByRoom());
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

/** It takes the takeaway's place, which depends on the size of the screen. */
export function renderScorecard(): HTMLElement {
  const files = currentFiles();
  const code = JSON.stringify(files);
  if (measured?.code !== code) {
    worker.cancel();
    measured = { code, card: worker.call('ownScorecard', files) };
  }
  const body = el('div', {}, el('p', { class: 'dim' }, 'Running each design …'));
  measured.card.then(
    (card) =>
      body.replaceChildren(...renderFindings({ kind: 'scorecard', card }), card.fault ? describeFault(card.fault) : ''),
    async (error) => body.replaceChildren(await describeError(error)),
  );
  return el('div', { class: 'takeaway scorecard' }, el('h2', {}, SCORECARD_TITLE), body);
}
