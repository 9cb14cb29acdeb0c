/**
 * A compact form of repetitive JSON. A recording repeats the same updates and property names across megabytes, and
 * gzip finds repeats only within 32 kB.
 */

/** A string is an index into the table. An array starts with the index of its property names, or of `null`. */
type PackedValue = number | boolean | null | string | PackedValue[];

export interface PackedJson {
  /** The JSON of each distinct string, update and list of property names. */
  readonly table: readonly string[];
  readonly root: PackedValue;
}

export function packJson(data: unknown): PackedJson {
  const indexes = new Map<string, number>();

  function intern(value: unknown): number {
    const text = JSON.stringify(value);
    if (!indexes.has(text)) indexes.set(text, indexes.size);
    return indexes.get(text)!;
  }

  function pack(value: unknown): PackedValue {
    if (typeof value === 'string') return String(intern(value));
    if (typeof value !== 'object' || value === null) return value as PackedValue;
    if (Array.isArray(value)) return [intern(null), ...value.map(pack)];
    if ('key' in value) return String(intern(value));
    const entries = Object.entries(value).filter(([, field]) => field !== undefined);
    return [intern(entries.map(([name]) => name)), ...entries.map(([, field]) => pack(field))];
  }

  const root = pack(data);
  return { table: [...indexes.keys()], root };
}

/** As with `JSON.parse`, no two parts of the result share an object. */
export function unpackJson({ table, root }: PackedJson): unknown {
  function unpack(value: PackedValue): unknown {
    if (typeof value === 'string') return JSON.parse(table[Number(value)]!);
    if (!Array.isArray(value)) return value;
    const names = JSON.parse(table[Number(value[0])]!) as string[] | null;
    const fields = value.slice(1).map(unpack);
    return names === null ? fields : Object.fromEntries(names.map((name, index) => [name, fields[index]]));
  }

  return unpack(root);
}
