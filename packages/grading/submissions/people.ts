import { attemptSortKey, oldestFirst, readAttempts, readTogether } from './attempts.ts';
import { regroupByLearner } from './regroup-by-learner.ts';
import { crowded } from './crowd.ts';
import { divide } from './divide.ts';
import type { Entry } from '../../../src/platform/archives/entry.ts';
import { groupBySubmitter, type LmsSubmission } from './lms-exports.ts';
import { assignFiles, type FileAssignment } from './assign-files.ts';
import { MOST_ARCHIVE, MOST_IN_A_CLASS, shareOf, stepFileOf, WHOLE_SHARE, type Share } from '../archives/limits.ts';
import { IntakeError, megabytes } from '../../../src/platform/archives/limits.ts';
import { classifyUnownedFiles } from './unowned-files.ts';
import { joinPieces, withSiblingFiles } from './combine-uploads.ts';
import { groupByPerson, withGroupWarning, isGenericName, shortestLabel } from './group-by-name.ts';
import { learnerOf, ownFolderOf, splitByLearner, withRecordedName, type Upload } from './identify.ts';
import { NoStepsError, otherFilesIn, withOtherFiles, estimateAuthorCount } from './ungraded-files.ts';
import { isSeen, NO_STEPS, NO_SUBMISSION, type Part } from './part.ts';
import { IS_WEB_PAGE, itemOf, WEB_PAGE, type Item } from '../../../src/course/source/archived-steps.ts';
import type { Person } from './person.ts';
import { readSteps, type Steps } from './read-steps.ts';
import { isTarFile, tarEntries } from '../archives/tar.ts';
import { findExtractedExports, separateExtractedSteps } from './extracted-archives.ts';
import { zipEntries } from '../../../src/platform/archives/zip.ts';

/** Told while people are looked for. */
export interface Listener {
  /** There are so many more people than was thought; said before the first of them is looked at. */
  readonly expect: (more: number) => void;
  /** This is no hand-in, and is passed over. */
  readonly passOver: (name: string) => void;
  /** It is known that all of it is one person's. */
  readonly isOnePerson?: true;
}

export const NOBODY_LISTENS: Listener = { expect: () => {}, passOver: () => {} };

/** A folder or an archive that was handed over, on disk or as an upload. */
export interface Source {
  /** Throws an IntakeError if it cannot be read. */
  open(): { readonly entries: readonly Entry[]; readonly isFolder: boolean };
  /** The name of the folder or the archive. Undefined if only some files of a folder are meant. */
  readonly name: string | undefined;
  /** The path of something inside it, for reports. */
  pathOf(inside: readonly string[]): string;
  /** Everything in it belongs to one learner, as in a Gradescope upload. */
  readonly isOneLearner?: true | undefined;
}

/** Reads who is in a folder or an archive. One archive, and those in it, is open at a time. */
export function* peopleAt(source: Source, listener: Listener): Generator<Person> {
  try {
    const { entries, isFolder } = source.open();
    const nested = isFolder ? 0 : 1;
    if (source.isOneLearner) yield { label: [], inside: [], read: () => readAsOne(entries, nested, WHOLE_SHARE) };
    else yield* peopleIn(entries, nested, WHOLE_SHARE, listener, true);
  } catch (error) {
    yield unread([], [], error);
  }
}

/** What it is says the content, and where that says nothing, the name. */
export function archiveEntries(name: string, bytes: Uint8Array, { unpacked }: Share = WHOLE_SHARE): Entry[] {
  const isTar = isTarFile(bytes) || (/\.(tar|gz|tgz)$/i.test(name) && String.fromCharCode(...bytes.subarray(0, 2)) !== 'PK');
  return isTar ? tarEntries(bytes, unpacked) : zipEntries(bytes);
}

/** An export of a course, a person's archive in it, and one in that, which is what zipping twice makes. */
const MOST_NESTED = 3;

/**
 * @param nested in how many archives the entries lie
 * @param isOutermost whether this is what was handed over, which may be a class with one person in it who wrote something
 */
