import { brief } from '../../../../src/platform/text/brief.ts';
import { TextDecoder, TextEncoder } from './text.ts';

/**
 * Shims for the modules that a step may import because they need no I/O, so that code that passes in watch mode also
 * passes here. The real modules belong to the host realm, and any of their objects would allow a sandbox escape.
 */
export function shimFor(name: string, console: object): object | undefined {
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

const MAX_INSPECT_LENGTH = 4000;

function inspect(value: unknown): string {
  return brief(value, MAX_INSPECT_LENGTH);
}

function format(...values: readonly unknown[]): string {
  const [first, ...rest] = values;
  if (typeof first !== 'string') return values.map(stringify).join(' ');
  const text = first.replace(/%([sdifjoOc%])/g, (match, kind: string) => {
    if (kind === '%') return '%';
    if (rest.length === 0) return match;
    const value = rest.shift();
    if (kind === 'c') return '';
    return kind === 's'
      ? stringify(value)
      : kind === 'j'
        ? String(JSON.stringify(value))
        : 'oO'.includes(kind)
          ? inspect(value)
          : String(kind === 'i' ? Math.trunc(Number(value)) : Number(value));
  });
  return [text, ...rest.map(stringify)].join(' ');
}

function stringify(value: unknown): string {
  return typeof value === 'string' ? value : inspect(value);
}

/** Follows Node: prototypes and contents must match, and 0 differs from -0. */
function isDeepStrictEqual(a: unknown, b: unknown): boolean {
  return deepEquals(a, b, new Map());
}

function deepEquals(a: unknown, b: unknown, seen: Map<unknown, unknown>): boolean {
  if (Object.is(a, b)) return true;
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return false;
  if (Object.getPrototypeOf(a) !== Object.getPrototypeOf(b)) return false;
  if (seen.get(a) === b) return true;
  seen.set(a, b);
  if (a instanceof Date && a.getTime() !== (b as Date).getTime()) return false;
  if (a instanceof Map) {
    const second = b as Map<unknown, unknown>;
    if (
      a.size !== second.size ||
      ![...a].every(([key, value]) =>
        second.has(key)
          ? deepEquals(value, second.get(key), seen)
          : [...second].some((entry) => deepEquals([key, value], entry, seen)),
      )
    )
      return false;
  }
  if (a instanceof Set) {
    const second = b as Set<unknown>;
    if (
      a.size !== second.size ||
      ![...a].every((value) => second.has(value) || [...second].some((each) => deepEquals(value, each, seen)))
    )
      return false;
  }
  const [keys, otherKeys] = [Object.keys(a), Object.keys(b)];
  if (keys.length !== otherKeys.length || (Array.isArray(a) && a.length !== (b as unknown[]).length)) return false;
  return keys.every(
    (key) =>
      Object.hasOwn(b, key) &&
      deepEquals((a as Record<string, unknown>)[key], (b as Record<string, unknown>)[key], seen),
  );
}

/** The end of the error message for a Node API that the shims lack. */
export const NOT_AVAILABLE = 'is not available in the grader';

/** Freezes a shim. Using one of `names` throws an explanation, because the same code may pass in watch mode. */
function withUnsupported<T extends object>(names: string, shim: T): T {
  for (const name of names.split(' '))
    Object.defineProperty(shim, name, { get: () => fail(new Error(`Node's ${name} ${NOT_AVAILABLE}`), '') });
  return Object.freeze(shim);
}

const COLORS = ['Black', 'Red', 'Green', 'Yellow', 'Blue', 'Magenta', 'Cyan', 'White', 'Gray', 'Grey']
  .flatMap((color) => [color.toLowerCase(), `bg${color}`])
  .flatMap((color) => [color, `${color}Bright`]);

/** The workshop installs chalk, so editors suggest importing it. This shim applies no styles. */
const CHALK = (...texts: readonly unknown[]): string => texts.join(' ');
for (const style of [...COLORS, 'reset', 'bold', 'dim', 'italic', 'underline', 'inverse', 'strikethrough'])
  Object.assign(CHALK, { [style]: CHALK });
for (const method of ['hex', 'rgb', 'ansi256', 'bgHex', 'bgRgb', 'bgAnsi256'])
  Object.assign(CHALK, { [method]: () => CHALK });
Object.freeze(CHALK);

const UTIL = withUnsupported('types promisify deprecate inherits parseArgs formatWithOptions', {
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

function fail(message: unknown, defaultMessage: string): never {
  if (message instanceof Error) throw message;
  throw Object.assign(new Error(typeof message === 'string' ? message : defaultMessage), { name: 'AssertionError' });
}

function ok(value: unknown, message?: unknown): void {
  if (!value) fail(message, `${inspect(value)} is not true`);
}

function createAssertion(
  predicate: (a: unknown, b: unknown) => boolean,
  failureText: string,
): (a: unknown, b: unknown, message?: unknown) => void {
  return (a, b, message) => {
    if (!predicate(a, b)) fail(message, `${inspect(a)} ${failureText} ${inspect(b)}`);
  };
}

/** Approximates `==` for strings and numbers. */
function looselyEquals(a: unknown, b: unknown): boolean {
  if (Object.is(a, b) || a === b) return true;
  if ((a ?? undefined) === undefined || (b ?? undefined) === undefined) return (a ?? undefined) === (b ?? undefined);
  return typeof a !== 'object' && typeof b !== 'object' && Number(a) === Number(b);
}

const strictEqual = createAssertion(Object.is, 'is not');
const notStrictEqual = createAssertion((a, b) => !Object.is(a, b), 'is');
const deepStrictEqual = createAssertion(isDeepStrictEqual, 'does not deep-equal');
const notDeepStrictEqual = createAssertion((a, b) => !isDeepStrictEqual(a, b), 'deep-equals');

const strict = (value: unknown, message?: unknown): void => ok(value, message);

const assert = withUnsupported(
  'throws doesNotThrow match doesNotMatch ifError partialDeepStrictEqual AssertionError',
  Object.assign(strict, {
    strict,
    ok,
    fail: (message?: unknown) => fail(message, 'failed'),
    equal: createAssertion(looselyEquals, 'is not'),
    notEqual: createAssertion((a, b) => !looselyEquals(a, b), 'is'),
    strictEqual,
    notStrictEqual,
    deepEqual: deepStrictEqual,
    notDeepEqual: notDeepStrictEqual,
    deepStrictEqual,
    notDeepStrictEqual,
  }),
);
