import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parseHints } from '../../../src/course/content/hints.ts';
import { parseIncident } from '../../../src/course/content/incidents.ts';
import { parseDocument, plain } from '../../../src/course/content/markdown.ts';

test('a fence that is left open does not pull later hints into an earlier one', () => {
  expect(parseHints('## 1. What?\n\nThink.\n~~~~\n\n## 2. The answer\n\nSecret.\n')).toEqual([
    { title: 'What?', text: 'Think.\n~~~~' },
    { title: 'The answer', text: 'Secret.' },
  ]);
});

test("an incident's table survives a comment between its rows, and a bar in a response", () => {
  const page = 'incidents/1-bad-routes/README.md';
  const original = readFileSync(page, 'utf8');
  const edited = original.replace(/^(\| \*\*.+? \| )/m, '<!-- note -->\n$1`v | 1` ');
  const expected = JSON.stringify(parseIncident(page, original, 1));
  const parsed = JSON.stringify(parseIncident(page, edited, 1));
  expect(parsed).toContain('`v | 1` ');
  expect(parsed.replace('`v | 1` ', '')).toBe(expected);
});

test('a quoted fence or heading does not take the line of a real one', () => {
  const { fences, headings } = parseDocument('a.md', '> ## A\n> ```ts\n> x\n> ```\n\n## A\n\n```ts\ny\n```\n');
  expect(headings).toEqual([{ level: 2, text: 'A', line: 6 }]);
  expect(fences).toEqual([{ language: 'ts', line: 8, lines: ['y'] }]);
});

test('a tilde stays in plain text', () => {
  expect(plain('about ~5~10')).toBe('about ~5~10');
});
