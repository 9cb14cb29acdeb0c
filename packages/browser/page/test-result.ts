/** Lays out the shared wording of a test result. Everything that comes from learner code is inserted as text. */
import { documents } from 'generated:page';
import { button, el } from '../../canvas/dom.ts';
import { locateTest } from '../../../src/course/content/declared-tests.ts';
import { FURTHER_CASE, type Explanation } from '../../../src/runner/tests/explanation.ts';
import { hasEvents, replayOfFailure } from '../../../src/runner/tests/failed-input.ts';
import { headingOf, type TestOutcome } from '../../../src/runner/tests/outcome.ts';
import { textOf, type Line } from '../../../src/platform/text/line.ts';
import type { Files, Lesson, TestReport } from '../shared/protocol.ts';
import { openTestEvents } from './debugger/failure-events.ts';
import { showDialog, withInlineCode } from './dom.ts';
import { renderFrames } from './guide/replicas.ts';
import { renderTraffic } from './guide/traffic.ts';
import { focusEditor } from './editor/editor.ts';
import { commandButton, openReplayEvents } from './lesson/commands.ts';
import { showSource } from './lesson/markdown.ts';

/** Advice that applies whatever the tests say, such as on a pasted function. */
export function renderWarnings(lesson: Lesson, { text }: TestReport): HTMLElement[] {
  return text.warnings.map((line) => Object.assign(renderLine(lesson, line), { className: 'notice' }));
}

/** `failed` is the test to explain, if there is one. */
export function renderResult(lesson: Lesson, report: TestReport, failed?: TestOutcome): HTMLElement[] {
  const { outcome, text, replays } = report;
  const paragraphs = (some: readonly Line[]): HTMLElement[] =>
    some.filter((line) => textOf(line).trim() !== '').map((line) => renderLine(lesson, line));
  const card = (title: string, ...content: Node[]): HTMLElement =>
    el(
      'div',
      { class: 'failure' },
      el('h2', {}, title),
      ...content,
      el('div', { class: 'details' }, ...paragraphs(text.details)),
    );
  const warnings = renderWarnings(lesson, report);
  const counts = el('div', { class: 'dim' }, ...paragraphs(text.counts));
  if (outcome.trouble) return [card('The tests cannot run'), ...warnings, counts];
  if (failed === undefined) return [...warnings, counts];

  const { title, message = '', explanation } = failed;
  const parts = explanation
    ? [renderExplanation(explanation, replays)]
    : message.split('\n').map((text) => el('p', {}, text));
  const failure = card(failed.skipped ? `Skipped: ${title}` : headingOf(failed), ...parts);
  const events = historyButton(failed) || (hasEvents(failed) ? eventsButton(lesson, failed, replays) : '');
  failure.prepend(el('div', { class: 'failure-actions' }, sourceButton(lesson, failed), trafficButton(failed), events));
  return [...warnings, failure, counts];
}

function sourceButton(lesson: Lesson, test: TestOutcome): HTMLElement | string {
  const declared = test.declared ?? locateTest((file) => documents[file], lesson, test.title);
  return declared === undefined ? '' : button('Read this test', () => showSource(declared.file, declared.line));
}

function trafficButton({ title, input }: TestOutcome): HTMLElement | string {
  const picture = input?.picture;
  if (picture === undefined || !('traffic' in picture)) return '';
  return button('Show traffic', () => showDialog(title, renderTraffic(picture.traffic)));
}

function historyButton({ title, input }: TestOutcome): HTMLElement | string {
  const picture = input?.picture;
  if (picture === undefined || !('frames' in picture)) return '';
  return button('Show events', () => showDialog(title, renderFrames(picture.frames)), 'show-events');
}

function eventsButton({ number }: Lesson, failed: TestOutcome, replays: Files): HTMLElement {
  const replay = replayOfFailure(failed);
  const open = (): unknown =>
    replay === undefined
      ? openTestEvents(number, failed)
      : openReplayEvents(replay, replays, failed.explanation?.expected);
  return button('Show events', open, 'show-events');
}

/** Folds a failure's earliest events until its reason is in view, since the panel never grows by itself. */
export function foldToFit(panel: HTMLElement): void {
  const list = panel.querySelector('.given');
  if (list === null) return;
  const overflows = (): boolean =>
    list.closest('dl')!.getBoundingClientRect().bottom + panel.scrollTop > panel.getBoundingClientRect().bottom;
  const events = [...list.querySelectorAll<HTMLElement>('li:not(.fold)')].filter(
    (row) => row.textContent !== FURTHER_CASE,
  );
  // The link takes a row, so it saves nothing in place of one event.
  if (events.length < 3 || !overflows()) return;
  const unfold = button(
    '',
    () => {
      for (const row of events) row.hidden = false;
      fold.remove();
    },
    'link',
  );
  const fold = el('li', { class: 'fold' }, unfold);
  list.querySelector('.fold')?.remove();
  events[0]!.before(fold);
  for (const row of events.slice(0, -1)) {
    row.hidden = true;
    unfold.textContent = `Show ${events.filter(({ hidden }) => hidden).length} earlier events`;
    if (!overflows()) break;
  }
}

function renderExplanation({ given, did, expected, because, replay }: Explanation, replays: Files): HTMLElement {
  // Values on several lines may be aligned in columns.
  const values = (text: string): HTMLElement => el('dd', { class: text.includes('  ') ? 'columns' : '' }, text);
  const list = el('dl', { class: 'explanation' });
  if (given !== undefined)
    list.append(
      el('dt', {}, 'Given'),
      el('dd', {}, el('ul', { class: 'given' }, ...given.map((event) => el('li', {}, event)))),
    );
  list.append(el('dt', {}, 'Your code'), values(did), el('dt', {}, 'Expected'), values(expected));
  if (because !== undefined)
    list.append(
      el('dt', { class: 'reason' }, 'Because'),
      el('dd', { class: 'reason' }, ...withInlineCode(because.replaceAll('\n', ' '))),
    );
  if (replay !== undefined) list.append(el('dt', {}, 'Replay'), el('dd', {}, commandButton(replay, replays) ?? replay));
  return list;
}

function renderLine(lesson: Lesson, line: Line): HTMLElement {
  const spans = line.map(({ text, style }, index) => {
    const [path, number] = text.split(':');
    if (style === 'place' && path === lesson.path) return button(text, () => focusEditor(Number(number)), 'link');
    return index === 0 ? text.trimStart() : text;
  });
  return el('p', {}, ...spans);
}
