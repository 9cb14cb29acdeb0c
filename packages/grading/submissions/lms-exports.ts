import { ALL_STEPS } from '../../../src/course/content/course-steps.ts';
import { JUNK_FILES } from '../../../src/platform/fs/junk.ts';
import type { Entry } from '../../../src/platform/archives/entry.ts';
import { submittersIn } from './gradescope.ts';
import { itemOf } from '../../../src/course/source/archived-steps.ts';
import type { Submitter } from './person.ts';
import { decode } from '../../../src/platform/text/encoding.ts';

/** Month prefixes in Dutch, French, German, Portuguese and Spanish, where they differ from English. */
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

/** Converts `31 de enero de 2026` to `31 Jan 2026`, which `Date` can parse. */
function toEnglishDate(day: string): string {
  return day
    .normalize()
    .replaceAll(' de ', ' ')
    .replaceAll(/\p{L}+/gu, (word) => MONTHS.find(([, start]) => start.test(word))?.[0] ?? word);
}

/** The parts of a file or folder name in an LMS export. */
interface ParsedName {
  readonly submitter: Submitter;
  /** Identifies the submitter across all of their files. */
  readonly key: string;
  /** Identifies the attempt. Later attempts sort last. */
  readonly attempt: string;
  /** The original file name, without the LMS prefix. Empty for a submitter's folder. */
  readonly rest: string;
}

/** Everything that one learner or group submitted. */
export interface LmsSubmission {
  readonly people: readonly Submitter[];
  /** Its path in the export. */
  readonly inside: string;
  /** Ordered from oldest to newest. */
  readonly attempts: readonly { readonly name: string; readonly entries: readonly Entry[] }[];
}

type MatchGroups = Readonly<Record<string, string | undefined>>;

/** `Ann Example_1234567_assignsubmission_file_/…`, or with a file's name at the end. */
const MOODLE = /^(?<name>.+?)(?:_(?<id>\d+))?_assignsubmission_[a-z]+(?:_(?<rest>.*))?$/i;
/** `exampleann_LATE_12345_678901_steps.zip`, or `anon_Ab1Cd_678901_steps.zip` with anonymous grading. */
const CANVAS = /^(?:(?<name>[^_].*?)?_)??(?<late>LATE_)?(?<id>\d+|anon_[A-Za-z0-9]+)_(?:(?<file>\d+)_)?(?<rest>.+)$/;
/** `example_ann12345_question_555_678901_steps.zip`. In a quiz, the user's ID follows the name without a separator. */
const CANVAS_QUIZ = /^(?<name>[-\w]*?)(?<id>\d+)_question_\d+_(?<file>\d+)_(?<rest>.+)$/;
/** Canvas makes a repeated file name unique with a counter, or after many uploads with a UUID. */
const CANVAS_SUFFIX = /-(\d+|[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12})(?=\.ts$)/;
/**
 * Dated names such as `ann_2026_01_31.zip` and `IMG_20260131_120000_1.jpg` would otherwise match the Canvas pattern.
 */
const DATED = /^\D*20\d\d(_[01]\d_[0-3]\d|[01]\d[0-3]\d_[0-2]\d[0-5]\d[0-5]\d_\w{1,3}\.(jpe?g|png))/i;
/** `Gossip_ann_attempt_2026-01-31-23-59-00_steps.zip`, or the attempt's `.txt` receipt with the same prefix. */
const BLACKBOARD = /^(?<key>.+?)_attempt_(?<time>\d{4}(?:-\d\d){5})(?:_(?<rest>.+)|\.txt)$/;
/** `12345-67890 - Ann Example - Jan 31, 2026 1159 PM`. */
const BRIGHTSPACE =
  /^(?<id>\d+)-\d+ ?- ?(?<name>.+?) ?- (?<time>[^-]*\d{4},? \d\d?[_:]?\d\d(?: ?[AP]M)?)(?: ?- ?(?<rest>.+))?$/;

const STEP_FOLDERS = new Set(ALL_STEPS.map(({ folder }) => folder));

