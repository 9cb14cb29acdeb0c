/** Presents the results of `lab`, `hunt` and `scorecard`. */
import { el } from '../../../canvas/dom.ts';
import {
  tableOf,
  whyNot,
  withError,
  short,
  experimentOf,
  sheetsOf,
  FIGURES,
  figuresOf,
  TABLES,
  SCORECARD_KEY,
  scorecardRows,
  type LabRequest,
  type Column,
  type Sheet,
} from '../../../labs/results.ts';
import type { Line } from '../../../../src/platform/text/line.ts';
import type { Findings } from '../../shared/protocol.ts';
import { table } from '../dom.ts';
import { renderSequence } from '../sequence.ts';
import { renderPlot, type PlotSeries } from './plot.ts';
import { asSentence } from '../../../../src/platform/text/sentence.ts';

export function renderFindings(findings: Findings): HTMLElement[] {
  switch (findings.kind) {
    case 'lab':
      return renderExperiment(findings.request, findings.columns);
    case 'hunt':
      if (findings.story === undefined) return findings.lines.map(renderLine);
      return [el('div', { class: 'violation' }, ...findings.lines.map(renderLine)), renderSequence(findings.story)];
    case 'scorecard': {
      const [head = [], ...rows] = scorecardRows(findings.card);
      return [table(head, rows), el('p', { class: 'dim' }, SCORECARD_KEY)];
    }
  }
}

function renderLine(line: Line): HTMLElement {
  return el('div', { class: 'line' }, ...line.map(({ text, style }) => el('span', { class: style }, text)));
}

function renderExperiment(request: LabRequest, columns: readonly Column[]): HTMLElement[] {
  const experiment = experimentOf(request);
  const { title, about, notes, nodes } = experiment;
  const method = `${nodes} nodes, mean of ${request.trials} runs, starting at seed ${request.seed}.`;
  return [
    el('h2', {}, title),
    ...sheetsOf(experiment, columns).flatMap((sheet) => [
      el('h3', {}, asSentence(sheet.block.title).slice(0, -1)),
      request.experiment === undefined ? renderComparison(sheet) : renderSheet(sheet),
      ...whyNot(sheet.columns).map((why) => el('p', { class: 'dim' }, asSentence(why))),
    ]),
    el('p', { class: 'dim' }, [...about, method].join(' ')),
    el('p', {}, notes.join(' ')),
  ];
}

/** A plot and a table for each of the paper's figures. */
function renderComparison(sheet: Sheet): HTMLElement {
  const { rows, decay } = tableOf(sheet);
  const published = TABLES.find((each) => each.decay === decay)?.rows;
  const ks = sheet.block.series.map((_, index) => String(index + 1));
  const cards = figuresOf(rows).map((figure) => {
    const results = rows.map(({ figures }) => figures[figure]!);
    const series: PlotSeries[] = [{ label: 'measured', points: results }];
    if (published)
      series.push(
        expected(
          'paper',
          published.map(({ figures }) => figures[figure]!),
        ),
      );
    const cells = results.map(({ paper, measured, standardError }, index) => [
      ks[index]!,
      String(paper ?? '–'),
      short(measured) + (standardError ? ` ±${short(standardError, 1)}` : ''),
    ]);
    const title = asSentence(FIGURES[figure]).slice(0, -1);
    return el('div', {}, renderPlot({ title, axis: 'k', ticks: ks, series }), table(['k', 'paper', 'measured'], cells));
  });
  return el('div', { class: 'plots' }, ...cards);
}

function renderSheet({ block, columns }: Sheet): HTMLElement {
  const { rows, rowsAre, theory, beside = [] } = block;
  const known = theory ? [{ label: theory.label, values: theory.values.map((value) => short(value)) }] : beside;
  const cells = rows.map((row, index) => [
    row,
    ...known.map(({ values }) => values[index]!),
    ...columns.map((column) => ('why' in column ? 'not written' : withError(column.estimates[index]!))),
  ]);
  const results = table([rowsAre, ...[...known, ...columns].map(({ label }) => label)], cells);
  // Without an axis, the rows are different quantities.
  if (rowsAre === '') return results;
  const series: PlotSeries[] = columns.flatMap((column) =>
    'why' in column ? [] : [{ label: column.label, points: column.estimates }],
  );
  if (theory) series.push(expected(theory.label, theory.values));
  return el('div', { class: 'plots' }, renderPlot({ title: '', axis: rowsAre, ticks: rows, series }), results);
}

function expected(label: string, values: readonly number[]): PlotSeries {
  return { label, isExpected: true, points: values.map((measured) => ({ measured, standardError: null })) };
}
