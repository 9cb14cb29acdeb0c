import { el } from '../../../canvas/dom.ts';
import { lookOf } from '../../../canvas/runs.ts';
import { svg } from '../../../canvas/views.ts';
import { describeTraffic, scaleOf, type TrafficChart } from '../../../../src/recording/traffic-chart.ts';

const PLOT = { left: 62, right: 392, top: 24, bottom: 170 };
const DASHES = ['', '7 3', '2 3'];

/** Step 09's traffic against its budget. */
export function renderTraffic(traffic: TrafficChart): HTMLElement {
  const { rounds, top, topLabel } = scaleOf(traffic);
  const { title, budget, equal } = describeTraffic(traffic);
  const x = (round: number): number => PLOT.left + ((round - 1) / (rounds - 1)) * (PLOT.right - PLOT.left);
  const y = (bytes: number): number => PLOT.bottom - Math.min(1, bytes / top) * (PLOT.bottom - PLOT.top);
  const label = (text: string, right: number, baseline: number): SVGElement =>
    svg('text', { x: right, y: baseline }, text);
  const curves = traffic.series.map(({ type, bytes }, index) => ({
    name: `"${type}"`,
    style: { stroke: lookOf({ label: type, role: index }).color, 'stroke-dasharray': DASHES[index]! },
    d: `M${bytes.map((each, round) => `${x(round + 1)} ${y(each)}`).join(' ')}`,
  }));
  curves.push({
    name: budget,
    style: { stroke: 'currentColor', 'stroke-dasharray': '12 3 2 3' },
    d: `M${x(1)} ${y(traffic.budget)}H${PLOT.right}`,
  });
  const equalX = x(traffic.equalAt ?? 1);
  const chart = svg(
    'svg',
    { viewBox: '0 0 400 192', role: 'img', 'aria-label': `${title}; ${equal}` },
    svg('path', {
      class: 'axis',
      d: `M${PLOT.left} ${PLOT.top}V${PLOT.bottom}H${PLOT.right}M${equalX} ${PLOT.bottom}V16`,
    }),
    ...curves.map(({ style, d }) => svg('path', { ...style, d })),
    label(topLabel, PLOT.left - 4, PLOT.top + 6),
    label('0', PLOT.left - 4, PLOT.bottom),
    label(`round ${rounds}`, PLOT.right, PLOT.bottom + 16),
    label(equal, Math.max(300, equalX), 12),
  );
  const legend = curves.map(({ name, style }) =>
    el('span', {}, svg('svg', { width: 30, height: 10 }, svg('path', { ...style, d: 'M0 5H26' })), name),
  );
  return el('figure', { class: 'budget screen failed' }, el('b', {}, title), chart, el('figcaption', {}, ...legend));
}
