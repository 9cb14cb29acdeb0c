/** What the guide shows in each phase of a step. */
import { renderCard } from '../../../canvas/views.ts';
import { button, el } from '../../../canvas/dom.ts';
import {
  APPLICATIONS,
  COUNTER,
  openingFrames,
  runOf,
  type Application,
} from '../../../../src/course/content/applications.ts';
import type { Experiment } from '../../../../src/course/content/experiments.ts';
import { dependenciesOf, STORE_STEP, WHOLE_NODE } from '../../../../src/course/content/course-steps.ts';
import { featuredArguments } from '../../../../src/course/content/step-runs.ts';
import { kindOf, labelOf, type Step } from '../../../../src/course/content/step.ts';
import type { Takeaway } from '../../../../src/course/content/takeaways.ts';
import { byHandPage } from '../../../../src/learner/pages/by-hand.ts';
import { pageOf } from '../../../../src/learner/pages/flow-pages.ts';
import type { OpenPage } from '../../../../src/learner/pages/page.ts';
import { counterGuessPage } from '../../../../src/learner/pages/prediction.ts';
import type { Move } from '../../../../src/sim/histories/history.ts';
import {
  afterRun,
  atRest,
  leadsToDecision,
  restAfterRun,
  withFinished,
  type Flow,
} from '../../../../src/learner/model/flow.ts';
import { applicationOf, isPass, type Pass, type Phase } from '../../../../src/learner/model/phase.ts';
import { takeawayFor } from '../../../../src/learner/model/takeaway.ts';
import { withPast } from '../../../../src/recording/cards/card.ts';
import { exchangesIn, hasState, type FailingEvent } from '../../../../src/recording/events/failing-event.ts';
import { harmIn, NO_HARM } from '../../../../src/recording/story/harm.ts';
import { exampleOf, openingOf } from '../../../../src/recording/walkthrough.ts';
import { replayOfFailure } from '../../../../src/runner/tests/failed-input.ts';
import type { TestOutcome } from '../../../../src/runner/tests/outcome.ts';
import type { Lesson, PageRecording, TestReport } from '../../shared/protocol.ts';
import { byId } from '../dom.ts';
import { focusEditor } from '../editor/editor.ts';
import { replayRun } from '../lesson/commands.ts';
import { addFigure, renderFigure, type Figure } from '../lesson/figure.ts';
import { renderExcerpt } from '../lesson/lesson.ts';
import { renderExample, renderWalkthrough } from '../lesson/walkthrough.ts';
import { renderActions, renderTakeaway } from './ending.ts';
import { advanceFlow, currentActions, currentPhase, currentVisit, moveOn } from './visit.ts';
import { renderFrames } from './replicas.ts';
import { renderTraffic } from './traffic.ts';
import { catchUp } from '../actions.ts';
import { lessonOf } from '../store.ts';
import { hasPassed } from '../testing.ts';
import { linkToTour } from '../route.ts';
import { renderPage } from '../shared/shared-page.ts';

export interface Material {
  readonly lesson: Lesson;
  readonly report?: TestReport;
  readonly event?: FailingEvent | undefined;
  /** The run of passing code has played once, so later ones open at their result. */
  readonly hasSeenRun?: boolean;
}

/** It is rendered again only when its key changes. */
export interface Part {
  readonly key: string;
  render(): HTMLElement;
}

/** The run of passing code that the guide shows. Its takeaway states what was measured in it. */
let reward: { readonly args: string; readonly figure: Figure } | undefined;
/** There, a run's ending leaves out its details. */
const SMALL_SCREEN = matchMedia('(max-width: 1000px)');

const MOSTLY_IN_VIEW = 0.7;
const YOUR_TURN = { label: 'Your turn', run: goToTask };

const movesByHand = new Map<Application, readonly Move[]>();

export function partsOf(phase: Phase, material: Material): Part[] {
  const { lesson } = material;
  const { byHand, showsAll, flow } = currentVisit();
  if (byHand !== undefined) return [...byHandParts(byHand, lesson), onwardPart('Go to the code', () => focusEditor())];
  switch (phase.kind) {
    case 'opening':
      return [{ key: `opening ${showsAll === true}`, render: () => renderOpening(lesson) }];
    case 'waiting':
      return [
        heading(titleOf(lesson)),
        taskPart(lesson),
        { key: phase.awaited.folder, render: () => renderWaiting(lesson, phase.awaited) },
      ];
    case 'milestone':
    case 'passed': {
      const page = pageOf(flow);
      return page === undefined ? runParts(phase, material, flow) : flowPageParts(page, lesson, flow);
    }
    default:
      // The task comes first in every phase, so that no test result moves it.
      return [
        (kindOf(lesson).hasApplications ? applicationHeading : heading)('Your task'),
        taskPart(lesson),
        ...withAnnouncement(evidenceParts(phase, material)),
        onwardPart('Go to the code', goToTask),
      ];
  }
}

