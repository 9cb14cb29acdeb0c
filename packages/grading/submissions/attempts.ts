/** Combines a learner's repeated or partial uploads. For each file, the latest version with work in it counts. */
import { isUnwritten } from '../../../src/course/content/gap-state.ts';
import { ALL_STEPS } from '../../../src/course/content/course-steps.ts';
import { fileOf } from '../../../src/course/content/step.ts';
import { printableName } from '../../../src/platform/text/printable.ts';
import { withoutExtension } from '../archives/limits.ts';
import { NoStepsError } from './ungraded-files.ts';
import { NO_STEPS } from './part.ts';
import type { Person } from './person.ts';
import type { OtherFile, Steps } from './read-steps.ts';

const MAX_ALTERNATIVES = 4;
const BACKUP = /(\b|_)(backup|bak|old|alt|before)(\b|_)/i;

/**
 * A key that sorts attempts from oldest to newest: backups first, then by download number, time and name. A manual copy
 * may be either the working version or a backup, so only its time can decide.
 */
export function attemptSortKey(name: string, time: string | undefined): string {
  const stem = withoutExtension(name);
  const before = /-before-(\d+)$/.exec(stem)?.[1];
  const isCopy = /\b(copy|kopie|copie|copia)\b/i.test(stem);
  const download = isCopy ? undefined : /\((\d+)\)$/.exec(stem)?.[1];
  return [
    BACKUP.test(stem) ? 0 : 1,
    String(before === undefined ? 5000 + Number(download ?? 0) : Number(before)).padStart(6, '0'),
    time ?? '',
    isCopy ? 1 : 0,
    /final|latest|fixed/i.test(stem) ? 1 : 0,
    stem.replaceAll(/\d+/g, (digits) => digits.padStart(12, '0')),
    name,
  ].join(' ');
}

interface Attempt {
  readonly name: string;
  readonly read: () => Steps;
  /** It was uploaded together with the others, so it need not contain any steps itself. */
  readonly isPiece?: true;
}

type ReadAttempt = Steps & { readonly name: string };
type FailedAttempt = Attempt & { readonly error: Error };

/** Reads one submission that consists of several uploads, such as an archive and a separate file. */
export function readTogether(pieces: readonly Person[]): Steps {
  const named = pieces.map((piece) => ({ ...piece, name: piece.inside.filter((part) => part !== '').join('/') }));
  return readAttempts(oldestFirst(named).map(({ name, read }) => ({ name, read, isPiece: true })));
}

/** Sorts by the times that the uploads record, or by names and file times if one of them records none. */
export function oldestFirst<T extends Person & { readonly name: string }>(uploads: readonly T[]): T[] {
  const isRecorded = uploads.every(({ learner }) => learner !== undefined);
  const keyOf = ({ name, time, learner }: T): string =>
    `${isRecorded ? learner!.time : ''} ${attemptSortKey(name, time)}`;
  return uploads.toSorted((a, b) => (keyOf(a) < keyOf(b) ? -1 : 1));
}

/** @param attempts ordered from oldest to newest */
export function readAttempts(attempts: readonly Attempt[]): Steps {
  const all = attempts.map(tryReading);
  const combined = combine(all);
  const copyOf = (each: ReadAttempt | FailedAttempt): string | undefined => ('files' in each ? each.copy : undefined);
  const copies = new Set(all.flatMap((each) => copyOf(each) ?? []));
  const byCopy = [...(copies.size > 1 ? copies : [])].map((copy) => {
    const reordered = all.toSorted((a, b) => Number(copyOf(a) === copy) - Number(copyOf(b) === copy));
    return combine(reordered, copy);
  });
  const nested = all.flatMap((each, i) =>
    'files' in each
      ? (each.alternatives ?? []).map((other) => combine(all.with(i, { ...other, name: each.name })))
      : [],
  );
  return { ...combined, alternatives: [...byCopy, ...nested].slice(0, MAX_ALTERNATIVES) };
}

