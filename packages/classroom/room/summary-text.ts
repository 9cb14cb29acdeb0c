import type { SummaryData, Tally } from './summary-format.ts';

/** Returns an empty string if there is nothing to report. */
export function summaryText(data: SummaryData, kind: string): string {
  const sections = [data.tallies.flatMap(tallyLines), stepLines(data), decisionLines(data), partLines(data)].filter(
    (lines) => lines.length > 0,
  );
  if (sections.length === 0) return '';
  const title = `Summary of the ${kind}: ${data.joined} ${data.joined === 1 ? 'device' : 'devices'} joined.`;
  return [title, ...sections.map((lines) => lines.join('\n'))].join('\n\n');
}

function tallyLines({ id, text, answers, votes, right }: Tally, index: number, all: readonly Tally[]): string[] {
  const isRepeat = all.slice(0, index).some((earlier) => earlier.id === id && earlier.text === text);
  const rows = answers.map(
    (answer, i) => `${String(votes[i]).padStart(5)}  ${answer}${i === right ? ' (correct)' : ''}`,
  );
  return [isRepeat ? `${text} (asked again)` : text, ...rows];
}

function stepLines({ solved }: SummaryData): string[] {
  if (solved.length === 0) return [];
  const row = (title: string, cells: readonly string[]): string =>
    title.padEnd(28) + cells.map((cell) => cell.padStart(5)).join('');
  const steps = solved.map(([step]) => String(step).padStart(2, '0'));
  const counts = solved.map(([, count]) => String(count));
  return [row('Step', steps), row('Finished without catching up', counts)];
}

function decisionLines({ decided = [] }: SummaryData): string[] {
  if (decided.length === 0) return [];
  return ['Decisions made', ...decided.map(([title, count]) => `${String(count).padStart(5)}  ${title}`)];
}

function partLines({ timetable, taken }: SummaryData): string[] {
  if (taken.length === 0) return [];
  const planned = new Map(timetable.map(({ name, minutes }) => [name, minutes]));
  const titles = new Map(timetable.map(({ name, title }) => [name, title]));
  const minutes = new Map(taken.map(([name, time]) => [name, time / 60_000]));
  const names = [...new Set([...planned.keys(), ...minutes.keys()])];
  const rows = [
    ['Minutes', 'Planned', 'Taken'],
    ...names.map((name) => [titles.get(name) ?? name, rounded(planned.get(name)), rounded(minutes.get(name))]),
    ['Total', rounded(sumOf(planned)), rounded(sumOf(minutes))],
  ];
  const width = Math.max(...rows.map(([name]) => name!.length));
  return rows.map(([name, ...cells]) => name!.padEnd(width) + cells.map((cell) => cell.padStart(9)).join(''));
}

function rounded(minutes: number | undefined): string {
  return minutes === undefined ? '-' : String(Math.round(minutes));
}

function sumOf(minutes: ReadonlyMap<string, number>): number {
  return [...minutes.values()].reduce((sum, each) => sum + each, 0);
}
