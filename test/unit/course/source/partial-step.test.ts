import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { starterOf } from '../../../../src/course/content/gaps.ts';
import { shuffledGaps } from '../../../../src/course/source/shuffled-hints.ts';
import { parsePartialStep } from '../../../../src/course/source/partial-step.ts';
import { STEPS } from '../../../../src/course/content/course-steps.ts';
import { fileOf } from '../../../../src/course/content/step.ts';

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

describe('parsePartialStep', () => {
  test('lists the functions with gaps, and the doc comments of open ones', () => {
    const { gaps, open } = parsePartialStep(HALF, SOLUTION)!;
    expect(gaps).toEqual(['send', 'hear']);
    expect(open).toEqual([{ name: 'hear', line: 15, todo: 'TODO step 03: hear', about: 'Hears it, and\nanswers.' }]);
  });

  test('recognizes a reformatted TODO', () => {
    const before = "throw new Error('TODO step 03: hear');";
    const wrapped = 'throw new Error(\n      "TODO step 03: hear",\n    );';
    for (const after of [before.replaceAll("'", '"'), before.replace(';', ''), wrapped]) {
      expect(parsePartialStep(HALF.replace(before, after), SOLUTION)?.open).toEqual(
        parsePartialStep(HALF, SOLUTION)!.open,
      );
    }
  });

  test('fills open gaps from the reference, preserving line numbers', () => {
    const lines = parsePartialStep(HALF, SOLUTION)!.completed.split('\n');
    expect(lines[14]).toBe('this.known.add(from);');
    expect(lines).toEqual(HALF.split('\n').with(14, lines[14]!));
    const onWindows = parsePartialStep(STARTER.replaceAll('\n', '\r\n'), SOLUTION)!;
    expect(onWindows.completed.split('\n')[4]).toBe('const one = 1; return one;');
  });

  test('counts a gap as written if it has any code besides its TODO', () => {
    const todo = "throw new Error('TODO step 03: send');";
    const begun = STARTER.replace(todo, `const one = 1;\n    ${todo}`);
    expect(parsePartialStep(begun, SOLUTION)!.open.map(({ name }) => name)).toEqual(['hear']);
  });

  test('returns undefined if the markers are missing', () => {
    expect(parsePartialStep(HALF.replace('--- your code ends here ---', ''), SOLUTION)).toBeUndefined();
    expect(parsePartialStep('export const x = 1;', SOLUTION)).toBeUndefined();
  });

  test.each(STEPS)('has a name and a comment for each gap of step $number', (step) => {
    const solution = readFileSync(join(import.meta.dirname, '..', '..', '..', '..', 'solutions', fileOf(step)), 'utf8');
    const { open } = parsePartialStep(starterOf(solution, step.number), solution)!;
    expect(new Set(open.map(({ name }) => name)).size).toBe(open.length);
    for (const { name, about } of open) expect(about, name).not.toBe('');
  });
});

test('shuffled hints omit comments and lone brackets', () => {
  expect([...shuffledGaps(SOLUTION)['send']!].sort()).toEqual(['const one = 1;', 'return one;']);
});
