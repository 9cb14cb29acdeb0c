import { decodeByLine } from '../../../src/platform/text/encoding.ts';
import { IntakeError, KILOBYTE, MOST_ENTRIES } from '../../../src/platform/archives/limits.ts';
import { anyStepFile, MOST_FILE, NEVER_ENTERED } from '../../../src/course/source/archived-steps.ts';

export const MOST_FILES = 100;
/** All step files of a person. The solutions come to some 50 kB. */
export const MOST_OF_A_PERSON = KILOBYTE * KILOBYTE;
/** An archive, and what it holds once unpacked. A repository with its packages installed fits. */
export const MOST_ARCHIVE = 200 * KILOBYTE * KILOBYTE;
const MOST_UNPACKED = 600 * KILOBYTE * KILOBYTE;
/** A class of a thousand, each a checkout, has some 40,000. */
export const MOST_ON_DISK = 10 * MOST_ENTRIES;
/** What is handed over at once may hold the steps of a class, but not a crowd that somebody made up. */
const MOST_PEOPLE = 500;
/** What all archives in one that is handed over may unpack to together: some of a class come with their packages. */
const MOST_UNPACKED_TOGETHER = 10 * MOST_UNPACKED;
/** How many people may be in all of them together. */
const MOST_PEOPLE_TOGETHER = 2 * MOST_PEOPLE;

/** Who lies on disk, or in the export of a learning system, was not made up by one of them. */
export const MOST_IN_A_CLASS = 20 * MOST_PEOPLE;
/** However many there are, each may bring this. */
const LEAST_UNPACKED = 50 * KILOBYTE * KILOBYTE;
const LEAST_PEOPLE = 20;

/** `02-push/push.ts`, from `some-repo/steps/02-push/push.ts`; undefined for whatever is no file of a step. */
export function stepFileOf(path: string): { readonly root: string; readonly name: string } | undefined {
  const place = anyStepFile(path);
  return place?.root.split('/').some((part) => IGNORED.has(part)) === true ? undefined : place;
}

/** Folders of a repository with files that are called like those of the steps. Elsewhere, they may be somebody's. */
const OF_A_REPOSITORY = new Set(['solutions', 'test']);
/** Folders in which nobody writes their steps, though files of such names may lie there. */
export const IGNORED = new Set([...NEVER_ENTERED, ...OF_A_REPOSITORY]);

/** What the workshop and its tools put at the top of a checkout, beside `steps` and `solutions`. */
export const OF_THE_WORKSHOP = /^(\..*|bench|edition|packages|src|test|slides|web|take-home|dist|coverage|rumor\.js|vitest\.config\.ts|.*\.zip)$/;

const ARCHIVE = /\.(zip|tar|tar\.gz|tgz)$/i;

export function isArchive(name: string): boolean {
  return ARCHIVE.test(name);
}

/** `ann`, of `ann.tar.gz`, `ann.zip.zip` and `ann.zip.txt`. */
export function withoutExtension(name: string): string {
  return name.replace(/(\.(zip|tar|tar\.gz|tgz|rar|7z))+(\.(txt|pdf|part|crdownload|download))?$/i, '');
}

/** Of all step files that were found those of one folder, `steps` before any other. */
export function ofOneRoot<T extends { readonly root: string }>(found: readonly T[]): T[] {
  const roots = [...new Set(found.map(({ root }) => root))].sort((a, b) => rank(a) - rank(b) || a.length - b.length || (a < b ? -1 : 1));
  return found.filter(({ root }) => root === roots[0]);
}

function rank(root: string): number {
  return root === 'steps' || root.endsWith('/steps') ? 0 : 1;
}

/** The text of a file that was handed in. */
export function textOf(name: string, bytes: Uint8Array): string {
  if (bytes.length > MOST_FILE) throw new IntakeError(`${name} is too large; the limit for a step file is ${MOST_FILE / KILOBYTE} kB`);
  return decodeByLine(bytes);
}

/** What an archive may cost. Those that lie in one other share what that one may: so none takes from another. */
export interface Share {
  readonly unpacked: number;
  readonly people: number;
}

export const WHOLE_SHARE: Share = { unpacked: MOST_UNPACKED, people: MOST_PEOPLE };

export function shareOf(archives: number): Share {
  const share = (together: number, most: number, least: number): number => Math.min(most, Math.max(least, Math.floor(together / archives)));
  return { unpacked: share(MOST_UNPACKED_TOGETHER, MOST_UNPACKED, LEAST_UNPACKED), people: share(MOST_PEOPLE_TOGETHER, MOST_PEOPLE, LEAST_PEOPLE) };
}
