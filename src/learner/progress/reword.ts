import { diffIndices } from 'node-diff3';
import { withoutMarks } from '../../course/content/gaps.ts';

type Lines = readonly string[];

/**
 * Brings the comments that a newer version has reworded into somebody's file, and into the file it began as.
 * They are found by their text, so they follow a method that was moved, and never get in the way of an edit.
 * A comment that the learner has changed or deleted stays that way.
 */
export function reword(mine: Lines, before: Lines, now: Lines): [mine: string[], before: string[]] {
  const changes = diffIndices([...before], [...now])
    .filter(({ buffer1Content, buffer2Content }) => [...buffer1Content, ...buffer2Content].every(isComment))
    .map(({ buffer1: [start], buffer1Content: old, buffer2Content: reworded }) => {
      // A comment that is new is found by the line below it. If they have edited that line, the merge adds it.
      const below = before.slice(start, start + 1).filter((line) => old.length === 0 && mine.includes(line));
      return { old: [...old, ...below], reworded: [...reworded, ...below] };
    })
    .filter(({ old }) => placesOf(old, before).length === 1);
  const applyAll = (lines: Lines): string[] =>
    changes.reduce((all, { old, reworded }) => {
      const [at, again] = placesOf(old, all);
      return at === undefined || again !== undefined ? all : all.toSpliced(at, old.length, ...reworded);
    }, [...lines]);
  return [applyAll(mine), applyAll(before)];
}

function isComment(line: string): boolean {
  return /^\s*(\/[/*]|\*)/.test(line) && withoutMarks(line) === line;
}

/** Where `part` stands, even if a formatter has changed its spaces or quotes. */
function placesOf(part: Lines, lines: Lines): number[] {
  const plain = (line: string): string => line.replace(/[\s'"]/g, '');
  const [wanted, all] = [part.map(plain), lines.map(plain)];
  return [...all.keys()].filter((at) => wanted.every((line, i) => all[at + i] === line));
}