/** A step file prefixed with the learner's name, such as `ann-push.ts`. Excludes step numbers, as in `02-push.ts`. */
const NAME_PREFIXED = new RegExp(
  [
    '^(?!(?:step)?[_ -]*\\d\\d?[_ -])(?<name>[^_ -].*?)[_ -]+',
    `(?<rest>(?:${ALL_STEPS.map(({ file }) => file.replace('.ts', '')).join('|')})\\.ts)$`,
  ].join(''),
  'i',
);

function parseLmsName(name: string): ParsedName | undefined {
  const moodle = MOODLE.exec(name)?.groups as MatchGroups | undefined;
  if (moodle !== undefined) {
    // With anonymous marking, every learner is named "Participant".
    const submitter: Submitter = {
      system: 'moodle',
      name: moodle['name'] === 'Participant' ? `Participant ${moodle['id']}` : moodle['name']!,
      id: moodle['id'],
    };
    return { submitter, key: `${moodle['name']}_${moodle['id']}`, attempt: '', rest: moodle['rest'] ?? '' };
  }
  const blackboard = BLACKBOARD.exec(name)?.groups as MatchGroups | undefined;
  if (blackboard !== undefined) {
    const [key, time] = [blackboard['key']!, blackboard['time']!];
    const id = key.split('_').at(-1)!;
    return {
      submitter: {
        system: 'blackboard',
        name: id,
        id,
        time: `${time.slice(0, 10)} ${time.slice(11, 16).replace('-', ':')}`,
      },
      key,
      attempt: time,
      rest: blackboard['rest'] ?? 'comment.txt',
    };
  }
  const brightspace = BRIGHTSPACE.exec(name)?.groups as MatchGroups | undefined;
  if (brightspace !== undefined) {
    const time = parseBrightspaceTime(brightspace['time']!);
    return {
      submitter: { system: 'brightspace', name: brightspace['name']!, id: brightspace['id'], time },
      key: `${brightspace['id']} ${brightspace['name']}`,
      attempt: time,
      rest: brightspace['rest'] ?? '',
    };
  }
  const quiz = CANVAS_QUIZ.exec(name);
  if (quiz === null && DATED.test(name)) return undefined;
  const canvas = (quiz ?? CANVAS.exec(name))?.groups as MatchGroups | undefined;
  if (canvas === undefined || (canvas['file'] === undefined && !/^(text|link)\.html$/.test(canvas['rest']!)))
    return undefined;
  const submitter: Submitter = {
    system: 'canvas',
    // A quiz drops every letter that is not ASCII, which may leave only separators.
    name: /[^-_]/.test(canvas['name'] ?? '') ? canvas['name']! : canvas['id']!,
    id: canvas['id'],
    ...(canvas['late'] === undefined ? {} : { late: true as const }),
  };
  return {
    submitter,
    key: `${canvas['name']}_${canvas['id']}`,
    attempt: '',
    rest: [canvas['file'] ?? '', canvas['rest']!.replace(CANVAS_SUFFIX, '')].join('/'),
  };
}

export function isLmsName(name: string): boolean {
  return parseLmsName(name) !== undefined;
}

/** Gets the learner's name from a file such as `ann-push.ts`. */
export function parseNamePrefix(name: string): ParsedName | undefined {
  const loose = NAME_PREFIXED.exec(name)?.groups as MatchGroups | undefined;
  if (loose === undefined) return undefined;
  return { submitter: { name: loose['name']! }, key: loose['name']!.toLowerCase(), attempt: '', rest: loose['rest']! };
}

/** Converts `Jan 31, 2026 1159 PM` to `2026-01-31 23:59`. Dates in unsupported languages are returned unchanged. */
function parseBrightspaceTime(text: string): string {
  const [, day = '', hours, minutes, meridiem = ''] = /^(.*?) (\d{1,2})[_:]?(\d\d) ?([AP]M)?$/.exec(text) ?? [];
  const date = new Date(`${toEnglishDate(day)} ${hours}:${minutes} ${meridiem} UTC`);
  return Number.isNaN(date.getTime()) ? text : date.toISOString().slice(0, 16).replace('T', ' ');
}

