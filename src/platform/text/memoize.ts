const MAX_ENTRIES = 8;

/** Keeps the latest results of a pure function of strings. Watch mode asks about the same source for every frame. */
export function memoize<A extends readonly string[], R>(
  compute: (...args: A) => R,
  maxEntries = MAX_ENTRIES,
): (...args: A) => R {
  const entries: { readonly args: A; readonly result: R }[] = [];
  return (...args) => {
    const found = entries.find((entry) => entry.args.every((text, index) => text === args[index]));
    if (found !== undefined) return found.result;
    const result = compute(...args);
    if (entries.unshift({ args, result }) > maxEntries) entries.pop();
    return result;
  };
}
