/** The page that watch mode returns to: the test result, and below it a run of the learner's code. */
import { printedFor } from '../../runner/tests/failed-input.ts';
import { headingOf, isDone } from '../../runner/tests/outcome.ts';
import {
  failureLines,
  isTestSource,
  partStartedBy,
  shorterGivens,
  tellBrokenEarlier,
  verdictParts,
  warningLines,
} from '../../runner/tests/render-outcome.ts';
import { dimmed, join, line, textOf, type Line } from '../../platform/text/line.ts';
import { MOST_LINES, tellPrinted } from '../../platform/text/printable.ts';
import { belowAdvice } from '../../learner/language/problem-lines.ts';
import { unfinishedDependency } from '../../learner/model/standing.ts';
import { directionsBlock } from '../screen/header.ts';
import type { Block, PictureBlock, Priority, TextBlock } from '../screen/layout.ts';
import type { Page, Viewport } from '../session/page.ts';
import { pictureBlock } from '../screen/picture.ts';
import {
  awaitedIn,
  isFailing,
  isPassing,
  isRewarded,
  isWatching,
  problemsOf,
  shownFailure,
  stepOf,
  type WatchState,
} from '../session/state.ts';
import { ownTestBlocks } from './own-tests.ts';
import { actionLines, replayFromTakeaway, takeawayLines } from './takeaway.ts';
import { unfinishedPicture } from '../screen/unfinished-picture.ts';
import { exampleShortcut } from './walkthrough.ts';
import { WORKSHOP } from '../../course/source/files-on-disk.ts';
import { ENTRIES, inMenu } from '../../course/content/menu-entries.ts';
import { dueGuessEntries } from './question.ts';
import { menuLines } from '../shared/draw-blocks.ts';
import { indexOfStep } from '../../course/content/course-steps.ts';

/** The last printed lines matter most, and a low window would show only the first. */
const FEW_LINES = 2;
const WATCH_THE_RUN = line('  It works. Watch your code run in a cluster.', 'good');
const CLUSTER_AHEAD = line('  Once the tests pass, this code runs as a cluster of real processes.', 'dim');

export const resultPage: Page = {
  bindings: [replayFromTakeaway, exampleShortcut],
  content(state, viewport) {
    const { isRunning, early } = state.tests;
    const text = isRewarded(state) ? passingBlocks(state, viewport) : unfinishedBlocks(state, viewport);
    // The result of the previous save must not be mistaken for the new one.
    const shown =
      isRunning && early === undefined ? text.map((block) => ({ ...block, lines: block.lines.map(dimmed) })) : text;
    const picture = isRewarded(state) ? passingPicture(state, viewport) : unfinishedPicture(state, viewport);
    const blocks = picture === undefined ? shown : [...shown, picture];
    if (!isFailing(state)) return blocks;
    return blocks.map((block) => (block.priority === 'low' || block === picture ? { ...block, isExtra: true } : block));
  },
};

function passingPicture(state: WatchState, viewport: Viewport): PictureBlock | undefined {
  return viewport.compact && state.flow.page === 'takeaway' ? undefined : pictureBlock(state, viewport, 'essential');
}

function passingBlocks(state: WatchState, { columns, compact }: Viewport): TextBlock[] {
  // At step 09's milestone, the later levels may still be running.
  const outcome = state.tests.early === undefined ? state.tests.outcome! : { step: 0, tests: [], printed: '' };
  // The header has the count of the required tests.
  const [, ...bonus] = verdictParts(WORKSHOP, outcome, { width: columns, keys: true }).counted;
  const [onward, ...optional] = actionLines(state);
  const hasTakeaway = state.flow.page === 'takeaway';
  const takeaway = hasTakeaway ? [...takeawayLines(state, columns, compact), ...(compact ? [] : [[]])] : [];
  return [
    { priority: 'high', lines: warningLines(outcome, { width: columns }), minRows: 1, keepsFirstRow: true },
    ...ownTestBlocks(state),
    { priority: 'essential', lines: missedBugLines(state), minRows: 1 },
    { priority: 'essential', lines: takeaway, minRows: 1 },
    { priority: 'essential', lines: [isWatching(state) ? WATCH_THE_RUN : onward!] },
    { priority: 'low', isExtra: true, lines: isWatching(state) ? [] : optional },
    { priority: 'low', isExtra: true, lines: hasTakeaway && !compact && isPassing(state) ? bonus : [] },
    { priority: 'low', isExtra: hasTakeaway, lines: problemSummaryLines(state) },
    { priority: 'high', lines: faultLines(state), minRows: 1 },
    { ...printedBlock(outcome.printed, compact), isExtra: hasTakeaway },
  ];
}

