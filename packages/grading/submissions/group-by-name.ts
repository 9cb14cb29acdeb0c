import { ALL_STEPS } from '../../../src/course/content/course-steps.ts';
import { withoutExtension } from '../archives/limits.ts';
import type { Part } from './part.ts';
import type { Person } from './person.ts';

/** Words that describe a submission's contents instead of its owner. */
const GENERIC_WORDS = new Set([
  ...['step', 'steps', 'my', 'class', 'course', 'export', 'download', 'rumor', 'rumour', 'has', 'it', 'gossip'],
  ...['repo', 'repository', 'submission', 'submissions', 'hand', 'in', 'handin', 'home', 'work', 'homework'],
  ...['assignment', 'project', 'solution', 'solutions', 'workshop', 'code', 'file', 'files', 'src', 'archive'],
  ...['abgabe', 'aufgabe', 'entrega', 'rendu', 'tp', 'final', 'new', 'old', 'neu', 'alt', 'fixed', 'last', 'latest'],
  ...['main', 'master', 'backup', 'bak', 'before', 'copy', 'kopie', 'version', 'screenshots'],
  ...['first', 'second', 'try', 'attempt', 'draft', 'versuch', 'fresh', 'clone', 'original', 'starter', 'week', 'day'],
]);
/** Matches `2`, `v2` or `step2`. A longer number is probably a student ID. */
const COUNTER = /^(v|step|ex|hw|task|week|day|try|attempt)?\d{1,3}$/;

const STEP_NAMES = new Set(ALL_STEPS.flatMap(({ folder, file }) => [folder, folder.slice(3), file.replace('.ts', '')]));

/** Suffixes that operating systems and users add to the name of a copy. */
const COPY_SUFFIX = /( ?\(\d+\)| ?-? ?\b(copy|kopie|copie|copia)( ?\(?\d+\)?)?|-before-\d+)$/i;
const VERSION_SUFFIX = /([-_ ](v\d\d?|final|fixed|updated|resubmission|latest|backup)|[-_](new|neu|old)){1,3}$/;
const COPY_PREFIX = /^(copy|kopie|copie|copia) (of|von|de|di) /i;

/**
 * Groups the parts whose names indicate the same learner: `ann`, `ann.zip` and `ann (1).zip`, or several archives in
 * one learner's folder. Parts with generic names, such as `steps (1).zip`, stay separate.
 */
export function groupByPerson(parts: readonly Part[]): Part[][] {
  const groups = new Map<string, Part[]>();
  for (const part of parts) {
    const key = ownerKey(part.label) ?? `\0${part.inside}`;
    const known = groups.get(key);
    if (known === undefined) groups.set(key, [part]);
    else known.push(part);
  }
  const inFolder = new Map<string | undefined, number>();
  for (const { label } of parts) inFolder.set(label[0], (inFolder.get(label[0]) ?? 0) + 1);
  return [...groups.values()].map((group) => {
    // Label `ann/mine.rar` and `ann/mine.zip` as `ann`, just as either one would be on its own.
    const { label } = group[0]!;
    const isAlone = group.length > 1 && inFolder.get(label[0]) === group.length;
    const areAlike = group.every((each) => each.label.join('/') === label.join('/'));
    return isAlone && areAlike ? group.map((part) => ({ ...part, label: label.slice(0, 1) })) : group;
  });
}

/** Canvas gives every export this name. */
const CANVAS_EXPORT_NAME = 'submissions';

/** The normalized owner name in a label, or undefined if the label is generic. */
export function ownerKey(label: readonly string[]): string | undefined {
  const names = label.map(normalizeName);
  while (names.length > 1 && hasSameOwner(names.at(-1)!, names.at(-2)!)) names.pop();
  if (names.join('/') === CANVAS_EXPORT_NAME) return CANVAS_EXPORT_NAME;
  return names.length === 0 || isGenericName(names.at(-1)!) ? undefined : names.join('/');
}

/** True for `steps`, `ann` or `ann_final` in the folder `ann`, but not for `team-1` in `team`. */
function hasSameOwner(name: string, folder: string): boolean {
  if (name === folder || isGenericName(name)) return true;
  const rest = name.startsWith(folder) ? name.slice(folder.length) : '';
  return /^[-_. ]\D/.test(rest) && isGenericName(rest.replace(/^[-_. ]+(?=[a-z])/, ''));
}

/** Whether a folder belongs to the archive's owner. `rumor` does, but `submission_2` may be another learner's. */
export function isOwnFolder(name: string, archive: readonly string[]): boolean {
  if (archive.every(isGenericName) && /\(\d+\)$/.test(name)) return false;
  const isNumbered = /^((submission|hand-?in|abgabe)s?[-_ ]*)?\d+$/i.test(name);
  return !isNumbered && ['', ...archive].some((owner) => hasSameOwner(normalizeName(name), normalizeName(owner)));
}

/** In a class with groups, `blue/cid` may be a group of one or a folder of a learner named Blue, so add a note. */
export function withGroupWarning(person: Person): Person {
  const [name, ...more] = person.label;
  if (name === undefined || more.length > 0 || person.submitter !== undefined) return person;
  const path = person.inside.join('/').split('/').map(withoutExtension);
  const below = path[path.indexOf(name) + 1];
  if (!below || hasSameOwner(normalizeName(below), normalizeName(name))) return person;
  const warning = `if ${name} is a group, these points belong to ${below}`;
  return { ...person, identityNote: [person.identityNote ?? [], warning].flat().join('; ') };
}

/** The common parent folder of the labels, if any. */
export function sharedFolder(labels: readonly (readonly string[])[]): readonly string[] | undefined {
  const [first = []] = labels;
  let length = 0;
  while (length < first.length && labels.every((label) => label[length] === first[length])) length++;
  return length > 0 ? first.slice(0, length) : undefined;
}

/** The shortest label is the original's, because copies get a prefix or suffix. */
export function shortestLabel(labels: readonly (readonly string[])[]): readonly string[] {
  return [...labels].sort((a, b) => a.length - b.length || a.join().length - b.join().length)[0]!;
}

function normalizeName(name: string): string {
  const lowercase = withoutExtension(name).normalize('NFC').toLowerCase();
  return lowercase.replace(COPY_PREFIX, '').replace(COPY_SUFFIX, '').replace(VERSION_SUFFIX, '').trim();
}

export function isGenericName(name: string): boolean {
  const isCommon = (word: string): boolean => GENERIC_WORDS.has(word) || COUNTER.test(word);
  return (
    STEP_NAMES.has(name) ||
    /^(part|teil)([-_ ][a-z]|[-_ ]?\d)$/i.test(name) ||
    name
      .toLowerCase()
      .split(/[-_. ]+/)
      .every(isCommon)
  );
}
