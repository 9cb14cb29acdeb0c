import { COUNT, MILLISECONDS, PER_SECOND, PROBABILITY, readNumber, type Quantity } from '../platform/text/read-number.ts';
import { noOtherFields, object, oneOf, probability, refuse, wholeNumber } from './checks.ts';

/** What values a knob takes, and how they are written in a flag. */
export interface Kind<T> {
  /** Throws a ScenarioError that names `field` when `value` is not allowed. */
  check(field: string, value: unknown): void;
  /** The value that a text means, for {@link check} to look at; NaN where a number is wanted and there is none. */
  read(text: string): unknown;
  write(value: T): string;
  /** Explains a text that `read` refuses. */
  readonly quantity?: Quantity;
}

export function whole(least: number, most: number, quantity = COUNT): Kind<number> {
  return {
    check: (field, value) => wholeNumber(field, value, least, most),
    read: (text) => readNumber(text, quantity),
    write: String,
    quantity,
  };
}

export const fraction: Kind<number> = {
  check: probability,
  read: (text) => readNumber(text, PROBABILITY),
  write: String,
  quantity: PROBABILITY,
};

export function choice<T extends string>(...allowed: readonly T[]): Kind<T> {
  return { check: (field, value) => oneOf(field, value, allowed), read: (text) => text, write: String };
}

/** A number, or two with a hyphen between them: anything from the one to the other. */
export function span(least: number, most: number): Kind<number | readonly [least: number, most: number]> {
  return {
    check(field, value) {
      if (typeof value === 'number') return wholeNumber(field, value, least, most);
      if (!Array.isArray(value) || value.length !== 2) refuse(field, value, 'a number of milliseconds, or a pair [min, max]');
      wholeNumber(`${field}[0]`, value[0], least, most);
      wholeNumber(`${field}[1]`, value[1], value[0] as number, most);
    },
    read(text) {
      // A unit after the range, as in 1-2s, applies to both ends.
      const [, from, to, unit = ''] = /^(\d[\d.,]*)[-–](\d[\d.,]*)\s*([a-z]*)$/i.exec(text) ?? [];
      // 20,200 is more likely a range than 20 seconds.
      if (from === undefined) return /^\d+[, ]\d+\s*(ms)?$/.test(text) ? NaN : readNumber(text, MILLISECONDS);
      const ends = [from, to].map((end) => readNumber(`${end}${unit}`, MILLISECONDS));
      return ends.some(Number.isNaN) ? NaN : ends;
    },
    quantity: { ...MILLISECONDS, expected: 'a number of milliseconds, such as 50, or a range such as 20-200' },
    write: (value) => (typeof value === 'number' ? String(value) : value.join('-')),
  };
}

/** A constant, or a value that changes. Each change lasts from round `at` until the next one. */
export type Schedule = number | readonly { readonly at: number; readonly value: number }[];

const MAX_CHANGES = 100;
const RATE: Quantity = {
  ...PER_SECOND,
  expected: 'a number of writes per second, such as 1.5, or changes such as 1,5@10',
  isSmall: true,
};

/** A number from 0 to `most`. A flag lists its changes as `1,5@10,1@26`. */
export function schedule(most: number): Kind<Schedule> {
  const checkNumber = (field: string, value: unknown): void => {
    if (typeof value !== 'number' || !(value >= 0 && value <= most)) refuse(field, value, `a number from 0 to ${most}`);
  };
  return {
    check(field, changes) {
      if (!Array.isArray(changes)) return checkNumber(field, changes);
      if (changes.length > MAX_CHANGES) refuse(`the length of ${field}`, changes.length, `at most ${MAX_CHANGES}`);
      let previous = 0;
      for (const [index, change] of changes.entries()) {
        object(`${field}[${index}]`, change);
        noOtherFields(`${field}[${index}].`, change, ['at', 'value']);
        wholeNumber(`${field}[${index}].at`, change.at, previous + 1, Number.MAX_SAFE_INTEGER);
        checkNumber(`${field}[${index}].value`, change.value);
        previous = change.at;
      }
    },
    read(text) {
      const isSchedule = /^[\d.]+(@\d+)?(,[\d.]+@\d+)*$/.test(text) && text.includes('@');
      // Here, 1,5 may be a decimal number, or a schedule that lacks its round.
      if (!isSchedule) return text.includes(',') ? NaN : readNumber(text, RATE);
      return text.split(',').map((change) => {
        const [value, at = 1] = change.split('@').map(Number);
        return { at, value };
      });
    },
    quantity: RATE,
    write: (changes) =>
      typeof changes === 'number' ? String(changes) : changes.map(({ at, value }) => `${value}@${at}`).join(',') || '0',
  };
}

export const UNLIMITED = 'unlimited';

/** A whole number, or Infinity, which flags and files write as a word: JSON has none. */
export function limit(least: number, quantity = COUNT): Kind<number> {
  return {
    check(field, value) {
      if (value === Infinity || (Number.isSafeInteger(value) && (value as number) >= least)) return;
      refuse(field, value, `an integer of at least ${least}, or ${UNLIMITED}`);
    },
    read: (text) => (text === UNLIMITED ? Infinity : readNumber(text, quantity)),
    quantity,
    write: (value) => (value === Infinity ? UNLIMITED : String(value)),
  };
}

const MAX_LISTED_NODES = 20;

/** Node IDs. A flag lists them as `0,8,16` or `0-2`. */
export const nodeList: Kind<readonly number[]> = {
  check(field, ids) {
    if (!Array.isArray(ids) || ids.length === 0 || ids.length > MAX_LISTED_NODES) refuse(field, ids, `1 to ${MAX_LISTED_NODES} node IDs`);
    for (const id of ids) wholeNumber(field, id, 0, Number.MAX_SAFE_INTEGER);
  },
  read(text) {
    // PowerShell passes 0,8,16 with spaces in place of the commas.
    if (!/^\d+(-\d+)?([, ]\d+(-\d+)?)*$/.test(text)) return NaN;
    return text.split(/[, ]/).flatMap((part) => {
      let [first, last = first] = part.split('-').map(Number);
      [first, last] = [Math.min(first!, last!), Math.max(first!, last!)];
      return Array.from({ length: Math.min(last - first, MAX_LISTED_NODES) + 1 }, (_, index) => first + index);
    });
  },
  write: (ids) => ids.join(','),
  quantity: { ...COUNT, expected: 'node IDs, such as 0,8,16 or 0-2' },
};

export const NONE = 'none';
const MAX_IN_PAIR = 100_000_000;

export type Pair = readonly [number, number] | typeof NONE;

/** Two whole numbers, or none. A flag puts `separator` between them, and `expected` says what they mean. */
export function pair(separator: string, [first, second]: readonly [minFirst: number, minSecond: number], expected: string): Kind<Pair> {
  return {
    check(field, value) {
      if (value === NONE) return;
      if (!Array.isArray(value) || value.length !== 2) refuse(field, value, `a pair of integers, or ${NONE}`);
      wholeNumber(`${field}[0]`, value[0], first, MAX_IN_PAIR);
      wholeNumber(`${field}[1]`, value[1], second, MAX_IN_PAIR);
    },
    read(text) {
      if (text === NONE) return text;
      const parts = text.split(separator);
      return parts.length === 2 && parts.every((part) => /^\d+$/.test(part)) ? parts.map(Number) : NaN;
    },
    write: (value) => (value === NONE ? value : value.join(separator)),
    quantity: { ...COUNT, expected },
  };
}
