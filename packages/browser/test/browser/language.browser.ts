import { isStepCode } from '../../../../src/course/language/problem.ts';
// oxlint-disable-next-line no-restricted-imports -- The browser edition has its own version of this package.
import ts from '../../node_modules/typescript/lib/typescript.js';
import { COMPILER_OPTIONS, problemsIn } from '../../worker/problems.ts';
import { testLanguageRules } from '../../../../test/unit/support/language-examples.ts';

testLanguageRules((root, files) => {
  const names = [...files.keys()].filter((name) => name.endsWith('.ts'));
  const options = { ...COMPILER_OPTIONS, lib: ['lib.es2025.d.ts'] };
  const host = { ...ts.createCompilerHost(options), getCurrentDirectory: () => root };
  const program = ts.createProgram(
    names.map((name) => `${root}/${name}`),
    options,
    host,
  );
  return names.filter(isStepCode).flatMap((name) => problemsIn(program, name));
});
