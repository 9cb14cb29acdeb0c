import { strFromU8, strToU8 } from 'fflate';
import { decode } from '../../../src/platform/text/encoding.ts';
import { importCandidates, normalize } from '../../../src/course/source/import-candidates.ts';
import { isOwnTest } from '../../../src/course/source/test-names.ts';
import { STEPS } from '../../../src/course/content/course-steps.ts';
import { fileOf, type Step } from '../../../src/course/content/step.ts';
import { Refusal } from '../../../src/platform/refusal.ts';
import { importedPaths, replaceImports } from '../../../src/course/source/imports.ts';
import type { WorkshopSource } from './workshop-source.ts';

/** File contents by slash-separated path in the new repository. */
export type Contents = ReadonlyMap<string, Uint8Array>;

/** The grader allows it for log lines, so a step that imports it can be done. */
export const ALLOWED_PACKAGE = 'chalk';
/** With this argument, fflate converts each byte to one character and back, whatever the encoding. */
const BYTE_FOR_BYTE = true;

class ImportError extends Refusal {}

/**
 * The learner's code for the steps in `own`, and the reference for the rest. Files are copied byte for byte, except
 * that imports get their file extension, which is optional in watch mode but required by Node.
 */
export function stepFiles(source: WorkshopSource, own: ReadonlySet<number>, steps: readonly Step[] = STEPS): Contents {
  const files = new Map<string, Uint8Array>(
    steps.flatMap(({ number, folder }) => {
      const from = `${own.has(number) ? 'steps' : 'solutions'}/${folder}`;
      // A learner may have split a step into several files.
      const names = source.list(from).filter((name) => /^[^.].*(?<!\.d)\.ts$/.test(name) && !isOwnTest(name));
      return names.map((name) => [`steps/${folder}/${name}`, source.read(`${from}/${name}`)!] as const);
    }),
  );
  const used = new Set(steps.filter(({ number }) => own.has(number)).map((step) => `steps/${fileOf(step)}`));
  for (const name of used) {
    const bytes = files.get(name) ?? source.read(name)!;
    refusePackages(source, name, decode(bytes));
    const resolve = (path: string): string => normalize(`${name}/../${path}`);
    const text = replaceImports(
      strFromU8(bytes, BYTE_FOR_BYTE),
      (statement, { specifier = '', start, specifierStart, specifierEnd }) => {
        const endings = specifier.startsWith('.') ? importCandidates(strFromU8(strToU8(specifier, BYTE_FOR_BYTE))) : [];
        const found = endings.find((each) => source.read(resolve(each)) !== undefined);
        if (found === undefined) return statement;
        if (resolve(found).startsWith('steps/')) used.add(resolve(found));
        return (
          statement.slice(0, specifierStart - start) +
          strFromU8(strToU8(found), BYTE_FOR_BYTE) +
          statement.slice(specifierEnd - start)
        );
      },
    );
    files.set(name, strToU8(text, BYTE_FOR_BYTE));
  }
  // An unused draft that does not compile would break the library's build.
  const isWanted = (text: string): boolean => source.compiler.toJavaScript(text) !== undefined && !isTestHelper(text);
  return new Map([...files].filter(([name, bytes]) => used.has(name) || isWanted(decode(bytes))));
}

/** The library has neither Vitest nor the simulator. */
function isTestHelper(text: string): boolean {
  return importedPaths(text).some((path) => path === 'vitest' || path.includes('/test/support/'));
}

function refusePackages(source: WorkshopSource, name: string, text: string): void {
  const isPackage = (path: string): boolean =>
    !path.startsWith('.') && source.compiler.builtInExports?.(path) === undefined;
  const missing = importsAtRunTime(source, text).find((path) => isPackage(path) && path !== ALLOWED_PACKAGE);
  if (missing === undefined) return;
  throw new ImportError(`${name} imports ${missing}, but the library has no dependencies: remove that import`);
}

export function usesAllowedPackage(source: WorkshopSource, files: Contents): boolean {
  const texts = [...files.values()].map((bytes) => decode(bytes));
  return texts.some(
    (text) => text.includes(ALLOWED_PACKAGE) && importsAtRunTime(source, text).includes(ALLOWED_PACKAGE),
  );
}

function importsAtRunTime({ compiler }: WorkshopSource, text: string): string[] {
  // Compiling drops the imports that are used only as types.
  return importedPaths(compiler.toJavaScript(text) ?? '');
}
