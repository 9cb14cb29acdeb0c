import { ALL_STEPS } from '../../course/content/steps.ts';
import { NOBODYS } from '../../platform/fs/junk.ts';
import type { Entry } from '../archives/entry.ts';
import { submittersIn } from './gradescope.ts';
import { itemOf } from './part.ts';
import type { Who } from './person.ts';

/** How the months begin in Dutch, French, German, Portuguese and Spanish, where that is not as in English. */
const MONTHS = Object.entries({
  Jan: /^ene/i,
  Feb: /^f[eé]v/i,
  Mar: /^(maa|mrt|mär)/i,
  Apr: /^a[bv]r/i,
  May: /^m[ae]i/i,
  Jun: /^juin/i,
  Jul: /^juil/i,
  Aug: /^(ao[uû]|ago)/i,
  Sep: /^set/i,
  Oct: /^o[ku]t/i,
  Dec: /^(déc|dez|dic)/i,
});

/** `31 de enero de 2026` as `Date` reads it: `31 Jan 2026`. */
function inEnglish(day: string): string {
  return day
    .normalize()
    .replaceAll(' de ', ' ')
    .replaceAll(/\p{L}+/gu, (word) => MONTHS.find(([, start]) => start.test(word))?.[0] ?? word);
}

/** A name in an export, taken apart. */
interface Named {
  readonly who: Who;
  /** What all names of this person have in common, and nobody else's. */
  readonly key: string;
  /** Tells one attempt from the next; the later one comes later in the alphabet. */
  readonly attempt: string;
  /** What it is called without all that; empty for the folder of a person. */
  readonly rest: string;
}

/** Everything that one person, or a group, has handed in. */
export interface Owned {
  readonly people: readonly Who[];
  /** Where it lies: a name in the export. */
  readonly inside: string;
  /** What lies in it, by attempt, the last one last. */
  readonly attempts: readonly { readonly name: string; readonly entries: readonly Entry[] }[];
}

type Parts = Readonly<Record<string, string | undefined>>;

/** `Ann Example_1234567_assignsubmission_file_/…`, or with a file's name at the end. */
const MOODLE = /^(?<name>.+?)(?:_(?<id>\d+))?_assignsubmission_[a-z]+(?:_(?<rest>.*))?$/i;
/** `exampleann_LATE_12345_678901_steps.zip`, and `anon_Ab1Cd_678901_steps.zip` where names are hidden. */
const CANVAS = /^(?:(?<name>[^_].*?)?_)??(?<late>LATE_)?(?<id>\d+|anon_[A-Za-z0-9]+)_(?:(?<file>\d+)_)?(?<rest>.+)$/;
/** Canvas makes a repeated file name unique with a counter, or after many uploads with a UUID. */
const CANVAS_SUFFIX = /-(\d+|[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12})(?=\.ts$)/;
/** `ann_2026_01_31.zip` and `IMG_20260131_120000_1.jpg` only look so. */
const DATED = /^\D*20\d\d(_[01]\d_[0-3]\d|[01]\d[0-3]\d_[0-2]\d[0-5]\d[0-5]\d_\w{1,3}\.(jpe?g|png))/i;
/** `Gossip_ann_attempt_2026-01-31-23-59-00_steps.zip`, and a text of the same name without a file. */
const BLACKBOARD = /^(?<key>.+?)_attempt_(?<time>\d{4}(?:-\d\d){5})(?:_(?<rest>.+)|\.txt)$/;
/** `12345-67890 - Ann Example - Jan 31, 2026 1159 PM`. */
const BRIGHTSPACE =
  /^(?<id>\d+)-\d+ ?- ?(?<name>.+?) ?- (?<time>[^-]*\d{4},? \d\d?[_:]?\d\d(?: ?[AP]M)?)(?: ?- ?(?<rest>.+))?$/;

const STEP_FOLDERS = new Set(ALL_STEPS.map(({ folder }) => folder));

