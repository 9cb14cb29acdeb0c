/** The Tests and Compare panels. Everything that comes from learner code is inserted as text. */
import { button, el } from '../../canvas/dom.ts';
import { gapsIn } from '../../../src/course/content/gaps.ts';
import {
  byRelevance,
  findLanguageCause,
  isPartOf,
  summarize,
  type Problem,
} from '../../../src/course/language/problem.ts';
import { isHuntable } from '../../labs/results.ts';
import { printedFor } from '../../../src/runner/tests/failed-input.ts';
import { describeWritten, firstFailure, holds, isDone, required } from '../../../src/runner/tests/outcome.ts';
import type { Lesson, TestReport } from '../shared/protocol.ts';
import { byId, withInlineCode } from './dom.ts';
import { focusEditor } from './editor/editor.ts';
import { commandButton } from './lesson/commands.ts';
import { explainAnswer } from './lesson/lesson.ts';
import { renderMarkdown } from './lesson/markdown.ts';
import { isCaughtUp, workOn } from './store.ts';
import { answerTo } from '../../../src/learner/model/record/step-activity.ts';
import { activityStore } from '../shared/record-storage.ts';
import { foldToFit, renderResult, renderWarnings } from './test-result.ts';
import type { OpenGap } from '../../../src/course/source/partial-step.ts';
import { hasBonusTasks } from '../../../src/course/content/gap-functions.ts';
import { isPass, type Pass } from '../../../src/learner/model/phase.ts';
import { currentPhase, currentVisit, moveOn } from './guide/visit.ts';
import { renderActions, renderTakeaway } from './guide/ending.ts';
import { renderWaiting, takeawayOf } from './guide/parts.ts';

let latestReport: TestReport;

export function showStatus(text: string, style: 'good' | 'bad' | 'dim'): void {
  byId('status').textContent = text;
  byId('status').className = style;
}

export function showNotice(...content: (string | Node)[]): void {
  byId('tests').prepend(el('p', { class: 'notice' }, ...content));
  foldToFit(byId('tests'));
}

/** The likeliest cause of a failure goes above it. Other problems take one line until they are expanded. */
export function showProblems(lesson: Lesson, { outcome, gap }: TestReport, problems: readonly Problem[]): void {
  const describe = ({ kind, line, message }: Problem): (string | Node)[] => [
    kind === 'mistake' || kind === 'syntax' ? '' : 'Type error on ',
    button(`line ${line}`, () => focusEditor(line), 'link'),
    ': ',
    ...withInlineCode(message),
  ];
  const focus = { file: lesson.path, source: workOn(lesson).source, gap };
  const failure = firstFailure(outcome);
  const cause = isDone(outcome) ? undefined : findLanguageCause(problems, focus, failure);
  const rest = byRelevance(problems, focus).filter((problem) => !isPartOf(problem, cause));
  if (cause?.replacesReason) {
    // The line that threw is not always the one to change.
    const isElsewhere = failure?.place !== undefined && failure.place.line !== cause.line;
    for (const each of byId('tests').querySelectorAll(isElsewhere ? '.reason, .details' : '.reason')) each.remove();
  }
  const isSuspect = !isDone(outcome) && rest[0] !== undefined && rest[0].kind !== 'annotation';
  const first = cause ?? (isSuspect ? rest.shift() : undefined);
  if (first !== undefined) showNotice(...describe(first));
  if (rest.length === 0) return;
  const summary = isDone(outcome) ? summarize(rest) : `Other type errors and warnings (${rest.length})`;
  const items = rest.map((problem) => el('p', {}, ...describe(problem)));
  byId('tests').append(el('details', { class: 'problems' }, el('summary', { class: 'dim' }, summary), ...items));
}

export function showReport(lesson: Lesson, report: TestReport): void {
  const { outcome } = report;
  latestReport = report;
  const phase = currentPhase({ isOpening: false });
  const panel = byId('tests');
  if (phase.kind === 'waiting') {
    showStatus(`Waiting for step ${phase.awaited.number}`, 'dim');
    panel.replaceChildren(renderWaiting(lesson, phase.awaited));
  } else if (phase.kind === 'milestone') {
    showStatus(
      `Your ${phase.application?.name ?? 'node'} passes${phase.nextLevel ? ` ${phase.nextLevel - 1} levels` : ''}`,
      'good',
    );
    panel.replaceChildren(...renderWarnings(lesson, report), renderSuccess(lesson, phase));
  } else if (phase.kind === 'writing' && phase.gap !== undefined) {
    showStatus(`Next: write ${phase.gap.name}`, 'dim');
    panel.replaceChildren(...renderWarnings(lesson, report), ...renderTask(phase.gap, holds(outcome)));
  } else {
    const test = 'test' in phase ? phase.test : undefined;
    const tests = required(outcome);
    const written = describeWritten(outcome);
    const passing = tests.filter(({ passed }) => passed).length;
    const count = written === undefined ? `${passing} of ${tests.length} tests pass` : `${written}, failing`;
    showStatus(phase.kind === 'broken' ? 'The tests cannot run' : count, phase.kind === 'passed' ? 'good' : 'bad');
    panel.replaceChildren(...renderResult(lesson, report, test));
    if (phase.kind === 'passed') panel.prepend(renderSuccess(lesson, phase));
    else if (phase.kind === 'failing' && isHuntable(lesson)) panel.append(renderHuntOffer(lesson));
  }
  if (outcome.printed) panel.append(el('h2', {}, 'Console output'), el('pre', {}, printedFor(outcome)));
  foldToFit(panel);
  if (phase.kind === 'passed') byId('compare-tab').hidden = false;
  showComparison(lesson, phase.kind === 'passed');
}

