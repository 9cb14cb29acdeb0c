interface Row {
  readonly name: string;
  readonly system?: string;
}

/** More folders than this indicate a group of learners. */
const MAX_FOLDERS_PER_LEARNER = 3;

/**
 * Names such as `ann/laptop` and `ann/office`, or `ann` and `ann_monday`, may be one learner or two. They stay separate
 * rows, and each gets a note. Returns the notes by row name.
 */
export function findPossibleDuplicates(rows: readonly Row[]): Map<string, string> {
  const names = new Set(rows.flatMap(({ name, system }) => (system === undefined ? [name] : [])));
  const similarNames = new Map<string, string[]>();
  for (const name of names) {
    const stems = [...name.matchAll(/[-_ ]/g)].map(({ index }) => name.slice(0, index));
    const key = stems.find((stem) => names.has(stem)) ?? name.replace(/\/[^/]*$/, '');
    if (!similarNames.has(key)) similarNames.set(key, []);
    similarNames.get(key)!.push(name);
  }
  const ambiguous = [...similarNames.values()].filter(({ length }) => length > 1 && length <= MAX_FOLDERS_PER_LEARNER);
  return new Map(ambiguous.flatMap((all) => all.map((name) => [name, `${all.join(' and ')} may be the same person`])));
}
