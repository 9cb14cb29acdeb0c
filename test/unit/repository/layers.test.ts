import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { checkRooms } from './layers.ts';
import { temporaryFolder } from '../support/code-folder.ts';
import { ROOT } from '../support/cli.ts';
import type { Finding } from './modules.ts';

const tellFinding = ({ where, problem }: Finding): string => `${where}: ${problem}`;

/** What is said of a tree with these files. */
function problemsIn(files: Readonly<Record<string, string>>): string[] {
  const root = temporaryFolder();
  for (const [where, text] of Object.entries(files)) {
    mkdirSync(dirname(join(root, where)), { recursive: true });
    writeFileSync(join(root, where), text);
  }
  return checkRooms(root).map(tellFinding);
}

test('the rooms of this repository hold', () => {
  expect(checkRooms(ROOT).map(tellFinding)).toEqual([]);
});

test('rooms that hold', () => {
  expect(
    problemsIn({
      'src/gossip/types.ts': 'export type A = 1;\n',
      'src/sim/network.ts': "import type { A } from '../gossip/types.ts';\nexport const a: A = 1;\n",
      'test/network.test.ts': "import {\n  a as first,\n} from '../src/sim/network.ts';\n",
    }),
  ).toEqual([]);
});

test.each([
  ['static', "import type { draw } from '../view/frame.ts';\n"],
  ['late', "const { draw } = await import('../view/frame.ts');\n"],
  ['passed on', "export { draw } from '../view/frame.ts';\n"],
])('an import that goes up is found: %s', (_kind, text) => {
  expect(problemsIn({ 'src/view/frame.ts': 'export const draw = 1;\n', 'src/sim/network.ts': `\n${text}` })).toEqual([
    'src/sim/network.ts:2: imports src/view/frame.ts; sim may import gossip, platform, host',
  ]);
});

test.each(['node:fs', '../terminal/io.ts'])('a module that the browser loads may not import %s', (target) => {
  const problemsWith = (page: string) =>
    problemsIn({
      'src/terminal/io.ts': '',
      'src/view/frame.ts': `import '${target}';\nexport class Frame {}\n`,
      'src/view/page.ts': "export { Frame } from './frame.ts';\n",
      'packages/list.json': '{ "browser": {} }',
      'packages/browser/page/main.ts': `${page} { Frame } from '../../../src/view/page.ts';\n`,
    });
  expect(problemsWith('import').join()).toMatch(/^src\/view\/frame.ts:1: imports .*, but runs in the browser \(through src\/view\/page.ts\)$/);
  expect(problemsWith('import type')).toEqual([]);
});

test('src may not import the slides', () => {
  expect(problemsIn({ 'src/cli/cli.ts': "import '../../slides/slides.ts';\n" }).join()).toContain('may not import them');
});

test('a file that is loaded by its address counts as imported', () => {
  const child = { 'src/sim/child.ts': 'export const a = 1;\n' };
  expect(problemsIn({ ...child, 'src/sim/parent.ts': "fork(join(import.meta.dirname, 'child.ts'));\n" })).toEqual([]);
  expect(problemsIn(child)).toEqual(['src/sim/child.ts:1: exports a, which is never imported']);
});

test('an import in a comment is none', () => {
  expect(problemsIn({ 'src/view/frame.ts': '', 'src/sim/network.ts': "/**\n * import { draw } from '../view/frame.ts';\n */\n// import '../view/frame.ts';\n" })).toEqual([]);
});

test('a room that is not on the list is found', () => {
  expect(problemsIn({ 'src/loft/box.ts': '' })).toEqual([expect.stringMatching(/^src\/loft\/box\.ts: is outside the modules of src: gossip, /)]);
});

test('code of a step that is imported by name is found', () => {
  expect(problemsIn({ 'src/sim/network.ts': "import { merge } from '../../steps/03-merge/merge.ts';\n" })).toEqual([
    'src/sim/network.ts:1: imports steps/03-merge/merge.ts; step code must be loaded by folder, not imported',
  ]);
});

test('a circle of files is found once', () => {
  const files = {
    'src/sim/a.ts': "import { b } from './b.ts';\nexport const a = 1;\n",
    'src/sim/b.ts': "import { c } from './c.ts';\nexport const b = 1;\n",
    'src/sim/c.ts': "import type { a } from './a.ts';\nexport const c = 1;\n",
  };
  expect(problemsIn(files)).toEqual(['src/sim/a.ts: is in an import cycle with src/sim/b.ts and src/sim/c.ts']);
});

test('a circle of rooms cannot be: one of its arrows goes up', () => {
  const files = {
    'src/host/a.ts': "import { b } from '../sim/b.ts';\nexport const a = 1;\n",
    'src/sim/b.ts': "import { c } from '../host/c.ts';\nexport const b = 1;\n",
    'src/host/c.ts': 'export const c = 1;\n',
    'test/a.test.ts': "import { a } from '../src/host/a.ts';\n",
  };
  expect(problemsIn(files)).toEqual(['src/host/a.ts:1: imports src/sim/b.ts; host may import gossip, platform']);
});

test('escape codes and colours outside of the terminal are found', () => {
  const text = "import { Chalk } from 'chalk';\nconst reset = '\\x1b[0m';\nconst clear = '\\u001B[2J';\n";
  expect(problemsIn({ 'src/view/frame.ts': text, 'src/terminal/screen.ts': text })).toEqual([
    'src/view/frame.ts:1: imports chalk; only src/terminal may write colors',
    'src/view/frame.ts:2: contains an escape code; only src/terminal may write them',
    'src/view/frame.ts:3: contains an escape code; only src/terminal may write them',
  ]);
});

test('an export that nobody imports is found, and a shape that goes with another is not', () => {
  const text = 'export interface Size {}\nexport interface Shape {}\nexport const used = (size: Size) => size;\nexport const forgotten = 1;\n';
  expect(problemsIn({ 'src/view/frame.ts': text, 'test/frame.test.ts': "import { used } from '../src/view/frame.ts';\n" })).toEqual([
    'src/view/frame.ts:2: exports Shape, which is never imported',
    'src/view/frame.ts:4: exports forgotten, which is never imported',
  ]);
});
