/** What the guide shows in each phase of a step. */
import { renderCard } from '../../../src/canvas/draw/cards.ts';
import { button, el } from '../../../src/canvas/draw/controls.ts';
import {
  APPLICATIONS,
  COUNTER,
  describePass,
  runOf,
  type Application,
} from '../../../src/course/content/applications.ts';
import type { Experiment } from '../../../src/course/content/experiments.ts';
import {
  dependenciesOf,
  featuredArguments,
  kindOf,
  labelOf,
  STORE_STEP,
  type Step,
} from '../../../src/course/content/steps.ts';
import { REAL_SYSTEMS_PAGE, takeawaysAfter, type Takeaways } from '../../../src/course/content/takeaways.ts';
import { applicationOf, exampleOf, type NextActions, type Phase } from '../../../src/learner/model/phase.ts';
import { withPast } from '../../../src/recording/cards/card.ts';
import { exchangesIn, type FailingEvent } from '../../../src/recording/events/failing-event.ts';
import { replayOfFailure } from '../../../src/runner/tests/failed-input.ts';
import type { Lesson, TestReport } from '../../protocol.ts';
import { focusEditor } from '../editor/editor.ts';
import { replayRun } from '../lesson/commands.ts';
import { renderExperiment, renderFinale } from '../lesson/experiment.ts';
import { addFigure, renderFigure } from '../lesson/figure.ts';
import { renderExcerpt } from '../lesson/lesson.ts';
import { renderExample, renderWalkthrough } from '../lesson/walkthrough.ts';
import { currentPhase, moveOn, triedByHand } from './visit.ts';
import { renderApplicationOpening, renderByHand, renderFrames } from './replicas.ts';
import { renderTraffic } from './traffic.ts';
import { catchUp } from '../actions.ts';
import { showPane } from '../layout.ts';
import { lessonOf } from '../store.ts';
import { hasPassed } from '../testing.ts';
import { showDocument } from '../lesson/markdown.ts';
import { linkToTour } from '../route.ts';
import { FINALE } from '../../../src/course/content/finale.ts';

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

export function partsOf(phase: Phase, material: Material): Part[] {
  const { lesson } = material;
  const byHand = triedByHand();
  if (byHand !== undefined) return [...byHandParts(byHand), onwardPart('Go to the code', () => focusEditor())];
  switch (phase.kind) {
    case 'milestone':
      return [...rewardParts(phase.application), nextPart(phase)];
    case 'opening':
      return [{ key: 'opening', render: () => renderOpening(lesson) }];
    case 'waiting':
      return [
        heading(titleOf(lesson)),
        taskPart(lesson),
        { key: phase.awaited.folder, render: () => renderWaiting(lesson, phase.awaited) },
      ];
    case 'passed':
      return [...runParts(material), ...takeawayParts(lesson), nextPart(phase)];
    case 'experiment':
      return [
        experimentPart(lesson, phase.experiment),
        ...(phase.untried === phase.experiment ? [] : [nextPart(phase)]),
      ];
    default:
      // The task comes first in every phase, so that no test result moves it.
      return [
        (kindOf(lesson).hasApplications ? applicationHeading : heading)('Your task'),
        taskPart(lesson),
        ...evidenceParts(phase, material),
        onwardPart('Go to the code', goToTask),
      ];
  }
}

function taskPart(lesson: Lesson): Part {
  return { key: 'task', render: () => renderExcerpt(lesson.task, lesson) };
}

function evidenceParts(phase: Phase, { lesson, report, event }: Material): Part[] {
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
  const index = exampleOf(lesson.walkthrough, gap);
  const failure = phase.kind === 'failing' && event !== undefined ? [eventPart(event)] : [];
  if (index === undefined) return failure;
  const example = { key: `example ${index}`, render: () => renderExample(lesson.walkthrough!, index) };
  return [...failure, subheading('An example of ', gap), example];
}

function subheading(text: string, code?: string): Part {
  return { key: `${text}${code}`, render: () => el('h2', {}, text, code === undefined ? '' : el('code', {}, code)) };
}

function heading(text: string): Part {
  const reopen = (): void => moveOn({ isOpening: true });
  const render = (): HTMLElement => titleRow(el('h2', {}, text), button('How it works', reopen, 'link'));
  return { key: text, render };
}

