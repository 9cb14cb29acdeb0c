/** Plain mode prints what changed instead of redrawing the screen, and repeats nothing. */
import { kindOf } from '../../course/content/step.ts';
import { verdictLines } from '../../runner/tests/render-outcome.ts';
import { isApplication } from '../../sim/clients/workloads.ts';
import { line, textOf, type Line } from '../../platform/text/line.ts';
import { printedFor } from '../../runner/tests/failed-input.ts';
import { MOST_LINES, tellPrinted } from '../../platform/text/printable.ts';
import { BUSY_LINE } from '../../terminal/progress.ts';
import { wrapLine } from '../../platform/text/wrap.ts';
import { plainStory, plainSummary } from '../../terminal-viewer/plain.ts';
import { allLines } from '../../learner/language/problem-lines.ts';
import { placeOf } from './header.ts';
import type { Page } from '../session/page.ts';
import { ownTestBlocks } from '../pages/own-tests.ts';
import { guessLines } from '../pages/question.ts';
import { brokenEarlierLines, catchUpLines, faultLines, missedBugLines, problemSummaryLines, resultPage } from '../pages/result.ts';
import { actionLines, takeawayLines } from '../pages/takeaway.ts';
import { walkthroughLines } from '../pages/walkthrough.ts';
import { NO_HARM } from '../../recording/story/harm.ts';
import type { View } from '../session/session.ts';
import { canRetryWithMoreTime, currentExample, harmBelowFailure, isFailing, isPassing, isRewarded, lessonPath, phaseIn, positionOf, problemsOf, stepOf, type WatchState } from '../session/state.ts';
import { menuOf } from '../../terminal/bindings.ts';
import { WORKSHOP } from '../../course/source/files-on-disk.ts';
import { pageOf } from '../../learner/pages/flow-pages.ts';

/** What to print when the view changes from `before` to `now`. */
export function describeChanges(before: View | undefined, now: View, columns = Infinity): Line[] {
  const { state } = now;
  const { tests, findings } = state;
  const earlier = before?.state;
  const lines: Line[] = [];
  const addIfChanged = (section: (state: WatchState) => Line[]): void => {
    const text = (of: WatchState): string => section(of).map(textOf).join('\n');
    if (earlier === undefined || text(earlier) !== text(state)) lines.push(...section(state));
  };

  if (earlier?.progress.current !== state.progress.current) lines.push(...greeting(state));
  if (now.home !== resultPage && now.home !== before?.home) lines.push([], ...pageLines(now.home, state, columns));
  if (tests.isBusy === true && earlier?.tests.isBusy !== true) lines.push(line(BUSY_LINE));
  const hasLeftMilestone = kindOf(stepOf(state)).hasLevels && state.flow.isPastMilestone === true && earlier?.flow.isPastMilestone !== true;
  if (tests.outcome !== earlier?.tests.outcome || hasLeftMilestone) lines.push(...resultLines(state, columns));
  addIfChanged(exampleLines);
  addIfChanged(brokenEarlierLines);
  addIfChanged(catchUpLines);
  addIfChanged((of) => (isPassing(of) ? problemSummaryLines(of) : allLines(problemsOf(of))));
  addIfChanged(faultLines);
  const recording = findings.simulation?.recording;
  if (recording !== undefined && recording !== earlier?.findings.simulation?.recording) {
    // An application's run is long, and would push its reward off the screen.
    const story = isApplication(recording.view) ? plainSummary(recording) : plainStory(recording);
    lines.push(...story.map((text) => line(text)));
    if (isFailing(state)) lines.push(line(harmBelowFailure(state) ?? NO_HARM));
  }
  const hasLeftPage = earlier !== undefined && pageOf(earlier.flow) !== undefined && pageOf(state.flow) === undefined && !tests.isRunning;
  if (hasLeftPage || (findings.simulation !== undefined && findings.simulation !== earlier?.findings.simulation)) lines.push(...closingLines(state, columns));
  addIfChanged((of) => ownTestBlocks(of).flatMap((block) => block.lines));
  addIfChanged(missedBugLines);
  const [oldBanner, banner = []] = [before, now].map((view) => view?.overlay?.banner?.lines);
  if (oldBanner?.map(textOf).join('\n') !== banner.map(textOf).join('\n')) lines.push(...banner);
  const { page } = now;
  if (page !== undefined && page !== before?.page) lines.push([], ...pageLines(page, state, columns));
  if (now.canceled !== undefined && now.canceled !== before?.canceled) lines.push(line(now.canceled));
  const list = now.prompt?.list;
  if (list !== undefined && list.rows !== before?.prompt?.list?.rows) lines.push([], line(list.title, 'bold'), ...list.rows);
  if (now.prompt !== undefined && now.prompt.text !== before?.prompt?.text) lines.push(line(now.prompt.text));
  if (now.notice !== undefined && now.notice !== before?.notice) lines.push(line(now.notice));
  // A terminal would break long lines in the middle of a word.
  return lines.flatMap((each) => wrapLine(each, columns));
}

function pageLines(page: Page, state: WatchState, columns: number): Line[] {
  const blocks = page.content(state, { columns, unicode: false, compact: false, plain: true });
  const keys = [...menuOf(page.bindings ?? [], state), ...(page.entries?.length ? ['? menu'] : []), ...(page.isModal === true ? ['q back'] : [])];
  const text = blocks.flatMap((block) => ('lines' in block ? block.lines : []));
  return keys.length === 0 ? text : [...text, line(`Keys: ${keys.join(', ')}`)];
}

function exampleLines(state: WatchState): Line[] {
  const example = currentExample(state);
  return example === undefined ? [] : walkthroughLines(example);
}

function greeting(state: WatchState): Line[] {
  const step = stepOf(state);
  return [
    [],
    line(`Step ${positionOf(step)}: ${step.title}`, 'bold'),
    line(`Lesson: ${lessonPath(state)}`),
    line(`Edit: ${placeOf(state)}`),
    line('Save the file to test it. Keys: enter next, h hint, e events, v view, l course, ? menu, q quit.'),
  ];
}

function resultLines(state: WatchState, columns: number): Line[] {
  const { outcome } = state.tests;
  if (outcome === undefined) return [];
  const phase = phaseIn(state);
  const levels = 'nextLevel' in phase && phase.nextLevel !== undefined ? phase.nextLevel - 1 : undefined;
  return [
    [],
    ...(levels === undefined ? verdictLines(WORKSHOP, outcome, { width: columns, keys: true }) : [line(`  Levels 1 to ${levels} pass.`, 'good')]),
    ...(canRetryWithMoreTime(state) ? [line('  If your code is only slow, press enter to retry with more time.')] : []),
    ...guessLines(state),
    ...tellPrinted(printedFor(outcome, MOST_LINES)),
  ];
}

/** What follows the run of passing code. */
function closingLines(state: WatchState, columns: number): Line[] {
  if (!isRewarded(state)) return [];
  return [[], ...takeawayLines(state, columns), ...actionLines(state)];
}
