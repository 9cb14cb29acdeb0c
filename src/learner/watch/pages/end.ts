/** The end of the course: what to take to work, and what to try next. */
import { ALL_STEPS, APPLICATIONS_STEP } from '../../../course/content/steps.ts';
import { FINAL_TAKEAWAYS, takeawaysAfter, takeawaySentences } from '../../../course/content/takeaways.ts';
import { line, type Line } from '../../../terminal/line.ts';
import { textBlock } from '../screen/layout.ts';
import { pageKey, type Page, type Shortcut } from '../session/page.ts';
import { isLastStep, isPassing, stepOf, type WatchState } from '../session/state.ts';
import { describeOffer, describeWork, openOptionalSteps } from '../../model/finish.ts';
import { standingsOf, type Standing } from '../../model/standing.ts';
import { incidentsShortcut } from './incidents.ts';
import { jumpToStep } from './steps.ts';

const endPage: Page = {
  key: 'n',
  content: (state) => [
    textBlock([line(`  ${describeWork(standingsIn(state))}`, 'good')]),
    textBlock(offerLines(state)),
    {
      priority: 'high',
      lines: takeawaySentences(FINAL_TAKEAWAYS).map((text) => line(`  ${text}`, 'bold')),
      minRows: 1,
    },
    { priority: 'low', lines: [line('  docs/next-steps.md has more to try.')] },
  ],
  bindings: [jumpToStep, pageKey(['i'], undefined, (session, key) => incidentsShortcut.run(session, key))],
};

/** Step 10 needs no earlier step, so it is offered wherever a course can end. */
export const applicationsShortcut: Shortcut = {
  keys: ['a'],
  help: 'open the like counter',
  isAvailable: (state) =>
    isPassing(state) &&
    takeawaysAfter(stepOf(state)) !== undefined &&
    openOptionalSteps(standingsIn(state)).includes(APPLICATIONS_STEP),
  label: () => 'like counter',
  isHighlighted: true,
  run: ({ host }) => host.goTo(APPLICATIONS_STEP),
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
  if (takeaways === undefined) return [];
  const offer = applicationsShortcut.isAvailable!(state) ? [`Press a for ${describeOffer(APPLICATIONS_STEP)}.`] : [];
  return [...takeawaySentences(takeaways), ...offer].map((text) => line(`  ${text}`));
}

function standingsIn({ saved, progress }: WatchState): Standing[] {
  return standingsOf(saved.files, progress.tested, ALL_STEPS);
}

function offerLines(state: WatchState): Line[] {
  const steps = openOptionalSteps(standingsIn(state));
  const offers = steps.map(
    (step) => `Press ${step === APPLICATIONS_STEP ? 'a' : step.number} for ${describeOffer(step)}.`,
  );
  if (stepOf(state).reward === 'scorecard') offers.push("Press g for your protocol's scorecard.");
  offers.push(`${offers.length > 1 ? `${offers.pop()} ` : ''}Press i to diagnose incidents.`);
  offers.push('Export your code as a library: node rumor take-home ../my-gossip');
  return offers.map((text) => line(`  ${text}`));
}
