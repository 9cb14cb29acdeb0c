import { STEPS } from '../../course/steps.ts';
import { readTogether } from './one-person.ts';
import type { Person } from './person.ts';

/**
 * The people of one archive. If no step is in two of its folders, they are the pieces of one hand-in: in a class,
 * everybody has the same steps.
 */
export function* joinPieces(people: Generator<Person>, expect: (more: number) => void): Generator<Person> {
  const pieces: Person[] = [];
  for (const person of people) {
    pieces.push(person);
    if (person.who === undefined && pieces.length <= STEPS.length) continue;
    yield* pieces;
    return yield* people;
  }
  if (pieces.length < 2 || !areDisjoint(pieces)) return yield* pieces;
  expect(1 - pieces.length);
  const note = `put together from ${pieces.map(({ label }) => label.join('/')).join(', ')}`;
  yield { label: [], inside: [], note, read: () => readTogether(pieces) };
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
