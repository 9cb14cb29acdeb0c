/** The format of an item in a browser's storage. The browser edition, its tour and the room's pages share it. */
import * as v from 'valibot';
import { readJson } from './schema.ts';

export const STORAGE_PREFIX = 'rumor-has-it:';
const VERSION = 1;

export function encodeItem(value: unknown): string {
  return JSON.stringify({ version: VERSION, value });
}

/** Undefined for an item that is damaged, or from a newer format. */
export function decodeItem<S extends v.GenericSchema>(value: S, text: string | null): v.InferOutput<S> | undefined {
  const item: v.GenericSchema<unknown, { value?: unknown }> = v.object({ version: v.literal(VERSION), value });
  return readJson(item, text ?? undefined)?.value;
}

/** Accepts any value that has the type of `example`. */
export function sameTypeAs<T>(example: T): v.GenericSchema<unknown, T> {
  return v.custom<T>((value) => typeof value === typeof example);
}