function currentApplication(): Application {
  const phase = currentPhase({ isOpening: false, experiment: undefined });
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

function byHandParts(application: Application): Part[] {
  const others = APPLICATIONS.filter((each) => each !== application);
  const render = (): HTMLElement =>
    titleRow(
      el('h2', {}, `Try the ${application.name}`),
      ...others.map((byHand) => button(byHand.name, () => moveOn({ byHand }), 'link')),
      button('Close', () => moveOn({})),
    );
  return [
    { key: `try ${application.name}`, render },
    { key: `by hand ${application.name}`, render: () => renderByHand(application) },
  ];
}

function rewardParts(application: Application): Part[] {
  const sentence = describePass(application);
  const args = runOf(application);
  return [
    applicationHeading('Your run'),
    { key: sentence, render: () => el('p', { class: 'good' }, sentence) },
    { key: args, render: () => renderStandardRun(args) },
  ];
}

export function introduce(application: Application): void {
  moveOn({ isOpening: true, experiment: undefined, introduced: application });
}

function titleRow(...content: HTMLElement[]): HTMLElement {
  return el('div', { class: 'row' }, ...content);
}

/** A small screen shows the guide without the editor and the result, so it needs a way on of its own. */
function onwardPart(label: string, run: () => void): Part {
  return { key: label, render: () => el('div', { class: 'onward row' }, button(label, run, 'primary')) };
}

function nextPart({ untried, nextStep, nextApplication }: NextActions): Part {
  if (untried !== undefined) return onwardPart(`Now break it: ${untried.title}`, () => moveOn({ experiment: untried }));
  if (nextApplication !== undefined)
    return onwardPart(`On to the ${nextApplication.name}`, () => introduce(nextApplication));
  if (nextStep === undefined) return onwardPart('What next?', () => showPane('result'));
  return onwardPart(`On to step ${nextStep.number}`, () => location.assign(`#${nextStep.number}`));
}

function goToTask(): void {
  moveOn({ isOpening: false });
  const phase = currentPhase();
  if (phase.kind === 'waiting' || 'untried' in phase) return;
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
      renderApplicationOpening(currentApplication(), lesson, goToTask),
    );
  }
  const problem = renderExcerpt(opening, lesson);
  if (walkthrough === undefined) {
    const lessonLink = el('a', { href: `#${number}?section=the-idea` }, 'Read the idea first');
    return el('div', {}, titleRow(name), problem, titleRow(button('Your turn', goToTask, 'primary'), lessonLink));
  }
  const href = tourLink(lesson);
  const alternative = href === undefined ? undefined : el('a', { href, class: 'button' }, 'Keep watching');
  const scene = renderWalkthrough(walkthrough, { onward: { label: 'Your turn', run: goToTask }, alternative });
  return el('div', { class: 'opening' }, titleRow(name, skip), problem, scene);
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

function eventPart(event: FailingEvent): Part {
  function render(): HTMLElement {
    const card = renderCard({ ...event.card, entries: withPast(event.card.entries) }, event.owner);
    const exchanges = exchangesIn(event).map(({ kind, text }) => el('li', { class: kind }, text));
    const picture = el('div', { class: 'failing-event' }, card, el('ul', {}, ...exchanges));
    return el('figure', { class: 'close-up failed' }, el('figcaption', {}, 'Where the test failed:'), picture);
  }
  return { key: JSON.stringify(event), render };
}

/** The page cannot start real processes, so the cluster's step ends on the finale. */
function runParts({ lesson, hasSeenRun: opensAtResult }: Material): Part[] {
  if (kindOf(lesson).hasApplications) return rewardParts(currentApplication());
  if (lesson.reward === 'cluster') {
    return [heading(FINALE.title), { key: 'run', render: () => renderFinale(opensAtResult) }];
  }
  return [
    heading('Your code in a cluster'),
    { key: 'run', render: () => renderStandardRun(featuredArguments(lesson), opensAtResult) },
  ];
}

function takeawayParts(lesson: Lesson): Part[] {
  const takeaways = takeawaysAfter(lesson);
  return takeaways === undefined ? [] : [{ key: 'takeaways', render: () => renderTakeaways(takeaways) }];
}

function experimentPart({ experiments }: Lesson, experiment: Experiment): Part {
  const index = experiments.indexOf(experiment);
  const onPredicted = (): void => moveOn({ experimentsTried: index + 1 });
  const render = (): HTMLElement => el('div', { class: 'experiment' }, ...renderExperiment(experiment, onPredicted));
  return { key: `experiment ${index}`, render };
}

function titleOf({ number, title }: Step): string {
  return `Step ${labelOf(number)}: ${title}`;
}

function renderStandardRun(args: string, opensAtResult = false): HTMLElement {
  const figure = addFigure({ args }, '', { allowsChanges: true });
  figure.openToChanges();
  if (opensAtResult) figure.skipToEnd();
  return figure.element;
}

function renderTakeaways({ rules, reference }: Takeaways): HTMLElement {
  const link = button('How real systems converge', () => showDocument(REAL_SYSTEMS_PAGE), 'link');
  const items = rules.map((rule) => el('li', {}, rule));
  return el('ul', { class: 'takeaways' }, ...items, el('li', {}, `${reference} `, link));
}

/** The tour ends with the step that completes the protocol. */
function tourLink({ number }: Step): string | undefined {
  return number <= STORE_STEP.number ? linkToTour(number) : undefined;
}
