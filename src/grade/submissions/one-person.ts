import { ALL_STEPS } from '../../course/content/steps.ts';
import { withoutExtension } from '../archives/limits.ts';
import type { Part } from './part.ts';
import type { Person } from './person.ts';

/** Names that say what is in it, and not whose it is. */
const SAYS_WHAT = new Set([
  ...['step', 'steps', 'my', 'class', 'course', 'export', 'download', 'rumor', 'rumour', 'has', 'it', 'gossip'],
  ...['repo', 'repository', 'submission', 'submissions', 'hand', 'in', 'handin', 'home', 'work', 'homework'],
  ...['assignment', 'project', 'solution', 'solutions', 'workshop', 'code', 'file', 'files', 'src', 'archive'],
  ...['abgabe', 'aufgabe', 'entrega', 'rendu', 'tp', 'final', 'new', 'old', 'neu', 'alt', 'fixed', 'last', 'latest'],
  ...['main', 'master', 'backup', 'bak', 'before', 'copy', 'kopie', 'version', 'screenshots'],
  ...['first', 'second', 'try', 'attempt', 'draft', 'versuch', 'fresh', 'clone', 'original', 'starter', 'week', 'day'],
]);
/** `2`, `v2` or `step2`; more digits are somebody's number. */
const COUNTED = /^(v|step|ex|hw|task|week|day|try|attempt)?\d{1,3}$/;

const STEP_NAMES = new Set(ALL_STEPS.flatMap(({ folder, file }) => [folder, folder.slice(3), file.replace('.ts', '')]));

/** What systems and people add to the name of a copy. */
const COPY = /( ?\(\d+\)| ?-? ?\b(copy|kopie|copie|copia)( ?\(?\d+\)?)?|-before-\d+)$/i;
const VERSION = /([-_ ](v\d\d?|final|fixed|updated|resubmission|latest|backup)|[-_](new|neu|old)){1,3}$/;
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

/** Whom a label is called after, if anybody. */
export function keyOf(label: readonly string[]): string | undefined {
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

/** Is it just a folder of whoever made the archive? `rumor` is, and `submission_2` may be somebody else's. */
export function isOwnFolder(name: string, archive: readonly string[]): boolean {
  if (archive.every(saysWhat) && /\(\d+\)$/.test(name)) return false;
  const isNumbered = /^((submission|hand-?in|abgabe)s?[-_ ]*)?\d+$/i.test(name);
  return !isNumbered && ['', ...archive].some((owner) => namesNobodyElse(plain(name), plain(owner)));
}

/** Beside groups, `blue/cid` may be the only one of a group, or a folder of somebody called Blue: the row asks. */
export function perhapsInGroup(person: Person): Person {
  const [name, ...more] = person.label;
  if (name === undefined || more.length > 0 || person.who !== undefined) return person;
  const path = person.inside.join('/').split('/').map(withoutExtension);
  const below = path[path.indexOf(name) + 1];
  if (!below || namesNobodyElse(plain(below), plain(name))) return person;
  const doubt = `if ${name} is a group, these points belong to ${below}`;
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
