import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { solutionOf } from '../../../../src/course/content/material.ts';
import { ALL_STEPS } from '../../../../src/course/content/course-steps.ts';
import { standardScenario } from '../../../../src/course/content/step-runs.ts';
import { alternativesOf, mistakesOf } from '../../../../src/course/content/variants.ts';
import type { CreateNode } from '../../../../src/gossip/types.ts';
import { withoutWorld } from '../../../../src/host/node/forbid-globals.ts';
import { ROOT } from '../../../../src/platform/fs/root.ts';
import type { Value } from '../../../../src/recording/events/value.ts';
import { Session } from '../../../../src/recording/session.ts';
import { defineScenario, type Scenario } from '../../../../src/sim/scenario.ts';
import { compileStep } from './load-source.ts';
import { INSTRUMENTS } from '../../../../src/recording/instruments.ts';

const NODES = 5;
/** Some mistakes cause a broadcast storm. */
const MAX_TRACE = 3000;

function play(scenario: Scenario, createNode: CreateNode, node?: number) {
  const trace: string[] = [];
  const session = new Session(
    {
      scenario,
      view: 'beliefs',
      inspect: node === undefined ? undefined : { node },
      guard: withoutWorld,
      listener(event) {
        if (trace.push(JSON.stringify(event)) > MAX_TRACE) throw new Error('too many events');
      },
    },
    createNode,
    INSTRUMENTS,
  );
  session.record();
  return { trace, fault: session.recording.fault, history: session.history };
}

/** Every number and boolean that a node holds, found without the code under test. */
function leavesOf(value: unknown): string[] {
  if (typeof value === 'number' || typeof value === 'boolean') return [String(value)];
  if (typeof value !== 'object' || value === null || 'random' in value) return [];
  const items = value instanceof Map || value instanceof Set ? [...value.values()] : Object.values(value);
  return items.flatMap(leavesOf);
}

function shownLeaves(value: Value): string[] {
  if (typeof value !== 'string') return value.values.flatMap(shownLeaves);
  const parts = (/ v(\S+) by (\S+)$/.exec(value) ?? /^(\d+) is \w+ \(inc \d+, v(\d+)\)$/.exec(value))?.slice(1) ??
    /^(\d+) is dead$/.exec(value)?.with(0, '1') ?? [value];
  return parts.filter((part) => /^(-?[\d.]+(e[+-]\d+)?|-?Infinity|NaN|true|false)$/.test(part));
}

/** Notes the leaves of one node after each event that it handles. */
function spyOn(createNode: CreateNode, id: number, seen: string[][]): CreateNode {
  return (setup) => {
    const node = createNode(setup);
    if (setup.id !== id) return node;
    const handle = node.handle.bind(node);
    const value: typeof handle = (event) => {
      try {
        return handle(event);
      } finally {
        seen.push(leavesOf(node).sort());
      }
    };
    return Object.defineProperty(node, 'handle', { value, enumerable: false });
  };
}

test.each([2, 3, 4, 5, 6, 7])(
  'inspecting step %i changes no trace, and shows the values that the node holds',
  async (number) => {
    const step = ALL_STEPS[number - 1]!;
    // An infinite loop is stopped by the clock, so its run is not repeatable.
    const mistakes = mistakesOf(ROOT, step).filter(({ source }) => !/\bwhile \(|for \(;;\)|\basync\b/.test(source!));
    const sources = [
      solutionOf(ROOT, step),
      ...[...alternativesOf(ROOT, step), ...mistakes].map(({ source }) => source!),
    ];
    const run = fc.record({
      source: fc.noBias(fc.constantFrom(...sources)),
      seed: fc.integer({ min: 1, max: 10_000 }),
      node: fc.nat(NODES - 1),
      loss: fc.constantFrom(0, 0.2),
      duplicate: fc.constantFrom(0, 0.3),
      fault: fc.constantFrom('crash', 'restart' as const),
    });
    let compared = 0;
    const property = fc.property(run, ({ source, node, fault, ...knobs }) => {
      const writes = [0, 3].map((writer) => ({
        round: 1 + writer,
        node: writer,
        key: 'k',
        value: `v${writer}`,
        version: 1,
      }));
      const faults = [{ type: fault, node: 2, at: 3 } as const];
      const scenario = defineScenario({
        ...standardScenario(step),
        ...knobs,
        nodes: NODES,
        rounds: 10,
        writes,
        faults,
      });
      const load = compileStep(number, source);
      const actual: string[][] = [];
      const plain = play(scenario, spyOn(load(), node, actual));
      const inspected = play(scenario, load(), node);
      expect(inspected.trace).toEqual(plain.trace);
      expect(inspected.fault).toEqual(plain.fault);

      const { events, notes } = inspected.history!;
      if (notes.some((note) => /hidden|abbreviated/.test(note))) return;
      const handled = events.filter(({ title }) => /^round starts|^timer |^\S+ from \d/.test(title));
      expect(handled.map(({ state }) => shownLeaves(state).sort())).toEqual(actual);
      compared += actual.length;
    });
    await fc.assert(property, { seed: number, numRuns: 25 });
    expect(compared).toBeGreaterThan(100);
  },
);
