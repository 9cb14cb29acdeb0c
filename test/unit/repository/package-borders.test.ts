import { join } from 'node:path';
import { expect, test } from 'vitest';
import { replaceFile } from '../../../src/platform/fs/replace-file.ts';
import { temporaryFolder } from '../support/code-folder.ts';
import { modulesIn } from './modules.ts';
import { checkPackages } from './package-borders.ts';

const TWO_PACKAGES = {
  'packages/list.json': JSON.stringify({ low: { needs: [] }, high: { needs: ['low'] } }),
  'packages/low/README.md': '',
  'packages/low/index.ts': "export default { load: () => import('./inner/a.ts') };",
  'packages/low/entry.ts': "export { a } from './inner/a.ts';",
  'packages/low/inner/a.ts': 'export const a = 1;',
  'packages/high/README.md': '',
  'packages/high/index.ts': '',
  'packages/high/inner/b.ts': "import { a } from '../../low/entry.ts';",
  'packages/high/test/b.test.ts': "import { a } from '../../low/inner/a.ts';",
};

function problemsWith(files: Record<string, string>) {
  const root = temporaryFolder();
  for (const [name, text] of Object.entries({ ...TWO_PACKAGES, ...files })) replaceFile(join(root, name), text);
  return checkPackages(root, modulesIn(root, ['src', 'test', 'packages'])).map(({ problem }) => problem);
}

test('a package may use the entry files of those that it needs, and its tests any of their files', () => {
  expect(problemsWith({})).toEqual([]);
});

test.each([
  ['src/cli/cli.ts', "await import('../../packages/low/entry.ts');", 'must work without its packages'],
  ['test/a.test.ts', "import '../packages/low/inner/a.ts';", 'must work without its packages'],
  ['packages/high/inner/c.ts', "import type { A } from '../../low/inner/a.ts';", 'private to low'],
  ['packages/high/inner/c.ts', "import '../test/b.test.ts';", 'withholds the tests'],
  ['packages/low/test/c.ts', "import '../../high/inner/b.ts';", 'low does not need high'],
  ['packages/low/all.ts', "export * from './inner/a.ts';", 'passes on a whole file'],
  ['packages/low/entry.ts', "export { a, b } from './inner/a.ts';", 'exports b, which no other package imports'],
  ['packages/low/index.ts', "import { a } from './inner/a.ts';", 'import this on demand'],
  ['packages/other/index.ts', '', 'does not list'],
  ['packages/list.json', '{ "high": { "needs": ["low"] }, "low": {} }', 'must be listed above it'],
])('%s may not have: %s', (name, text, problem) => {
  expect(problemsWith({ [name]: text })).toEqual([expect.stringContaining(problem)]);
});

test('a package has few entry files', () => {
  const entries = Object.fromEntries(['a', 'b', 'c', 'd', 'e'].map((name) => [`packages/low/${name}.ts`, '']));
  expect(problemsWith(entries)).toEqual(['has 6 entry files; the limit is 5']);
});
