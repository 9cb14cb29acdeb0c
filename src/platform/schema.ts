/** What the schemas of all stored and transmitted formats share. Each format is declared beside its reader. */
import * as v from 'valibot';

/** The type of the values that a schema yields. */
export type Shape<S extends v.GenericSchema> = Readonly<v.InferOutput<S>>;

type ListSchema<T> = v.GenericSchema<unknown, readonly T[]>;

export const Count = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
export const Integer = v.pipe(v.number(), v.safeInteger());
export const Finite = v.pipe(v.number(), v.finite());

/** Undefined if the value does not match the schema. */
export function readValue<S extends v.GenericSchema>(schema: S, value: unknown): v.InferOutput<S> | undefined {
  const result = v.safeParse(schema, value, { abortEarly: true });
  return result.success ? result.output : undefined;
}

/** Undefined if there is no text, or if it is not JSON that matches the schema. */
export function readJson<S extends v.GenericSchema>(schema: S, text: string | undefined): v.InferOutput<S> | undefined {
  return readValue(v.pipe(v.string(), v.parseJson(), schema), text);
}

export function listOf<S extends v.GenericSchema>(item: S, maxLength = Infinity): ListSchema<Shape<S>> {
  return v.pipe(v.array(item), v.maxLength(maxLength));
}

/** A field that is left out if it is invalid, so that the rest of the value is kept. */
export function ifValid<S extends v.GenericSchema>(schema: S) {
  const checked = v.transform((value: unknown) => readValue(schema, value));
  return v.optional(v.pipe(v.unknown(), checked));
}

/** An array without its invalid items. Anything else counts as an empty array. */
export function validItems<S extends v.GenericSchema>(item: S) {
  const keepValid = v.transform((items: unknown): readonly v.InferOutput<S>[] =>
    Array.isArray(items) ? items.map((each) => readValue(item, each)).filter((each) => each !== undefined) : [],
  );
  return v.optional(v.pipe(v.unknown(), keepValid), []);
}

/** An object without its invalid entries. Anything else counts as an empty object. */
export function validEntries<S extends v.GenericSchema>(value: S, key: v.GenericSchema<string> = v.string()) {
  const entries = validItems(v.tuple([key, value]));
  const keepValid = v.transform((object: unknown): Readonly<Record<string, v.InferOutput<S>>> =>
    Object.fromEntries(v.parse(entries, Object.entries(Object(object) as object))),
  );
  return v.optional(v.pipe(v.unknown(), keepValid), {});
}

/** Whether a later release wrote this value, which must then be left alone. */
export function isNewerThan(version: number, value: unknown): boolean {
  return v.is(v.object({ version: v.pipe(v.number(), v.gtValue(version)) }), value);
}
