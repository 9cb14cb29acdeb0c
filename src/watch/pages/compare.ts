/** The learner's code beside the solution, gap by gap. */
import { gapsIn, type Gap } from '../../course/content/gaps.ts';
import { solutionIfGiven } from '../../course/content/material.ts';
import { hasBonusTasks } from '../../course/content/gap-functions.ts';
import { styledSolution } from '../../course/content/variants.ts';
import { gapNames } from '../../course/content/gap-functions.ts';
import { ROOT } from '../../platform/fs/root.ts';
import { line, type Line } from '../../platform/text/line.ts';
import { printable } from '../../platform/text/printable.ts';
import { wrap } from '../../platform/text/wrap.ts';
import { textBlock } from '../screen/layout.ts';
import { pageKey, type Entry, type Page, type Session } from '../session/page.ts';
import { currentGap, isPassing, stepOf, untilSolved } from '../session/state.ts';
import { confirm } from '../actions/step-actions.ts';
import { ENTRIES } from '../../course/content/menu-entries.ts';
import { SHARED_KEYS } from '../../terminal/shared-keys.ts';

export const compareEntry: Entry = {
  name: ENTRIES.compare,
  run(session) {
    const gap = currentGap(session.state);
    if (isPassing(session.state)) return open(session, gap);
    confirm(session, {
      name: 'Showing the solution',
      question: `The tests do not pass yet. Show the solution${gap === undefined ? '' : ` for ${gap}`} anyway?`,
      declined: 'The solution stays hidden.',
      onYes: () => open(session, gap),
    });
  },
};

function open(session: Session, gap: string | undefined): void {
  const step = stepOf(session.state);
  const solution = styledSolution(ROOT, step, 'plain');
  if (solution === undefined) return session.notify('This copy of the workshop has no solution for this step.');
  const given = solutionIfGiven(ROOT, step);
  const solutions = { solution, reference: given === solution ? undefined : given, only: gap };
  session.show(comparePage(solutions, untilSolved(session.state)));
}

function comparePage(solutions: Omit<Comparison, 'mine'>, staysOpen: Page['staysOpen']): Page {
  const other = hasBonusTasks(solutions.solution) ? 'bonus answers' : 'reference solution';
  const toggle = pageKey(
    SHARED_KEYS.layout.keys,
    solutions.showsReference === true ? 'plain solution' : other,
    (session) => session.show(comparePage({ ...solutions, showsReference: !solutions.showsReference }, staysOpen)),
  );
  return {
    staysOpen,
    content: ({ saved }, { columns }) => [textBlock(compareLines({ ...solutions, mine: saved.source }, columns))],
    bindings: solutions.reference === undefined ? [] : [toggle],
  };
}

export interface Comparison {
  readonly mine: string;
  /** The plain solution. */
  readonly solution: string;
  /** The reference solution, if it differs. It gives the bonus tasks away, so it is shown only on request. */
  readonly reference?: string;
  readonly showsReference?: boolean;
  /** Only the gap in this function: the others are still to be written. */
  readonly only?: string;
}

/** The learner's code below a solution, gap by gap. Lines that are too long are wrapped, never cut. */
export function compareLines(comparison: Comparison, columns: number): Line[] {
  const { reference, showsReference = false } = comparison;
  if (reference === undefined) return gapLines(comparison, columns);
  const offer = showsReference
    ? 'This is the reference solution. Press t for the plain one.'
    : 'Press t for the reference solution' +
      `${hasBonusTasks(reference) ? ', which also solves the tested bonus tasks' : ''}.`;
  const shown = showsReference ? { ...comparison, solution: reference } : comparison;
  return [...wrap(`  ${offer}`, columns).map((text) => line(text, 'dim')), ...gapLines(shown, columns)];
}

function gapLines({ mine, solution, only }: Comparison, columns: number): Line[] {
  const theirs = gapsIn(solution);
  const yours = gapsIn(mine);
  if (yours.length === 0 || theirs.length === 0) {
    return [
      line('  The markers around your code are missing, so the whole file is shown.', 'dim'),
      [],
      ...pair(linesOf(mine), linesOf(solution), columns),
    ];
  }
  const names = gapNames(solution);
  return theirs
    .flatMap((gap, i) => {
      if (only !== undefined && names[i] !== only) return [];
      const own = dedented(partnerOf(gap, i, yours)?.lines ?? []);
      return [line(`  ${names[i]}: ${gap.task}`, 'bold'), ...pair(own, dedented(gap.lines), columns), []];
    })
    .slice(0, -1);
}

/** The gap for the same task; a learner may have moved it. */
function partnerOf(gap: Gap, i: number, yours: readonly Gap[]): Gap | undefined {
  return yours.find(({ task }) => task === gap.task) ?? yours[i];
}

function linesOf(code: string): string[] {
  return code.trimEnd().split(/\r?\n/);
}

function pair(mine: readonly string[], theirs: readonly string[], columns: number): Line[] {
  if (mine.join('\n').trimEnd() === theirs.join('\n').trimEnd())
    return [line('  your code is identical to the solution', 'dim')];
  return [line('  solution:', 'dim'), ...block(theirs, columns), line('  your code:', 'dim'), ...block(mine, columns)];
}

function block(code: readonly string[], columns: number): Line[] {
  return rows(code, columns).map((text) => line(text));
}

function rows(code: readonly string[], width: number): string[] {
  const all = code.map((text) => printable(text)).flatMap((text) => wrap(`    ${text}`.trimEnd(), width, 4));
  return all.length === 0 ? ['    (nothing)'] : all;
}

function dedented(code: readonly string[]): string[] {
  const depths = code.filter((text) => text.trim() !== '').map((text) => /^ */.exec(text)![0].length);
  const depth = Math.min(...depths);
  return code.map((text) => text.slice(Number.isFinite(depth) ? depth : 0));
}
