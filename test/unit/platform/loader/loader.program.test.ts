import { spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { ROOT, rumor } from '../../support/cli.ts';
import { temporaryFolder } from '../../support/code-folder.ts';
import { workshopCopy } from '../../support/terminal.ts';

function run(files: Record<string, string>) {
  const folder = temporaryFolder();
  mkdirSync(join(folder, 'parts'));
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  const register = pathToFileURL(join(ROOT, 'src/platform/loader/register.js')).href;
  return spawnSync(process.execPath, ['--import', register, join(folder, 'main.ts')], { encoding: 'utf8' });
}

test('step code may import files as editors write them, without a package.json', () => {
  const { stdout, stderr } = run({
    'main.ts': `import { a, OnlyAType } from './a'; import { b } from './b.js'; import { c } from './parts';
      import data from './data.json'; import same from './data.json' with { type: 'json' };
      enum Kind { First = 6 }
      console.log(a, b, c, data.d, same.d + 1, await (Kind.First as OnlyAType));`,
    'a.ts': 'export type OnlyAType = number; export const a = 1;',
    'b.ts': 'export const b = 2;',
    'parts/index.ts': 'export const c = 3;',
    'data.json': '{ "d": 4 }',
  });
  expect([stdout, stderr]).toEqual(['1 2 3 4 5 6\n', '']);
});

test('a stack names the line in the TypeScript file', () => {
  expect(run({ 'main.ts': 'type A = 1;\n// comment\n\nthrow new Error("here");' }).stderr).toMatch(/at .*main\.ts:4:7/);
});

test('a bundled command follows each edit of its source, and runs in the folder that it was started from', async () => {
  const [root, other] = [workshopCopy(), workshopCopy()];
  const steps = join(root, 'src/learner/progress/test-steps.ts');
  const original = readFileSync(steps, 'utf8');
  const list = async (folder: string) => (await rumor(['list'], {}, folder)).stdout;
  expect(await list(root)).toContain('Peer selection');
  writeFileSync(steps, original.replace("'not started'", "'Not Started'"));
  expect(await list(root)).toContain('Not Started');
  writeFileSync(join(other, 'steps/01-peer-selection/select-peers.ts'), '(');
  expect(await list(other)).toMatch(/Peer selection +does not run/);
  writeFileSync(steps, original);
  expect(await list(root)).toMatch(/Peer selection +not started/);
});

test('a cached file is compiled again when its source changes', () => {
  const root = workshopCopy();
  const file = join(root, 'src/cached.ts');
  const register = pathToFileURL(join(root, 'src/platform/loader/register.js')).href;
  const printed = [1, 2, 1].map((value) => {
    writeFileSync(file, `process.stdout.write('${value}' as string);`);
    return spawnSync(process.execPath, ['--import', register, file], { encoding: 'utf8' }).stdout;
  });
  expect(printed).toEqual(['1', '2', '1']);
});
