/** `a, b and c`. `Intl.ListFormat` takes 20 ms to start, which would delay the first failure. */
export function listText(items: readonly (string | number)[], conjunction: 'and' | 'or' = 'and'): string {
  return items.length < 2 ? items.join('') : `${items.slice(0, -1).join(', ')} ${conjunction} ${items.at(-1)}`;
}
