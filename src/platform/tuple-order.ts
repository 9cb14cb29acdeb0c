/** Lexicographic order for tuples of the same length: the first position at which they differ decides. */
export function sortsAfter(one: readonly number[], other: readonly number[]): boolean {
  const index = one.findIndex((value, i) => value !== other[i]);
  return index >= 0 && one[index]! > other[index]!;
}
