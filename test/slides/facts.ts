import type { Totals } from '../../slides/model/frame.ts';

/** A round in which a picture stops, and what it says there. */
export interface Moment extends Omit<Totals, 'calls'> {
  readonly words: string;
  readonly nodes: number;
  readonly calls: readonly number[];
}

/** When what a picture says is true. A sentence with a figure, or about everybody or nobody, needs a row. */
const FACTS: readonly (readonly [part: string, isTrue: (moment: Moment) => boolean])[] = [
  ['1,560 calls, in one round.', ({ sent }) => sent === 1560],
  ['5 nodes were called by nobody', ({ calls }) => calls.filter((count) => count === 0).length === 5],
  ['node 1 gets 415 calls, node 9 gets 216', ({ calls }) => calls[1] === 415 && calls[9] === 216],
  ['everybody gets about 300', ({ calls }) => calls.every((count) => Math.abs(count - 300) < 50)],
  ['200 calls, and nobody has learned', ({ sent, holders }) => sent === 200 && holders.length === 0],
  ['verybody knows', ({ knowing, nodes }) => knowing === nodes],
  ['29 know.', ({ knowing }) => knowing === 29],
  ['After four rounds, 15 know.', ({ knowing }) => knowing === 15],
  ['8 know.', ({ knowing }) => knowing === 8],
  ['Two truths.', ({ holders }) => holders.every((count) => count > 10) && holders[0]! + holders[1]! === 40],
  ['still goes to and fro', ({ holders }) => holders.every((count) => count > 3)],
  ['by chance, all are blue', ({ holders }) => holders[1] === 40],
  ['the old value stays', ({ holders }) => holders[0] === 40],
  ['all have the new value', ({ holders }) => holders[1] === 40],
  ['600 messages later, nobody has learned', ({ sent, duplicates }) => sent === 919 && duplicates === 880],
  ['182 have never heard it', ({ knowing, hot, nodes }) => nodes - knowing === 182 && hot === 0],
  ['It forgets what has cooled', ({ hot }) => hot > 50],
  ['Silence. 97 of 100 know.', ({ knowing, hot }) => knowing === 97 && hot === 0],
  ['Six messages fell into it. Nobody', ({ lost, believers }) => lost === 6 && believers === 0],
  ['three have noticed', ({ believers }) => believers === 3],
  ['18 are buried alive', ({ accused }) => accused === 18],
  ['nobody is accused', ({ accused }) => accused === 0],
  ['36 of the living are called dead', ({ accused }) => accused === 36],
  ['32 are called dead', ({ accused }) => accused === 32],
  ['nobody is called dead', ({ wrongPairs }) => wrongPairs === 0],
  ['No wrong belief is left', ({ wrongPairs }) => wrongPairs === 0],
  ['Each half has buried the other', ({ wrongPairs }) => wrongPairs === 800],
  ['nothing has changed', ({ wrongPairs }) => wrongPairs === 800],
  ['800 wrong beliefs', ({ wrongPairs }) => wrongPairs === 800],
  ['The first comparison: 1,370', ({ wrongPairs }) => wrongPairs === 1370],
  ['stays cut in two', ({ wrongPairs }) => wrongPairs > 800],
  ['is whole again', ({ wrongPairs }) => wrongPairs === 0],
  ['All others have forgotten it', ({ holders }) => holders[0] === 1],
  ['All 40 know it again', ({ holders }) => holders[0] === 40],
  ['Seven seconds later, all know', ({ believers, nodes }) => believers === nodes - 1],
  ['All servers know the truth', ({ holders, nodes }) => holders[0] === nodes],
  ['all believe it', ({ holders, nodes }) => holders[1] === nodes],
];
const CLAIM = /\d\d|\b(everybody|nobody|none|all)\b/i;

/** What a picture says that is not true, or that nobody has looked at. */
export function untrue({ words, ...moment }: Moment): string | undefined {
  const facts = FACTS.filter(([part]) => words.includes(part));
  const isClaim = CLAIM.test(words.replace(/[Nn]ode \d+/g, ''));
  if (facts.length === 0) return isClaim ? `${words} (has no row in facts.ts)` : undefined;
  const isTrue = facts.every(([, holds]) => holds({ words, ...moment }));
  return isTrue ? undefined : `${words} ${JSON.stringify({ ...moment, calls: undefined })}`;
}
