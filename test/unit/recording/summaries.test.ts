/** Compares the text of each summary with the nodes of a separate simulation, which no recorder listens to. */
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { ALL_STEPS } from '../../../src/course/content/course-steps.ts';
import { standardScenario } from '../../../src/course/content/step-runs.ts';
import { loadCode } from '../../../src/course/source/load-code.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';
import type { ViewName } from '../../../src/recording/recording.ts';
import { Session } from '../../../src/recording/session.ts';
import { summaryOf } from '../../../src/recording/views/views.ts';
import { isDownIn } from '../../../src/sim/changes.ts';
import { defineScenario, type Fault, type Scenario } from '../../../src/sim/scenario.ts';
import { Simulation } from '../../../src/sim/simulate.ts';
import { plainLines } from '../../../src/terminal-viewer/plain.ts';

const CODE = await Promise.all(ALL_STEPS.slice(0, 9).map((step) => loadCode(join(ROOT, 'solutions'), step)));
const between = (min: number, max: number) => fc.integer({ min, max });

function scenarios(values: number) {
  return fc.tuple(between(3, 20), between(4, 24)).chain(([nodes, rounds]) => {
    const node = between(0, nodes - 1);
    const round = between(1, Math.min(12, rounds));
    const ids = [...Array(nodes).keys()];
    const write = fc.record({
      round,
      node,
      key: fc.constantFrom('x', 'x', 'x', 'y', 'z'),
      value: between(1, values).map((n) => (n % 4 === 0 ? '' : `v${n}`)),
      version: between(1, 6),
    });
    const fault = fc.oneof(
      fc.record({ type: fc.constantFrom('crash', 'crash', 'recover', 'restart'), node, at: round }),
      fc.tuple(between(1, nodes - 1), round, between(1, 20)).map(([side, at, length]) => {
        return { type: 'link', from: ids.slice(0, side), to: ids.slice(side), loss: 1, at, until: at + length };
      }),
    ) as fc.Arbitrary<Fault>;
    const writes = (maxLength: number) => fc.array(write, { minLength: 1, maxLength, size: 'max' });
    const script = fc.record({
      seed: between(1, 1000),
      graceRounds: between(1, 6),
      writes: fc.oneof(writes(4), writes(90)),
      faults: fc.array(fault, { maxLength: 3 }),
    });
    return script.map((rest) => defineScenario({ nodes, rounds, fanout: 2, ...rest }));
  });
}

function record(step: number, view: ViewName, scenario: Scenario) {
  const { features } = ALL_STEPS[step - 1]!;
  const session = new Session({ scenario, view, features, endsEarly: view !== 'beliefs' }, CODE[step - 1]!);
  const rounds = session.record();
  return { rounds, summary: summaryOf(session.recording), recording: session.recording };
}

function observe(step: number, view: ViewName, scenario: Scenario) {
  const { rounds, summary, recording } = record(step, view, scenario);
  const simulation = new Simulation(scenario, CODE[step - 1]!);
  const liveNow = () => simulation.nodes.filter(({ id }) => !isDownIn(scenario, id, simulation.round));
  /** For each round, the holder of each false positive. */
  const mistaken: number[][] = [[]];
  while (simulation.round < rounds) {
    simulation.playRound();
    const live = liveNow();
    mistaken.push(live.flatMap((peer) => live.filter((n) => n.beliefs?.get(peer.id) === 'dead').map(({ id }) => id)));
  }
  const live = liveNow();
  const key = scenario.writes[0]?.key ?? '';
  const diverged = [...new Set(scenario.writes.map((write) => write.key))].filter((each) => {
    const updates = live.map((node) => node.read(each));
    return new Set(updates.map((u) => (u?.value ? `${u.value} ${u.version} ${u.writer}` : 'deleted'))).size > 1;
  });
  const held = live.map((node) => node.read(key));
  return { scenario, summary, recording, simulation, live, mistaken, key, held, diverged };
}

async function check(
  view: ViewName,
  steps: number[],
  values: number,
  assert: (run: ReturnType<typeof observe>) => void,
) {
  const property = fc.property(fc.constantFrom(...steps), scenarios(values), (step, scenario) => {
    const run = observe(step, view, scenario);
    const { summary, held, diverged, key, simulation } = run;
    assert(run);
    for (const [, count, name] of summary.matchAll(/(\d+) holds? ("\w+"|the delete|nothing)/g)) {
      expect(held.filter((update) => nameOf(update?.value) === name).length, summary).toBe(Number(count));
    }
    expect(summary.includes('Other keys'), summary).toBe(diverged.some((each) => each !== key));
    expect(summary).toMatch(new RegExp(` ${simulation.sent} (sent|messages)`));
    if (run.recording.ending === 'agreed') expect(diverged).toEqual([]);
  });
  await fc.assert(property, { seed: 65, numRuns: 100, endOnFailure: true });
}

function nameOf(value: string | undefined) {
  if (value === undefined) return 'nothing';
  return value === '' ? 'the delete' : `"${value}"`;
}

