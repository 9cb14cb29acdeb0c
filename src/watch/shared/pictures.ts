/** The blocks of a page that the terminal draws in its own way: answers, replicas, and tables of runs. */
import type { ComparisonTable } from '../../course/claims/comparison.ts';
import {
  describeAverages,
  describeTally,
  isGoal,
  SEEDS,
  unitOf,
  type Goal,
  type GoalRow,
} from '../../course/claims/decision.ts';
import { LETTERS } from '../../course/content/questions.ts';
import type { DecisionPage } from '../../learner/model/decision.ts';
import { inline, join, line, type Line, type Style } from '../../platform/text/line.ts';
import { wrap } from '../../platform/text/wrap.ts';
import { describeFrame, type ReplicaFrame } from '../../recording/replicas/frame.ts';
import { drawReplicaFrame, MIN_REPLICA_ROWS } from '../../terminal-viewer/close-up/replicas.ts';
import { textBlock, type Block } from '../screen/layout.ts';
import type { Viewport } from '../session/page.ts';

const MARKS = { unicode: { met: '◉', failed: '✘' }, ascii: { met: 'o', failed: 'x' } };
const AVERAGE_COLUMNS = 11;
/** The marks of one goal, their average, and a gap. */
const GOAL_COLUMNS = SEEDS.length + AVERAGE_COLUMNS + 2;

export function optionLines(answers: readonly string[], columns: number): Line[] {
  return answers.flatMap((answer, i) => wrap(`    ${LETTERS[i]}  ${answer}`, columns, 3)).map((text) => line(text));
}

export function frameBlock(frame: ReplicaFrame, { columns, unicode, plain }: Viewport, selected?: number): Block {
  const text = describeFrame(frame).map((each) => line(`  ${inline(each)}`));
  if (plain) return textBlock(text);
  const draw = (rows: number): Line[] => drawReplicaFrame(frame, { columns, rows, unicode, selected });
  return { priority: 'essential', minRows: MIN_REPLICA_ROWS + 2, fallback: text, draw };
}

/** The designs side by side. Without room for that, each row and design is a sentence. */
export function comparisonLines({ designs, columns, rows }: ComparisonTable, viewport: Viewport): Line[] {
  const labelWidth = Math.max(...rows.map(({ label }) => label.length)) + 2;
  const groupOf = (cells: readonly string[]): string =>
    `  ${cells.map((cell, index) => cell.padStart(columns[index]!.length + 2)).join('')}`;
  const headings = ' '.repeat(labelWidth) + groupOf(columns).repeat(designs.length);
  if (viewport.plain || headings.length > viewport.columns) {
    const describe = (cells: readonly string[]): string => cells.map((cell, at) => `${columns[at]} ${cell}`).join(', ');
    return rows.flatMap(({ label, cells }) =>
      designs.map((design, index) => line(`  ${design}, ${label}: ${describe(cells[index]!)}.`)),
    );
  }
  const names = designs.map((design) => `    ${design}`.padEnd(groupOf(columns).length));
  return [
    line(`${' '.repeat(labelWidth)}${names.join('')}`.trimEnd(), 'bold'),
    line(headings, 'dim'),
    ...rows.map(({ label, cells }) => line(`  ${label}`.padEnd(labelWidth) + cells.map(groupOf).join(''))),
  ];
}

/** One row for each value, with a mark for each run of the learner's code. Plain mode has only the chosen value. */
export function trialLines(model: DecisionPage, viewport: Viewport): Line[] {
  if (!viewport.plain) return tableOf(model, viewport);
  const { option, trials, decision } = model;
  if (trials.pendingSeeds(option.value).length > 0) return [line(`  Trying ${option.phrase} in ${SEEDS.length} runs.`)];
  const averages = describeAverages(trials, option, [...decision.goals.keys()]);
  const tallies = trials.rows(option.value).map(describeTally);
  return [`${averages} These are averages.`, ...tallies].map((text) => line(`  ${text}`));
}

function tableOf({ decision: { options, goals }, trials, option }: DecisionPage, viewport: Viewport): Line[] {
  const width = Math.max(...options.map(({ label }) => label.length)) + 4;
  const hasMarks = width + goals.length * GOAL_COLUMNS <= viewport.columns + 2;
  const cellWidth = hasMarks ? GOAL_COLUMNS : Math.floor((viewport.columns - width) / goals.length);
  const cellOf = ({ goal, marks, count, average, isMet }: GoalRow, index: number): Line => {
    const tally = isMet === undefined || hasMarks ? '' : `${count} of ${SEEDS.length}`;
    const figure = (marks.length === 0 ? '' : average).padStart(AVERAGE_COLUMNS);
    return join(
      line(index === 0 ? '' : '  '),
      hasMarks ? drawMarks(marks, viewport) : [],
      line(tally.padEnd(hasMarks ? 0 : cellWidth - AVERAGE_COLUMNS - 2), isGoal(goal) ? styleOf(isMet) : 'plain'),
      line(figure, 'bold'),
    );
  };
  return [
    ...headingsOf(goals, cellWidth - 2).map((cells) => line(' '.repeat(width) + cells.join('  '))),
    ...options.map((each) =>
      join(
        line(`${each === option ? ' > ' : '   '}${each.label}`.padEnd(width), each === option ? 'bold' : 'plain'),
        ...trials.rows(each.value).map(cellOf),
      ),
    ),
  ];
}

/** One mark for each seed. A dot is a run that has not finished. */
export function drawMarks(marks: readonly boolean[], { unicode }: Viewport): Line {
  const { met, failed } = unicode ? MARKS.unicode : MARKS.ascii;
  return join(
    ...SEEDS.map((_, run) => line(run < marks.length ? (marks[run] ? met : failed) : '.', styleOf(marks[run]))),
  );
}

/** Each goal's unit is beside its label, or else on a second row. */
function headingsOf(goals: readonly Goal[], columns: number): string[][] {
  const withUnit = (text: string, goal: Goal): string | undefined => {
    const space = columns - text.length;
    const unit = [`avg ${unitOf(goal)}`, unitOf(goal)].find(({ length }) => length < space);
    return unit && text + unit.padStart(space);
  };
  const single = goals.map((goal) => (isGoal(goal) ? withUnit(goal.label, goal) : undefined));
  if (single.every((heading) => heading !== undefined)) return [single];
  return [
    goals.map(({ label }) => label.padEnd(columns)),
    goals.map((goal) => withUnit(isGoal(goal) ? '' : 'no goal', goal) ?? ''.padEnd(columns)),
  ];
}

function styleOf(isMet: boolean | undefined): Style {
  if (isMet === undefined) return 'dim';
  return isMet ? 'good' : 'bad';
}
