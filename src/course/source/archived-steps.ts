/** Finds the step files among an archive's entries, for `update --from` and the grader. */
import type { Entry } from '../../platform/archives/entry.ts';
import { KILOBYTE } from '../../platform/archives/limits.ts';
import { ALL_STEPS } from '../content/course-steps.ts';
import { isOwnTest } from './test-names.ts';

export const MOST_FILE = 256 * KILOBYTE;
export const WEB_PAGE = /\.html?$/i;
export const IS_WEB_PAGE =
  'it is a web page. If it came from Save for home, open it in a browser, click Download, and use that zip';

const FOLDERS = new Set(ALL_STEPS.map(({ folder }) => folder));

/** An entry, and its path taken apart. */
export interface Item {
  readonly parts: readonly string[];
  readonly entry: Entry;
}

/** Splits the path of a step's file into the folder above the steps and the rest. */
export function anyStepFile(path: string): { readonly root: string; readonly name: string } | undefined {
  const parts = path.split('/').filter((part) => part !== '' && part !== '.');
  const at = parts.findIndex((part) => FOLDERS.has(part));
  if (at === -1 || !parts.at(-1)!.endsWith('.ts') || parts.at(-1)!.endsWith('.d.ts') || isOwnTest(parts.at(-1)!))
    return undefined;
  return { root: parts.slice(0, at).join('/'), name: parts.slice(at).join('/') };
}

/** Large folders that hold nobody's work. */
export const NEVER_ENTERED = new Set(['node_modules', '.git', '.workshop', '__MACOSX']);

export function itemOf(entry: Entry): Item {
  return { entry, parts: entry.name.split(/[\\/]/).filter((part) => part !== '' && part !== '.') };
}

/** The folder that contains the step's folder, such as `steps` or `solutions`. */
export function rootOf(parts: readonly string[]): readonly string[] | undefined {
  const root = anyStepFile(parts.join('/'))
    ?.root.split('/')
    .filter((part) => part !== '');
  return root?.some((part) => NEVER_ENTERED.has(part)) === true ? undefined : root;
}
