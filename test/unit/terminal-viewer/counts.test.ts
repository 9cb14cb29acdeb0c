import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { runForArguments } from '../../../src/course/scenario/command-line.ts';
import type { TraceEvent } from '../../../src/host/node/trace.ts';
import { outcomeOf } from '../../../src/recording/views/scene.ts';
import { textOf } from '../../../src/platform/text/line.ts';
import { drawFrame } from '../../../src/terminal-viewer/layout/frame.ts';
import { runOf } from '../recording/step-runs.ts';

const NODES = 10;
const runs = fc.record({
  step: fc.integer({ min: 2, max: 7 }),
  seed: fc.nat(1000),
  fault: fc.constantFrom(
    '--kill 3@3',
    '--kill 3@2 --restart 3@9',
    '--restart 0@5',
    '--slow 3@3:600',
    '--partition 4@2-12',
  ),
  network: fc.constantFrom('', '--loss 0.1', '--loss 0.3', '--latency 600'),
  writes: fc.constantFrom('', '--write 0=a@1', '--write 0=a@1 --write 6=b@4'),
  mark: fc.option(fc.nat(NODES - 1), { nil: undefined, freq: 2 }),
});

/** Each phrase that a screen may contain, with the count that the trace gives it. */
function countsAfter(trace: TraceEvent[], round: number, screen: string) {
  const past = trace.filter((event) => event.round <= round);
  const nodes = Array.from({ length: NODES }, (_, id) => ({ id, isUp: true, value: '', beliefs: new Map() }));
  for (const event of past) {
    if (!('node' in event)) continue;
    const node = nodes[event.node]!;
    if (event.type === 'crashed') node.isUp = false;
    if (event.type === 'restarted') Object.assign(node, { isUp: true, value: '', beliefs: new Map() });
    if (event.type === 'learned' && event.update.key === 'rumor') node.value = event.update.value;
    if (event.type === 'believes') node.beliefs.set(event.peer, event.belief);
  }
  const live = nodes.filter(({ isUp }) => isUp);
  const seeing = (peer: number, belief: string) =>
    live.filter(({ beliefs }) => (beliefs.get(peer) ?? 'alive') === belief).length;
  const holding = (wanted: string) => live.filter(({ value }) => value === wanted).length;
  const all = (type: string) => past.filter((event) => event.type === type);
  const withKey = (type: string) =>
    all(type).filter((event) => 'message' in event && event.message.updates?.some(({ key }) => key === 'rumor'));
  const rules: [RegExp, (words: Record<string, string>) => number][] = [
    [/sees (?<peer>\d) (?:as )?(?<belief>\w+):? +(?<n>\d+)/g, ({ peer, belief }) => seeing(Number(peer), belief!)],
    [/node (?<peer>\d) is .*? (?<n>\d+) (?:wrongly )?consider it dead/g, ({ peer }) => seeing(Number(peer), 'dead')],
    [/falsely dead:? +(?<n>\d+)/g, () => live.filter(({ id }) => seeing(id, 'dead') > 0).length],
    [/holds "(?<value>\w)":? +(?<n>\d+)/g, ({ value }) => holding(value!)],
    [/(?:no value|not reached):? +(?<n>\d+)/g, () => holding('')],
    [/crashed:? +(?<n>\d+)/g, () => NODES - live.length],
    [/(?<n>\d+) (?:sent|messages carried)/g, () => all('sent').length],
    [/(?<n>\d+) messages sent/g, () => all('sent').length],
    [/(?<n>\d+) live nodes? seen as dead/g, () => live.filter(({ id }) => seeing(id, 'dead') > 0).length],
    [/ {3}(?<n>\d+) lost/g, () => all('lost').length],
    [/(?<n>\d+) of the \d+ lost/g, () => withKey('lost').length],
  ];
  return rules.map(([pattern, count]) =>
    [...screen.matchAll(pattern)].map((match) => ({
      phrase: match[0],
      shown: Number(match.groups!['n']),
      actual: count(match.groups!),
    })),
  );
}

test('the counts on a screen match the trace, and a tree starts only at writers', async () => {
  const usedRules = new Set<number>();
  for (const { step, seed, fault, network, writes, mark } of await fc.sample(runs, { seed: 1, numRuns: 60 })) {
    const flags = `${step} --nodes ${NODES} --rounds 16 --seed ${seed} ${fault} ${network} ${writes}`;
    const { request } = runForArguments(flags.match(/\S+/g)!, 'solutions');
    const trace: TraceEvent[] = [];
    const listener = (event: TraceEvent) => void trace.push(JSON.parse(JSON.stringify(event)));
    const recording = await runOf(step, request.scenario, listener);
    expect(recording.fault).toBeUndefined();
    for (const { round } of recording.frames.filter((_, i, { length }) => (length - i) % 3 === 1)) {
      const screens = [
        drawFrame(recording, round, { columns: 81, rows: 10 }, { unicode: true, mark }),
        drawFrame(recording, round, { columns: 130, rows: 34 }, { unicode: true, mark }),
        drawFrame(recording, round, { columns: 130, rows: 24 }, { unicode: false, mark, timeline: true }),
      ];
      countsAfter(trace, round, screens.flat().map(textOf).join('\n')).forEach((counts, rule) => {
        if (counts.length > 0) usedRules.add(rule);
        expect(
          counts.filter(({ shown, actual }) => shown !== actual),
          `play ${flags} --round ${round}, node ${mark}`,
        ).toEqual([]);
      });
    }
    if (recording.view === 'beliefs') continue;
    const roots = outcomeOf(recording)?.links.filter(({ from }) => from === undefined) ?? [];
    for (const { to } of roots)
      expect(
        request.scenario.writes.map(({ node }) => node),
        flags,
      ).toContain(to);
  }
  expect(usedRules.size).toBe(countsAfter([], 0, '').length);
});

test('without color, a suspicion and a refutation have different symbols', async () => {
  const screen = drawFrame(await runOf(6), 9, { columns: 100, rows: 30 }, { unicode: true })
    .map(textOf)
    .join('\n');
  for (const symbol of [/s▸ suspicion/, /\+▸ refutation/, /[⠁-⣿]s/, /[⠁-⣿]\+/]) expect(screen).toMatch(symbol);
});
