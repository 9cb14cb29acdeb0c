import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { SEEDS } from '../../../../src/course/claims/decision.ts';
import { decisionsOf } from '../../../../src/course/content/experiments.ts';
import { solutionOf } from '../../../../src/course/content/material.ts';
import { ALL_STEPS } from '../../../../src/course/content/course-steps.ts';
import type { Step } from '../../../../src/course/content/step.ts';
import { DecisionPage } from '../../../../src/learner/model/decision.ts';
import { ROOT } from '../../../../src/platform/fs/root.ts';
import { browserCopy, terminalCopy, type Copy } from './copies.ts';

const STEPS = ALL_STEPS.slice(0, 2);
const DECISION = decisionsOf(ROOT)[2]!;

const kind = fc.oneof(
  { weight: 3, arbitrary: fc.constantFrom('pass', 'transfer') },
  { weight: 4, arbitrary: fc.constantFrom('edit', 'catch up', 'reset', 'undo', 'decide') },
);
const action = fc.record({ kind, copy: fc.nat(2), step: fc.constantFrom(...STEPS), choice: fc.nat(11) });

/** What a copy must be able to reach, tracked apart from the code under test. */
interface Owed {
  /** The last passing version of each step in each copy, as far as this copy has heard of it. */
  readonly passes: Map<string, { step: Step; source: string; turn: number }>;
  readonly values: Set<string>;
}

function hasSolution(step: Step, source: string): boolean {
  return source.startsWith(solutionOf(ROOT, step));
}

/** Continues a solution, and replaces anything else. */
function edit(copy: Copy, step: Step, turn: number, passing: string): void {
  const { source } = copy.read(step);
  const line = `export const version${turn} = 'PASSES ${passing}';\n`;
  copy.edit(step, hasSolution(step, source) ? source + line : line);
}

async function decide(copy: Copy, index: number): Promise<string[]> {
  const page = new DecisionPage(DECISION);
  page.select(index % DECISION.options.length);
  const runner = {
    measure: async (_: string, seeds: readonly number[], onRun: (figures: number[]) => void) =>
      seeds.forEach(() => onRun(DECISION.goals.map(() => 1000))),
    explain: async () => '',
  };
  await page.run(runner, new AbortController().signal, () => {});
  copy.add(page.takeChange(copy.activity()));
  return page.trials.tried.map(({ value }) => value);
}

function stateOf(copy: Copy) {
  const code = STEPS.map((step) => [copy.read(step).source, copy.read(step).isCaughtUp, copy.backedUp(step)]);
  return { code, activity: copy.activity() };
}

async function transfer(from: Copy, to: Copy, asZip: boolean): Promise<void> {
  const before = STEPS.map((step) => [from, to].map((copy) => copy.read(step).source));
  await to.import(from, asZip);
  for (const [index, step] of STEPS.entries()) {
    const work = before[index]!.filter((source) => !source.includes('TODO step'));
    expect([to.read(step).source, ...to.backedUp(step)]).toEqual(expect.arrayContaining(work));
  }
  const once = stateOf(to);
  await to.import(from, asZip);
  expect(stateOf(to), 'repeating a transfer').toEqual(once);
}

function expectReachable(copy: Copy, owed: Owed): void {
  for (const { step, source } of owed.passes.values()) {
    expect([copy.read(step).source, ...copy.passingVersions(step)]).toContain(source);
  }
  const { trials, isTouched } = new DecisionPage(DECISION, copy.activity());
  for (const value of owed.values) expect([isTouched, trials.runsOf(value).length]).toEqual([true, SEEDS.length]);
  for (const step of STEPS) {
    const { source, isCaughtUp } = copy.read(step);
    expect(isCaughtUp, `the origin of ${source.slice(-60)}`).toBe(hasSolution(step, source));
    expect(copy.passingVersions(step).filter((each) => hasSolution(step, each))).toEqual([]);
  }
}

test.each([
  ['a browser and a terminal', [browserCopy, terminalCopy]],
  ['two browsers and a terminal', [browserCopy, browserCopy, terminalCopy]],
  ['two terminals and a browser', [terminalCopy, terminalCopy, browserCopy]],
])('%s lose no passing version, decision or origin', async (_, editions) => {
  const property = fc.property(fc.array(action, { minLength: 12, maxLength: 24 }), async (actions) => {
    const copies = editions.map((create) => create());
    const owed = copies.map((): Owed => ({ passes: new Map(), values: new Set() }));
    for (const [turn, { kind, step, choice, ...chosen }] of actions.entries()) {
      const index = chosen.copy % copies.length;
      const [copy, own] = [copies[index]!, owed[index]!];
      if (kind === 'edit') edit(copy, step, turn, ['', '1', '2', '1 2'][choice % 4]!);
      if (kind === 'catch up') await copy.catchUp(step);
      if (kind === 'reset') copy.reset(step);
      if (kind === 'undo') copy.offers().at(choice % Math.max(1, copy.offers().length))?.();
      if (kind === 'decide') for (const value of await decide(copy, choice)) own.values.add(value);
      if (kind === 'pass') {
        edit(copy, step, turn, '1 2 3');
        await copy.test(step);
        const { source } = copy.read(step);
        if (!hasSolution(step, source)) own.passes.set(`${index} ${step.number}`, { step, source, turn });
      }
      if (kind === 'transfer') {
        const sender = (index + 1 + (choice % (copies.length - 1))) % copies.length;
        await transfer(copies[sender]!, copy, choice >= 6);
        for (const value of owed[sender]!.values) own.values.add(value);
        for (const [key, pass] of owed[sender]!.passes) {
          if (pass.turn > (own.passes.get(key)?.turn ?? -1)) own.passes.set(key, pass);
        }
      }
      expectReachable(copy, own);
    }

    // An import that replaces code records the pass that it displaces, and the second exchange spreads that.
    for (const to of [...copies, ...copies]) for (const from of copies) if (from !== to) await to.import(from, true);
    for (const copy of copies) expect(copy.activity()).toEqual(copies[0]!.activity());
  });
  await fc.assert(property, { seed: 191, numRuns: Number(process.env['RECORD_RUNS'] ?? 12), endOnFailure: true });
});
