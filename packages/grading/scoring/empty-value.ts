/** What a function returns if it does nothing, judging by the return type in the starter. */

/** The first match wins. */
const EMPTY_VALUES: readonly (readonly [type: RegExp, value: string])[] = [
  [/^void$|^undefined\b|\|\s*undefined$/, 'undefined'],
  [/\|\s*null$/, 'null'],
  [/\[\]$|^(Readonly)?Array</, '[]'],
  [/^boolean$/, 'false'],
  [/^number$/, '0'],
  [/^string$/, "''"],
  [/^(Readonly)?Map</, 'new Map()'],
  [/^(Readonly)?Set</, 'new Set()'],
  [/^Record</, '{}'],
];

/**
 * An expression, such as `{ wanted: [] }`. Undefined for a type that is imported, or too complex to read.
 *
 * @param code the starter without its comments, which may declare the type
 */
export function emptyValueOf(type: string, code: string): string | undefined {
  const simple = EMPTY_VALUES.find(([pattern]) => pattern.test(type));
  if (simple !== undefined) return simple[1];
  if (/^\w+$/.test(type)) {
    const declaration = new RegExp(String.raw`\b(?:interface|type) ${type}\b[ =]*(\{[^{}]*\}(?:\[\])?|[^;{]+)`);
    const definition = declaration.exec(code)?.[1];
    // Without its declaration, a recursive type is not expanded again.
    return definition && emptyValueOf(definition.trim(), code.replace(declaration, ''));
  }
  if (!/^\{[^{}]*\}$/.test(type)) return undefined;
  // An object with methods has no empty value: creating it is the task.
  if (type.includes('(')) return 'undefined';
  const fields = [...type.matchAll(/(\w+):((?:<[^>]*>|[^;,}\n])+)/g)].map(
    ([, name, fieldType]) => `${name}: ${emptyValueOf(fieldType!.trim(), code) ?? 'undefined'}`,
  );
  return `{ ${fields.join(', ')} }`;
}
