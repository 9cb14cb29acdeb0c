import { fileOf, STEPS } from '../../course/steps.ts';
import { printableName } from '../../terminal/printable.ts';
import { IntakeError, withoutExtension } from './limits.ts';
import { NO_STEPS, type Part } from './part.ts';
import type { Person } from './person.ts';
import type { OtherFile, Steps } from './read-steps.ts';

/** Names that say what is in it, and not whose it is. */
const SAYS_WHAT = new Set([
  ...['step', 'steps', 'my', 'class', 'course', 'export', 'download', 'rumor', 'rumour', 'has', 'it', 'gossip'],
  ...['repo', 'repository', 'submission', 'submissions', 'hand', 'in', 'handin', 'home', 'work', 'homework'],
  ...['assignment', 'project', 'solution', 'solutions', 'workshop', 'code', 'file', 'files', 'src', 'archive'],
  ...['abgabe', 'aufgabe', 'entrega', 'rendu', 'tp', 'final', 'new', 'old', 'neu', 'alt', 'fixed', 'last', 'latest'],
  ...['main', 'master', 'backup', 'bak', 'before', 'copy', 'kopie', 'version', 'screenshots'],
]);
/** `2`, `v2` or `step2`; more digits are somebody's number. */
const COUNTED = /^(v|step|ex|hw|task)?\d{1,3}$/;

const STEP_NAMES = new Set(STEPS.flatMap(({ folder, file }) => [folder, folder.slice(3), file.replace('.ts', '')]));

/** What systems and people add to the name of a copy. */
const COPY = /( ?\(\d+\)| ?-? ?\b(copy|kopie|copie|copia)( ?\(?\d+\)?)?|-before-\d+)$/i;
const VERSION = /([-_ ](v\d\d?|final|fixed|updated|resubmission)){1,3}$/;
const COPY_OF = /^(copy|kopie|copie|copia) (of|von|de|di) /i;

/**
 * Puts together what is one person's by its name: `ann`, `ann.zip` and `ann (1).zip`, or several archives in the
 * folder of a person. Names that anybody's could have, `steps (1).zip` say, keep people apart.
 */
export function byPerson(parts: readonly Part[]): Part[][] {
  const groups = new Map<string, Part[]>();
  for (const part of parts) {
    const key = keyOf(part.label) ?? `\0${part.inside}`;
    const known = groups.get(key);
    if (known === undefined) groups.set(key, [part]);
    else known.push(part);
  }
  const inFolder = new Map<string | undefined, number>();
  for (const { label } of parts) inFolder.set(label[0], (inFolder.get(label[0]) ?? 0) + 1);
  return [...groups.values()].map((group) => {
    // `ann/mine.rar` and `ann/mine.zip` are called `ann`, as one of them alone would be.
    const { label } = group[0]!;
    const isAlone = group.length > 1 && inFolder.get(label[0]) === group.length;
    const areAlike = group.every((each) => each.label.join('/') === label.join('/'));
    return isAlone && areAlike ? group.map((part) => ({ ...part, label: label.slice(0, 1) })) : group;
  });
}

/** What Canvas calls every export. */
const OF_CANVAS = 'submissions';

function keyOf(label: readonly string[]): string | undefined {
  const names = label.map(plain);
  while (names.length > 1 && namesNobodyElse(names.at(-1)!, names.at(-2)!)) names.pop();
  if (names.join('/') === OF_CANVAS) return OF_CANVAS;
  return names.length === 0 || saysWhat(names.at(-1)!) ? undefined : names.join('/');
}

/** In the folder `ann`: `steps`, `ann` or `ann_final`. But `team-1` and `team-2` in `team` are two. */
function namesNobodyElse(name: string, folder: string): boolean {
  if (name === folder || saysWhat(name)) return true;
  const rest = name.startsWith(folder) ? name.slice(folder.length) : '';
  return /^[-_. ]\D/.test(rest) && saysWhat(rest.replace(/^[-_. ]+(?=[a-z])/, ''));
}

/** Beside groups, `blue/cid` may be the only one of a group, or a folder of somebody called Blue: the row asks. */
export function perhapsInGroup(person: Person): Person {
  const [name, ...more] = person.label;
  if (name === undefined || more.length > 0 || person.who !== undefined) return person;
  const path = person.inside.join('/').split('/').map(withoutExtension);
  const below = path[path.indexOf(name) + 1];
  if (!below || namesNobodyElse(plain(below), plain(name))) return person;
  const doubt = `if ${name} is a group, these are the points of ${below}`;
  return { ...person, note: person.note === undefined ? doubt : `${person.note}; ${doubt}` };
}

/** The folder that all lie in, if they lie in one. */
export function sharedFolder(labels: readonly (readonly string[])[]): readonly string[] | undefined {
  const [first = []] = labels;
  let length = 0;
  while (length < first.length && labels.every((label) => label[length] === first[length])) length++;
  return length > 0 ? first.slice(0, length) : undefined;
}

