import { describe, expect, test } from 'vitest';
import { wrap } from '../../../src/platform/text/wrap.ts';
import { textOf } from '../../../src/platform/text/line.ts';
import { compareLines } from '../../../src/watch/pages/compare.ts';

const gap = (task: string, ...lines: string[]): string => ['  // --- your code starts here: ' + task + ' ---', ...lines, '  // --- your code ends here ---'].join('\n');
const file = (first: string, second: string): string => `function first() {\n${first}\n}\nfunction second() {\n${second}\n}\n`;
const SOLUTION = file(gap('first task', '  const a = 1;', '  return a;'), gap('second task', '  two();'));
const MINE = file(gap('first task', '  return 1;'), gap('second task', '  two();'));

const text = (mine: string, columns: number, solution = SOLUTION): string => compareLines({ mine, solution }, columns).map(textOf).join('\n');

describe('my code and the reference', () => {
  test('stand gap by gap, the reference above', () => {
    expect(text(MINE, 80)).toBe(
      [
        '  first: first task',
        '  solution:',
        '    const a = 1;',
        '    return a;',
        '  your code:',
        '    return 1;',
        '',
        '  second: second task',
        '  your code is identical to the solution',
      ].join('\n'),
    );
  });

  test('leave out the gaps that are still to be written', () => {
    const lines = compareLines({ mine: MINE, solution: SOLUTION, only: 'first' }, 80).map(textOf).join('\n');
    expect(lines).toContain('const a = 1;');
    expect(lines).not.toContain('second');
  });

  test('are whole files when the marks are gone', () => {
    expect(text('export const mine = 1;\n', 80)).toMatch(/markers around your code are missing[^]*solution:[^]*two\(\);[^]*export const mine = 1;/);
  });

  test('an empty gap is shown as that', () => {
    expect(text(file(gap('first task'), gap('second task')), 80)).toContain('    (nothing)');
  });

  test.each([60, 100, 200])('nothing is cut (%i columns)', (columns) => {
    const long = `const everything = [${Array.from({ length: 60 }, (_, i) => `word${i}`).join(', ')}];`;
    const lines = compareLines({ mine: MINE, solution: SOLUTION.replace('const a = 1;', long) }, columns).map(textOf);
    expect(Math.max(...lines.map((each) => each.length))).toBeLessThanOrEqual(columns);
    for (let i = 0; i < 60; i++) expect(lines.join('\n')).toContain(`word${i}`);
  });
});

test('a long line of code goes on further to the right', () => {
  expect(wrap('  const aaaa = bbbb + cccc;', 20, 4)).toEqual(['  const aaaa = bbbb', '      + cccc;']);
  expect(wrap('x'.repeat(45), 20, 4)).toEqual(['x'.repeat(20), `    ${'x'.repeat(16)}`, `    ${'x'.repeat(9)}`]);
});