/** `ann-push.ts`, as people call a file before they send it. `02-push.ts` has the number of the step in front. */
const LOOSE = new RegExp(
  [
    '^(?!(?:step)?[_ -]*\\d\\d?[_ -])(?<name>[^_ -].*?)[_ -]+',
    `(?<rest>(?:${ALL_STEPS.map(({ file }) => file.replace('.ts', '')).join('|')})\\.ts)$`,
  ].join(''),
  'i',
);

function named(name: string): Named | undefined {
  const moodle = MOODLE.exec(name)?.groups as Parts | undefined;
  if (moodle !== undefined) {
    // Where names are hidden, everybody is called "Participant".
    const who: Who = {
      system: 'moodle',
      name: moodle['name'] === 'Participant' ? `Participant ${moodle['id']}` : moodle['name']!,
      id: moodle['id'],
    };
    return { who, key: `${moodle['name']}_${moodle['id']}`, attempt: '', rest: moodle['rest'] ?? '' };
  }
  const blackboard = BLACKBOARD.exec(name)?.groups as Parts | undefined;
  if (blackboard !== undefined) {
    const [key, time] = [blackboard['key']!, blackboard['time']!];
    const id = key.split('_').at(-1)!;
    return {
      who: { system: 'blackboard', name: id, id, time: `${time.slice(0, 10)} ${time.slice(11, 16).replace('-', ':')}` },
      key,
      attempt: time,
      rest: blackboard['rest'] ?? 'comment.txt',
    };
  }
  const brightspace = BRIGHTSPACE.exec(name)?.groups as Parts | undefined;
  if (brightspace !== undefined) {
    const time = timeOf(brightspace['time']!);
    return {
      who: { system: 'brightspace', name: brightspace['name']!, id: brightspace['id'], time },
      key: `${brightspace['id']} ${brightspace['name']}`,
      attempt: time,
      rest: brightspace['rest'] ?? '',
    };
  }
  if (DATED.test(name)) return undefined;
  const canvas = CANVAS.exec(name)?.groups as Parts | undefined;
  if (canvas === undefined || (canvas['file'] === undefined && !/^(text|link)\.html$/.test(canvas['rest']!)))
    return undefined;
  const who: Who = {
    system: 'canvas',
    name: canvas['name'] ?? canvas['id']!,
    id: canvas['id'],
    ...(canvas['late'] === undefined ? {} : { late: true as const }),
  };
  return {
    who,
    key: `${canvas['name']}_${canvas['id']}`,
    attempt: '',
    rest: [canvas['file'] ?? '', canvas['rest']!.replace(CANVAS_SUFFIX, '')].join('/'),
  };
}

/** Did a learning system give it this name? */
export function isOfAnExport(name: string): boolean {
  return named(name) !== undefined;
}

/** Whose a file is that lies among the hand-ins of a class. */
export function namedLoosely(name: string): Named | undefined {
  const loose = LOOSE.exec(name)?.groups as Parts | undefined;
  if (loose === undefined) return undefined;
  return { who: { name: loose['name']! }, key: loose['name']!.toLowerCase(), attempt: '', rest: loose['rest']! };
}

/** `2026-01-31 23:59`, of `Jan 31, 2026 1159 PM`; as it is in languages that nobody here reads. */
function timeOf(text: string): string {
  const [, day = '', hours, minutes, half = ''] = /^(.*?) (\d{1,2})[_:]?(\d\d) ?([AP]M)?$/.exec(text) ?? [];
  const date = new Date(`${inEnglish(day)} ${hours}:${minutes} ${half} UTC`);
  return Number.isNaN(date.getTime()) ? text : date.toISOString().slice(0, 16).replace('T', ' ');
}

/**
 * Puts together what belongs to one person, where a learning system wrote their names. That is looked for in
 * one place only, below the folders that everything lies in: so nobody hands in a folder in the name of another.
 */
