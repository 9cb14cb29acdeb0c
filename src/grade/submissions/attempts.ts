/** One rule for all that a person hands in more than once, or in pieces: of each file, the last one counts. */
import { ALL_STEPS, fileOf } from '../../course/content/steps.ts';
import { printableName } from '../../terminal/printable.ts';
import { withoutExtension } from '../archives/limits.ts';
import { NoSteps } from './other-files.ts';
import { NO_STEPS } from './part.ts';
import type { Person } from './person.ts';
import type { OtherFile, Steps } from './read-steps.ts';

const BACKUP = /(\b|_)(backup|bak|old|alt|before)(\b|_)/i;

/**
 * Later is later in the alphabet: a backup first, then by the number that a download has, the time, and the name.
 * A copy that somebody made by hand may be what they went on with, or what they kept: only the time can tell.
 */
export function rankOf(name: string, time: string | undefined): string {
  const bare = withoutExtension(name);
  const before = /-before-(\d+)$/.exec(bare)?.[1];
  const isCopy = /\b(copy|kopie|copie|copia)\b/i.test(bare);
  const download = isCopy ? undefined : /\((\d+)\)$/.exec(bare)?.[1];
  return [
    BACKUP.test(bare) ? 0 : 1,
    String(before === undefined ? 5000 + Number(download ?? 0) : Number(before)).padStart(6, '0'),
    time ?? '',
    isCopy ? 1 : 0,
    /final|latest|fixed/i.test(bare) ? 1 : 0,
    bare.replaceAll(/\d+/g, (digits) => digits.padStart(12, '0')),
    name,
  ].join(' ');
}

interface Attempt {
  readonly name: string;
  readonly read: () => Steps;
  /** It came together with the others, so it need not have steps of its own. */
  readonly isPiece?: true;
}

type Read = Steps & { readonly name: string };
type Failed = Attempt & { readonly error: Error };

/** What came at once in several pieces: an archive and a file beside it, say. */
export function readTogether(pieces: readonly Person[]): Steps {
  const attempts = pieces.map(({ inside, time, read }) => {
    const name = inside.filter((part) => part !== '').join('/');
    return { name, read, rank: rankOf(name, time), isPiece: true as const };
  });
  return readAttempts(attempts.sort((a, b) => (a.rank < b.rank ? -1 : 1)));
}

/** @param attempts the last one last */
export function readAttempts(attempts: readonly Attempt[]): Steps {
  const all = attempts.map(tryReading);
  const read = all.filter((each) => 'files' in each);
  const failed = all.filter((each) => 'error' in each);
  const lost = failed.filter(({ error }) => !(error instanceof NoSteps));
  const others = [...new Map(all.flatMap(otherFilesOf).map((other) => [other.path, other])).values()];
  if (read.length === 0) throw lost.at(-1)?.error ?? new NoSteps(failed.at(-1)?.error.message ?? NO_STEPS, others);

  const sources = new Map(read.flatMap((each) => [...each.files.keys()].map((file) => [file, each])));
  const files = new Map([...sources].map(([file, source]) => [file, source.files.get(file)!]));
  const mayBeLost = lost.flatMap(({ name }) =>
    ALL_STEPS.map((step) => [fileOf(step), `may be in ${printableName(name)}`] as const),
  );
  const unread = [...mayBeLost, ...read.flatMap((each) => [...each.unread])].filter(([file]) => !files.has(file));
  const used = new Set(sources.values());
  const notes = [
    ...whichCount(read, used, files),
    ...failed.filter((each) => lost.includes(each) || !each.isPiece).map(whyNotRead),
    ...[...used].flatMap((each) => each.notes ?? []),
  ];
  // A record describes only the files it was submitted with.
  const record = new Map(
    read.flatMap((each) => [...(each.record ?? [])].filter(([file]) => sources.get(file) === each)),
  );
  return { files, record, unread: new Map(unread), others, notes: [...new Set(notes)] };
}

function tryReading(attempt: Attempt): Read | Failed {
  try {
    return { ...attempt.read(), name: attempt.name };
  } catch (error) {
    return { ...attempt, error: error as Error };
  }
}

function otherFilesOf(attempt: Read | Failed): readonly OtherFile[] {
  if ('files' in attempt) return attempt.others ?? [];
  return attempt.error instanceof NoSteps ? attempt.error.others : [];
}

function whyNotRead({ name, error }: Failed): string {
  return `${name} was not read: ${error.message}`;
}

/** A mere copy of what counts is not worth a word. */
function whichCount(read: readonly Read[], used: ReadonlySet<Read>, files: Steps['files']): string[] {
  const isCopy = (each: Read): boolean =>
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