/** The attempts of the `favorite` copy count even where it caught up. */
function combine(all: readonly (ReadAttempt | FailedAttempt)[], favorite?: string): Steps {
  const read = all.filter((each) => 'files' in each);
  const failed = all.filter((each) => 'error' in each);
  const unreadable = failed.filter(({ error }) => !(error instanceof NoStepsError));
  const others = [...new Map(all.flatMap(otherFilesOf).map((other) => [other.path, other])).values()];
  if (read.length === 0)
    throw unreadable.at(-1)?.error ?? new NoStepsError(failed.at(-1)?.error.message ?? NO_STEPS, others);

  const sources = new Map<string, ReadAttempt>();
  for (const each of read) {
    for (const file of each.files.keys()) {
      const earlier = sources.get(file);
      if (earlier === undefined || supersedes(each, earlier, file, favorite)) sources.set(file, each);
    }
  }
  const files = new Map([...sources].map(([file, source]) => [file, source.files.get(file)!]));
  const mayBeLost = unreadable.flatMap(({ name }) =>
    ALL_STEPS.map((step) => [fileOf(step), `may be in ${printableName(name)}`] as const),
  );
  const unread = [...mayBeLost, ...read.flatMap((each) => [...each.unread])].filter(([file]) => !files.has(file));
  const used = new Set(sources.values());
  const notes = [
    ...describeUsedAttempts(read, used, files),
    ...failed.filter((each) => unreadable.includes(each) || !each.isPiece).map(whyNotRead),
    ...[...used].flatMap((each) => each.notes ?? []),
  ];
  // A record describes only the files it was submitted with.
  const record = new Map(
    read.flatMap((each) => [...(each.record ?? [])].filter(([file]) => sources.get(file) === each)),
  );
  const isKnown = [...used].some((each) => each.solutions !== undefined);
  const solutions = isKnown
    ? [...files.keys()].filter((file) => sources.get(file)!.solutions?.includes(file))
    : undefined;
  const { activity } = read.findLast((each) => each.activity !== undefined) ?? {};
  const { release } = read.findLast((each) => each.release !== undefined) ?? {};
  const { copy } = read.at(-1)!;
  return {
    files,
    record,
    solutions,
    release,
    copy,
    ...(activity && { activity }),
    unread: new Map(unread),
    others,
    notes: [...new Set(notes)],
  };
}

function tryReading(attempt: Attempt): ReadAttempt | FailedAttempt {
  try {
    return { ...attempt.read(), name: attempt.name };
  } catch (error) {
    return { ...attempt, error: error as Error };
  }
}

function otherFilesOf(attempt: ReadAttempt | FailedAttempt): readonly OtherFile[] {
  if ('files' in attempt) return attempt.others ?? [];
  return attempt.error instanceof NoStepsError ? attempt.error.others : [];
}

function whyNotRead({ name, error }: FailedAttempt): string {
  return `${name} was not read: ${error.message}`;
}

/** Every zip has every step, but the learner may have done this one on another computer, and skipped it on this one. */
function supersedes(later: Steps, earlier: Steps, file: string, favorite: string | undefined): boolean {
  const isCaughtUp = ({ record }: Steps): boolean => record?.get(file)?.caughtUp === true;
  const isSkipped = ![earlier.copy, favorite].includes(later.copy) && isCaughtUp(later) && !isCaughtUp(earlier);
  return !hasWork(earlier, file) || (hasWork(later, file) && !isSkipped);
}

function hasWork({ files, record }: Steps, file: string): boolean {
  const text = record?.get(file)?.caughtUp ? record.get(file)!.attempt : files.get(file);
  return text !== undefined && !isUnwritten(text, text);
}

/** Exact duplicates of the graded attempt are not mentioned. */
function describeUsedAttempts(
  read: readonly ReadAttempt[],
  used: ReadonlySet<ReadAttempt>,
  files: Steps['files'],
): string[] {
  const isCopy = (each: ReadAttempt): boolean =>
    each.files.size === files.size && [...each.files].every(([file, text]) => files.get(file) === text);
  const earlier = read.slice(0, -1).filter((each) => used.has(each) || !isCopy(each));
  if (earlier.length === 0) return [];
  if (used.size === read.length && read.reduce((sum, each) => sum + each.files.size, 0) === files.size)
    return [`combined from ${read.map(({ name }) => name).join(', ')}`];
  const times = earlier.length === 1 ? 'twice' : `${earlier.length + 1} times`;
  const names = earlier.map(({ name }) => name).join(', ');
  const rest = earlier.some((each) => used.has(each))
    ? `plus ${names} for files with no newer version`
    : `${names} ${earlier.length === 1 ? 'does' : 'do'} not`;
  return [`submitted ${times}: ${read.at(-1)!.name} counts, ${rest}`];
}