export function ownedIn(
  entries: readonly Entry[],
  isOutermost: boolean,
): {
  readonly owned: readonly Owned[];
  readonly rest: readonly Entry[];
} {
  const split = entries.map(itemOf);
  const seen = split.filter(
    ({ parts }) => parts.length > 0 && !NOBODYS.test(parts.at(-1)!) && !parts.includes('__MACOSX'),
  );
  const level = levelOf(seen.filter(({ parts }) => !isPaperwork(parts)));
  // Beside somebody's steps, `old-push.ts` is theirs.
  const isClass = isOutermost && !seen.some(({ parts }) => parts[level] === 'steps' || STEP_FOLDERS.has(parts[level]!));
  const metadata = seen.find(({ parts }) => parts.length === level + 1 && parts[level] === 'submission_metadata.yml');
  const submitters = metadata === undefined ? new Map<string, readonly Who[]>() : submittersIn(metadata.entry);
  const found = new Map<string, { people: readonly Who[]; inside: string; attempts: Map<string, Entry[]> }>();
  const rest: Entry[] = [];
  for (const { entry, parts } of split) {
    const name = parts[level] ?? '';
    const group = submitters.get(name);
    const own =
      group === undefined
        ? (named(name) ?? (isClass ? namedLoosely(name) : undefined))
        : { key: name, attempt: '', rest: '', who: group[0]! };
    if (own === undefined) {
      if (entry !== metadata?.entry) rest.push(entry);
      continue;
    }
    const known = found.get(own.key) ?? {
      people: group ?? [own.who],
      inside: parts.slice(0, level + 1).join('/'),
      attempts: new Map<string, Entry[]>(),
    };
    found.set(own.key, known);
    if (group === undefined)
      known.people = [
        { ...known.people[0]!, ...toldIn(entry, own.rest), time: latest(known.people[0]!.time, own.who.time) },
      ];
    if (own.who.late) known.people = known.people.map((who) => ({ ...who, late: true }));
    const path = [own.rest, ...parts.slice(level + 1)].filter((part) => part !== '').join('/');
    const attempt = known.attempts.get(own.attempt) ?? [];
    known.attempts.set(own.attempt, attempt);
    if (path !== '') attempt.push({ ...entry, name: path });
  }
  for (const [inside, people] of submitters)
    if (!found.has(inside)) found.set(inside, { people, inside, attempts: new Map([['', []]]) });
  const owned = [...found.values()].map(({ attempts, ...each }) => ({
    ...each,
    attempts: [...attempts].sort(([a], [b]) => (a < b ? -1 : 1)).map(([name, all]) => ({ name, entries: all })),
  }));
  return { owned, rest };
}

/** The sheet or a report, beside the folder of an export. */
function isPaperwork([name = '', ...below]: readonly string[]): boolean {
  return below.length === 0 && /\.(csv|xlsx?|ods|html|xml|json|txt|md|pdf)$/i.test(name) && !isOfAnExport(name);
}

function latest(one: string | undefined, other: string | undefined): string | undefined {
  return one === undefined || (other !== undefined && other > one) ? other : one;
}

/** In how many folders everything lies. */
function levelOf(all: readonly { readonly entry: Entry; readonly parts: readonly string[] }[]): number {
  const first = all.find(({ entry }) => entry.kind !== 'folder')?.parts ?? [];
  let level = 0;
  while (
    level < first.length - 1 &&
    named(first[level]!) === undefined &&
    all.every(({ parts, entry }) => parts[level] === first[level] || (entry.kind === 'folder' && parts.length <= level))
  )
    level++;
  return level;
}

const LONGEST_COMMENT = 1 << 16;

/** Blackboard writes a text for each attempt, and in it the name: `Name: Ann Example (ann)`. */
function toldIn(entry: Entry, rest: string): Partial<Who> {
  if (rest !== 'comment.txt') return {};
  try {
    const [, name, id] =
      /^Name:\s*(\S[^\r\n]*?)\s*\(([^()\r\n]+)\)/m.exec(entry.bytes(LONGEST_COMMENT).toString()) ?? [];
    return name === undefined ? {} : { name, id };
  } catch {
    return {};
  }
}
