import { describeTraffic, scaleOf, type TrafficChart } from '../../recording/traffic-chart.ts';
import { chart, type Series } from '../../terminal/chart.ts';
import { join, line, type Line, type Size } from '../../platform/text/line.ts';
import { symbolOf } from '../../view/glyphs.ts';
import { flow } from './cards.ts';

const SIGNS = '#o+';

/** Step 09's traffic against its budget. It is drawn in letters, so that the types differ without color. */
export function drawTraffic(traffic: TrafficChart, { columns, rows }: Size): Line[] {
  const { rounds, top, topLabel } = scaleOf(traffic);
  const { title, budget, equal } = describeTraffic(traffic);
  const series = traffic.series.map(({ type, bytes }, index): Series & { label: string } => ({
    label: `"${type}"`,
    values: bytes.map((each) => each / top),
    style: symbolOf(index, false).style,
    shape: 'line',
    sign: SIGNS[index]!,
  }));
  const limit = {
    label: budget,
    values: Array<number>(rounds).fill(traffic.budget / top),
    style: 'bold',
    shape: 'dots',
    sign: '-',
  } as const;
  const legend = [...series, limit].map(({ sign, label, style }) => line(`${sign} ${label} `, style));
  const heading = [line(`  ${title}:`), ...flow(legend, columns, '  ')];
  const axes = { points: rounds, top: topLabel, from: '1', to: String(rounds), name: 'round' };
  const drawn = chart([...series.toReversed(), limit], axes, columns - 1, rows - heading.length - 1, false);
  if (drawn.length === 0) return [];
  const margin = topLabel.length + 2;
  const x = margin + Math.round((((traffic.equalAt ?? 1) - 1) / (rounds - 1)) * (columns - margin - 2));
  const mark =
    x > equal.length
      ? line(`${equal} ^`.padStart(x + 1), 'good')
      : join(line(' '.repeat(x)), line(`^ ${equal}`, 'good'));
  return [...heading, ...drawn, equal === '' ? [] : mark];
}
