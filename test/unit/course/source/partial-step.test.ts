import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { starterOf } from '../../../../src/course/content/gaps.ts';
import { shuffledGaps } from '../../../../src/course/source/shuffled-hints.ts';
import { soFar } from '../../../../src/course/source/partial-step.ts';
import { fileOf, STEPS } from '../../../../src/course/content/steps.ts';

const SOLUTION = `class Node {
  /** Sends it. */
  private send(): number {
    // --- your code starts here: send ---
    // Why it is so.
    const one = 1;
    return one;
    // --- your code ends here ---
  }

  /**
   * Hears it, and
   * answers.
   */
  hear(from: number): void {
    // --- your code starts here: hear ---
    this.known.add(from);
    // --- your code ends here ---
  }
}`;
const STARTER = starterOf(SOLUTION, 3);
const HALF = STARTER.replace("throw new Error('TODO step 03: send');", 'return 2;');

describe('how far a file is', () => {
  test('is told by the functions with a gap, and what stands above those that are open', () => {
    const { gaps, open } = soFar(HALF, SOLUTION)!;
    expect(gaps).toEqual(['send', 'hear']);
    expect(open).toEqual([{ name: 'hear', line: 15, todo: 'TODO step 03: hear', about: 'Hears it, and\nanswers.' }]);
  });

  test('is the same after a formatter has been at what is open', () => {
    const before = "throw new Error('TODO step 03: hear');";
    const wrapped = 'throw new Error(\n      "TODO step 03: hear",\n    );';
    for (const after of [before.replaceAll("'", '"'), before.replace(';', ''), wrapped]) {
      expect(soFar(HALF.replace(before, after), SOLUTION)?.open).toEqual(soFar(HALF, SOLUTION)!.open);
    }
  });

  test('lets the reference stand in for what is open, and moves no line', () => {
    const lines = soFar(HALF, SOLUTION)!.completed.split('\n');
    expect(lines[14]).toBe('this.known.add(from);');
    expect(lines).toEqual(HALF.split('\n').with(14, lines[14]!));
    const onWindows = soFar(STARTER.replaceAll('\n', '\r\n'), SOLUTION)!;
    expect(onWindows.completed.split('\n')[4]).toBe('const one = 1; return one;');
  });

  test('counts a gap as written when anything stands beside its TODO', () => {
    const todo = "throw new Error('TODO step 03: send');";
    const begun = STARTER.replace(todo, `const one = 1;\n    ${todo}`);
    expect(soFar(begun, SOLUTION)!.open.map(({ name }) => name)).toEqual(['hear']);
  });

  test('is not known where the marks are gone', () => {
    expect(soFar(HALF.replace('--- your code ends here ---', ''), SOLUTION)).toBeUndefined();
    expect(soFar('export const x = 1;', SOLUTION)).toBeUndefined();
  });

  test.each(STEPS)('has a name and a comment for each gap of step $number', (step) => {
    const solution = readFileSync(join(import.meta.dirname, '..', '..', '..', '..', 'solutions', fileOf(step)), 'utf8');
    const { open } = soFar(starterOf(solution, step.number), solution)!;
    expect(new Set(open.map(({ name }) => name)).size).toBe(open.length);
    for (const { name, about } of open) expect(about, name).not.toBe('');
  });
});

test('the lines of a gap come in another order, without comments and lone brackets', () => {
  expect([...shuffledGaps(SOLUTION)['send']!].sort()).toEqual(['const one = 1;', 'return one;']);
});
