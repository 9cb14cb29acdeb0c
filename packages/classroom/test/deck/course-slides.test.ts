import { expect, test } from 'vitest';
import { withoutEmptyTables, withStepText } from '../../deck/course-slides.ts';

test("text for steps follows the course's order, and is dropped for a step that the course lacks", () => {
  const text = '{step 3: c}{step 1: a}{step 77: x}{step 2 without 8: y}{step 2 without 77: b} {step 1: d}';
  expect(withStepText(text, 'half', [])).toBe('abc d');
});

test("an own step's words stay text, and a row about its price needs one", () => {
  const own = [
    { number: 2, title: 'A | <b>{c}', price: 'High' },
    { number: 3, title: 'Free' },
  ];
  expect(withStepText('{own steps: NUMBER TITLE: PRICE;}', 'day', own)).toMatch(
    /^02 A &#124; &[^<>]+&#123;c&#125;: High;$/,
  );
  expect(withStepText('{own steps: TITLE}', 'talk', own)).toBe('');
});

test('only a table without rows is removed', () => {
  const header = '| A | B |\n|---|---|\n';
  expect(withoutEmptyTables(`${header}\nText\n${header}| 1 | 2 |\n`)).toBe(`\nText\n${header}| 1 | 2 |\n`);
});
