/** The summary after the core course, and the end of the whole one: the learner's cluster, and their findings. */
import { FINALE } from '../../course/content/finale.ts';
import { APPLICATIONS_STEP, labelOf, nextStep } from '../../course/content/steps.ts';
import { runForArguments } from '../../course/scenario/command-line.ts';
import type { Recording } from '../../recording/recording.ts';
import { filmWorthShowing } from '../../runner/recording/show-run.ts';
import { inline, join, line, type Line } from '../../platform/text/line.ts';
import { describeOffer, finishOf, summaryAfter, type Offer, type Summary } from '../../learner/model/finish.ts';
import { textBlock, type Block } from '../screen/layout.ts';
import { pictureBlock } from '../screen/picture.ts';
import { pageKey, type Page, type Session, type Shortcut, type Viewport } from '../session/page.ts';
import { isLastStep, isPassing, standingsIn, stepOf } from '../session/state.ts';
import { incidentsShortcut } from './incidents.ts';
import { showFindings } from './findings.ts';
import { jumpToStep } from './steps.ts';
import { withPage } from '../../learner/model/flow.ts';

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
    (stepOf(state).endsCore === true || isLastStep(state)) &&
    finishOf(standingsIn(state)).offers.some(({ step }) => step === APPLICATIONS_STEP),
  run: ({ host }) => host.goTo(APPLICATIONS_STEP),
};

export function showSummary(session: Session): void {
  const { host } = session;
  const step = stepOf(session.state);
  const summaryNow = (): Summary =>
    summaryAfter(step, standingsIn(session.state), session.state.lesson.takeaways ?? []);
  const { title, offers } = summaryNow();
  const onward = [
    { ...pageKey(['return'], 'fix it', () => host.goTo(offers[0]!.step)), isHighlighted: true },
    pageKey(['n'], undefined, () => host.goTo(nextStep(step)!)),
  ];
  session.show(endPage(title, onward, (_, viewport) => summaryBlocks(summaryNow(), viewport)));
}

/** What the last two pages say and offer about going on. */
function endingOf(session: Session): { readonly closing: Line[]; readonly onward: Shortcut[] } {
  const { limit, offers } = finishOf(standingsIn(session.state));
  const keys = offers.map((offer) => `Press ${keyOf(offer)} for ${describeOffer(offer)}.`);
  const closing = [
    line(` ${limit}`, 'suspect'),
    line(` ${[...keys, 'Press i to diagnose incidents.'].join(' ')}`, 'good'),
    LIBRARY,
    READING,
  ];
  const onward = [
    ...offers.map((offer) => pageKey([keyOf(offer)], offer.topic, () => session.host.goTo(offer.step))),
    pageKey(['i'], 'incidents', (_, key) => incidentsShortcut.run(session, key)),
  ];
  return { closing, onward };
}

export function showLastPage(session: Session): void {
  const { closing, onward } = endingOf(session);
  showFindings(session, { closing, page: (title, own, content) => endPage(title, [...own, ...onward], content) });
}

export function showFinish(session: Session): void {
  const { state, host } = session;
  const { title } = finishOf(standingsIn(state));
  const { closing, onward } = endingOf(session);
  const findings = pageKey(['return'], 'your findings', () =>
    session.dispatch({ type: 'flow', flow: withPage(session.state.flow, 'findings') }),
  );
  const play = (recording: Recording | undefined): void =>
    session.dispatch({ type: 'recorded', run: 'experiment', recording });
  play(undefined);
  session.show(
    endPage(title, [{ ...findings, aliases: ['n'], isHighlighted: true }, ...onward], (now, viewport) => {
      if (viewport.plain) return [textBlock([line(title, 'bold'), ...closing])];
      const setting: Block = { priority: 'normal', isExtra: true, lines: [line(` ${FINALE.setting}`)] };
      return [setting, pictureBlock(now, viewport, 'essential', 'experiment')!];
    }),
  );
  if (host.plain) return;
  const show = session.whileCurrent(play);
  session.request({
    run: () => host.record(runForArguments(FINALE.run.split(' '), state.code).request, show),
    onDone: (run) => (run.fault === undefined ? play(filmWorthShowing(run)) : session.notify(run.fault.sentence)),
  });
}

function endPage(title: string, bindings: readonly Shortcut[], content: Page['content']): Page {
  const back = pageKey(['q'], undefined, (session) => session.show(undefined));
  return { title, isModal: true, isInFlow: true, bindings: [...bindings, jumpToStep, back], content };
}

function summaryBlocks({ title, ideas, limit, offers }: Summary, { compact, plain }: Viewport): Block[] {
  const gap: Line[] = compact ? [] : [[]];
  const [first, ...others] = offers;
  const keys = others.map((offer) => `${keyOf(offer)} for step ${labelOf(offer.step.number)} (${offer.topic})`);
  return [
    textBlock(plain ? [line(title, 'bold')] : []),
    { priority: 'high', lines: ideas.map(ideaLine), minRows: MIN_IDEAS },
    textBlock([...gap, line(` ${limit}`, 'suspect'), ...gap]),
    textBlock([
      line(` Press enter to fix that in ${describeOffer(first!)}.`, 'good'),
      ...(keys.length === 0 ? [] : [line(` Or press ${keys.join(', or ')}.`, 'dim')]),
    ]),
    { priority: 'low', lines: compact ? [] : [[], READING] },
  ];
}

function ideaLine(idea: string): Line {
  const end = idea.indexOf(':') + 1;
  return join(line(`  ${inline(idea.slice(0, end))}`, 'bold'), line(inline(idea.slice(end))));
}

function keyOf({ step }: Offer): string {
  if (step.optional !== true) return 'n';
  return step === APPLICATIONS_STEP ? 'a' : String(step.number);
}
