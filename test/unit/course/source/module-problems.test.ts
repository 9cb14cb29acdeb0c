import { expect, test } from 'vitest';
import { ESBUILD } from '../../../../src/course/source/esbuild.ts';
import { findModuleProblem } from '../../../../src/course/source/module-problems.ts';

const ENTRY = 'steps/02-push/push.ts';
const TYPES = "'../../src/gossip/types.ts'";
const FILES: Record<string, string> = {
  'src/gossip/types.ts': 'export interface Update {}',
  'steps/helper.ts': 'export enum Kind { A }\nexport const one = 1;',
  'steps/old.js': '\nmodule.exports = {};',
};

function placeOfProblem(source: string) {
  const found = findModuleProblem(ENTRY, (name) => (name === ENTRY ? source : FILES[name]), ESBUILD);
  return found && `${found.place.file}:${found.place.line}`;
}

test.each([
  "const { one } = require('../helper.ts');",
  'const load = require;',
  "const text = `${require('node:util').inspect(1)}`;",
  'exports.one = 1;',
  `export { Update } from ${TYPES};`,
  `import { Update } from ${TYPES}; export { Update };`,
  "import { two } from '../helper'; const later = () => two;",
  "import { deepCopy } from 'node:util'; const later = () => deepCopy;",
])('Node cannot load %s', (source) => {
  expect(placeOfProblem(`// It says require.\n${source}`)).toBe(`${ENTRY}:2`);
});

test('a problem in a helper has its own line', () => {
  expect(placeOfProblem("import '../old.js';")).toBe('steps/old.js:2');
});

test.each([
  'function require(isTrue: boolean) {}\nrequire(true);',
  "const settings = { module: 1, exports: 'require()' };\nsettings.module++;",
  `import { Update } from ${TYPES};\nlet latest: Update;`,
  `export type { Update } from ${TYPES};`,
  "import { Kind, one, unused } from '../helper.ts';\nconsole.log(Kind.A, one);",
  "import util, { inspect } from 'node:util';\nconsole.log(util, inspect);",
])('Node can load %j', (source) => {
  expect(placeOfProblem(source)).toBeUndefined();
});
