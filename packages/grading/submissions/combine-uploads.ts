import { STEPS } from '../../../src/course/content/course-steps.ts';
import { readTogether } from './attempts.ts';
import { classifyUnownedFiles } from './unowned-files.ts';
import { findMisnamedFiles, latestMisnamedFiles } from './misnamed-files.ts';
import { isOwnFolder } from './group-by-name.ts';
import { withOtherFiles } from './ungraded-files.ts';
import type { Item } from '../../../src/course/source/archived-steps.ts';
import type { Person } from './person.ts';
import { readSteps, type Steps } from './read-steps.ts';

/**
 * Merges the folders of an archive into one submission if none is named after another learner, or if no step appears in
 * two of them (in a class, every learner has the same steps). `archive` is the archive's label.
 */
export function* joinPieces(
  people: Generator<Person>,
  archive: readonly string[],
  adjustTotal: (delta: number) => void,
): Generator<Person> {
  const pieces: Person[] = [];
  for (const person of people) {
    pieces.push(person);
    if (person.submitter === undefined && pieces.length <= STEPS.length) continue;
    yield* pieces;
    return yield* people;
  }
  const haveSameOwner = pieces.every(({ label }) => label.every((name) => isOwnFolder(name, archive)));
  if (pieces.length < 2) return yield* pieces.map((piece) => (haveSameOwner ? { ...piece, label: [] } : piece));
  if (haveSameOwner || areDisjoint(pieces)) {
    adjustTotal(1 - pieces.length);
    return yield { label: [], inside: [], read: () => readTogether(pieces) };
  }
  yield* pieces;
}

function areDisjoint(pieces: readonly Person[]): boolean {
  try {
    const files = pieces.map((piece) => [...piece.read().files.keys()]);
    return files.every((own) => own.length > 0) && new Set(files.flat()).size === files.flat().length;
  } catch {
    // An unreadable piece keeps its own row, which reports the error.
    return false;
  }
}

/** Files next to one learner's archive or folder belong to that submission. Next to a whole class, they are skipped. */
export function* withSiblingFiles(
  people: Iterable<Person>,
  items: readonly Item[] | undefined,
  onSkip: (name: string) => void,
): Generator<Person> {
  if (items === undefined) return yield* people;
  let [first, count]: [Person | undefined, number] = [undefined, 0];
  for (const person of people) {
    if (++count === 2) yield first!;
    if (count === 1) first = person;
    else yield person;
  }
  if (count === 1) yield { ...first!, read: () => withOtherFiles(readWithSiblings(first!, items), items) };
  else for (const name of classifyUnownedFiles(items, [], 0).passedOver) onSkip(name);
}

function readWithSiblings(person: Person, items: readonly Item[]): Steps {
  const misnamed = findMisnamedFiles(items.filter(({ parts }) => parts.length === 1));
  const siblings = [...latestMisnamedFiles([], misnamed)].map(([file, near]): Person => {
    const read = (): Steps => readSteps({ files: [], near: new Map([[file, near]]) });
    // The `+` wins a tie within the same minute, because a file next to an archive is usually a correction.
    return { label: [], inside: [near.entry.name], time: `${near.entry.time?.() ?? ''}+`, read };
  });
  return siblings.length === 0 ? person.read() : readTogether([person, ...siblings]);
}
