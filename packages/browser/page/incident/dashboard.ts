/** Draws an incident's charts. One cursor, moved by the pointer or the slider, reads all of them at the same second. */
import { el, setText } from '../../../canvas/dom.ts';
import { svg } from '../../../canvas/views.ts';
import { formatValue, type Chart, type Dashboard } from '../../../../src/course/incidents/dashboard.ts';

const HEIGHT = 100;

export function renderCharts(dashboard: Dashboard): HTMLElement[] {
  const { charts, seconds } = dashboard;
  const slider = el('input', { type: 'range', min: '1', max: String(seconds), value: String(seconds) });
  const time = el('span');
  const panels = charts.map((chart) => drawChart(chart, dashboard));

  function showSecond(second: number): void {
    slider.value = String(second);
    setText(time, `At ${slider.value} s`);
    for (const { show } of panels) show(slider.valueAsNumber);
  }

  for (const { plot } of panels) {
    // A finger that only taps does not move.
    plot.onpointerdown = plot.onpointermove = ({ clientX }) => {
      const { left, width } = plot.getBoundingClientRect();
      showSecond(Math.round(((clientX - left) / width) * seconds));
    };
  }
  slider.oninput = () => showSecond(slider.valueAsNumber);
  showSecond(seconds);
  const grid = el('div', { class: 'dashboard', tabindex: '0' }, ...panels.map(({ figure }) => figure));
  return [el('label', { class: 'row second' }, time, slider), grid];
}

function drawChart(
  { label, values, without, top, limit }: Chart,
  { seconds, remedyAt }: Dashboard,
): {
  figure: HTMLElement;
  plot: SVGElement;
  show: (second: number) => void;
} {
  const y = (value: number): number => HEIGHT * (1 - value / top);
  // A second without a measurement leaves a gap.
  const bars = (without ?? values).map((value, index) =>
    value === undefined ? '' : `M${index} ${HEIGHT}V${y(value)}h1V${HEIGHT}z`,
  );
  const curve = values.map((value, index) =>
    value === undefined ? '' : `${values[index - 1] === undefined ? 'M' : 'L'}${index + 0.5} ${y(value)}`,
  );
  const remedy =
    remedyAt === undefined
      ? []
      : [
          svg('path', { class: 'start', d: `M${remedyAt - 1} 0V${HEIGHT}` }),
          svg('path', { class: 'remedy', d: curve.join('') }),
        ];
  const cursor = svg('path', { class: 'cursor' });
  const plot = svg(
    'svg',
    { viewBox: `0 0 ${seconds} ${HEIGHT}`, preserveAspectRatio: 'none', 'aria-hidden': 'true' },
    svg('path', { class: without ? 'samples without' : 'samples', d: bars.join('') }),
    ...(limit === undefined ? [] : [svg('path', { class: 'limit', d: `M0 ${y(limit)}H${seconds}` })]),
    ...remedy,
    cursor,
  );
  const [reading, other] = [el('b'), el('span', { class: 'dim' })];
  const ticks = [0, 0.5, 1].map((share) => el('span', {}, `${share * seconds} s`));
  const figure = el(
    'figure',
    {},
    el('figcaption', {}, el('span', {}, label), el('span', { class: 'readings' }, other, reading)),
    el('small', {}, formatValue(top)),
    el('div', { class: 'drawing' }, plot),
    el('div', { class: 'ticks', 'aria-hidden': 'true' }, ...ticks),
  );
  function show(second: number): void {
    setText(reading, formatValue(values[second - 1]));
    if (without) setText(other, `${formatValue(without[second - 1])} → `);
    cursor.setAttribute('d', `M${second - 0.5} 0V${HEIGHT}`);
  }
  return { figure, plot, show };
}