function unfinishedBlocks(state: WatchState, viewport: Viewport): TextBlock[] {
  const { early, outcome } = state.tests;
  const telling = { width: viewport.columns, keys: true, step: stepOf(state).number };
  const { above, below } = problemBlocks(state);
  const givens = shorterGivens(shownFailure(state)?.given ?? [], viewport.columns);
  const problems = problemsOf(state);
  if (early !== undefined)
    return [...above, ...explanationBlocks(failureLines(belowAdvice(early, problems), telling), givens), ...below];
  if (outcome === undefined) return [directionsBlock(state, viewport)];
  const tests = outcome.tests.map((test) => belowAdvice(test, problems));
  const { explained, counted } = verdictParts(WORKSHOP, { ...outcome, tests }, telling);
  const isStarter = state.saved.files[indexOfStep(state.progress.current)]?.file === 'starter';
  const printed = printedFor(outcome, viewport.compact ? FEW_LINES : MOST_LINES);
  const directions = directionsBlock(state, viewport);
  return [
    ...(isStarter ? [directions] : []),
    { priority: 'essential', lines: warningLines(outcome, telling), minRows: 2 },
    ...above,
    ...(isFailing(state) ? explanationBlocks(explained, givens) : taskBlocks(trimmed(explained))),
    { priority: 'essential', lines: brokenEarlierLines(state), minRows: 1 },
    { priority: 'high', lines: catchUpLines(state) },
    { priority: 'normal', lines: counterexampleLines(state), isExtra: true },
    { priority: 'low', lines: menuLines(dueGuessEntries(state), '  '), isExtra: true },
    { priority: 'low', lines: counted },
    { priority: 'low', lines: stepOf(state).reward === 'cluster' ? [CLUSTER_AHEAD] : [] },
    ...below,
    { priority: 'normal', lines: faultLines(state), minRows: 1 },
    { ...printedBlock(printed, viewport.compact), keepsFirstRow: true },
    ...(isStarter ? [] : [{ ...directions, priority: 'low' } as const]),
    ...ownTestBlocks(state),
  ];
}

/** A bonus task and the dim note on the other gaps give way to the directions and the picture. */
function taskBlocks(lines: readonly Line[]): TextBlock[] {
  const bonus = lines.findIndex((each) => textOf(each).trimStart().startsWith('Bonus task'));
  const end = bonus > 0 ? bonus : lines.findLastIndex((each) => each.some(({ style }) => style !== 'dim')) + 1;
  return [
    { priority: 'essential', lines: lines.slice(0, end), minRows: 2 },
    { priority: 'low', lines: lines.slice(end) },
  ];
}

/** A message ends with its fix, so it is shown whole or left for scrolling. The likeliest cause comes first. */
function problemBlocks(state: WatchState): { above: TextBlock[]; below: TextBlock[] } {
  const { advice, errors, earlier, isErrorSuspect } = problemsOf(state);
  const blocks = (lines: readonly Line[], first: Priority, rest: Priority): TextBlock[] =>
    lines.map((each, index) => ({ priority: index === 0 ? first : rest, lines: [each] }));
  const isUrgent = isErrorSuspect && isFailing(state);
  const unlessUrgent = advice.length === 0 ? 'normal' : 'low';
  return {
    above: blocks(advice, 'essential', 'normal'),
    below: [...blocks(errors, isUrgent ? 'essential' : unlessUrgent, 'low'), ...blocks(earlier, 'low', 'low')],
  };
}

export function problemSummaryLines(state: WatchState): Line[] {
  const { summary } = problemsOf(state);
  return summary === undefined ? [] : [line(`  ${summary} (${inMenu(ENTRIES.tests)})`, 'dim')];
}

const EVIDENCE = { priority: 'high', keepsFirstRow: true } as const;
/** The evidence is shortened before the reason is. The footer has the key that does what `replay` says. */
const PARTS: Readonly<Record<string, Omit<TextBlock, 'lines'>>> = {
  did: EVIDENCE,
  expected: EVIDENCE,
  replay: { priority: 'normal', isExtra: true },
  source: { priority: 'low', isExtra: true },
};
/** Lines that continue a labeled part are indented further than this. */
const LABEL_INDENT = 4;

