/** Do two messages say the same, whatever the order of their lists and fields? */
export function sameData(one: unknown, other: unknown): boolean {
  return textOf(one) === textOf(other);
}

function textOf(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(textOf).sort().join()}]`;
  if (typeof value !== 'object' || value === null) return JSON.stringify(value) ?? '';
  const fields = Object.entries(value).filter(([, held]) => held !== undefined);
  return `{${fields
    .map(([name, held]) => `${name}:${textOf(held)}`)
    .sort()
    .join()}}`;
}