function taskPart(lesson: Lesson): Part {
  return { key: 'task', render: () => renderExcerpt(lesson.task, lesson) };
}

/** A long task pushes the first picture out of view, and a link then leads to it. */
function withAnnouncement(parts: Part[]): Part[] {
  function render(): HTMLElement {
    const pictureOf = (): Element | null =>
      link.parentElement?.querySelector(':scope > figure, :scope > .example') ?? null;
    const link = button('↓ A picture follows', () => pictureOf()?.scrollIntoView({ block: 'end' }), 'below-fold');
    const observer = new IntersectionObserver(
      (entries) => {
        const { intersectionRatio, boundingClientRect, rootBounds } = entries.at(-1)!;
        link.hidden = intersectionRatio >= MOSTLY_IN_VIEW || boundingClientRect.top < (rootBounds?.top ?? 0);
      },
      { root: byId('guide'), threshold: MOSTLY_IN_VIEW },
    );
    link.hidden = true;
    // The guide inserts the parts after it has rendered them.
    queueMicrotask(() => {
      const picture = pictureOf();
      if (picture !== null) observer.observe(picture);
    });
    return link;
  }
  return parts.length === 0 ? [] : [...parts, { key: `below ${parts.map(({ key }) => key).join()}`, render }];
}

function evidenceParts(phase: Phase, material: Material): Part[] {
  const { lesson, report, event } = material;
  const picture = phase.kind === 'failing' ? phase.test.input?.picture : undefined;
  if (picture !== undefined) {
    const key = JSON.stringify(picture);
    return 'traffic' in picture
      ? [subheading('The level that failed'), { key, render: () => renderTraffic(picture.traffic) }]
      : [subheading('Where the test failed'), { key, render: () => renderFrames(picture.frames) }];
  }
  if (kindOf(lesson).hasApplications) return [];
  const replay = phase.kind === 'failing' ? replayOfFailure(phase.test) : undefined;
  if (replay !== undefined) {
    const render = (): HTMLElement => renderFigure(replayRun(replay, report!.replays), 'The test judged this run.');
    return [subheading('The run in which the test failed'), { key: replay, render }];
  }
  const gap = phase.kind === 'writing' ? phase.gap?.name : report?.gap;
  const example = exampleOf(lesson.walkthrough, gap);
  const failure = phase.kind === 'failing' ? [...spreadParts(phase.test, material), ...eventParts(event)] : [];
  if (example === undefined) return failure;
  return [
    ...failure,
    subheading('An example of ', gap),
    { key: `example ${gap}`, render: () => renderExample(example) },
  ];
}

/** A new failure plays the run from its start. After other edits, the figure shows the new result. */
function spreadParts({ title, hasThrown }: TestOutcome, { lesson, report }: Material): Part[] {
  // Such a run would stop at the same error, or at a TODO. A level's failure has its own picture.
  const hasEmptyGap = report?.outcome.gaps?.open[0]?.isWithheld === true;
  if (hasThrown === true || hasEmptyGap || kindOf(lesson).hasLevels) return [];
  function render(): HTMLElement {
    function describeHarm(recording: PageRecording): string {
      if (currentPhase({ isOpening: false }).kind !== 'failing') return '';
      const harm = harmIn(recording, lesson.improves);
      element.classList.toggle('harmed', harm !== undefined);
      return (recording.condition === undefined ? '' : `Here, ${recording.condition}. `) + (harm ?? NO_HARM);
    }
    const { element } = addFigure({ args: featuredArguments(lesson) }, '', { describeHarm, isQuick: true });
    element.classList.add('spread', 'concluded');
    return element;
  }
  return [{ key: `spread ${title}`, render }];
}

function subheading(text: string, code?: string): Part {
  return { key: `${text}${code}`, render: () => el('h2', {}, text, code === undefined ? '' : el('code', {}, code)) };
}

function heading(text: string): Part {
  const reopen = (): void => moveOn({ isOpening: true, showsAll: true });
  const render = (): HTMLElement => titleRow(el('h2', {}, text), button('How it works', reopen, 'link'));
  return { key: text, render };
}

function currentApplication(): Application {
  const phase = currentPhase({ isOpening: false });
  return applicationOf(phase) ?? (phase.kind === 'passed' ? APPLICATIONS.at(-1)! : COUNTER);
}

