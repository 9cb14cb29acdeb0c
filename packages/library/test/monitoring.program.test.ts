/** Gives the README's metrics and alerts to Prometheus's own tool. */
import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { runInNewContext } from 'node:vm';
import { describe, expect, test } from 'vitest';
import { readText } from '../../../src/course/content/material.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';
import { temporaryFolder } from '../../../test/unit/support/code-folder.ts';
import { bundleLibrary } from '../bench/load-library.ts';
import { VirtualNetwork } from '../bench/virtual-network.ts';
import type { Gossip, Stats } from '../template/index.ts';

const HAS_PROMTOOL = process.env.REQUIRE_PROMTOOL !== undefined || spawnSync('promtool', ['--version']).status === 0;
const README = readText(ROOT, 'packages/library/template/README.md');
const metrics: (stats: Stats) => string = runInNewContext(`(${/```js\n(function metrics[^]*?)```/.exec(README)![1]})`);
const RULES = /```yaml\n([^]*?)```/.exec(README)![1]!;
const [SCRAPE_SECONDS, SCRAPES] = [15, 28];
const bundle = await bundleLibrary(join(ROOT, 'solutions'));

/** It is called before each scrape, and may replace a member or mark it as down. */
type Fault = (net: VirtualNetwork, members: (Gossip | undefined)[], scrape: number) => unknown;

/** Scrapes a cluster with steady writes for seven minutes. */
async function scrapeCluster(size: number, fault: Fault): Promise<{ series: string; values: string }[]> {
  const net = new VirtualNetwork(bundle);
  const members: (Gossip | undefined)[] = await net.group(size, { rememberDead: 10 });
  const samples = new Map<string, string[]>();
  for (let scrape = 0; scrape < SCRAPES; scrape++) {
    await fault(net, members, scrape);
    members[0]!.set('load', String(scrape));
    await net.rounds(SCRAPE_SECONDS);
    for (const [index, member] of members.entries()) {
      const text = member === undefined ? 'up 0' : `${metrics(member.stats())}up 1`;
      for (const [, name, labels = '', value] of text.matchAll(/^(\w+)(?:\{(.+)\})? (.+)$/gm)) {
        const series = `${name}{job="gossip",instance="${index}",${labels}}`;
        samples.set(series, [...(samples.get(series) ?? []), value!]);
      }
    }
  }
  return [...samples].map(([series, values]) => ({ series, values: values.join(' ') }));
}

/** Expects that exactly these alerts have fired at some time. */
function expectAlerts(series: readonly object[], alerts: readonly string[]): void {
  const folder = temporaryFolder();
  const query = {
    expr: 'group by (alertname) (max_over_time(ALERTS{alertstate="firing"}[1h]))',
    eval_time: `${SCRAPE_SECONDS * (SCRAPES - 1)}s`,
    exp_samples: alerts.map((name) => ({ labels: `{alertname="${name}"}`, value: 1 })),
  };
  const interval = `${SCRAPE_SECONDS}s`;
  const tests = [{ interval, input_series: series, promql_expr_test: [query] }];
  writeFileSync(join(folder, 'rules.yml'), RULES);
  writeFileSync(
    join(folder, 'test.yml'),
    JSON.stringify({ rule_files: ['rules.yml'], evaluation_interval: interval, tests }),
  );
  const { status, stdout, stderr } = spawnSync('promtool', ['test', 'rules', 'test.yml'], {
    cwd: folder,
    encoding: 'utf8',
  });
  expect(status, stdout + stderr).toBe(0);
}

const crash: Fault = (net, members, scrape) => {
  if (scrape !== 2) return;
  net.crash(members[3]!);
  members[3] = undefined;
};
const split: Fault = (net, members) => {
  const side = members.slice(3).map((member) => member!.address);
  net.drop = (from, to) => side.includes(from) !== side.includes(to);
};
const rollingRestart: Fault = async (net, members, scrape) => {
  if (members[scrape] === undefined) return;
  await net.finish(members[scrape].leave());
  members[scrape] = await net.join(`n${scrape}`);
};
const pauses: Fault = (net, members) => net.pause(members[3]!, 4);
const stranger: Fault = (net, _, scrape) => scrape === 2 && net.join('stranger', { secret: 'another' });
const fastClock: Fault = (net, members) => net.setSkew(members[3]!, 20_000);
const lightLoss: Fault = (net) => (net.drop = () => net.random.next() < 0.01);

describe.runIf(HAS_PROMTOOL)('promtool', () => {
  test('accepts the metrics, which keep their released names', async () => {
    const [anna] = await new VirtualNetwork(bundle).group(2);
    const input = metrics(anna.stats());
    expect(spawnSync('promtool', ['check', 'metrics'], { input, encoding: 'utf8' })).toMatchObject({
      status: 0,
      stderr: '',
    });
    expect(input.split('\n')).toEqual(
      expect.arrayContaining([
        'gossip_probes_failed_total 0',
        'gossip_dropped_total{reason="stale"} 0',
        'gossip_members_alive 2',
      ]),
    );
  });

  test.each<[string, number, Fault, string[]]>([
    ['one healthy member', 1, () => {}, []],
    ['many healthy members, with 1% loss', 16, lightLoss, []],
    ['a rolling restart', 5, rollingRestart, []],
    ['a crash', 5, crash, ['GossipMembersMissing']],
    ['a split', 5, split, ['GossipMembersMissing']],
    ['a member that keeps pausing', 5, pauses, ['GossipMemberFlapping']],
    ['a process with another secret', 5, stranger, ['GossipDatagramsRejected']],
    ['a fast clock', 5, fastClock, ['GossipClocksDiffer']],
  ])('fires the right alerts for %s', async (_, size, fault, alerts) => {
    expectAlerts(await scrapeCluster(size, fault), alerts);
  });
});
