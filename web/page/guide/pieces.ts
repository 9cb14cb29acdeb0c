/** What the guide shows both to a learner who writes the steps, and on the tour. */
import { button, el } from '../../../src/canvas/draw/controls.ts';
import { featuredArguments, labelOf, type Step } from '../../../src/course/content/steps.ts';
import { REAL_SYSTEMS_PAGE, type Takeaways } from '../../../src/course/content/takeaways.ts';
import { addFigure } from '../lesson/figure.ts';
import { showDocument } from '../lesson/markdown.ts';

export function titleOf({ number, title }: Step): string {
  return `Step ${labelOf(number)}: ${title}`;
}

export function renderStandardRun(step: Step, { isOnTour = false, opensAtResult = false }): HTMLElement {
  const figure = addFigure({ args: featuredArguments(step) }, '', { allowsChanges: true, isOnTour });
  figure.openToChanges();
  if (opensAtResult) figure.skipToEnd();
  return figure.element;
}

export function renderTakeaways({ rules, reference }: Takeaways): HTMLElement {
  const link = button('How real systems converge', () => showDocument(REAL_SYSTEMS_PAGE), 'link');
  const items = rules.map((rule) => el('li', {}, rule));
  return el('ul', { class: 'takeaways' }, ...items, el('li', {}, `${reference} `, link));
}

/** These buttons stay in view while the guide scrolls. */
export function renderOnward(...buttons: HTMLElement[]): HTMLElement {
  return el('div', { class: 'onward row' }, ...buttons);
}