/** Splits a rendered failure at its labels, so that a long part cannot push the others off the screen. */
function explanationBlocks(explained: readonly Line[], givens: readonly Line[][]): TextBlock[] {
  const parts: { name: string | undefined; lines: Line[] }[] = [];
  for (const each of trimmed(explained)) {
    const name = isTestSource(each) ? 'source' : partStartedBy(each);
    const last = parts.at(-1);
    const isContinuation = !/\S/.test(textOf(each).slice(0, LABEL_INDENT + 1));
    if (last !== undefined && name === undefined && (last.name === undefined || isContinuation)) last.lines.push(each);
    else parts.push({ name, lines: [each] });
  }
  return parts.map(({ name = '', lines }) => {
    if (name === 'given') return { ...EVIDENCE, lines, shorter: givens, minRows: givens.at(-1)?.length ?? 1 };
    return { priority: 'essential', ...PARTS[name], lines, minRows: 1 };
  });
}

/** The first line of the test result, for pages that stay open while the learner types. */
export function statusBlock(state: WatchState): Block {
  const trouble = state.tests.early === undefined ? state.tests.outcome?.trouble : undefined;
  const failure = shownFailure(state);
  const text = trouble?.message.split('\n')[0] ?? (failure && headingOf(failure));
  const lines = text === undefined ? [] : [join(line('  x ', 'bad'), line(text, 'dim'))];
  return { priority: 'essential', lines, minRows: 1 };
}

function printedBlock(printed: string, compact: boolean): TextBlock {
  // In a low window, an object's fields share a line, so that its first row shows more than a brace.
  const [heading, first, ...rest] = tellPrinted(compact ? printed.replaceAll(/\n(?: +|(?=[}\]]))/g, ' ') : printed);
  if (heading === undefined || first === undefined) return { priority: 'high', lines: [] };
  if (!compact) return { priority: 'high', lines: [heading, first, ...rest], minRows: 2 };
  const label = '  printed';
  const lines = [first, ...rest].map((each, i) => join(line(i === 0 ? label : ' '.repeat(label.length)), each));
  return { priority: 'high', lines, minRows: 1 };
}

/** The search finds some mistakes that no test does. */
export function missedBugLines(state: WatchState): Line[] {
  if (state.findings.counterexample === undefined || !isPassing(state)) return [];
  return [line(`  But your code fails in a case that the tests miss: ${inMenu(ENTRIES.counterexample)}.`, 'suspect')];
}

function counterexampleLines(state: WatchState): Line[] {
  if (state.findings.counterexample === undefined) return [];
  return [line(`  For a minimal example, ${inMenu(ENTRIES.counterexample)}.`, 'dim')];
}

export function catchUpLines(state: WatchState): Line[] {
  return awaitedIn(state) === undefined ? [] : [line(`  To use the solutions instead, ${inMenu(ENTRIES.catchUp)}.`)];
}

/** A failure may be the fault of an earlier step that is broken. */
export function brokenEarlierLines(state: WatchState): Line[] {
  const { outcome } = state.tests;
  if (outcome === undefined || isDone(outcome)) return [];
  const failure = shownFailure(state)?.failure ?? outcome.trouble?.failure;
  const broken = unfinishedDependency(stepOf(state), state.saved.files, state.progress.tested);
  return broken === undefined || failure?.kind === 'todo' ? [] : [line(`  ${tellBrokenEarlier(broken.number)}`)];
}

/** Why there is no picture. A failing test or a file that does not load is the one cause to show. */
export function faultLines(state: WatchState): Line[] {
  const { findings } = state;
  const { fault, recording } = findings.simulation ?? {};
  if (fault === undefined || recording !== undefined || fault.failure?.kind === 'todo') return [];
  if (isFailing(state)) return [];
  const place = fault.place === undefined ? [] : [join(line('    at '), line(fault.place, 'place'))];
  return [line(`  simulation: ${fault.sentence}`), ...place];
}

function trimmed(lines: readonly Line[]): Line[] {
  return lines.slice(0, lines.findLastIndex((each) => each.length > 0) + 1);
}
