/** Carries everything that an older copy stores in `.workshop` over to this one, for `update --from`. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ACTIVITY_IN_ZIP } from '../../course/content/submission-record.ts';
import { isFile } from '../../course/source/imported-files.ts';
import { JOURNAL } from '../../platform/fs/change-together.ts';
import { copyFolder, filesBelow } from '../../platform/fs/copy-folder.ts';
import { readIfThere } from '../../platform/fs/files.ts';
import { JUNK_FILES } from '../../platform/fs/junk.ts';
import { replaceFile } from '../../platform/fs/replace-file.ts';
import { ABOUT, readAbout } from '../../learner/progress/backup-folders.js';
import { BACKUPS, backupsIn } from '../../learner/progress/backups.ts';
import { describeUnimported, readSentActivity } from '../../learner/model/record/activity-file.ts';
import type { ReadProblem } from '../../learner/model/record/activity-store.ts';
import { mergeActivity } from '../../learner/model/record/activity.ts';
import { activityIn, describeSaveProblem } from '../../learner/progress/folder-activity.ts';
import { readOnly, recordStorage } from '../../learner/progress/record-file.ts';
import { State } from '../../learner/progress/state-format.ts';
import { moveTo, STATE_FILE } from '../../learner/progress/store.ts';
import { readJson } from '../../platform/schema.ts';

const STORES = '.workshop';
/** Anything that is not listed here is carried over, so a new store needs no entry. */
const NOT_COPIED = [
  // Caches, scratch folders, and files by which running processes talk to each other.
  /^(grade|so-far|room|cluster|small-worlds|solutions|(correct|packages|trial|types)-\w+)$/,
  /^(status\.json|help\.json|room-\w+\.json|installing|upgrade-failed)$/,
  // These describe that copy's release.
  /^(course-tests|test-checksums\.json|set-aside\.json|packed-steps\.json)$/,
  // These have their own rules.
  /^(backups|room\.json|record\.json(\.last-good)?|incidents\.json)$/,
];
const IMPORTED_PREFIX = 'imported_';

/** Where both copies have a file, this one's stays. */
export function importStores(root: string, from: string): void {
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
  }
}

/** Returns notes on what could not be merged. With `takesPlace`, the learner continues at the other copy's step. */
export function importActivity(root: string, from: string, takesPlace: boolean): string[] {
  const sent = readSentActivity(readIfThere(join(from, ACTIVITY_IN_ZIP)));
  const notes = [sent.note];
  const theirs = readOnly(recordStorage(from), (problem) => notes.push(describeImportProblem(problem)));
  const store = activityIn(root);
  store.add(mergeActivity(activityIn(from, theirs).read(), sent.activity));
  const other = readJson(State, readIfThere(join(from, STATE_FILE)));
  if (takesPlace && other !== undefined) moveTo(join(root, STATE_FILE), other.current);
  return [...notes, describeSaveProblem(store)].filter((note) => note !== undefined);
}

function describeImportProblem(problem: ReadProblem): string {
  if (problem.kind === 'newer') return describeUnimported('newer');
  const source = problem.isRestored ? 'its last good copy was imported' : 'it has no good copy';
  return `The other copy's record is ${problem.kind}, and ${source}. Some decisions and results may be missing.`;
}

/** If this copy has backups of its own, the imported ones get names that sort before them. */
export function importBackups(root: string, from: string, hasOwn: boolean): void {
  // A backup that has been to another copy and back is still the same one.
  const originalOf = (name: string): string => name.replace(new RegExp(`^(${IMPORTED_PREFIX})+`), '');
  const known = new Map(backupsIn(root).map(({ name }) => [originalOf(name), name]));
  const nameHere = (name: string): string =>
    known.get(originalOf(name)) ?? (hasOwn ? IMPORTED_PREFIX + originalOf(name) : name);
  for (const { name, undid, why } of backupsIn(from)) {
    if (known.has(originalOf(name))) continue;
    const target = join(root, BACKUPS, nameHere(name));
    copyFolder(join(from, BACKUPS, name), target);
    if (!hasOwn) continue;
    const references = { undid: undid && nameHere(undid), why: why.replace(/(?<=^undo to ).+/, nameHere) };
    replaceFile(join(target, ABOUT), `${JSON.stringify({ ...readAbout(from, name), ...references }, null, 2)}\n`);
  }
}
