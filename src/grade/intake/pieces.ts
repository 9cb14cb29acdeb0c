import { STEPS } from '../../course/steps.ts';
import { rankOf, readAttempts, readTogether, saysWhat } from './one-person.ts';
import type { Person } from './person.ts';

/**
 * The people of one archive. If no step is in two of its folders, they are the pieces of one hand-in: in a class,
 * everybody has the same steps. A project and its copies are one hand-in too.
 */
export function* joinPieces(people: Generator<Person>, expect: (more: number) => void): Generator<Person> {
  const pieces: Person[] = [];
  for (const person of people) {
    pieces.push(person);
    if (person.who === undefined && pieces.length <= STEPS.length) continue;
    yield* pieces;
    return yield* people;
  }
  if (pieces.length < 2) return yield* pieces;
  if (!areDisjoint(pieces)) return yield* joinCopies(pieces, expect);
  expect(1 - pieces.length);
  const note = `put together from ${pieces.map(({ label }) => label.join('/')).join(', ')}`;
  yield { label: [], inside: [], note, read: () => readTogether(pieces) };
}

const BACKUP = /(\b|_)(backup|bak|old|alt|before)(\b|_)/i;
const COPY = /copy|kopie/i;

/** `rumor` beside `backup` or `rumor - Copy`. But `rumor` and `homework` may be two people's. */
function joinCopies(pieces: readonly Person[], expect: (more: number) => void): readonly Person[] {
  const all = pieces.map((piece) => ({ ...piece, name: piece.label.join('/') }));
  const originals = all.filter(({ name }) => !BACKUP.test(name) && !COPY.test(name));
  if (originals.length !== 1 || !all.every(({ label }) => label.every(saysWhat))) {
    if (!all.some(({ label }) => label.every(saysWhat))) return pieces;
    const note = `${all.map(({ name }) => name).join(' and ')} came in one archive, and may be the same person's`;
    return pieces.map((piece) => ({ ...piece, note: piece.note ?? note }));
  }
  expect(1 - pieces.length);
  const attempts = all
    .map(({ name, time, read }) => ({ name, read, rank: BACKUP.test(name) ? '' : rankOf(name, time) }))
    .sort((a, b) => (a.rank < b.rank ? -1 : 1));
  return [{ label: [], inside: [], read: () => readAttempts(attempts) }];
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
