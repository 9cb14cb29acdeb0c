/** The Tests and Compare panels. Everything that comes from learner code is inserted as text. */
import { lessons } from 'generated:page';
import { button, el } from '../../src/canvas/draw/controls.ts';
import { gapsIn } from '../../src/course/content/gaps.ts';
import { byRelevance, summarize, type Problem } from '../../src/course/language/problem.ts';
import { isHuntable } from '../../src/explore/hunt/scenarios.ts';
import { printedFor } from '../../src/runner/tests/failed-input.ts';
import { holds, isDone, isWaiting, required } from '../../src/runner/tests/outcome.ts';
import type { Lesson, TestReport } from '../protocol.ts';
import { byId, withInlineCode } from './dom.ts';
import { focusEditor } from './editor/editor.ts';
import { revealPanel } from './layout.ts';
import { commandButton } from './lesson/commands.ts';
import { experimentButton } from './lesson/experiment.ts';
import { explainAnswer } from './lesson/lesson.ts';
import { renderMarkdown } from './lesson/markdown.ts';
import { load, workOn } from './store.ts';
import { renderResult } from './test-result.ts';

export function showStatus(text: string, style: 'good' | 'bad' | 'dim'): void {
  byId('status').textContent = text;
  byId('status').className = style;
}

export function showNotice(...content: (string | Node)[]): void {
  byId('tests').prepend(el('p', { class: 'notice' }, ...content));
}

/** It goes below the failure, or else below the task. */
export function showCloseUp(closeUp: HTMLElement): void {
  const panel = byId('tests');
  panel.querySelector('.failure, .gap-task')?.after(closeUp);
}

/** The likeliest cause of a failure goes above it. Other problems take one line until they are expanded. */
export function showProblems(lesson: Lesson, { outcome, gap }: TestReport, problems: readonly Problem[]): void {
  const describe = ({ kind, line, message }: Problem): (string | Node)[] => [
    kind === 'mistake' ? '' : 'Type error on ',
    button(`line ${line}`, () => focusEditor(line), 'link'),
    ': ',
    ...withInlineCode(message),
  ];
  const rest = byRelevance(problems, { file: lesson.path, source: workOn(lesson).source, gap });
  if (!isDone(outcome) && rest[0] !== undefined && rest[0].kind !== 'annotation')
    showNotice(...describe(rest.shift()!));
  if (rest.length === 0) return;
  const summary = isDone(outcome) ? summarize(rest) : `Other type errors and warnings (${rest.length})`;
  const items = rest.map((problem) => el('p', {}, ...describe(problem)));
  byId('tests').append(el('details', { class: 'problems' }, el('summary', { class: 'dim' }, summary), ...items));
}

export function showReport(lesson: Lesson, report: TestReport): void {
  const { outcome } = report;
  const tests = required(outcome);
  const next = outcome.gaps?.open[0];
  const panel = byId('tests');
  if (next && !outcome.trouble && tests.every((test) => test.passed || isWaiting(outcome.gaps, test))) {
    const howToStart = el('span', { class: 'dim' }, ' Replace the TODO line with your code. Tests run as you type.');
    showStatus(`Next: write ${next.name}`, 'dim');
    panel.replaceChildren(
      button(`Go to line ${next.line}`, () => focusEditor(next.line), 'primary beside-task'),
      el('h2', {}, holds(outcome) ? 'So far, so good. Now write ' : 'Write ', el('code', {}, next.name)),
      el('p', { class: 'gap-task' }, ...withInlineCode(next.about), lesson.number === 1 ? howToStart : ''),
    );
  } else {
    const { failure } = tests.find((test) => !test.passed && !isWaiting(outcome.gaps, test)) ?? {};
    const count =
      failure?.kind === 'todo' && failure.step < lesson.number
        ? `Waiting for step ${failure.step}`
        : `${tests.filter(({ passed }) => passed).length} of ${tests.length} tests pass`;
    showStatus(outcome.trouble ? 'The tests cannot run' : count, isDone(outcome) ? 'good' : 'bad');
    panel.replaceChildren(...renderResult(lesson, report));
    if (isDone(outcome)) panel.prepend(renderSuccess(lesson));
    else if (!outcome.trouble && isHuntable(lesson)) panel.append(renderHuntOffer(lesson));
  }
  if (outcome.printed) panel.append(el('h2', {}, 'Console output'), el('pre', {}, printedFor(outcome)));
  showComparison(lesson, isDone(outcome));
}

function renderHuntOffer({ number }: Lesson): HTMLElement {
  return el('p', {}, 'Search for a minimal counterexample: ', commandButton(`node rumor hunt ${number}`)!);
}

function renderSuccess(lesson: Lesson): HTMLElement {
  const guess = load<string>(`guess:${lesson.number}`, '');
  const next = lessons[lesson.number];
  const onward = next
    ? el('a', { href: `#${next.number}` }, `Continue to step ${next.number}: ${next.title}`)
    : 'To run real processes, download your work and continue in the terminal.';
  return el(
    'div',
    {},
    el('h2', { class: 'good' }, `Step ${lesson.number} ${workOn(lesson).caughtUp ? 'was caught up' : 'is done'}`),
    el(
      'p',
      { class: 'row wrap' },
      ...lesson.experiments.slice(0, 1).map(experimentButton),
      commandButton(`node rumor play ${lesson.number}`)!,
      button('Finish the lesson', () => revealPanel('lesson'), 'link'),
      onward,
    ),
    guess &&
      el(
        'p',
        {},
        lesson.questions.guess.text,
        ` You guessed ${guess}). ${explainAnswer(lesson.questions.guess, guess)}`,
      ),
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
    const label = showsReference ? 'Show the plain solution' : 'Show the reference solution, with any bonus tasks';
    const toggle = button(label, () => {
      showComparison(lesson, isUnlocked, !showsReference);
      panel.querySelector('button')?.focus();
    });
    sections.unshift(el('div', {}, toggle));
  }
  panel.replaceChildren(...sections, renderMarkdown(lesson.why));
}
