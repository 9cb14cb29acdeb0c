/** Draws the table of the course's ending. */
import { cellsOf, DAY_COLUMNS, isComplete, MARKS_HEADING, marksOf, type DayRow } from '../../course/claims/bad-day.ts';
import { SEEDS } from '../../course/claims/decision.ts';
import type { DaysBlock } from '../../learner/pages/page.ts';
import { join, line, type Line } from '../../platform/text/line.ts';
import type { TextBlock } from '../screen/layout.ts';
import type { Viewport } from '../session/page.ts';
import { drawMarks } from './pictures.ts';

/** A longer label has a row of its own. */
const LABEL_COLUMNS = 14;
const GAP = 2;

/** A low window has only the two rows that are compared. */
export function dayTable({ rows, baseline, latest }: DaysBlock, viewport: Viewport): TextBlock {
  const widths = DAY_COLUMNS.map(({ heading }) => Math.max(...heading.map(({ length }) => length)) + GAP);
  const width = LABEL_COLUMNS + widths.reduce((sum, each) => sum + each) + GAP + SEEDS.length;
  if (viewport.plain || width > viewport.columns)
    return { priority: 'essential', lines: rows.map(describeRow), minRows: 1 };

  const aligned = (cells: readonly string[]): string =>
    cells.map((cell, index) => cell.padStart(widths[index]!)).join('') + ' '.repeat(GAP);
  const headings = MARKS_HEADING.map((marks, index) =>
    line(' '.repeat(LABEL_COLUMNS) + aligned(DAY_COLUMNS.map(({ heading }) => heading[index]!)) + marks, 'dim'),
  );
  function linesOf(row: DayRow): Line[] {
    const style = row === latest ? 'bold' : 'plain';
    const label = `  ${row.label}`;
    const cells = aligned(cellsOf(row));
    // A label may use the blank space before the first figure.
    const fits = label.length <= LABEL_COLUMNS + widths[0]! - 'never'.length;
    const text =
      (fits ? label : '').padEnd(LABEL_COLUMNS + cells.length - cells.trimStart().length) + cells.trimStart();
    return [...(fits ? [] : [line(label, style)]), join(line(text, style), drawMarks(marksOf(row), viewport))];
  }
  const tableOf = (shown: readonly DayRow[]): Line[] => [...headings, ...shown.flatMap(linesOf)];
  const compared = tableOf([...new Set([baseline, latest])]);
  return { priority: 'essential', lines: tableOf(rows), shorter: [compared], minRows: compared.length };
}

function describeRow(row: DayRow): Line {
  if (!isComplete(row)) return line(`  ${row.label}: ${row.runs.length} of ${SEEDS.length} runs have finished.`);
  const figures = cellsOf(row).map((cell, index) => `${DAY_COLUMNS[index]!.title} ${cell}`);
  const clean = marksOf(row).filter(Boolean).length;
  return line(`  ${row.label}: ${figures.join(', ')}. ${clean} of ${SEEDS.length} runs declared no live node dead.`);
}
