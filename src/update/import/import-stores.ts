/** Carries everything that an older copy stores in `.workshop` over to this one, for `update --from`. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as v from 'valibot';
import { isFile } from '../../course/source/imported-files.ts';
import { JOURNAL } from '../../platform/fs/change-together.ts';
import { copyFolder, filesBelow } from '../../platform/fs/copy-folder.ts';
import { readIfThere } from '../../platform/fs/files.ts';
import { JUNK_FILES } from '../../platform/fs/junk.ts';
import { replaceFile } from '../../platform/fs/replace-file.ts';
import { ABOUT, readAbout } from '../../learner/progress/backup-folders.js';
import { BACKUPS, backupsIn } from '../../learner/progress/backups.ts';
import { STATE_FILE } from '../../learner/progress/store.ts';
import { readJson } from '../../platform/schema.ts';

const STORES = '.workshop';
/** Anything that is not listed here is carried over, so a new store needs no entry. */
const NOT_COPIED = [
  // Caches, scratch folders, and files by which running processes talk to each other.
  /^(grade|so-far|room|cluster|small-worlds|solutions|(correct|packages|trial|types)-\w+)$/,
  /^(status\.json|help\.json|room-\w+\.json|installing|upgrade-failed)$/,
  // These describe that copy's release.
  /^(course-tests|test-checksums\.json)$/,
  // These have their own rules.
  /^(backups|room\.json)$/,
];
/** Progress by step or by incident, of which both copies may have some. */
const MERGED = [STATE_FILE, `${STORES}/incidents.json`];
const IMPORTED_PREFIX = 'imported_';

/** Where both copies have a file, this one's stays. With `takesProgress`, the older copy's progress wins. */
export function importStores(root: string, from: string, takesProgress: boolean): void {
  if (!existsSync(join(from, STORES))) return;
  const files = readdirSync(join(from, STORES), { withFileTypes: true })
    .filter(({ name }) => ![...NOT_COPIED, JUNK_FILES].some((pattern) => pattern.test(name)))
    .flatMap((entry) => {
      const path = `${STORES}/${entry.name}`;
      return entry.isDirectory() ? filesBelow(join(from, path)).map((name) => `${path}/${name}`) : [path];
    });
  for (const file of files.filter((each) => each !== JOURNAL && isFile(join(from, each)))) {
    const [source, target] = [join(from, file), join(root, file)];
    if (!existsSync(target)) replaceFile(target, readFileSync(source));
    else if (MERGED.includes(file))
      replaceFile(target, takesProgress ? mergeJson(source, target) : mergeJson(target, source));
  }
}

/** The first file wins where both have a value, and is returned unchanged if they cannot be merged. */
function mergeJson(first: string, second: string): string | Buffer {
  const [winner, other] = [first, second].map((file) => readJson(v.unknown(), readIfThere(file)));
  const canMerge = isObject(winner) && isObject(other) && winner['version'] === other['version'];
  if (!canMerge) return readFileSync(first);
  // An entry for one step or incident is taken whole.
  const merge = (key: string, value: unknown): unknown =>
    isObject(value) && isObject(other[key]) ? { ...other[key], ...value } : value;
  const merged = Object.fromEntries(Object.entries(winner).map(([key, value]) => [key, merge(key, value)]));
  return `${JSON.stringify({ ...other, ...merged }, null, 2)}\n`;
}

function isObject(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** If this copy has backups of its own, the imported ones get names that sort before them. */
export function importBackups(root: string, from: string, hasOwn: boolean): void {
  const prefix = hasOwn ? IMPORTED_PREFIX : '';
  for (const { name, undid, why } of backupsIn(from)) {
    if ([name, IMPORTED_PREFIX + name].some((each) => existsSync(join(root, BACKUPS, each, ABOUT)))) continue;
    const target = join(root, BACKUPS, prefix + name);
    copyFolder(join(from, BACKUPS, name), target);
    if (!hasOwn) continue;
    const references = { undid: undid && prefix + undid, why: why.replace(/^undo to /, `$&${prefix}`) };
    replaceFile(join(target, ABOUT), `${JSON.stringify({ ...readAbout(from, name), ...references }, null, 2)}\n`);
  }
}
