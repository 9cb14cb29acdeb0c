import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { STEPS } from '../../../../src/course/content/course-steps.ts';
import { fileOf } from '../../../../src/course/content/step.ts';
import { grade } from '../../scoring/grade.ts';
import { mergeShards } from '../../report/merge-shards.ts';
import { renderCsv } from '../../report/csv.ts';
import { renderHtml } from '../../report/html.ts';
import { renderJson } from '../../report/json.ts';
import { renderTable } from '../../report/table.ts';
import { textOf } from '../../../../src/platform/text/line.ts';
import { temporaryFolder } from '../../../../test/unit/support/code-folder.ts';
import { ownOf, storeInMemory } from '../bench.ts';

const [first] = STEPS;

test('three merged shards produce the same reports as a single run', async () => {
  const root = temporaryFolder();
  const write = (name: string, text: string): void => {
    mkdirSync(dirname(join(root, name)), { recursive: true });
    writeFileSync(join(root, name), text);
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
  const options = { handed: [{ path: join(root, 'class') }], steps: [first!], jobs: 2, store: storeInMemory() };
  const whole = await grade(options);
  const parts: string[] = [];
  for (const index of [3, 1, 2]) {
    const file = join(root, `part-${index}.json`);
    const json = renderJson(await grade({ ...options, shard: { index, of: 3 } }));
    // Windows PowerShell writes UTF-16, and npm prints its own lines first.
    const banner = index === 3 ? '\n> rumor-has-it@1.0.0 grade\n> node rumor.js grade\n\n' : '';
    writeFileSync(file, index === 2 ? Buffer.from(`\ufeff${json}`, 'utf16le') : banner + json);
    parts.push(file);
  }
  const merged = mergeShards(parts);
  for (const render of [renderCsv, renderHtml]) expect(render(merged)).toBe(render(whole));
  expect(renderTable(merged).map(textOf)).toEqual(renderTable(whole).map(textOf));
  expect(merged.twins.map(({ names }) => names)).toContainEqual(['<b>dee<b>', 'bob']);
  expect(() => mergeShards(parts.slice(1))).toThrow(/^shard 3 of 3 is missing/);
  expect(() => mergeShards([join(root, 'class', 'notes.txt')])).toThrow(/is not a grader report/);
  const { submissions, ...head } = JSON.parse(renderJson(whole));
  for (const row of [null, { ...submissions[0], total: 'many' }, { ...submissions[0], steps: [{}] }]) {
    write('edited.json', JSON.stringify({ ...head, submissions: [row] }));
    expect(() => mergeShards([join(root, 'edited.json')])).toThrow(/is not a grader report/);
  }

  const page = renderHtml(whole);
  expect(page).not.toMatch(/<script|<b>/);
  expect(page).toContain('&#60;script&#62;alert(1)');
});
