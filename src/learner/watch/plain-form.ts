import { line, textOf, widthOf, type Line } from '../../terminal/line.ts';
import { plainStory } from '../../view/plain.ts';
import { tellPrinted } from '../../terminal/printable.ts';
import { verdictLines } from '../../runner/tests/render-outcome.ts';
import { wrap } from '../../terminal/wrap.ts';
import { comparedLines, doubtLines, earlierLines, faultLines, typeLines } from './result-page.ts';
import { questionOf } from './footer.ts';
import { guessLines, questionLines } from './guess.ts';
import { panelLines } from './panels.ts';
import { BUSY_LINE } from '../../terminal/progress.ts';
import { positionOf, isGreen, isLast, stepOf, type LoopState } from './state.ts';
import { rewardOf } from './reward.ts';

/**
 * What there is to say when the loop goes from one state to the next. The plain form of the screen:
 * it carries the same, is only ever appended to, and repeats nothing. No line is wider than `columns`,
 * since a terminal breaks long ones in the middle of a word.
 */
export function sayLoop(before: LoopState | undefined, now: LoopState, columns = Infinity): Line[] {
  return [
    ...(before?.progress.current === now.progress.current ? [] : greeting(now)),
    ...(now.busy === undefined || before?.busy === true ? [] : [line(BUSY_LINE)]),
    ...(now.outcome === undefined || now.outcome === before?.outcome ? [] : verdict(now, columns)),
    ...earlierSaid(before, now, columns),
    ...(now.types === undefined || now.types.first === before?.types?.first ? [] : typeLines(now, columns)),
    ...(now.fault === undefined || now.fault === before?.fault ? [] : faultLines(now, columns)),
    ...(now.film === undefined || now.film === before?.film ? [] : plainStory(now.film).map((text) => line(text))),
    ...(now.compared === before?.compared ? [] : comparedLines(now, columns)),
    ...(before?.failingWorld === now.failingWorld ? [] : doubtLines(now, columns)),
    ...page(before, now, columns),
    ...(now.asked === undefined || now.asked === before?.asked || now.testing ? [] : questionLines(now, columns)),
    ...(now.question === undefined || now.question === before?.question ? [] : [line(questionOf(now))]),
    ...(now.notice === undefined || now.notice === before?.notice ? [] : [line(now.notice)]),
  ].flatMap((each) => within(each, columns));
}

/** Wrapped at blanks. A line in several styles keeps the first. */
function within(spans: Line, columns: number): Line[] {
  if (widthOf(spans) <= columns) return [spans];
  return wrap(textOf(spans), columns).map((text) => line(text, spans[0]!.style));
}

function greeting(state: LoopState): Line[] {
  const step = stepOf(state);
  return [
    [],
    line(`Step ${positionOf(step)}: ${step.title}`, 'bold'),
    line(`Lesson: steps/${step.folder}/README.md`),
    line(`Save the file to test it. Keys: h hint, v view, t tests, d compare, l list,${isLast(state) ? '' : ' n next step,'} ? help, q quit.`),
  ];
}

function verdict(state: LoopState, columns: number): Line[] {
  const { outcome } = state;
  if (outcome === undefined) return [];
  const done = isGreen(state)
    ? [line(isLast(state) ? 'This step is done, and it was the last one. Press l to list all steps.' : 'This step is done. Press n for the next one.', 'good')]
    : [];
  const reward = rewardOf(state);
  const offer = reward === undefined ? [] : [line(`Another key: ${reward}.`)];
  return [[], ...verdictLines(outcome, { width: columns, keys: true }), ...done, ...offer, ...guessLines(state, columns), ...tellPrinted(outcome.printed)];
}

/** The other steps are tested after the verdict: what comes of it is said when it is known. */
function earlierSaid(before: LoopState | undefined, now: LoopState, columns: number): Line[] {
  const [said, lines] = [before === undefined ? [] : earlierLines(before, columns), earlierLines(now, columns)];
  return said.map(textOf).join() === lines.map(textOf).join() ? [] : lines;
}

/** A page is said when it is opened, and a hint when it is another one. */
function page(before: LoopState | undefined, now: LoopState, columns: number): Line[] {
  if (now.panel === 'verdict') return [];
  const step = now.progress.current;
  const same = before?.panel === now.panel && before.incidents === now.incidents && before.compare === now.compare && before.progress.hints[step] === now.progress.hints[step];
  return same ? [] : [[], ...panelLines(now, columns, true)];
}
