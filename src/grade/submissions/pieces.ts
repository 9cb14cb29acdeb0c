import { STEPS } from '../../course/content/steps.ts';
import { readTogether } from './attempts.ts';
import { isOwnFolder } from './one-person.ts';
import type { Person } from './person.ts';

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
