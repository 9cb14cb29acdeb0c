import { isArchive } from '../archives/limits.ts';
import { latestMisnamedFiles, type MisnamedFile } from './misnamed-files.ts';
import { isSeen, NO_SUBMISSION, type Candidate } from './part.ts';
import { rootOf, type Item } from '../../../src/course/source/archived-steps.ts';

/**
 * What somebody seems to have written, though not where it belongs: step files without the folders of their
 * steps, which are read all the same, and archives of other kinds. Were it passed by, one person of two would be lost.
 */
export function misplacedIn(items: readonly Item[], missed: readonly MisnamedFile[], people: readonly Candidate[], isClass: boolean): Candidate[] {
  const known = new Set(people.map(({ parts }) => parts.join('/')));
  const around = new Set(people.flatMap(({ parts }) => parts.map((_, i) => parts.slice(0, i).join('/'))));
  if (people.length === 0 && missed.length > 0) {
    const folders = foldersOfSeveral(missed);
    if (isClass && folders.length === 0 && missed.every(({ parts }) => parts.length > 1)) folders.push('');
    if (folders.length === 0) return [{ parts: [], content: { files: [], near: latestMisnamedFiles([], missed) } }];
    for (const path of folders) around.add(path);
  }
  const found = new Map<string, Candidate>();
  // As far up as nobody else is: all that one person wrote is one row.
  const add = (parts: readonly string[], isLoose: boolean, content: (mine: readonly string[]) => Candidate['content']): void => {
    const above = parts.map((_, i) => parts.slice(0, i + 1)).find((each) => !around.has(each.join('/'))) ?? [];
    const mine = isLoose && above.length === parts.length ? parts.slice(0, -1) : above;
    const path = mine.join('/');
    if (!known.has('') && !known.has(path) && !around.has(path) && !found.has(path)) found.set(path, { parts: mine, content: content(mine) });
  };
  for (const { parts } of missed) add(parts, true, (mine) => ({ files: [], near: latestMisnamedFiles(mine, missed) }));
  for (const { parts, entry } of items) {
    const problem = entry.kind === 'folder' ? undefined : problemOf(parts);
    if (problem !== undefined) add(parts, false, () => ({ problem }));
  }
  return [...found.values()];
}

/** Folders in which several people lie, since two of those in them have the same file. */
function foldersOfSeveral(missed: readonly MisnamedFile[]): string[] {
  const first = missed[0]?.parts ?? [];
  let level = 0;
  while (level < first.length - 1 && missed.every(({ parts }) => parts[level] === first[level])) level++;
  const owners = new Map<string, string>();
  const areSeveral = missed.some(({ parts, file }) => {
    if (parts.length < level + 2 || parts.length > level + 3) return false;
    const other = owners.get(file) ?? parts[level]!;
    owners.set(file, other);
    return other !== parts[level];
  });
  return areSeveral ? ['', ...first.slice(0, level)].map((_, i) => first.slice(0, i).join('/')) : [];
}

function problemOf(parts: readonly string[]): string | undefined {
  if (rootOf(parts)?.at(-1) === 'solutions') return 'its step files are in a folder named solutions, which is reserved for the reference solutions. Rename it to steps';
  const name = parts.at(-1)!;
  return isSeen(parts) && OTHER_ARCHIVE.test(name) && !isArchive(name) ? NO_SUBMISSION : undefined;
}

const OTHER_ARCHIVE = /\.(rar|7z|gz|bz2|xz|zst|tbz2|txz|zipx)$/i;
