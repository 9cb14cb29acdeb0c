import { expect, test } from 'vitest';
import { textOf } from '../../../../src/platform/text/line.ts';
import { drawWhy, whyLines } from '../../../../src/view/explain-belief.ts';
import { filmOf } from '../../terminal-viewer/films.ts';

const found = filmOf('detection', { nodes: 40, rounds: 15 });

test('traces a declared death back to the unanswered ping', async () => {
  const lines = whyLines(found, Infinity, 5);
  await expect(`${lines.map(textOf).join('\n')}\n`).toMatchFileSnapshot('golden/verdict.txt');
});

test('traces an update back to the client write', () => {
  const [question, , nodes, written, ...told] = whyLines(filmOf('decay'), Infinity, 12).map(textOf);
  expect(question).toBe('How does node 12 know that rumor="a"?');
  expect(nodes).toMatch(/^ +node 0 .* node 12$/);
  expect(written).toContain('* writes rumor="a"');
  expect(told.length).toBeGreaterThan(1);
  for (const row of told) expect(row).toContain('- rumor="a" -');
});

test('reports a node with no suspicion yet, and shows the start of the diagram on a small screen', () => {
  expect(whyLines(found, 1, 5).map(textOf)).toEqual(['Node 5 has not suspected node 17 as of round 1.']);
  const page = drawWhy(found, 15, 5, { columns: 60, rows: 10 }).map(textOf);
  expect(page).toHaveLength(9);
  expect(page[0]).toContain('How does node 5 know');
  expect(page.slice(1, 3).join()).toMatch(/node \d+ +node \d+/);
  expect(page[2]).toContain('ping');
  expect(page.at(-1)).toMatch(/scroll \(\d+ more\)/);
  for (const [columns, rows] of [
    [20, 6],
    [1, 1],
    [200, 60],
  ] as const) {
    const lines = drawWhy(found, 15, 5, { columns, rows });
    expect(lines.length).toBeLessThan(Math.max(2, rows));
    for (const row of lines) expect(textOf(row).length).toBeLessThanOrEqual(columns);
  }
});