/**
 * Groups entries by the submitter in their LMS-generated names. Only names directly under the common parent folder
 * count, so a learner cannot impersonate another by naming a folder inside their own submission.
 */
export function groupBySubmitter(
  entries: readonly Entry[],
  isOutermost: boolean,
): {
  readonly owned: readonly LmsSubmission[];
  readonly rest: readonly Entry[];
} {
  const items = entries.map(itemOf);
  const visible = items.filter(
    ({ parts }) => parts.length > 0 && !JUNK_FILES.test(parts.at(-1)!) && !parts.includes('__MACOSX'),
  );
  const level = commonDepth(visible.filter(({ parts }) => !isTopLevelDocument(parts)));
  // Next to one learner's steps, `old-push.ts` is that learner's file, not a learner named "old".
  const isClass =
    isOutermost && !visible.some(({ parts }) => parts[level] === 'steps' || STEP_FOLDERS.has(parts[level]!));
  const metadata = visible.find(
    ({ parts }) => parts.length === level + 1 && parts[level] === 'submission_metadata.yml',
  );
  const submitters = metadata === undefined ? new Map<string, readonly Submitter[]>() : submittersIn(metadata.entry);
  const found = new Map<string, { people: readonly Submitter[]; inside: string; attempts: Map<string, Entry[]> }>();
  const rest: Entry[] = [];
  for (const { entry, parts } of items) {
    const name = parts[level] ?? '';
    const group = submitters.get(name);
    const parsed =
      group === undefined
        ? (parseLmsName(name) ?? (isClass ? parseNamePrefix(name) : undefined))
        : { key: name, attempt: '', rest: '', submitter: group[0]! };
    if (parsed === undefined) {
      if (entry !== metadata?.entry) rest.push(entry);
      continue;
    }
    const known = found.get(parsed.key) ?? {
      people: group ?? [parsed.submitter],
      inside: parts.slice(0, level + 1).join('/'),
      attempts: new Map<string, Entry[]>(),
    };
    found.set(parsed.key, known);
    if (group === undefined)
      known.people = [
        {
          ...known.people[0]!,
          ...readBlackboardName(entry, parsed.rest),
          time: latest(known.people[0]!.time, parsed.submitter.time),
        },
      ];
    if (parsed.submitter.late) known.people = known.people.map((submitter) => ({ ...submitter, late: true }));
    const path = [parsed.rest, ...parts.slice(level + 1)].filter((part) => part !== '').join('/');
    const attempt = known.attempts.get(parsed.attempt) ?? [];
    known.attempts.set(parsed.attempt, attempt);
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

/** Matches a gradebook or report saved next to the export's folder. */
function isTopLevelDocument([name = '', ...below]: readonly string[]): boolean {
  return below.length === 0 && /\.(csv|xlsx?|ods|html|xml|json|txt|md|pdf)$/i.test(name) && !isLmsName(name);
}

function latest(one: string | undefined, other: string | undefined): string | undefined {
  return one === undefined || (other !== undefined && other > one) ? other : one;
}

/** The number of parent folders that all entries share. */
function commonDepth(all: readonly { readonly entry: Entry; readonly parts: readonly string[] }[]): number {
  const first = all.find(({ entry }) => entry.kind !== 'folder')?.parts ?? [];
  let level = 0;
  while (
    level < first.length - 1 &&
    parseLmsName(first[level]!) === undefined &&
    all.every(({ parts, entry }) => parts[level] === first[level] || (entry.kind === 'folder' && parts.length <= level))
  )
    level++;
  return level;
}

const MAX_COMMENT_BYTES = 1 << 16;

/** Blackboard writes a receipt for each attempt, with a line such as `Name: Ann Example (ann)`. */
function readBlackboardName(entry: Entry, rest: string): Partial<Submitter> {
  if (rest !== 'comment.txt') return {};
  try {
    const [, name, id] =
      /^Name:\s*(\S[^\r\n]*?)\s*\(([^()\r\n]+)\)/m.exec(decode(entry.bytes(MAX_COMMENT_BYTES))) ?? [];
    return name === undefined ? {} : { name, id };
  } catch {
    return {};
  }
}
