// @ts-check
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

export const SHARED_MODULES = fileURLToPath(new URL('shared-modules.js', import.meta.url));
const TEST_FILES = ['test/[0-9][0-9]-*.test.ts', 'test/{checks,setup,support}/**/*.ts'];
const IMPORT_FROM_SRC = /^(?:import|export)(?! type )[^;]*?['"](?:\.\.\/)+(src\/[^'"]+)['"]/gm;

/**
 * The source that replaces `shared-modules.js` in a bundle. The files that it depends on are added to `sources`.
 * @param {string} root
 * @param {Map<string, string>} sources
 */
export function listSharedModules(root, sources) {
  const imported = globSync(TEST_FILES, { cwd: root }).flatMap((name) => {
    const text = readFileSync(join(root, name), 'utf8');
    sources.set(name, text);
    return [...text.matchAll(IMPORT_FROM_SRC)].map(([, path]) => path ?? '');
  });
  const paths = [...new Set(imported)].toSorted();
  return [
    ...paths.map((path, index) => `import * as m${index} from ${JSON.stringify(join(root, path))};`),
    `export const BUNDLED_MODULES = { ${paths.map((path, index) => `${JSON.stringify(path)}: m${index}`).join()} };`,
  ].join('\n');
}