function applicationHeading(text: string): Part {
  function render(): HTMLElement {
    const row = heading(text).render();
    row.append(button('Try it by hand', () => moveOn({ byHand: currentApplication() })));
    return row;
  }
  return { key: text, render };
}

function byHandParts(application: Application, lesson: Lesson): Part[] {
  const render = (): HTMLElement =>
    titleRow(
      el('h2', {}, 'Try it by hand'),
      button('Close', () => moveOn({})),
    );
  return [
    { key: 'try it', render },
    { key: `by hand ${application.name}`, render: () => renderPage(byHandPage(application, movesByHand), lesson) },
  ];
}

function titleRow(...content: HTMLElement[]): HTMLElement {
  return el('div', { class: 'row' }, ...content);
}

/** A small screen shows the guide without the editor and the result, so it needs a way on of its own. */
function onwardPart(label: string, run: () => void): Part {
  return { key: label, render: () => el('div', { class: 'onward row' }, button(label, run, 'primary')) };
}

function actionsPart(): Part {
  const actions = renderActions();
  const action = actions.find((each) => each.matches('.primary')) ?? actions[0];
  return { key: action!.outerHTML, render: () => el('div', { class: 'onward row' }, action!) };
}

function goToTask(): void {
  moveOn({ isOpening: false });
  const phase = currentPhase();
  if (phase.kind === 'waiting' || isPass(phase)) return;
  focusEditor(phase.kind === 'writing' ? phase.gap?.line : undefined);
}

function renderOpening(lesson: Lesson): HTMLElement {
  const { number, opening, walkthrough } = lesson;
  const name = el('h2', {}, titleOf(lesson));
  const skip = button('Skip to the task', goToTask, 'link');
  if (kindOf(lesson).hasApplications) {
    return el(
      'div',
      { class: 'opening' },
      titleRow(name, skip),
      renderApplicationOpening(currentApplication(), lesson),
    );
  }
  const problem = renderExcerpt(opening, lesson);
  if (walkthrough === undefined) {
    const lessonLink = el('a', { href: `#${number}?section=the-idea` }, 'Read the idea first');
    return el('div', {}, titleRow(name), problem, titleRow(button('Your turn', goToTask, 'primary'), lessonLink));
  }
  const href = tourLink(lesson);
  const extra = href === undefined ? undefined : el('a', { href, class: 'button' }, 'Keep watching');
  const shown = currentVisit().showsAll ? walkthrough : openingOf(walkthrough);
  const scene = renderWalkthrough(shown, { onward: YOUR_TURN, extra });
  return el('div', { class: 'opening' }, titleRow(name, skip), problem, scene);
}

function renderApplicationOpening(application: Application, lesson: Lesson): HTMLElement {
  function askGuess(): void {
    const guess = renderPage(counterGuessPage(lesson.questions.guess), lesson);
    frames.replaceWith(guess, el('div', { class: 'onward row' }, button('Your turn', goToTask, 'primary')));
    guess.querySelector('button')?.focus();
  }
  const extra = application === COUNTER ? button('Try 8 replicas', askGuess) : undefined;
  const frames = renderFrames(openingFrames(application), { onward: YOUR_TURN, extra });
  return frames;
}

export function renderWaiting(lesson: Lesson, awaited: Step): HTMLElement {
  const href = tourLink(lesson);
  const canCatchUp = dependenciesOf(lesson).every((step) => lessonOf(step).solution !== undefined || hasPassed(step));
  const choices: HTMLElement[] = [
    el('a', { href: `#${awaited.number}`, class: 'button' }, `Go to step ${awaited.number}`),
  ];
  if (canCatchUp) choices.unshift(button('Catch up', () => void catchUp(lesson)));
  if (href !== undefined) choices.push(el('a', { href, class: 'button' }, 'Watch this step'));
  choices[0]!.classList.add('primary');
  const reason = `This step builds on step ${labelOf(awaited.number)}, which you have not finished.`;
  const remedy = canCatchUp ? ' Catching up fills in the earlier steps for you.' : '';
  return el('div', { class: 'waiting' }, el('p', {}, reason, remedy), el('p', { class: 'row wrap' }, ...choices));
}

function eventParts(event: FailingEvent | undefined): Part[] {
  if (!hasState(event)) return [];
  const render = (): HTMLElement => {
    const card = renderCard({ ...event.card, entries: withPast(event.card.entries) }, event.owner);
    const exchanges = exchangesIn(event).map(({ kind, text }) => el('li', { class: kind }, text));
    const picture = el('div', { class: 'failing-event' }, card, el('ul', {}, ...exchanges));
    return el('figure', { class: 'close-up failed' }, el('figcaption', {}, 'Where the test failed:'), picture);
  };
  return [{ key: JSON.stringify(event), render }];
}

