interface Row {
  readonly name: string;
  readonly system?: string;
}

/** More folders than these are a group of people. */
const MOST_FOLDERS = 3;

/**
 * Names cannot always tell one person from two: `ann/laptop` and `ann/office`, or `ann` and `ann_monday`. They stay
 * rows of their own, and each gets a note. The notes are returned by the name of the row.
 */
export function mayBeOnePerson(rows: readonly Row[]): Map<string, string> {
  const names = new Set(rows.flatMap(({ name, system }) => (system === undefined ? [name] : [])));
  const families = new Map<string, string[]>();
  for (const name of names) {
    const stems = [...name.matchAll(/[-_ ]/g)].map(({ index }) => name.slice(0, index));
    const key = stems.find((stem) => names.has(stem)) ?? name.replace(/\/[^/]*$/, '');
    if (!families.has(key)) families.set(key, []);
    families.get(key)!.push(name);
  }
  const doubtful = [...families.values()].filter(({ length }) => length > 1 && length <= MOST_FOLDERS);
  return new Map(doubtful.flatMap((all) => all.map((name) => [name, `${all.join(' and ')} may be the same person`])));
}