/** That of the first copy. */
export function shortestOf(labels: readonly (readonly string[])[]): readonly string[] {
  return [...labels].sort((a, b) => a.length - b.length || a.join().length - b.join().length)[0]!;
}

function plain(name: string): string {
  const small = withoutExtension(name).normalize('NFC').toLowerCase();
  return small.replace(COPY_OF, '').replace(COPY, '').replace(VERSION, '').trim();
}

export function saysWhat(name: string): boolean {
  const isCommon = (word: string): boolean => SAYS_WHAT.has(word) || COUNTED.test(word);
  return (
    STEP_NAMES.has(name) ||
    /^(part|teil)([-_ ][a-z]|[-_ ]?\d)$/i.test(name) ||
    name
      .toLowerCase()
      .split(/[-_. ]+/)
      .every(isCommon)
  );
}

/**
 * Later is later in the alphabet: by the number that a download has, then by the time, then by the name. A copy that
 * somebody made by hand may be what they went on with, or what they kept: only the time can tell.
 */
export function rankOf(name: string, time: string | undefined): string {
  const bare = withoutExtension(name);
  const before = /-before-(\d+)$/.exec(bare)?.[1];
  const isCopy = /\b(copy|kopie|copie|copia)\b/i.test(bare);
  const download = isCopy ? undefined : /\((\d+)\)$/.exec(bare)?.[1];
  return [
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
}

/** Of several attempts, the last one that can be read counts, and the row says so. */
export function readAttempts(attempts: readonly Attempt[]): Steps {
  let failure: Error | undefined;
  const failed: string[] = [];
  for (const [i, { name, read }] of [...attempts.entries()].reverse()) {
    try {
      const steps = read();
      const others = attempts.filter((_, at) => at !== i && !isSame(attempts[at]!, steps));
      const said = others.length === 0 ? [] : [saidOf(name, others)];
      return { ...steps, notes: [...said, ...failed, ...(steps.notes ?? [])] };
    } catch (error) {
      failure ??= error as Error;
      failed.push(`${name} was not read: ${(error as Error).message}`);
    }
  }
  throw failure ?? new IntakeError(NO_STEPS);
}

function saidOf(last: string, others: readonly Attempt[]): string {
  const how = others.length === 1 ? 'twice' : `${others.length + 1} times`;
  const not = others.length === 1 ? 'does not' : 'do not';
  return `handed in ${how}: ${last} counts, ${others.map(({ name }) => name).join(', ')} ${not}`;
}

function isSame({ read }: Attempt, { files }: Steps): boolean {
  try {
    const other = read().files;
    return other.size === files.size && [...files].every(([name, text]) => other.get(name) === text);
  } catch {
    return false;
  }
}

/** One attempt that came in several pieces, an archive and a file beside it say: what is newer counts, file by file. */
export function readTogether(pieces: readonly Person[]): Steps {
  const nameOf = ({ inside }: Person): string => inside.filter((part) => part !== '').join('/');
  const sorted = pieces
    .map((piece) => ({ piece, rank: rankOf(nameOf(piece), piece.time) }))
    .sort((a, b) => (a.rank < b.rank ? -1 : 1));
  const [files, unread, notes] = [new Map<string, string>(), new Map<string, string>(), new Set<string>()];
  let failure: Error | undefined;
  const others: OtherFile[] = [];
  let lost: string | undefined;
  let last: string | undefined;
  for (const { piece } of sorted) {
    try {
      const steps = piece.read();
      const name = nameOf(piece);
      const replaced = [...steps.files].some(([file, text]) => files.has(file) && files.get(file) !== text);
      if (replaced)
        notes.add(
          `handed in twice: ${name} counts${last === undefined ? '' : `, and ${last} where there is nothing newer`}`,
        );
      last = name;
      others.push(...(steps.others ?? []));
      for (const [file, text] of steps.files) files.set(file, text);
      for (const [file, why] of steps.unread) if (!files.has(file)) unread.set(file, why);
      for (const note of steps.notes ?? []) notes.add(note);
    } catch (error) {
      failure ??= error as Error;
      const { message } = error as Error;
      if (message.endsWith(NO_STEPS)) continue;
      lost = nameOf(piece);
      notes.add(`${lost} was not read: ${message}`);
    }
  }
  if (files.size === 0 && unread.size === 0) throw failure ?? new IntakeError(NO_STEPS);
  const missing = STEPS.map(fileOf).filter((file) => !files.has(file) && !unread.has(file));
  if (lost !== undefined) for (const file of missing) unread.set(file, `may be in ${printableName(lost)}`);
  return { files, unread, others, notes: [...notes] };
}
