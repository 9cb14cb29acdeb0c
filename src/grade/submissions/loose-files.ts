import { STEPS } from '../../course/content/steps.ts';
import { readTogether } from './attempts.ts';
import { loneFiles } from './lone-files.ts';
import { missedIn, nearTo } from './near.ts';
import { isOwnFolder } from './one-person.ts';
import { withOtherFiles } from './other-files.ts';
import type { Item } from './part.ts';
import type { Person } from './person.ts';
import { readSteps, type Steps } from './read-steps.ts';

/**
 * The people of one archive. Its folders are one hand-in if their names are nobody's, or if no step is in two of
 * them: in a class, everybody has the same steps.
 *
 * @param archive its label
 */
export function* joinPieces(
  people: Generator<Person>,
  archive: readonly string[],
  expect: (more: number) => void,
): Generator<Person> {
  const pieces: Person[] = [];
  for (const person of people) {
    pieces.push(person);
    if (person.who === undefined && pieces.length <= STEPS.length) continue;
    yield* pieces;
    return yield* people;
  }
  const areOwn = pieces.every(({ label }) => label.every((name) => isOwnFolder(name, archive)));
  if (pieces.length < 2) return yield* pieces.map((piece) => (areOwn ? { ...piece, label: [] } : piece));
  if (areOwn || areDisjoint(pieces)) {
    expect(1 - pieces.length);
    return yield { label: [], inside: [], read: () => readTogether(pieces) };
  }
  yield* pieces;
}

function areDisjoint(pieces: readonly Person[]): boolean {
  try {
    const files = pieces.map((piece) => [...piece.read().files.keys()]);
    return files.every((own) => own.length > 0) && new Set(files.flat()).size === files.flat().length;
  } catch {
    // What cannot be read keeps its row, which says why.
    return false;
  }
}

/** What lies beside somebody's archive or folder was handed in with it. Beside that of a class, it is nobody's. */
export function* withLoose(
  people: Iterable<Person>,
  items: readonly Item[] | undefined,
  passOver: (name: string) => void,
): Generator<Person> {
  if (items === undefined) return yield* people;
  let [first, count]: [Person | undefined, number] = [undefined, 0];
  for (const person of people) {
    if (++count === 2) yield first!;
    if (count === 1) first = person;
    else yield person;
  }
  if (count === 1) yield { ...first!, read: () => withOtherFiles(readWithLoose(first!, items), items) };
  else for (const name of loneFiles(items, [], 0).passedOver) passOver(name);
}

function readWithLoose(person: Person, items: readonly Item[]): Steps {
  const missed = missedIn(items.filter(({ parts }) => parts.length === 1));
  const loose = [...nearTo([], missed)].map(([file, near]): Person => {
    const read = (): Steps => readSteps({ files: [], near: new Map([[file, near]]) });
    // Of the same minute it counts as the later one: a file beside an archive is most often a correction.
    return { label: [], inside: [near.entry.name], time: `${near.entry.time?.() ?? ''}+`, read };
  });
  return loose.length === 0 ? person.read() : readTogether([person, ...loose]);
}
