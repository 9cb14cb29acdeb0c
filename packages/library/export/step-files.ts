import { readFileSync } from 'node:fs';
import { isBuiltin } from 'node:module';
import { join, posix } from 'node:path';
import { decode } from '../../../src/platform/text/encoding.ts';
import { importCandidates } from '../../../src/course/source/import-candidates.ts';
import { isFile } from '../../../src/course/source/imported-files.ts';
import { isOwnTest } from '../../../src/course/source/test-names.ts';
import { filesIn } from '../../../src/course/content/material.ts';
import { STEPS } from '../../../src/course/content/course-steps.ts';
import { fileOf, type Step } from '../../../src/course/content/step.ts';
import { tryTransform } from '../../../src/course/source/esbuild.ts';
import { Refusal } from '../../../src/platform/refusal.ts';
import { importedPaths, replaceImports } from '../../../src/course/source/imports.ts';

/** File contents by slash-separated path in the new repository. */
export type Contents = ReadonlyMap<string, string | Uint8Array>;

/** The grader allows it for log lines, so a step that imports it can be done. */
const ALLOWED_PACKAGE = 'chalk';

class ImportError extends Refusal {}

/**
 * The learner's code for the steps in `own`, and the reference for the rest. Files are copied byte for byte, except
 * that imports get their file extension, which is optional in watch mode but required by Node.
 */
export function stepFiles(root: string, own: ReadonlySet<number>, steps: readonly Step[] = STEPS): Contents {
  const files = new Map<string, Buffer>(
    steps.flatMap(({ number, folder }) => {
      const from = `${own.has(number) ? 'steps' : 'solutions'}/${folder}`;
      // A learner may have split a step into several files.
      const names = filesIn(root, from).filter((name) => /^[^.].*(?<!\.d)\.ts$/.test(name) && !isOwnTest(name));
      return names.map((name) => [`steps/${folder}/${name}`, readFileSync(join(root, from, name))] as const);
    }),
  );
  const used = new Set(steps.filter(({ number }) => own.has(number)).map((step) => `steps/${fileOf(step)}`));
  for (const name of used) {
    const bytes = files.get(name) ?? readFileSync(join(root, name));
    refusePackages(name, decode(bytes));
    const text = replaceImports(
      bytes.toString('latin1'),
      (statement, { specifier = '', start, specifierStart, specifierEnd }) => {
        const endings = specifier.startsWith('.') ? importCandidates(Buffer.from(specifier, 'latin1').toString()) : [];
        const found = endings.find((each) => isFile(join(root, name, '..', each)));
        if (found === undefined) return statement;
        const target = posix.join(name, '..', found);
        if (target.startsWith('steps/')) used.add(target);
        return (
          statement.slice(0, specifierStart - start) +
          Buffer.from(found).toString('latin1') +
          statement.slice(specifierEnd - start)
        );
      },
    );
    files.set(name, Buffer.from(text, 'latin1'));
  }
  // An unused draft that does not compile would break the library's build.
  const isWanted = (source: string): boolean => compiles(source) && !isTestHelper(source);
  return new Map([...files].filter(([name, bytes]) => used.has(name) || isWanted(decode(bytes))));
}

/** The library has neither Vitest nor the simulator. */
function isTestHelper(source: string): boolean {
  return importedPaths(source).some((path) => path === 'vitest' || path.includes('/test/support/'));
}

function compiles(source: string): boolean {
  return tryTransform(source).code !== undefined;
}

function refusePackages(name: string, source: string): void {
  const missing = importsAtRunTime(source).find((path) => isPackage(path) && path !== ALLOWED_PACKAGE);
  if (missing === undefined) return;
  throw new ImportError(`${name} imports ${missing}, but the library has no dependencies: remove that import`);
}

/** The packages that these files need. */
export function packagesFor(files: Contents): string[] {
  const sources = [...files.values()].map((bytes) => (typeof bytes === 'string' ? bytes : decode(bytes)));
  const isUsed = sources.some(
    (text) => text.includes(ALLOWED_PACKAGE) && importsAtRunTime(text).includes(ALLOWED_PACKAGE),
  );
  return isUsed ? [ALLOWED_PACKAGE] : [];
}

function isPackage(path: string): boolean {
  return !path.startsWith('.') && !isBuiltin(path);
}

function importsAtRunTime(source: string): string[] {
  // Compiling drops the imports that are used only as types.
  return importedPaths(tryTransform(source).code ?? '');
}
