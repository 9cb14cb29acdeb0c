import { el } from '../../../canvas/dom.ts';
import type { Estimate } from '../../../labs/results.ts';
import { svg } from '../../../canvas/views.ts';

export interface PlotSeries {
  readonly label: string;
  /** One for each tick, as far as they are known. */
  readonly points: readonly Estimate[];
  /** From the paper or a formula. It is drawn dashed, with hollow markers. */
  readonly isExpected?: boolean;
}

interface Plot {
  readonly title: string;
  readonly axis: string;
  readonly ticks: readonly string[];
  readonly series: readonly PlotSeries[];
}

const WIDTH = 270;
const HEIGHT = 160;
const AREA = { left: 44, right: WIDTH - 14, top: 10, bottom: HEIGHT - 32 };
/** Values that span more than this factor get a logarithmic axis. */
const LOG_RANGE = 60;
const MARKERS = ['●', '■', '▲', '◆'];

/** A small line chart with error bars. The table beside it has the same numbers. */
export function renderPlot({ title, axis, ticks, series }: Plot): HTMLElement {
  const { y, levels } = scaleFor(series.flatMap(({ points }) => points.map(({ measured }) => measured)));
  const x = (index: number): number => AREA.left + ((index + 0.3) / (ticks.length - 0.4)) * (AREA.right - AREA.left);
  const label = `Plot of ${series.map((each) => each.label).join(' and ')} by ${axis}`;
  const chart = svg('svg', { viewBox: `0 0 ${WIDTH} ${HEIGHT}`, role: 'img', 'aria-label': label });
  for (const level of levels) {
    chart.append(svg('path', { class: 'grid', d: `M${AREA.left} ${y(level)}H${AREA.right}` }));
    chart.append(svg('text', { x: AREA.left - 6, y: y(level), 'text-anchor': 'end' }, String(level)));
  }
  for (const [index, tick] of ticks.entries()) chart.append(svg('text', { x: x(index), y: AREA.bottom + 12 }, tick));
  chart.append(svg('text', { x: (AREA.left + AREA.right) / 2, y: HEIGHT - 6 }, axis));

  const key = el('p', { class: 'plot-key' });
  for (const [index, { label: name, points, isExpected }] of series.entries()) {
    const className = isExpected ? 'expected' : `series-${index}`;
    const marker = isExpected ? '□' : MARKERS[index % MARKERS.length]!;
    const group = svg('g', { class: className });
    group.append(svg('polyline', { points: points.map(({ measured }, i) => `${x(i)},${y(measured)}`).join(' ') }));
    for (const [i, { measured, standardError }] of points.entries()) {
      const error = standardError ?? 0;
      group.append(svg('path', { d: `M${x(i)} ${y(measured - error)}V${y(measured + error)}` }));
      group.append(svg('text', { x: x(i), y: y(measured) }, marker));
    }
    chart.append(group);
    key.append(el('span', { class: className }, `${marker} ${name}`));
  }
  return el('div', { class: 'plot' }, el('p', { class: 'plot-title' }, title), chart, key);
}

function scaleFor(values: readonly number[]): { y: (value: number) => number; levels: number[] } {
  const positive = values.filter((value) => value > 0);
  const max = positive.length === 0 ? 1 : Math.max(...positive);
  const min = Math.min(max, ...positive);
  const toY = (share: number): number => AREA.bottom - Math.min(1, Math.max(0, share)) * (AREA.bottom - AREA.top);
  if (max / min > LOG_RANGE) {
    const low = Math.floor(Math.log10(min));
    const decades = Math.ceil(Math.log10(max)) - low;
    const levels = Array.from({ length: decades + 1 }, (_, index) => Number(`1e${low + index}`));
    return { levels, y: (value) => toY(value > 0 ? (Math.log10(value) - low) / decades : 0) };
  }
  const unit = 10 ** Math.floor(Math.log10(max));
  const top = [1, 2, 4, 6, 8, 10].find((factor) => factor * unit >= max)! * unit;
  return { levels: [0, top / 2, top].map((level) => Number(level.toPrecision(2))), y: (value) => toY(value / top) };
}