function runParts(phase: Pass, { lesson, hasSeenRun }: Material, flow: Flow): Part[] {
  const opensAtResult = hasSeenRun === true && !flow.isFirstRun;
  const { hasApplications } = kindOf(lesson);
  const args = rewardRun(phase, lesson);
  const run = [
    hasApplications ? applicationHeading('Your run') : heading('Your code in a cluster'),
    { key: args, render: () => renderStandardRun(args, opensAtResult && !hasApplications) },
  ];
  return [...run, ...takeawayParts(phase, lesson), actionsPart()];
}

function rewardRun(phase: Phase, lesson: Lesson): string {
  if (kindOf(lesson).hasApplications) return runOf(currentApplication());
  return phase.kind === 'milestone' ? WHOLE_NODE.run : featuredArguments(lesson);
}

function rewardFigure(phase: Phase, lesson: Lesson): Figure | undefined {
  return reward?.args === rewardRun(phase, lesson) ? reward.figure : undefined;
}

/** A laptop shows it with the test result, so that the run keeps its size. A small screen shows it below the run. */
export function takeawayOf(phase: Pass, lesson: Lesson): Takeaway | undefined {
  const { flow } = currentVisit();
  if (flow.isFirstRun || (flow.page !== 'run' && flow.page !== 'takeaway')) return undefined;
  const application = kindOf(lesson).hasApplications ? currentApplication() : undefined;
  const figure = rewardFigure(phase, lesson);
  const isRepeated = application !== undefined || SMALL_SCREEN.matches;
  const recording = isRepeated && figure?.isChanged === false ? figure.stage.recording : undefined;
  return takeawayFor({ phase: phase.kind, flow, ofLesson: lesson.takeaway, application, recording });
}

function takeawayParts(phase: Pass, lesson: Lesson): Part[] {
  const takeaway = takeawayOf(phase, lesson);
  if (takeaway === undefined) return [];
  const render = (): HTMLElement => {
    const figure = rewardFigure(phase, lesson);
    // The run may have been skipped. Its end renders the guide again, so that must wait for this render.
    if (figure?.stage.isAtEnd === false) queueMicrotask(() => figure.skipToEnd());
    return renderTakeaway(takeaway);
  };
  return [{ key: JSON.stringify(takeaway), render }];
}

function flowPageParts(open: OpenPage, lesson: Lesson, { page, experiment, finished }: Flow): Part[] {
  const finish = (each: Experiment): void =>
    advanceFlow((flow) => (flow.experiments.includes(each) ? withFinished(flow, each) : flow));
  const { onward, bypass } = currentActions() ?? {};
  const isAsking = page === 'prediction' && !finished.includes(experiment!.id);
  return [
    ...(page === 'decision' ? [subheading('Your decision')] : []),
    { key: `${page} ${experiment?.id}`, render: () => renderPage(open, lesson, finish) },
    ...(isAsking || (onward ?? bypass) === undefined ? [] : [actionsPart()]),
  ];
}

function titleOf({ number, title }: Step): string {
  return `Step ${labelOf(number)}: ${title}`;
}

function renderStandardRun(args: string, opensAtResult: boolean): HTMLElement {
  const { flow } = currentVisit();
  const isQuick = leadsToDecision(flow);
  function leave(): void {
    if (!figure.element.isConnected) return;
    // A learner who has begun to play with the run keeps it.
    const isInUse = isQuick && (figure.isChanged || figure.hasChosenView || !figure.stage.isAtEnd);
    // A takeaway that was skipped to before the run was recorded still needs its figures.
    if (!currentVisit().flow.isFirstRun) advanceFlow((now) => now);
    else advanceFlow((now) => (isInUse ? atRest(now) : afterRun(now)));
  }
  // A takeaway appears beside the run, but a decision replaces it.
  const onEnd = (): void => void (isQuick ? setTimeout(leave, restAfterRun(flow)) : leave());
  const figure = addFigure({ args }, '', { allowsChanges: true, isQuick, onEnd });
  reward = { args, figure };
  figure.openToChanges();
  if (opensAtResult) figure.skipToEnd();
  return figure.element;
}

/** The tour ends with the step that completes the protocol. */
function tourLink({ number, isOwn }: Step): string | undefined {
  return isOwn !== true && number <= STORE_STEP.number ? linkToTour(number) : undefined;
}
