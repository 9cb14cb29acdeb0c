/** The summary after the core course, and after the last step: what the learner has built, and what to try next. */
import { ALL_STEPS, APPLICATIONS_STEP, labelOf, nextStep } from '../../../course/content/steps.ts';
import { inline, join, line, type Line } from '../../../terminal/line.ts';
import { describeOffer, hasSummary, summaryAfter, type Offer, type Summary } from '../../model/finish.ts';
import { lastKnownStanding, standingsOf } from '../../model/standing.ts';
import { textBlock, type Block } from '../screen/layout.ts';
import { pageKey, type Page, type Session, type Shortcut, type Viewport } from '../session/page.ts';
import { isLastStep, isPassing, stepOf, type WatchState } from '../session/state.ts';
import { incidentsShortcut } from './incidents.ts';
import { jumpToStep } from './steps.ts';

/** A low window keeps this many ideas, and leaves the others for scrolling. */
const MIN_IDEAS = 3;
const LIBRARY = line(' Export your code as a library: node rumor take-home ../my-gossip');
const READING = line(' Further reading: docs/real-systems.md and docs/next-steps.md', 'dim');

/** Step 10 needs no earlier step, so it is offered wherever a course can end. */
export const applicationsShortcut: Shortcut = {
  keys: ['a'],
  help: 'open the like counter',
  isAvailable: (state) =>
    isPassing(state) &&
    hasSummary(stepOf(state)) &&
    summaryIn(state).offers.some(({ step }) => step === APPLICATIONS_STEP),
  run: ({ host }) => host.goTo(APPLICATIONS_STEP),
};

export function showSummary(session: Session): void {
  const next = nextStep(stepOf(session.state));
  const summaryNow = (): Summary => summaryIn(session.state, session.host.nameInClass() !== undefined);
  const { title, offers } = summaryNow();
  const onward =
    next === undefined
      ? [pageKey(['i'], 'incidents', (_, key) => incidentsShortcut.run(session, key))]
      : [
          { ...pageKey(['return'], 'fix it', ({ host }) => host.goTo(offers[0]!.step)), isHighlighted: true },
          pageKey(['n'], undefined, ({ host }) => host.goTo(next)),
        ];
  const page: Page = {
    key: 'n',
    title,
    isModal: true,
    bindings: [...onward, jumpToStep, pageKey(['q'], undefined, () => session.show(undefined))],
    content: (state, viewport) => summaryBlocks(summaryNow(), state, viewport),
  };
  session.show(page);
}

function summaryIn(state: WatchState, hasJoined = false): Summary {
  const { saved, progress, lesson, room } = state;
  const standings = standingsOf(saved.files, progress.tested, ALL_STEPS, lastKnownStanding);
  return summaryAfter(stepOf(state), standings, lesson.takeaways ?? [], hasJoined || room !== undefined);
}

function summaryBlocks({ title, ideas, limit, offers }: Summary, state: WatchState, viewport: Viewport): Block[] {
  const { compact, plain } = viewport;
  const gap: Line[] = compact ? [] : [[]];
  return [
    textBlock(plain ? [line(title, 'bold')] : []),
    { priority: 'high', lines: ideas.map(ideaLine), minRows: MIN_IDEAS },
    textBlock([...gap, line(` ${limit}`, 'suspect'), ...gap]),
    textBlock(isLastStep(state) ? finalLines(offers, state, compact) : nextStepLines(offers)),
    { priority: 'low', lines: compact && !isLastStep(state) ? [] : [...gap, READING] },
  ];
}

function nextStepLines([first, ...others]: readonly Offer[]): Line[] {
  const keys = others.map((offer) => `${keyOf(offer)} for step ${labelOf(offer.step.number)} (${offer.topic})`);
  return [
    line(` Press enter to fix that in ${describeOffer(first!)}.`, 'good'),
    ...(keys.length === 0 ? [] : [line(` Or press ${keys.join(', or ')}.`, 'dim')]),
  ];
}

function finalLines(offers: readonly Offer[], state: WatchState, compact: boolean): Line[] {
  const keys = offers.map((offer) => `Press ${keyOf(offer)} for ${describeOffer(offer)}.`);
  if (stepOf(state).reward === 'scorecard') keys.push("Press g for your protocol's scorecard.");
  keys.push('Press i to diagnose incidents.');
  return [...(compact ? [keys.join(' ')] : keys).map((text) => line(` ${text}`, 'good')), LIBRARY];
}

function ideaLine(idea: string): Line {
  const end = idea.indexOf(':') + 1;
  return join(line(`  ${inline(idea.slice(0, end))}`, 'bold'), line(inline(idea.slice(end))));
}

function keyOf({ step }: Offer): string {
  if (step.optional !== true) return 'n';
  return step === APPLICATIONS_STEP ? 'a' : String(step.number);
}
