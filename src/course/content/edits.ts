/** Lines of a file and what to put in their place, as a `diff` block has them. */
export type Edit = readonly string[];

/** Begins the next place in a file; what follows on its line is for the reader. */
const NEXT_PLACE = /^@@/;

/** The lines that an edit wants to change are not in the file, or not any more. */
export class LostLinesError extends Error {
  override readonly name = 'LostLinesError';
  readonly lines: readonly string[];

  constructor(lines: readonly string[]) {
    super(`cannot find the block that starts with ${JSON.stringify(lines[0])}`);
    this.lines = lines;
  }
}

/**
 * The file with the edit made. Each part of it is found by its own lines, wherever they stand, but after
 * the part before it. So the file may change around them.
 */
export function applyEdit(code: string, edit: Edit): string {
  const lines = code.split('\n');
  let from = 0;
  for (const part of partsOf(edit)) {
    const old = part.filter((line) => !line.startsWith('+')).map((line) => line.slice(1));
    const now = part.filter((line) => !line.startsWith('-')).map((line) => line.slice(1));
    const at = lines.findIndex((_, i) => i >= from && old.every((line, j) => lines[i + j] === line));
    if (at === -1) throw new LostLinesError(old);
    lines.splice(at, old.length, ...now);
    from = at + now.length;
  }
  return lines.join('\n');
}

function partsOf(edit: Edit): string[][] {
  const parts: string[][] = [[]];
  for (const line of edit) {
    if (NEXT_PLACE.test(line)) parts.push([]);
    else parts.at(-1)!.push(line);
  }
  return parts.filter((part) => part.length > 0);
}
