import { REQUIRED_STEPS } from '../../course/content/course-steps.ts';
import { fileOf, kindOf } from '../../course/content/step.ts';
import { describeWritten, isDone, required } from '../../runner/tests/outcome.ts';
import { join, line, widthOf, type Line } from '../../platform/text/line.ts';
import { BUSY } from '../../terminal/progress.ts';
import { lastKnownStanding, standingsOf, type Standing } from '../../learner/model/standing.ts';
import type { TextBlock } from './layout.ts';
import type { Viewport } from '../session/page.ts';
import {
  lessonPath,
  phaseIn,
  positionOf,
  problemsOf,
  shownFailure,
  stepOf,
  type WatchState,
} from '../session/state.ts';

const SYMBOLS: Readonly<Record<Standing, string>> = { done: '#', 'caught up': '=', open: '.', unknown: '?' };

/** The step, its test status and the course's progress. A header that is not compact adds the file and the lesson. */
export function headerLines(state: WatchState, columns: number, compact: boolean): Line[] {
  const step = stepOf(state);
  const names = [`${positionOf(step)}: ${step.title}`, `${step.number}: ${step.title}`, `${step.number}`];
  const titles = names.map((name) => line(` Step ${name}`, 'bold'));
  const statuses = progressForms(state).map((progress) => join(statusOf(state), line(progress)));
  const top = firstThatFits(titles, statuses, columns) ?? join(titles.at(-1)!, line(' '), statusOf(state));
  if (compact) return [top];

  const place = placeOf(state);
  const file = join(line(' '), line(place.length < columns ? place : place.replace(/.*\//, ''), 'place'));
  const lesson = line(`lesson: ${lessonPath(state)} `, 'dim');
  const both = firstThatFits([file], [lesson], columns);
  return both === undefined ? [top, file, join(line(' '), lesson)] : [top, both];
}

/** A compact header has no room for the lesson and the file, so pages name them. */
export function directionsBlock(state: WatchState, { compact }: Viewport): TextBlock {
  if (!compact) return { priority: 'essential', lines: [] };
  const place = line(placeOf(state), 'place');
  // A walkthrough's pages name the lesson, and its example needs the row. The levels explain themselves.
  const needsNoLesson = state.lesson.walkthrough !== undefined || kindOf(stepOf(state)).hasLevels;
  if (needsNoLesson) return { priority: 'essential', lines: [join(line('  Edit '), place)] };
  const read = join(line('  Read the lesson  '), line(lessonPath(state), 'place'));
  return { priority: 'essential', lines: [read, join(line('  Then edit        '), place)] };
}

/**
 * The file, with the line that failed or else the first TODO. Terminals make it clickable. A failure without a line
 * gets none, because the TODO would be in another gap.
 */
export function placeOf(state: WatchState): string {
  const { early, outcome } = state.tests;
  const failure = shownFailure(state);
  const { cause } = problemsOf(state);
  const explained = failure !== undefined && cause?.replacesReason === true ? cause : undefined;
  const place = (early === undefined ? outcome?.trouble?.place : undefined) ?? explained ?? failure?.place;
  const file = place?.file ?? `${state.code}/${fileOf(stepOf(state))}`;
  const problem = failure?.message === undefined ? outcome?.trouble : failure;
  const isAtTodo = problem === undefined || problem.failure?.kind === 'todo';
  const number = place?.line ?? (isAtTodo ? state.saved.todoLine : undefined);
  return number === undefined ? file : `${file}:${number}`;
}

/** `[#=>..] 1 done, 1 caught up`, followed by shorter forms. */
function progressForms({ progress, saved }: WatchState): string[] {
  const standings = standingsOf(saved.files, progress.tested, REQUIRED_STEPS, lastKnownStanding);
  const symbols = standings.map((standing, i) => {
    const isCurrent = REQUIRED_STEPS[i]!.number === progress.current;
    return isCurrent && standing !== 'done' && standing !== 'caught up' ? '>' : SYMBOLS[standing];
  });
  const count = (wanted: Standing): number => standings.filter((standing) => standing === wanted).length;
  const caughtUp = count('caught up') === 0 ? '' : `, ${count('caught up')} caught up`;
  const bar = `  [${symbols.join('')}] `;
  return [`${bar}${count('done')} done${caughtUp} `, bar, ' ', ''];
}

function statusOf(state: WatchState): Line {
  const { early, isRunning, isBusy, outcome } = state.tests;
  const busy = isBusy === true ? `; ${BUSY}` : '';
  const phase = phaseIn(state);
  const isCurrent = !isRunning || early !== undefined;
  if (phase.kind === 'milestone' && phase.nextLevel !== undefined && isCurrent) {
    return line(`${phase.nextLevel - 1} levels pass`, 'good');
  }
  if (early !== undefined) return line(`failing; still testing …${busy}`, 'bad');
  if (outcome === undefined) return line(`testing …${busy}`, 'dim');
  if (isRunning) return line(`testing …${busy}; showing last result`, 'dim');
  const { trouble, gaps } = outcome;
  if (trouble?.promise) return line('uses a promise', 'bad');
  if (trouble?.inGrader) return line('fails in the grader', 'bad');
  if (trouble !== undefined) return line(trouble.stopped === true ? 'stopped' : 'failed to run', 'bad');
  const written = describeWritten(outcome);
  if (written !== undefined) {
    if (shownFailure(state) !== undefined) return line(`${written}, failing`, 'bad');
    return line(written, gaps!.open.length === gaps!.gaps.length ? 'plain' : 'good');
  }
  const needed = required(outcome);
  if (isDone(outcome)) return line(`all ${needed.length} pass`, 'good');
  const count = `${needed.filter((test) => test.passed).length} of ${needed.length} pass`;
  const skipped = needed.filter((test) => test.skipped).length;
  return line(skipped === 0 ? count : `${count}, ${skipped} skipped`, 'bad');
}

/** The first of `lefts` that leaves room for one of `rights`, with that one aligned to the right. */
function firstThatFits(lefts: readonly Line[], rights: readonly Line[], columns: number): Line | undefined {
  for (const left of lefts) {
    const right = rights.find((each) => widthOf(left) + widthOf(each) < columns);
    if (right !== undefined) return join(left, line(' '.repeat(columns - widthOf(left) - widthOf(right))), right);
  }
  return undefined;
}

/** A compact header does not say where the lesson is. Most rows have room for that beside their title. */
export function withLesson(title: Line, state: WatchState, columns: number): Line[] {
  const lesson = join(line(' lesson: ', 'dim'), line(lessonPath(state), 'place'));
  const gap = columns - widthOf(title) - widthOf(lesson) - 1;
  return gap < 0 ? [title] : [join(title, line(' '.repeat(gap)), lesson)];
}
