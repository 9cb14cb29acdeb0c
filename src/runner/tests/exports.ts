import { existsSync, readFileSync } from 'node:fs';
import { exportedNames, findImports } from '../../course/source/imports.ts';

/** The first thing that a test imports from the step's file and that `source` does not export. */
export function missingExport(test: string, file: string, source: string): string | undefined {
  const given = exportedNames(source);
  const bindings = findImports(test).flatMap((found) => (found.specifier === `../steps/${file}` ? found.bindings : []));
  return given && bindings.find(({ imported, isType }) => !isType && imported !== '*' && !given.includes(imported))?.imported;
}

/** The same for files; a file that is not there misses nothing by itself. */
export function missingExportIn(testFile: string, file: string, codeFile: string, standIn?: string): string | undefined {
  const source = standIn ?? (existsSync(codeFile) ? readFileSync(codeFile, 'utf8') : undefined);
  return source === undefined || !existsSync(testFile) ? undefined : missingExport(readFileSync(testFile, 'utf8'), file, source);
}
