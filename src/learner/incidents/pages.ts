/** An incident as terminal text, for both the `incident` command and watch mode. */
import type { Incident } from '../../course/content/incidents.ts';
import type { Verdict } from '../../course/incidents/investigation.ts';
import {
  activeCounters,
  COUNTERS,
  counterTable,
  describeZeros,
  keyLines,
  type Evidence,
  type Order,
  type Table,
} from '../../course/incidents/tables.ts';
import type { NodeId } from '../../gossip/types.ts';
import { inline, line, type Line } from '../../terminal/line.ts';
import { wrap } from '../../terminal/wrap.ts';

export const CAUSE_QUESTION = 'What is wrong?';

export function listLines(incidents: readonly Incident[]): Line[] {
  return incidents.map(({ number, title }) => line(`  ${number}  ${title}`));
}

/** Markdown paragraphs as plain text. A link's address follows its paragraph, so that wrapping keeps it whole. */
export function proseLines(paragraphs: readonly string[], columns: number): Line[] {
  const link = /\[([^\]]+)\]\(([^)]+)\)/g;
  const rows = paragraphs.flatMap((paragraph) => {
    const addresses = [...paragraph.matchAll(link)].map(([, , address]) => address!);
    const text = paragraph.replace(link, '$1').replaceAll('**', '');
    return ['', ...[text, ...addresses].flatMap((each) => wrap(`  ${each}`, columns))];
  });
  return rows.slice(1).map((row) => line(row));
}

/** The first `count` hints. */
export function hintLines({ hints }: Incident, count: number, columns: number): Line[] {
  const shown = hints.slice(0, count).map((text, index) => `Hint ${index + 1} of ${hints.length}: ${text}`);
  return proseLines(shown.length === 0 ? ['This incident has no hints.'] : shown, columns);
}

export function causeLines({ diagnosis }: Incident): Line[] {
  return (diagnosis?.causes ?? []).map(({ text }, index) => line(`  ${index + 1}  ${text}`));
}

export function verdictLines({ isRight, paragraphs }: Verdict, columns: number): Line[] {
  const heading = isRight ? line('  That is the cause.', 'good') : line('  The evidence does not fit.', 'bad');
  return [heading, ...proseLines(paragraphs, columns)];
}

/** The first column is aligned left, and the others right. */
export function tableLines({ headings, rows }: Table): Line[] {
  const cells = [headings, ...rows].map((row) => row.map(inline));
  const widths = headings.map((_, column) => Math.max(...cells.map((row) => row[column]!.length)));
  const pad = (cell: string, column: number): string => cell[column === 0 ? 'padEnd' : 'padStart'](widths[column]!);
  return cells.map((row, index) => line(` ${row.map(pad).join('  ')}`, index === 0 ? 'bold' : 'plain'));
}

export function counterLines(evidence: Evidence, order: Order): Line[] {
  const legend = activeCounters(evidence).map((name) => `${name}: ${COUNTERS[name]}`);
  const notes = [...legend, describeZeros(evidence)].map((text) => line(` ${text}`, 'dim'));
  return [...tableLines(counterTable(evidence, order)), [], ...notes];
}

export function holdingLines(evidence: Evidence, node?: NodeId): Line[] {
  return evidenceLines(keyLines(evidence, node), 'No keys are stored.');
}

export function evidenceLines(rows: readonly string[], ifNone: string): Line[] {
  return (rows.length === 0 ? [ifNone] : rows).map((row) => line(` ${inline(row)}`));
}
