/** The end of the course: what to take to work, and what to try next. */
import { ALL_STEPS } from '../../../course/content/steps.ts';
import { FINAL_TAKEAWAYS, takeawaysAfter, takeawaySentences } from '../../../course/content/takeaways.ts';
import { line, type Line } from '../../../terminal/line.ts';
import { textBlock } from '../screen/layout.ts';
import type { Page, Shortcut } from '../session/page.ts';
import { isLastStep, isPassing, stepOf, type WatchState } from '../session/state.ts';
import { jumpToStep } from './steps.ts';

const endPage: Page = {
  key: 'n',
  content: (state) => [
    textBlock(endLines(state)),
    { priority: 'low', lines: [line('  docs/next-steps.md has more to try.')] },
  ],
  bindings: [jumpToStep],
};

export const finishShortcut: Shortcut = {
  keys: ['n'],
  help: 'see what to take to work',
  isAvailable: (state) => isLastStep(state) && isPassing(state),
  label: () => 'finish',
  needsPass: true,
  run: (session) => session.show(endPage),
};

/** For a passing step at which a short workshop ends. The last step has a page of its own instead. */
export function briefTakeawayLines(state: WatchState): Line[] {
  const takeaways = isPassing(state) && !isLastStep(state) ? takeawaysAfter(stepOf(state)) : undefined;
  return takeaways === undefined ? [] : takeawaySentences(takeaways).map((text) => line(`  ${text}`));
}

function endLines(state: WatchState): Line[] {
  const current = stepOf(state);
  const offers = ALL_STEPS.filter((step) => step.optional === true && step !== current).map(
    ({ number, title }) => `Press ${number} for an optional challenge: ${title.toLowerCase()}.`,
  );
  if (current.reward === 'scorecard')
    offers.unshift('Your own protocol passes every level. Press g for its scorecard.');
  offers.push('Export your code as a library: node rumor take-home ../my-gossip');
  return [
    line('  You finished the last step. What to take to work:', 'good'),
    ...takeawaySentences(FINAL_TAKEAWAYS).map((text) => line(`  ${text}`, 'bold')),
    ...offers.map((text) => line(`  ${text}`)),
  ];
}
