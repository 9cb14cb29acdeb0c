import { join } from 'node:path';
import { build } from 'esbuild';
import { describe, expect, test } from 'vitest';
import { ALL_STEPS } from '../../../../src/course/content/course-steps.ts';
import { fileOf } from '../../../../src/course/content/step.ts';
import { readerOf, SETUP_FILES, testSources } from '../../../../src/course/content/test-files.ts';
import { exportedNames, findImports, importedPaths, replaceImports } from '../../../../src/course/source/imports.ts';
import { lookAt } from '../../../../src/learner/progress/written-files.ts';
import { replaceFile } from '../../../../src/platform/fs/replace-file.ts';
import { ROOT } from '../../../../src/platform/fs/root.ts';
import { temporaryFolder } from '../../support/code-folder.ts';

const STATEMENTS = [
  "import type { A } from './types.ts'; import { a } from './helper.ts';",
  '/* mine */ import{a}from"./helper"',
  "import {\n  a, // it's from 'elsewhere'\n} from './helper.js';",
  "\uFEFFimport './helper.ts';",
  "const x = 1; export * from './helper.ts';",
  'void import(`./helper.ts`).then(use);',
  "const half = a[0]! / 2, m = await import('./helper.ts'), third = a[1]! / 3;",
  "import helper = require('./helper.ts');",
];
const UNFINISHED = ['', 'function f() { if (', "const s = 'open", 'const t = `open', '}}', 'import { b from'];

describe.each(UNFINISHED)('beside the code %j', (unfinished) => {
  test.each(STATEMENTS)('the import in %j is found', (statement) => {
    expect(importedPaths(`${statement}\n${unfinished}`).join()).toContain('./helper');
    expect(importedPaths(`${unfinished};\n${statement.replace('\uFEFF', '')}`).join()).toContain('./helper');
  });
});

test('comments, strings and methods are not imports', () => {
  const source = "// import './a.ts'\nconst s = `\nimport './b.ts'`;\nArray.from('./c.ts'); cart.import('./d.ts');";
  expect(importedPaths(source)).toEqual([]);
  expect(importedPaths("/* import './a.ts' */ f(")).toEqual([]);
});

test('an import reports its line and bindings', () => {
  const source = "\nimport a, { type B, c as d } from './a';\nexport type { E } from './e';\nimport * as f from './f';";
  const found = findImports(source).map(({ line, kind, bindings }) => [
    `${line} ${kind}`,
    ...bindings.map(({ imported, local, isType }) => `${isType ? 'type ' : ''}${imported}=${local}`),
  ]);
  expect(found).toEqual([
    ['2 import', 'default=a', 'type B=B', 'c=d'],
    ['3 export', 'type E=E'],
    ['4 import', '*=f'],
  ]);
});

test('imports are replaced in place', () => {
  const source = "a(); import b from './b'; await import('./c');";
  const replaced = replaceImports(source, (_, found) => source.slice(found.specifierStart, found.specifierEnd));
  expect(replaced).toBe('a(); ./b; await ./c;');
});

test('exports are unknown if the file does not parse', () => {
  expect(exportedNames('f(); export const a = 1, b = 2;')).toEqual(['a', 'b']);
  expect(exportedNames('export function a() {')).toBeUndefined();
});

test.each(ALL_STEPS)('the tests of $folder include every file that esbuild would bundle', async (step) => {
  const { metafile } = await build({
    entryPoints: [`test/${step.folder}.test.ts`, ...SETUP_FILES],
    absWorkingDir: ROOT,
    outdir: 'unused',
    bundle: true,
    write: false,
    metafile: true,
    format: 'esm',
    platform: 'node',
    packages: 'external',
    external: ['../steps/*', '../../steps/*'],
    logLevel: 'silent',
  });
  const sources = testSources(readerOf(ROOT), step);
  expect(Object.keys(metafile.inputs).filter((name) => !sources.has(name))).toEqual([]);
});

describe("a step's fingerprint", () => {
  const STEP_FILE = `steps/${fileOf(ALL_STEPS[0]!)}`;

  function fingerprintOf(files: Record<string, string>): string {
    const root = temporaryFolder();
    for (const [name, text] of Object.entries(files)) replaceFile(join(root, name), text);
    return lookAt(root, 'steps')[0]!.fingerprint;
  }

  test.each([...STATEMENTS, 'await import(`./${name}.ts`);', "import.meta.glob('./*.ts');"])(
    'covers the helper in %j',
    (statement) => {
      const withHelper = (text: string) =>
        fingerprintOf({ [STEP_FILE]: statement, 'steps/01-peer-selection/helper.ts': text });
      expect(withHelper('one')).not.toBe(withHelper('two'));
    },
  );

  test('covers what the tests import from any folder, and nothing else', () => {
    const files = {
      'test/01-peer-selection.test.ts': "import '../src/a/first.ts';",
      'src/a/first.ts': "export * from '../b/second.ts';",
      'src/b/second.ts': '',
    };
    expect(fingerprintOf({ ...files, 'src/b/second.ts': 'changed' })).not.toBe(fingerprintOf(files));
    expect(fingerprintOf({ ...files, 'src/sim/unused.ts': 'changed' })).toBe(fingerprintOf(files));
  });
});
