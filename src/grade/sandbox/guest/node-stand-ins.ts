import { brief } from '../../../platform/text/brief.ts';
import { TextDecoder, TextEncoder } from './text.ts';

/**
 * What a step may import of Node, since it needs no world: what passes in the loop passes here. Real modules
 * belong to the world outside; an object of theirs would be a way out.
 */
export function standInFor(name: string, console: object): object | undefined {
  switch (name.replace(/^node:/, '')) {
    case 'console':
      return Object.freeze({ ...console, default: console });
    case 'util':
      return UTIL;
    case 'chalk':
      return CHALK;
    case 'assert':
    case 'assert/strict':
      return assert;
    default:
      return undefined;
  }
}

const MOST = 4000;

function inspect(value: unknown): string {
  return brief(value, MOST);
}

function format(...values: readonly unknown[]): string {
  const [first, ...rest] = values;
  if (typeof first !== 'string') return values.map(shown).join(' ');
  const text = first.replace(/%([sdifjoOc%])/g, (whole, kind: string) => {
    if (kind === '%') return '%';
    if (rest.length === 0) return whole;
    const value = rest.shift();
    if (kind === 'c') return '';
    return kind === 's'
      ? shown(value)
      : kind === 'j'
        ? String(JSON.stringify(value))
        : 'oO'.includes(kind)
          ? inspect(value)
          : String(kind === 'i' ? Math.trunc(Number(value)) : Number(value));
  });
  return [text, ...rest.map(shown)].join(' ');
}

function shown(value: unknown): string {
  return typeof value === 'string' ? value : inspect(value);
}

/** As Node compares: the same kind, the same parts, and 0 is not -0. */
function isDeepStrictEqual(one: unknown, other: unknown): boolean {
  return same(one, other, new Map());
}

function same(one: unknown, other: unknown, seen: Map<unknown, unknown>): boolean {
  if (Object.is(one, other)) return true;
  if (typeof one !== 'object' || typeof other !== 'object' || one === null || other === null) return false;
  if (Object.getPrototypeOf(one) !== Object.getPrototypeOf(other)) return false;
  if (seen.get(one) === other) return true;
  seen.set(one, other);
  if (one instanceof Date && one.getTime() !== (other as Date).getTime()) return false;
  if (one instanceof Map) {
    const second = other as Map<unknown, unknown>;
    if (
      one.size !== second.size ||
      ![...one].every(([key, value]) =>
        second.has(key)
          ? same(value, second.get(key), seen)
          : [...second].some((entry) => same([key, value], entry, seen)),
      )
    )
      return false;
  }
  if (one instanceof Set) {
    const second = other as Set<unknown>;
    if (
      one.size !== second.size ||
      ![...one].every((value) => second.has(value) || [...second].some((each) => same(value, each, seen)))
    )
      return false;
  }
  const [keys, others] = [Object.keys(one), Object.keys(other)];
  if (keys.length !== others.length || (Array.isArray(one) && one.length !== (other as unknown[]).length)) return false;
  return keys.every(
    (key) =>
      Object.hasOwn(other, key) &&
      same((one as Record<string, unknown>)[key], (other as Record<string, unknown>)[key], seen),
  );
}

/** Ends the sentence on what Node has and a stand-in has not. */
export const NOT_HERE = 'is not available in the grader';

/** Frozen, with names that say so when they are used: the step may well pass in the loop. */
function lacking<T extends object>(names: string, standIn: T): T {
  for (const name of names.split(' '))
    Object.defineProperty(standIn, name, { get: () => fail(new Error(`Node's ${name} ${NOT_HERE}`), '') });
  return Object.freeze(standIn);
}

const COLORS = ['Black', 'Red', 'Green', 'Yellow', 'Blue', 'Magenta', 'Cyan', 'White', 'Gray', 'Grey']
  .flatMap((color) => [color.toLowerCase(), `bg${color}`])
  .flatMap((color) => [color, `${color}Bright`]);

/** The workshop installs chalk, so editors offer it. Here it paints nothing. */
const CHALK = (...texts: readonly unknown[]): string => texts.join(' ');
for (const style of [...COLORS, 'reset', 'bold', 'dim', 'italic', 'underline', 'inverse', 'strikethrough'])
  Object.assign(CHALK, { [style]: CHALK });
for (const mix of ['hex', 'rgb', 'ansi256', 'bgHex', 'bgRgb', 'bgAnsi256'])
  Object.assign(CHALK, { [mix]: () => CHALK });
Object.freeze(CHALK);

const UTIL = lacking('types promisify deprecate inherits parseArgs formatWithOptions', {
  TextEncoder,
  TextDecoder,
  styleText: (_style: unknown, text: string) => text,
  debuglog: () => () => {},
  inspect,
  format,
  isDeepStrictEqual,
  isArray: Array.isArray,
  stripVTControlCharacters: (text: string) => text,
});

function fail(message: unknown, otherwise: string): never {
  if (message instanceof Error) throw message;
  throw Object.assign(new Error(typeof message === 'string' ? message : otherwise), { name: 'AssertionError' });
}

function ok(value: unknown, message?: unknown): void {
  if (!value) fail(message, `${inspect(value)} is not true`);
}

/** Of each comparison, what it says where it does not hold. */
function comparing(
  holds: (one: unknown, other: unknown) => boolean,
  said: string,
): (one: unknown, other: unknown, message?: unknown) => void {
  return (one, other, message) => {
    if (!holds(one, other)) fail(message, `${inspect(one)} ${said} ${inspect(other)}`);
  };
}

/** As `==`, between texts and numbers. */
function isLike(one: unknown, other: unknown): boolean {
  if (Object.is(one, other) || one === other) return true;
  if ((one ?? undefined) === undefined || (other ?? undefined) === undefined)
    return (one ?? undefined) === (other ?? undefined);
  return typeof one !== 'object' && typeof other !== 'object' && Number(one) === Number(other);
}

const strictEqual = comparing(Object.is, 'is not');
const notStrictEqual = comparing((one, other) => !Object.is(one, other), 'is');
const deepStrictEqual = comparing(isDeepStrictEqual, 'does not deep-equal');
const notDeepStrictEqual = comparing((one, other) => !isDeepStrictEqual(one, other), 'deep-equals');

const strict = (value: unknown, message?: unknown): void => ok(value, message);

const assert = lacking(
  'throws doesNotThrow match doesNotMatch ifError partialDeepStrictEqual AssertionError',
  Object.assign(strict, {
    strict,
    ok,
    fail: (message?: unknown) => fail(message, 'failed'),
    equal: comparing(isLike, 'is not'),
    notEqual: comparing((one, other) => !isLike(one, other), 'is'),
    strictEqual,
    notStrictEqual,
    deepEqual: deepStrictEqual,
    notDeepEqual: notDeepStrictEqual,
    deepStrictEqual,
    notDeepStrictEqual,
  }),
);
