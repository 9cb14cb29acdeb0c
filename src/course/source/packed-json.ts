/**
 * A compact form of repetitive JSON. A recording repeats the same updates and property names across megabytes, and
 * gzip finds repeats only within 32 kB.
 */
import * as v from 'valibot';
import { listOf, type Shape } from '../../platform/schema.ts';

/** A string is an index into the table. An array starts with the index of its property names, or of `null`. */
export type PackedValue = number | boolean | null | string | PackedValue[];

export const PackedJson = v.object({
  /** The JSON of each distinct string, update and list of property names. */
  table: listOf(v.string()),
  root: v.custom<PackedValue>(Array.isArray),
});
export type PackedJson = Shape<typeof PackedJson>;

/** Packs values as they occur, so that they need not be copied first. */
export class JsonPacker {
  readonly #indexes = new Map<string, number>();
  /** Most values are one of a few strings or have one of a few shapes, and stringifying them each time is slow. */
  readonly #strings = new Map<string, string>();
  readonly #shapes = new Map<string, number>();
  readonly #array = this.#intern(null);

  pack(value: unknown): PackedValue {
    if (typeof value === 'string') return this.#packString(value);
    if (typeof value !== 'object' || value === null) return value as PackedValue;
    if (Array.isArray(value)) return this.arrayOf(value.map((each) => this.pack(each)));
    if ('key' in value) return String(this.#intern(value));
    const fields = value as Record<string, unknown>;
    const names = Object.keys(fields).filter((name) => fields[name] !== undefined);
    return [this.#shapeOf(names), ...names.map((name) => this.pack(fields[name]))];
  }

  arrayOf(packed: readonly PackedValue[]): PackedValue {
    return [this.#array, ...packed];
  }

  finish(root: PackedValue): PackedJson {
    return { table: [...this.#indexes.keys()], root };
  }

  #packString(text: string): string {
    if (!this.#strings.has(text)) this.#strings.set(text, String(this.#intern(text)));
    return this.#strings.get(text)!;
  }

  #shapeOf(names: readonly string[]): number {
    const shape = names.join('\0');
    if (!this.#shapes.has(shape)) this.#shapes.set(shape, this.#intern(names));
    return this.#shapes.get(shape)!;
  }

  #intern(value: unknown): number {
    const text = JSON.stringify(value);
    if (!this.#indexes.has(text)) this.#indexes.set(text, this.#indexes.size);
    return this.#indexes.get(text)!;
  }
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
