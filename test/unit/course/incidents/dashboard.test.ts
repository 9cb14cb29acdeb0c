import { describe, expect, test } from 'vitest';
import { compareDashboards, dashboardOf, formatValue } from '../../../../src/course/incidents/dashboard.ts';
import { MetricsCollector, type Metric } from '../../../../src/course/incidents/metrics.ts';
import { onsetOf, remedyStart } from '../../../../src/course/incidents/timing.ts';
import { drawDashboard } from '../../../../src/learner/incidents/charts.ts';
import { defineScenario, type Scenario } from '../../../../src/sim/scenario.ts';
import { textOf } from '../../../../src/platform/text/line.ts';

const UP = { isDown: false, recentlyDead: [], holds: [] };

/** Four nodes, of which node 0 has these samples, one for each second. */
function metricsOf(samples: Partial<Record<Metric, number[]>>, changes: Partial<Scenario> = {}, holds: string[] = []) {
  const { length } = Object.values(samples)[0]!;
  const collector = new MetricsCollector(4, length);
  for (let second = 1; second <= length; second++) {
    for (const [metric, values] of Object.entries(samples))
      collector.add(0, second, metric as Metric, values[second - 1]);
    collector.endSecond(second, [{ ...UP, holds }, UP, UP, UP]);
  }
  return collector.finish(defineScenario({ writes: [], ...changes }));
}

const valuesOf = (dashboard: ReturnType<typeof dashboardOf>) =>
  Object.fromEntries(dashboard.charts.map(({ label, values }) => [label, values]));

describe('a dashboard', () => {
  test('divides by the number of nodes that it shows, and leaves out what is always zero', () => {
    const metrics = metricsOf({ traffic: [8000], received: [12], suspicions: [2] });
    expect(valuesOf(dashboardOf(metrics))).toEqual({
      'kB/s to send per node': [2],
      'messages/s in per node': [3],
      'suspicions raised/s': [2],
    });
    expect(valuesOf(dashboardOf(metrics, 0))).toEqual({
      'kB/s to send': [8],
      'messages/s in': [12],
      'suspicions raised/s': [2],
    });
    expect(Object.values(valuesOf(dashboardOf(metrics, 1)))).toEqual([[0], [0], [0]]);
  });

  test('averages a rate over the last five seconds, or as many as there are', () => {
    const { charts } = dashboardOf(metricsOf({ suspicions: [10, 0, 5, 5, 0, 0, 20] }));
    expect(charts).toMatchObject([{ values: [10, 5, 5, 5, 4, 2, 6], top: 10 }]);
  });

  test('has no ack time without acks', () => {
    const { charts } = dashboardOf(metricsOf({ acks: [0, 2, 1], ackTime: [0, 300, 600] }));
    expect(charts).toMatchObject([{ values: [undefined, 150, 300], top: 1000 }]);
  });

  test('splits the traffic of a limited link, on the scale of the whole', () => {
    const samples = { writes: [5], traffic: [24_000], data: [16_000], membership: [4000], hot: [6], dropped: [10] };
    const { charts } = dashboardOf(metricsOf(samples, { bandwidth: 10 }));
    expect(charts.map(({ label, values, top, limit }) => [label, values[0], top, limit])).toEqual([
      ['client writes/s', 5, 5, undefined],
      ['kB/s per node (link: 10)', 6, 10, 10],
      ['kB/s about writes', 4, 10, undefined],
      ['kB/s about membership', 1, 10, undefined],
      ['writes still hot per node', 1.5, 1.5, undefined],
      ['messages/s dropped per node', 2.5, 2.5, undefined],
    ]);
  });

  test('counts a dead peer once, however many nodes have declared it dead', () => {
    const collector = new MetricsCollector(2, 1);
    collector.endSecond(1, [
      { ...UP, recentlyDead: [5, 6] },
      { ...UP, isDown: true, recentlyDead: [6, 7] },
    ]);
    expect(valuesOf(dashboardOf(collector.finish(defineScenario({}))))).toEqual({
      'nodes stopped': [1],
      'nodes declared dead in 10 s': [3],
    });
  });

  test('shares the bytes of a message among its keys, by the length of their entries', () => {
    const collector = new MetricsCollector(1, 1);
    // 55 bytes of JSON and 28 of headers, for entries of 10 and 7 bytes.
    collector.addMessage(0, 1, { type: 'delta', wanted: ['member/1', 'color'], a: 1234 } as never, 83);
    const { traffic, membership, data } = collector.finish(defineScenario({})).nodes[0]!.sums;
    expect([traffic, membership, data]).toEqual([[83], [49], [34]]);
  });

  test.each([
    [undefined, '-'],
    [14.44, '14.4'],
    [99.94, '99.9'],
    [100.5, '101'],
  ])('writes %s as %s', (value, text) => {
    expect(formatValue(value)).toBe(text);
  });
});