function* peopleIn(entries: readonly Entry[], nested: number, share: Share, listener: Listener, isOutermost = false): Generator<Person> {
  const unpacked = isOutermost && nested === 0 ? findExtractedExports(entries) : [];
  const { owned, rest: unowned } = groupBySubmitter(isOutermost ? regroupByLearner(entries.filter((entry) => !unpacked.includes(entry))) : entries, isOutermost);
  const rest = isOutermost ? separateExtractedSteps(unowned, listener.passOver) : unowned;
  const all = divide(rest, nested === 0 ? MOST_IN_A_CLASS : share.people, { isOutermost, isFolder: nested === 0, isBesideOthers: owned.length > 0 });
  // In one person's hand-in, a folder without steps is nobody else.
  const parts = all.filter(({ content }) => !(listener.isOnePerson && 'problem' in content && content.problem === NO_STEPS));
  if (owned.length > MOST_IN_A_CLASS) throw new IntakeError(crowded(owned.length, MOST_IN_A_CLASS));
  if (parts.length === 0 && owned.length === 0) {
    const others = otherFilesIn(entries.map(itemOf).filter((item) => isSeen(item.parts)));
    // `ann.ts` beside `bob.ts` is a class.
    if (!isOutermost || estimateAuthorCount(others) < 2 || classifyUnownedFiles(entries.map(itemOf), [], 2).rows.length < 2) throw new NoStepsError(noStepsIn(entries), others);
  }
  const groups = groupByPerson(isOutermost && !listener.isOnePerson ? parts.map(withRecordedName) : parts);
  const { files, unowned: nobodys } = assignFiles(rest, groups, owned.length > 0 || (isOutermost && parts[0]?.label.length !== 0));
  const known = [...parts.flatMap(({ label }) => label), ...owned.map(({ people }) => people[0]!.name)];
  // A learning system has given every hand-in a name.
  const isExport = listener.isOnePerson ?? owned.some(({ people }) => people[0]!.system !== undefined);
  const lone = classifyUnownedFiles(nobodys, known, isExport ? 0 : (nested === 0 ? MOST_IN_A_CLASS : share.people) - parts.length);
  listener.expect(parts.length + owned.length + lone.rows.length - 1);
  for (const name of [...unpacked.map((entry) => entry.name), ...lone.passedOver]) listener.passOver(name);
  for (const { name, items } of lone.rows) {
    const paths = items.map((item) => item.parts.join('/'));
    yield withoutSteps([name], paths[0]!, `${paths.join(', ')}: ${NO_SUBMISSION}`, items);
  }
  // What lies on disk takes from nobody else.
  const each = nested === 0 ? share : shareOf(owned.length + parts.filter(({ content }) => 'archive' in content).length);
  for (const one of owned) yield* exported(one, nested, each);
  const isInCodePage = entries.some(({ inCodePage }) => inCodePage);
  const hasGroups = groups.some((group) => group.length === 1 && group[0]!.label.length > 1);
  for (const group of groups) {
    const opened = withSiblingFiles(openGroup(group, files, nested, each, listener), files.get(group), listener.passOver);
    // A class that lies in one archive, or in copies of one, is called by the names in it.
    for (const person of groups.length + owned.length === 1 ? withoutOuter(opened, group[0]!) : opened) {
      const noted = isInCodePage ? withNote(person, group[0]!.inside) : person;
      yield hasGroups ? withGroupWarning(noted) : noted;
    }
  }
}

function* withoutOuter(people: Iterable<Person>, { label, content }: Part): Generator<Person> {
  for (const person of people) yield 'archive' in content && person.label.length > label.length ? { ...person, label: person.label.slice(label.length) } : person;
}

/** Reads entries that all belong to one learner, including the files between their archives and folders. */
function readAsOne(entries: readonly Entry[], nested: number, share: Share): Steps {
  const between = new Set<string>();
  const pieces = entries.length === 0 ? [] : [...peopleIn(entries, nested, share, { isOnePerson: true, expect: () => {}, passOver: (name) => between.add(name) })];
  return withOtherFiles(readTogether(pieces), entries.filter(({ name }) => between.has(name)).map(itemOf));
}

/** A row for each of those who handed in together; everything is read when it is asked for. */
function* exported({ people, inside, attempts }: LmsSubmission, nested: number, share: Share): Generator<Person> {
  const read = (): Steps => readAttempts(attempts.map(({ name, entries }) => ({ name, read: () => readAsOne(entries, nested, share) })));
  for (const who of people) {
    const others = people.filter((each) => each !== who).map(({ name }) => name);
    const notes = [...(who.late === undefined ? [] : ['submitted late']), ...(others.length === 0 ? [] : [`submitted together with ${others.join(' and ')}`])];
    const times = attempts.at(-1)!.entries.flatMap(({ time }) => time?.() ?? []).sort();
    yield { label: [who.name], inside: [inside], submitter: who, time: who.time ?? times.at(-1), note: notes.length === 0 ? undefined : notes.join('; '), read };
  }
}

/** Opens parts with similar names, such as `ann.zip` and `ann (1).zip`: resubmissions, namesakes, or copies of a class. */
function* openGroup(group: readonly Part[], files: FileAssignment['files'], nested: number, share: Share, listener: Listener): Generator<Person> {
  const [first, ...more] = group;
  if (more.length === 0) return yield* openPart(first!, files, nested, share, listener);
  const opened = group.map((part) => ({ part, people: [...openPart(part, files, nested, share, listener)] }));
  if (opened.some(({ people }) => people.length > 1)) return yield* eachOnce(opened, listener);
  // They were called like an export, and are none.
  if (group.every(({ label }) => label.length === 1 && isGenericName(label[0]!.replace(/ ?\(\d+\)$/, '')))) return yield* opened.flatMap(({ people }) => people);
  const learners = splitByLearner(opened.map(({ part, people: [person] }) => ({ part, person: person! })));
  listener.expect(learners.length - group.length);
  yield* learners.map((uploads) => (uploads.length === 1 ? uploads[0]!.person : combineUploads(uploads)));
}

