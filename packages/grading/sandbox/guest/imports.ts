/** The files that a stranger's import may mean: a realm looks for them, and so does whoever must know what a step stands on. */
import { importCandidates, normalize } from '../../../../src/course/source/import-candidates.ts';

/** A path that a step may import: code in `steps/`, with or without its ending. */
export const OWN_CODE = /^steps\/(.*\.[tj]s|[^.]+)$/;
export const NOT_HANDED_IN = 'was not submitted';
export const IMPORT_RULE = 'a step may import only .ts and .js files in steps/, and src/gossip/types.ts';

/** From the top of a repository: `steps/02-push/push.ts`, or a path that leads nowhere. */
export function pathOfImport(importer: string, path: string): string {
  return path.startsWith('.') ? normalize(`steps/${importer}/../${path}`) : '';
}

/**
 * Finds the file that an import means, if any. macOS and Windows find one in whatever letters it is named, and so
 * does the loop there: where none is called exactly so, capitals do not count.
 *
 * @param files as they lie in `steps/`
 */
export function finderAmong(files: Iterable<string>): (path: string) => string | undefined {
  const exact = new Map([...files].map((file) => [`steps/${file}`, file]));
  const small = new Map([...exact].map(([path, file]) => [path.toLowerCase(), file]));
  return (path) => {
    const meant = importCandidates(path);
    const found = meant.find((each) => exact.has(each));
    if (found !== undefined) return exact.get(found);
    return small.get(meant.map((each) => each.toLowerCase()).find((each) => small.has(each)) ?? '');
  };
}