/** The end of a run or of an experiment changes what a passing step offers next. */
export function refreshSuccess(lesson: Lesson): void {
  const phase = currentPhase({ isOpening: false });
  const shown = byId('tests').querySelector('.success');
  if (phase.kind === 'writing' && phase.gap !== undefined) shown?.replaceWith(...renderTask(phase.gap, true));
  // The learner has moved on from step 09's milestone.
  if (phase.kind === 'failing' && shown !== null) showReport(lesson, latestReport);
  if (!isPass(phase) || shown === null) return;
  const hadFocus = shown.contains(document.activeElement);
  const success = renderSuccess(lesson, phase);
  if (
    success.outerHTML === shown.outerHTML ||
    (success.querySelector('.scorecard') && shown.querySelector('.scorecard'))
  )
    return;
  shown.replaceWith(success);
  if (hadFocus) success.querySelector<HTMLElement>('a, button')?.focus();
}

function renderTask({ name, line }: OpenGap, isBegun: boolean): HTMLElement[] {
  function goToGap(): void {
    moveOn({ isOpening: false });
    focusEditor(line);
  }
  return [
    button(`Go to line ${line}`, goToGap, 'primary beside-task'),
    el('h2', {}, isBegun ? 'So far, so good. Now write ' : 'Write ', el('code', {}, name)),
    el('p', { class: 'gap-task dim' }, 'Its comment says what to do. Replace the TODO line. Tests run as you type.'),
  ];
}

function renderHuntOffer({ number }: Lesson): HTMLElement {
  return el('p', {}, 'Search for a minimal counterexample: ', commandButton(`node rumor hunt ${number}`)!);
}

function renderSuccess(lesson: Lesson, phase: Pass): HTMLElement {
  const { isFirstRun } = currentVisit().flow;
  const row = el('div', { class: 'row wrap' }, ...renderActions());
  const idea = takeawayOf(phase, lesson);
  const takeaway = idea === undefined ? '' : renderTakeaway(idea);
  if (phase.kind === 'milestone') return el('div', { class: 'success' }, row, takeaway);
  const guess = answerTo(activityStore.read(), lesson, 'guess') ?? '';
  if (!isFirstRun) row.append(el('a', { href: `#${lesson.number}?section=what-you-should-see` }, 'Lesson'));
  row.prepend(el('h2', { class: 'good' }, `Step ${lesson.number} ${isCaughtUp(lesson) ? 'was caught up' : 'is done'}`));
  return el(
    'div',
    { class: 'success' },
    row,
    takeaway,
    guess && el('p', {}, lesson.questions.guess.text, ` ${explainAnswer(lesson.questions.guess, guess)}`),
  );
}

function showComparison(lesson: Lesson, isUnlocked: boolean, showsReference = false): void {
  const panel = byId('compare');
  const solution = showsReference ? lesson.solution : lesson.plainSolution;
  if (solution === undefined) {
    panel.replaceChildren(el('p', {}, 'The solution to this step is not released.'));
    return;
  }
  if (!isUnlocked) {
    panel.replaceChildren(el('p', {}, 'Once your tests pass, you can compare your code with the solution.'));
    return;
  }
  const written = gapsIn(workOn(lesson).source);
  const column = (title: string, lines: readonly string[] = ['(The markers for this gap were removed.)']): Node =>
    el('div', {}, el('span', { class: 'dim' }, title), el('pre', {}, lines.join('\n')));
  const sections = gapsIn(solution).flatMap(({ task, lines }) => {
    const own = written.find((gap) => gap.task === task);
    return [el('h2', {}, task), el('div', { class: 'pair' }, column('Yours', own?.lines), column('Solution', lines))];
  });
  if (lesson.solution !== lesson.plainSolution) {
    const bonus = hasBonusTasks(solution) ? ', with the tested bonus tasks' : '';
    const label = showsReference ? 'Show the plain solution' : `Show the reference solution${bonus}`;
    const toggle = button(label, () => {
      showComparison(lesson, isUnlocked, !showsReference);
      panel.querySelector('button')?.focus();
    });
    sections.unshift(el('div', {}, toggle));
  }
  panel.replaceChildren(...sections, renderMarkdown(lesson.why));
}