function combineUploads(uploads: readonly Upload[]): Person {
  const attempts = oldestFirst(uploads.map(({ part, person }) => ({ ...person, name: part.inside })));
  const folder = ownFolderOf(uploads);
  // Uploads in a learner's folder were submitted together, and need not each contain steps.
  const read = folder === undefined ? () => readAttempts(attempts) : () => readTogether(attempts);
  return { ...attempts.at(-1)!, label: folder ?? shortestLabel(attempts.map(({ label }) => label)), read };
}

interface Opened {
  readonly part: Part;
  readonly people: readonly Person[];
}

/** A class that was downloaded twice: everybody who is in several of the copies is one person, who handed in as often. */
function* eachOnce(copies: readonly Opened[], listener: Listener): Generator<Person> {
  const timeOf = ({ content }: Part): string | undefined => ('archive' in content ? content.archive.time?.() : undefined);
  const sorted = copies
    .map((copy) => ({ ...copy, rank: attemptSortKey(copy.part.inside, timeOf(copy.part)) }))
    .sort((a, b) => (a.rank < b.rank ? -1 : 1));
  const label = shortestLabel(copies.map(({ part }) => part.label));
  const found = new Map<string, Person[]>();
  for (const { part, people } of sorted) {
    for (const person of people) {
      const own = person.label.slice(part.label.length);
      const key = JSON.stringify([person.submitter?.id, person.learner?.copy, own]);
      found.set(key, [...(found.get(key) ?? []), { ...person, label: [...label, ...own] }]);
    }
  }
  listener.expect(found.size - copies.reduce((sum, { people }) => sum + people.length, 0));
  for (const all of found.values()) {
    const attempts = all.map(({ inside, read }) => ({ name: inside.join('/'), read }));
    yield all.length === 1 ? all[0]! : { ...all.at(-1)!, read: () => readAttempts(attempts) };
  }
}

function noStepsIn(entries: readonly Entry[]): string {
  const page = entries.find(({ name }) => WEB_PAGE.test(name));
  if (page !== undefined) return `${NO_STEPS}. ${page.name.split('/').at(-1)}: ${IS_WEB_PAGE}`;
  const linked = entries.some(({ name, kind }) => kind === 'link' && (/(^|\/)steps$/.test(name) || stepFileOf(`${name}/x.ts`) !== undefined));
  return linked ? 'its steps folder is a link, which is not followed; pass its target instead' : NO_STEPS;
}

const IN_CODE_PAGE = 'its name is not UTF-8, so it was decoded as code page 437, which Windows uses';

/** Only those whose own name is told it: the letters of others are what they were. */
function withNote(person: Person, inside: string): Person {
  return /^[\x20-\x7e]*$/.test(inside) ? person : { ...person, identityNote: IN_CODE_PAGE };
}

function* openPart(part: Part, files: FileAssignment['files'], nested: number, share: Share, listener: Listener): Generator<Person> {
  const { label, inside, content } = part;
  if ('problem' in content && content.problem === NO_STEPS) yield withoutSteps(label, inside, noStepsIn((files.get(part) ?? []).map(({ entry }) => entry)), files.get(part));
  else if ('problem' in content) yield unread(label, [inside], new IntakeError(content.problem));
  else if ('files' in content) {
    const times = [...content.files, ...content.near.values()].flatMap(({ entry }) => entry.time?.() ?? []).sort();
    yield { label, inside: [inside], time: times.at(-1), learner: learnerOf(content), read: () => withOtherFiles(readSteps(content), files.get(part)) };
  } else yield* openInner(content.archive, { label, inside }, nested, share, listener);
}

function* openInner({ name, bytes, time }: Entry, { label, inside }: Pick<Part, 'label' | 'inside'>, nested: number, share: Share, listener: Listener): Generator<Person> {
  try {
    if (nested >= MOST_NESTED) throw new IntakeError('its archives are nested more than three deep and were not opened; extract the outermost one and grade its contents');
    const most = Math.min(MOST_ARCHIVE, share.unpacked);
    const archive = bytes(most);
    if (archive.length > most) throw new IntakeError(`it is larger than ${megabytes(most)}; submit only \`steps/\``);
    const inner = peopleIn(archiveEntries(name, archive, share), nested + 1, share, listener);
    for (const each of joinPieces(inner, label, listener.expect)) yield { ...each, time: each.submitter?.time ?? time?.() ?? each.time, label: [...label, ...each.label], inside: [inside, ...each.inside] };
  } catch (error) {
    // Whoever reads the row knows the outer one, and not what is wrong in it.
    if (label.length === 0 && error instanceof IntakeError) error.message = `${inside}: ${error.message}`;
    yield { ...unread(label, [inside], error), time: time?.() };
  }
}

function withoutSteps(label: readonly string[], inside: string, problem: string, items?: readonly Item[]): Person {
  const read = (): never => {
    throw new NoStepsError(problem, otherFilesIn(items));
  };
  return { label, inside: [inside], read };
}

function unread(label: readonly string[], inside: readonly string[], error: unknown): Person {
  const read = (): never => {
    throw error;
  };
  return { label, inside, read };
}
