import type { RunView } from '../run/run.ts';
import { lookOf } from './looks.ts';
import { INK, MUTED } from './palette.ts';
import { VIEWS } from '../../../src/recording/views/views.ts';
import { topOf as topOfChart } from '../../../src/recording/views/view.ts';

export interface Line {
  readonly name: string;
  /** Entry r is the share, 0 to 1, after round r. */
  readonly shares: readonly number[];
  readonly color: string;
  readonly width: number;
  readonly dash: readonly number[];
  /** Drawn as far as the playhead is; otherwise from end to end. */
  readonly grows: boolean;
}

/** The count at the top of the chart. Undefined if the chart shows percentages. */
export function topOf(run: RunView): number | undefined {
  const top = ownTop(run);
  if (top === undefined) return undefined;
  return Math.max(top, ...run.paired.map((other) => ownTop(other) ?? 0));
}

/** The count at the top of the bar chart, which leaves room above the expected number of picks. */
export function topOfBars(run: RunView): number {
  const counts = [run, ...run.paired].flatMap(({ settings, now, frame }) => [1.5 * settings.fanout * now.round, ...(frame?.called ?? [])]);
  return Math.max(8, ...counts);
}

function ownTop({ film, earlier = [] }: RunView): number | undefined {
  if (film === undefined) return undefined;
  const chart = VIEWS[film.view].chart(film);
  return chart.outOf === undefined ? Math.max(topOfChart(chart, film), ...earlier) : undefined;
}

/** All lines of the chart, up to `round` where they grow. */
export function linesOf(run: RunView, round: number): Line[] {
  const { film, settings, earlier } = run;
  if (film === undefined) return [];
  const top = topOf(run) ?? 1;
  const { series, outOf = top, theory } = VIEWS[film.view].chart(film);
  const lines = series.filter(({ isRare, counts }) => !isRare || counts.at(-1)! > 0).map((each): Line => {
    const { word, color } = lookOf(each);
    return { name: word, shares: each.counts.slice(0, round + 1).map((count) => count / outOf), color, width: 3.5, dash: [], grows: true };
  });
  if (settings.theory && theory !== undefined) {
    const name = film.features.includes('decay') ? 'theory, no decay' : 'theory';
    lines.push({ name, shares: theory, color: INK, width: 2, dash: [7, 6], grows: false });
  }
  if (earlier !== undefined) lines.push({ name: 'previous run', shares: earlier.map((height) => height / top), color: MUTED, width: 2, dash: [2, 4], grows: false });
  return lines;
}

/** The main curve up to the playhead: the newest value's, or else the first. Counts stay counts, because the next run may reach higher. */
export function heightsSoFar({ film, head }: RunView): readonly number[] {
  const { series, outOf = 1 } = VIEWS[film!.view].chart(film!);
  const main = series.findLast(({ role }) => typeof role === 'number') ?? series[0];
  return main?.counts.slice(0, Math.ceil(head.position) + 1).map((count) => count / outOf) ?? [];
}