describe("a remedy's dashboard", () => {
  const incident = metricsOf({ suspicions: [2, 2], received: [4, 4] }, {}, ['"junk"']);
  const remedy = metricsOf({ suspicions: [2, 8, 2], traffic: [0, 0, 12_000] }, {}, ['"fixed"']);

  test('has what either run has, on the larger scale and the longer axis', () => {
    const { charts, seconds } = compareDashboards(incident, remedy, 2);
    expect(seconds).toBe(3);
    expect(charts.map(({ label, without, values, top }) => [label, without, values, top])).toEqual([
      ['nodes with "junk"', [1, 1], [0, 0, 0], 4],
      ['nodes with "fixed"', [0, 0], [1, 1, 1], 4],
      ['kB/s to send per node', [0, 0], [0, 0, 1], 1],
      ['messages/s in per node', [1, 1], [0, 0, 0], 1],
      ['suspicions raised/s', [2, 2], [2, 5, 4], 5],
    ]);
  });

  test('is drawn with both runs below the moment of the remedy', () => {
    const chart = { name: '', label: 'messages that were lost', top: 8, without: [1, 8, 8, 8], values: [1, 8, 4, 0] };
    const lines = drawDashboard({ charts: [chart], seconds: 4, remedyAt: 4 }, { columns: 80, unicode: true });
    expect(lines.map(textOf)).toEqual([
      ' ▼ remedy at 4 s         0s ▼  peak   end',
      ' messages that were lost ▁███     8     8',
      '   with the remedy       ▁█▄_     8     0',
    ]);
  });
});

test('the first reading in the terminal is from the second before the trouble', () => {
  const dashboard = dashboardOf(metricsOf({ writes: [1, 2, 9, 3] }, { bandwidth: 9, faults: [crash(3)] }));
  expect(drawDashboard(dashboard, { columns: 80, unicode: false }).map(textOf)).toEqual([
    '                 0s   before 3 s  peak   4 s',
    ' client writes/s .:@-          2     9     3',
  ]);
});

function crash(at: number) {
  return { type: 'crash', node: 1, at } as const;
}
const write = (round: number) => ({ round, node: 0, key: 'k', value: 'v', version: round });
const rates = (...starts: number[]) => starts.map((at) => ({ at, value: at % 7 }));

test.each<[Partial<Scenario>, number | undefined]>([
  [{ faults: [crash(9), crash(5)] }, 5],
  [{ writes: [write(1), write(10)] }, 10],
  [{ writeRate: rates(1, 10, 26) }, 10],
  [{ faults: [crash(1), crash(5)] }, undefined],
  [{}, undefined],
])('the trouble in %j begins at %s', (changes, onset) => {
  expect(onsetOf(defineScenario(changes))).toBe(onset);
});

test.each<[Partial<Scenario>, number]>([
  [{ faults: [crash(5), crash(12)] }, 12],
  [{ faults: [] }, 5],
  [{ writes: [write(20)], rounds: 90 }, 20],
  [{ writeRate: rates(1, 10, 15) }, 15],
  [{ proxies: 10, faults: [crash(5), crash(12)] }, 1],
])('the remedy %j starts at %i', (changes, start) => {
  const incident = { writes: [], faults: [crash(5)], writeRate: rates(1, 10) };
  expect(remedyStart(defineScenario(incident), defineScenario({ ...incident, ...changes }))).toBe(start);
});
