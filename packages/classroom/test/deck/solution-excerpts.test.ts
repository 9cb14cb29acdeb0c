import { expect, test, vi } from 'vitest';
import { withSolutionExcerpts } from '../../deck/solution-excerpts.ts';
import { readText, solutionOf } from '../../../../src/course/content/material.ts';
import { ROOT } from '../../../../src/platform/fs/root.ts';
import { STEPS } from '../../../../src/course/content/course-steps.ts';

const SOURCE = `class Example {
  private isSmall(n: number): boolean {
    // --- your code starts here: any wording ---
    // A comment.
    if (bonus) return true;
    return n < 3;
    // --- your code ends here ---
  }
}`;

test('shows the named function as escaped text, without comments or omitted lines', () => {
  const html = withSolutionExcerpts('{solution 1 isSmall without bonus}', () => SOURCE, vi.fn());
  const lines = [...html.matchAll(/<span.*?>(.*?)<\/span>/g)].map(([, line]) => line);
  expect(lines).toEqual(['isSmall(n: number): boolean &#123;', '<b>return</b> n &#60; 3;', '&#125;']);
});

test.each([
  ['a withheld solution', '{solution 1 isSmall}', undefined, 0],
  ['an unknown function', '{solution 1 small}', SOURCE, 1],
  ['an unknown step', '{solution 99 isSmall}', SOURCE, 1],
])('asks for a volunteer instead of %s', (_, markdown, source, warnings) => {
  const warn = vi.fn();
  expect(withSolutionExcerpts(markdown, () => source, warn)).toContain('walk us through their solution');
  expect(warn).toHaveBeenCalledTimes(warnings);
});

test('leaves a placeholder in a code block alone', () => {
  const markdown = '```md\n{solution 1 isSmall}\n```';
  expect(withSolutionExcerpts(markdown, () => SOURCE, vi.fn())).toBe(markdown);
});

test.each(STEPS.slice(0, 5))('the exercise of $folder is followed by its code', ({ folder }) => {
  const warn = vi.fn();
  const [, after] = readText(ROOT, `slides/content/${folder.slice(3)}.md`).split('class="exercise"');
  expect(withSolutionExcerpts(after!, (step) => solutionOf(ROOT, step), warn)).toContain('<b>return</b>');
  expect(warn).not.toHaveBeenCalled();
});

test('separates two functions, and reports the size of the code', () => {
  const html = withSolutionExcerpts('{solution 1 isSmall isSmall}', () => SOURCE, vi.fn());
  expect(html.match(/class="separator"/g)).toHaveLength(1);
  expect(html).toContain('--rows: 9; --columns: 29');
});
