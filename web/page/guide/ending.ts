/** What follows a pass: the takeaway, the way on, and the summary of the course. */
import { articles, lessons } from 'generated:page';
import { button, el } from '../../../src/canvas/draw/controls.ts';
import type { Takeaway } from '../../../src/course/content/takeaways.ts';
import { describeOffer, hasSummary, summaryAfter } from '../../../src/learner/model/finish.ts';
import { announce, nextPartOf, type NextActions } from '../../../src/learner/model/phase.ts';
import type { Lesson } from '../../protocol.ts';
import { withInlineCode } from '../dom.ts';
import { showDocument } from '../lesson/markdown.ts';
import { isServedByRoom } from '../route.ts';
import { shownStanding } from '../testing.ts';
import { moveOn } from './visit.ts';

const LIBRARY = 'To run real processes, or to export a library with `node rumor take-home`, download your work.';

/** It either changes what the guide shows, or leads to another step. */
export type Action = { readonly label: string } & ({ run(this: void): void } | { readonly href: string });

/** The main action comes first. */
export function actionsAfter(lesson: Lesson, actions: NextActions): Action[] {
  const { isWatching, untried } = actions;
  if (isWatching)
    return [{ label: 'Skip to the takeaway', run: () => moveOn({ isOpening: false, isFirstRun: false }) }];
  if (untried === undefined) return [onwardAction(lesson, actions)];
  const run = (): void => moveOn({ isOpening: false, experiment: untried });
  return [{ label: `${announce(untried)}: ${untried.title}`, run }, onwardAction(lesson, actions)];
}

function onwardAction(lesson: Lesson, actions: NextActions): Action {
  const { nextStep, nextApplication: introduced } = actions;
  const part = nextPartOf(actions);
  if (part !== undefined) {
    const visit = { introduced, isOpening: introduced !== undefined, isPastMilestone: true, isFirstRun: true };
    return { label: `On to ${part}`, run: () => moveOn({ ...visit, experiment: undefined }) };
  }
  if (nextStep !== undefined && !hasSummary(lesson)) {
    return { label: `Continue to step ${nextStep.number}: ${nextStep.title}`, href: `#${nextStep.number}` };
  }
  const label = nextStep === undefined ? 'Finish the course' : 'Summary of the core course';
  return { label, run: () => moveOn({ isOpening: false, experiment: undefined, showsSummary: true }) };
}

export function renderTakeaway({ headline, points }: Takeaway): HTMLElement {
  const items = points.flatMap(({ label, text }) => [el('dt', {}, label), el('dd', {}, text)]);
  return el('div', { class: 'takeaway', role: 'status' }, el('h2', {}, headline), el('dl', {}, ...items));
}

export function renderSummary(lesson: Lesson): HTMLElement {
  const takeaways = lessons.map(({ takeaway }) => takeaway);
  const { title, ideas, limit, offers } = summaryAfter(lesson, lessons.map(shownStanding), takeaways, isServedByRoom());
  const isEnd = lesson.endsCore !== true;
  const links = offers.map((offer, index) => {
    const href = `#${offer.step.number}`;
    if (!isEnd && index > 0) return el('a', { href }, `Or ${describeOffer(offer)}`);
    return el('a', { href, class: 'button' }, `${isEnd ? 'On to' : 'Fix that in'} ${describeOffer(offer)}`);
  });
  if (isEnd && articles[0] !== undefined) {
    links.push(el('a', { href: `#${articles[0].id}`, class: 'button' }, 'Diagnose an incident'));
  }
  links[0]?.classList.add('primary');
  const reading = button('How real systems converge', () => showDocument('docs/real-systems.md'), 'link');
  return el(
    'div',
    { class: 'summary' },
    el('h2', {}, title),
    el('ul', {}, ...ideas.map((idea) => el('li', {}, idea))),
    el('p', {}, el('strong', {}, limit), ' ', reading),
    el('p', { class: 'row wrap' }, ...links),
    isEnd ? el('p', { class: 'dim' }, ...withInlineCode(LIBRARY)) : '',
  );
}
