import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { fileOf, STEPS } from '../../../../src/course/content/steps.ts';
import { grade } from '../../../../src/grade/grade.ts';
import { merge } from '../../../../src/grade/report/merge-shards.ts';
import { renderCsv } from '../../../../src/grade/report/csv.ts';
import { renderHtml } from '../../../../src/grade/report/html.ts';
import { renderJson } from '../../../../src/grade/report/json.ts';
import { renderTable } from '../../../../src/grade/report/table.ts';
import { textOf } from '../../../../src/terminal/line.ts';
import { temporaryFolder } from '../../support/code-folder.ts';
import { ownOf, storeInMemory } from '../bench.ts';

const [first] = STEPS;

test('a class in three parts gives the same reports as in one', async () => {
  const top = temporaryFolder();
  const write = (name: string, text: string): void => {
    mkdirSync(dirname(join(top, name)), { recursive: true });
    writeFileSync(join(top, name), text);
  };
  const wrong = `throw new Error('<script>alert(1)</script>');`;
  for (const [name, text] of [
    ['ann', ownOf(first!)],
    ['bob', wrong],
    ['cid', ownOf(first!)],
    ['<b>dee</b>', wrong],
  ] as const)
    write(`class/${name.replaceAll('/', '')}/${fileOf(first!)}`, text);
  write('class/notes.txt', 'x');
  const options = { handed: [{ path: join(top, 'class') }], steps: [first!], jobs: 2, store: storeInMemory() };
  const whole = await grade(options);
  const parts: string[] = [];
  for (const index of [3, 1, 2]) {
    const file = join(top, `part-${index}.json`);
    const json = renderJson(await grade({ ...options, shard: { index, of: 3 } }));
    // Windows PowerShell writes UTF-16, and npm prints its own lines first.
    const banner = index === 3 ? '\n> rumor-has-it@1.0.0 grade\n> node rumor.js grade\n\n' : '';
    writeFileSync(file, index === 2 ? Buffer.from(`\ufeff${json}`, 'utf16le') : banner + json);
    parts.push(file);
  }
  const merged = merge(parts);
  for (const render of [renderCsv, renderHtml]) expect(render(merged)).toBe(render(whole));
  expect(renderTable(merged).map(textOf)).toEqual(renderTable(whole).map(textOf));
  expect(merged.twins.map(({ names }) => names)).toContainEqual(['<b>dee<b>', 'bob']);
  expect(() => merge(parts.slice(1))).toThrow(/^shard 3 of 3 is missing/);
  expect(() => merge([join(top, 'class', 'notes.txt')])).toThrow(/is not a grader report/);
  const { submissions, ...head } = JSON.parse(renderJson(whole));
  for (const row of [null, { ...submissions[0], total: undefined }, { ...submissions[0], steps: [{}] }]) {
    write('edited.json', JSON.stringify({ ...head, submissions: [row] }));
    expect(() => merge([join(top, 'edited.json')])).toThrow(/is not a grader report/);
  }

  const page = renderHtml(whole);
  expect(page).not.toMatch(/<script|<b>/);
  expect(page).toContain('&#60;script&#62;alert(1)');
});