test.each([4, 400])(
  'the values view reports convergence exactly when it happened (up to %i values)',
  async (values) => {
    await check('values', [2, 3, 4, 7], values, ({ summary, held, diverged, key }) => {
      const winner = /converged on ("\w+"|the delete)/.exec(summary)?.[1];
      if (winner !== undefined) {
        expect(new Set(held.map((update) => nameOf(update?.value ?? ''))), summary).toEqual(new Set([winner]));
      }
      expect(summary.startsWith('not converged'), summary).toBe(diverged.includes(key));
      if (summary.startsWith('no live replica')) expect(held.filter(Boolean)).toEqual([]);
      else expect(winner !== undefined, summary).toBe(diverged.length === 0);
    });
  },
);

test('the rumor view counts the live nodes that were missed', async () => {
  await check('rumor', [2, 4], 1, ({ summary, held }) => {
    const missed = held.filter((update) => update === undefined).length;
    expect(summary).toContain(
      missed === 0 && held.length > 0 ? 'nodes reached' : `residue ${missed} of ${held.length}`,
    );
  });
});

test('the beliefs view reports what live nodes believe, and when the cluster healed', async () => {
  await check('beliefs', [5, 6, 7], 400, ({ summary, live, mistaken }) => {
    expect(Number(/at the end: (\d+)/.exec(summary)?.[1] ?? 0), summary).toBe(mistaken.at(-1)!.length);
    for (const finding of summary.split('. ')[0]!.split('; ')) {
      const subject = /node (\d+)/.exec(finding)?.[1];
      if (subject === undefined) continue;
      const believers = live.filter(({ beliefs }) => beliefs?.get(Number(subject)) === 'dead');
      expect(Number(/(\d+)( of \d+)? live nodes/.exec(finding)?.[1] ?? 0), summary).toBe(believers.length);
    }
    const [, ended, healed] = /ended in round (\d+), and .* round (\d+)/.exec(summary.split(/[;.]/)[0]!) ?? [];
    const cleared = mistaken.findLastIndex((holders) => holders.length > 0) + 1;
    if (healed !== undefined) expect(Number(healed), summary).toBe(Math.max(Number(ended), cleared));
  });
});

test('the replicas view counts the holders of the winning write', async () => {
  await check('replicas', [9], 400, ({ summary, scenario, held, key }) => {
    const accepted = scenario.writes.filter((w) => w.key === key && !isDownIn(scenario, w.node, w.round));
    const best = accepted.sort((a, b) => a.version - b.version || a.node - b.node || a.round - b.round).at(-1);
    const holders = held.filter(
      (u) => u?.version === best?.version && u?.writer === best?.node && u?.value === best?.value,
    );
    expect(summary).toMatch(best ? new RegExp(`^${holders.length} of ${held.length} hold`) : /not been written/);
  });
});

test.each([2, 3, 4, 5, 6, 7])('step 06 follows its slow node on seed %i', (seed) => {
  const scenario = { ...standardScenario(ALL_STEPS[5]!), seed, rounds: 20, suspicionTimeout: 1500 };
  const { summary, recording, mistaken } = observe(6, 'beliefs', scenario);
  const atFaulty = mistaken.at(-1)!.filter((holder) => holder === 17).length;
  expect(summary).toMatch(/^node 17 is up but slow/);
  expect(summary).toContain(
    `(${mistaken.at(-1)!.length - atFaulty} held by healthy nodes, ${atFaulty} by the faulty one)`,
  );
  expect(plainLines(recording).find((line) => line.startsWith('timeline'))).toContain('sees 17 alive');
});

test('a sync round names its digests, which do not carry the key', () => {
  const { recording } = record(7, 'values', defineScenario({ nodes: 8, repairEvery: 2 }));
  expect(plainLines(recording)[2]).toMatch(/ of \d+ messages carried the key.*8 digest/);
});

test('a run that ends with suspicions pending has not healed', () => {
  const faults: Fault[] = [{ type: 'link', from: [0, 1, 2, 3], to: [4, 5, 6, 7], loss: 1, at: 1, until: 4 }];
  const { summary } = record(7, 'beliefs', defineScenario({ nodes: 8, rounds: 4, writes: [], faults }));
  expect(summary).toMatch(/^the partition ended in round 4, but live nodes are still suspected/);
});

test('a faulty node that is listed only as a recipient is not named', () => {
  const faults: Fault[] = [{ type: 'link', from: 'all', to: [7], latency: 600, at: 1 }];
  const { summary, recording } = record(7, 'beliefs', defineScenario({ nodes: 8, rounds: 6, writes: [], faults }));
  expect(recording.faulty).toEqual([7]);
  expect(summary).not.toContain('node 7');
});

test('a faulty node that the scenario hides is not hinted at', () => {
  const faults: Fault[] = [{ type: 'link', from: 'all', to: [17], latency: 600, at: 1 }];
  const scenario = { ...standardScenario(ALL_STEPS[5]!), faults, rounds: 20, suspicionTimeout: 1500 };
  const { summary, recording } = observe(6, 'beliefs', scenario);
  expect(summary).toContain('False positives at the end');
  expect(plainLines(recording).join()).not.toContain('faulty');
});
