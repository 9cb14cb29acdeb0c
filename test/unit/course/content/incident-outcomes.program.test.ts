import { describe, expect, test } from 'vitest';
import { createNode } from '../../../../solutions/07-anti-entropy/anti-entropy.ts';
import { readIncidents } from '../../../../src/course/content/incidents.ts';
import { runForArguments } from '../../../../src/course/scenario/wanted-run.ts';
import type { Scenario } from '../../../../src/sim/scenario.ts';
import { simulate } from '../../../../src/sim/simulate.ts';
import { ROOT } from '../../support/cli.ts';

const SEEDS = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10];
const FIREWALLED_NODE = 13;

/** The distinct values that clients can read at the end. */
function finalValues(scenario: Scenario) {
  const { nodes } = simulate(scenario, createNode);
  const values = nodes.map((node) => node.read(scenario.writes[0]!.key)?.value || 'deleted');
  return [...new Set(values)].sort().join(' and ');
}

/** Until when healthy nodes declare each other dead. */
function falseDeaths(scenario: Scenario) {
  let lastRound = 0;
  simulate(scenario, createNode, (event) => {
    if (event.type !== 'believes' || event.belief !== 'dead') return;
    if (event.node !== FIREWALLED_NODE && event.peer !== FIREWALLED_NODE) lastRound = event.round;
  });
  if (lastRound === 0) return 'never';
  return lastRound <= 20 ? 'until round 20' : 'ongoing';
}

const EXPECTED = [
  { observe: finalValues, symptom: 'junk', remedies: ['junk', 'junk', 'fixed'] },
  { observe: falseDeaths, symptom: 'ongoing', remedies: ['ongoing', 'never', 'until round 20'] },
  { observe: finalValues, symptom: 'active', remedies: ['deleted', 'active', 'deleted'] },
  { observe: finalValues, symptom: 'new and old', remedies: ['new and old', 'new', 'new and old'] },
];

describe.each(readIncidents(ROOT))('incident $number, $title', (incident) => {
  const { observe, symptom, remedies } = EXPECTED[incident.number - 1]!;

  function expectOnEverySeed(run: readonly string[], expected: string | undefined) {
    const { scenario } = runForArguments(run, 'solutions').request;
    expect(SEEDS.map((seed) => observe({ ...scenario, seed }))).toEqual(SEEDS.map(() => expected));
  }

  test('shows its symptom on ten seeds', () => expectOnEverySeed(incident.run, symptom));

  test.each(remedies.map((expected, i) => ({ expected, ...incident.remedies[i]! })))(
    'remedy $letter has its stated outcome on ten seeds',
    ({ run, outcome, expected }) => {
      expectOnEverySeed(run, expected);
      expect(outcome[0]!.startsWith('This fails.')).toBe(expected === symptom);
    },
  );
});
