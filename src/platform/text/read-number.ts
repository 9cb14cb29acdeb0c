/** Reads a number as people type it. Flags, prompts and the browser's fields all use this. */

export interface Quantity {
  /** What a refusal asks for, with the unit and an example. */
  readonly expected: string;
  /** The factor of each unit that may follow the number, in lowercase. */
  readonly units?: Readonly<Record<string, number>>;
  readonly isWhole?: boolean;
  /** The value is always below 1,000, so a dot cannot separate thousands. */
  readonly isSmall?: boolean;
}

const SECOND = { s: 1, sec: 1, secs: 1, second: 1, seconds: 1, ms: 0.001, min: 60 };

export const COUNT: Quantity = { expected: 'a number, such as 10', units: { k: 1_000 }, isWhole: true };
export const ROUNDS: Quantity = {
  expected: 'a number of rounds, such as 30',
  units: { round: 1, rounds: 1, k: 1_000 },
  isWhole: true,
};
export const SECONDS: Quantity = { expected: 'a number of seconds, such as 2.5', units: SECOND };
export const MILLISECONDS: Quantity = {
  expected: 'a number of milliseconds, such as 300',
  units: Object.fromEntries(Object.entries(SECOND).map(([unit, factor]) => [unit, factor * 1_000])),
  isWhole: true,
};
export const BYTES: Quantity = {
  expected: 'a number of bytes, such as 200',
  units: { b: 1, byte: 1, bytes: 1, kb: 1_000 },
  isWhole: true,
};
export const KILOBYTES_PER_SECOND: Quantity = {
  expected: 'a number of kB per second, such as 10',
  units: { kb: 1, 'kb/s': 1 },
};
export const PER_SECOND: Quantity = {
  expected: 'a number of updates per second, such as 2.5',
  units: { '/s': 1, '/sec': 1, writes: 1, 'writes/s': 1, updates: 1, 'updates/s': 1 },
};
export const PROBABILITY: Quantity = {
  expected: 'a number from 0 to 1, such as 0.1 or 10%',
  units: { '%': 0.01 },
  isSmall: true,
};

const PARTS = /^(?:~|≈|about |approx\.? |ca\.? )?\s*([+-]?)([\d.,][\d.,'’_ ]*?)(e[+-]?\d+)?\s*([^\d.,]*)$/;
/** Forms that only programs write. */
const LITERAL = /^(?:0[box][\da-f]+|\+?Infinity)$/i;
const GROUPED = /^([1-9]\d{0,2}([.,'’_ ])\d{3}(?:\2\d{3})*)(?:(?!\2)[.,](\d+))?$/;
const DECIMAL = /^(?=.*\d)\d*[.,]?\d*$/;

/** Returns NaN for anything that `describeRefusal` explains. It does not check a range, or that a number is whole. */
export function readNumber(text: string, quantity: Quantity): number {
  const readings = readingsOf(text, quantity);
  return readings.length === 1 ? readings[0]! : NaN;
}

export function describeRefusal(text: string, quantity: Quantity): string {
  const [fraction, thousands] = readingsOf(text, quantity);
  const doubt = thousands === undefined ? '' : `this could mean ${fraction} or ${thousands}; `;
  return `${doubt}expected ${quantity.expected}`;
}

function readingsOf(text: string, quantity: Quantity): number[] {
  if (LITERAL.test(text.trim())) return [Number(text)];
  const [, sign, digits = '', exponent = '', suffix = ''] =
    PARTS.exec(
      text
        .normalize('NFKC')
        .trim()
        .toLowerCase()
        .replace(/(?<=[a-z])\.$/, ''),
    ) ?? [];
  const unit = suffix.replace(/\bper s(ec(ond)?)?$/, '/s').replaceAll(' ', '');
  const factor = unit === '' ? 1 : Object.entries(quantity.units ?? {}).find(([name]) => name === unit)?.[1];
  if (factor === undefined) return [];
  // With a larger unit, as in 1,500 s, a fraction is as plausible as it is for any other quantity.
  const spellings = spellingsOf(digits, { ...quantity, isWhole: quantity.isWhole === true && factor === 1 });
  const values = spellings.map((spelling) => Number(`${sign}${spelling}${exponent}`));
  return values.map((value) => (factor === 1 ? value : Number((value * factor).toPrecision(15))));
}

/** A dot or comma before three digits is a decimal mark in some countries, and separates thousands in others. */
function spellingsOf(digits: string, { isWhole, isSmall }: Quantity): string[] {
  const [, groups, separator, decimals = '0'] = GROUPED.exec(digits) ?? [];
  const asDecimal = DECIMAL.test(digits) ? [digits.replace(',', '.')] : [];
  if (groups === undefined) return asDecimal;
  const asThousands = `${groups.replaceAll(separator!, '')}.${decimals}`;
  if (asDecimal.length === 0 || (separator === ',' && isWhole === true)) return [asThousands];
  // A computed result such as 6.563 is a fraction, but nobody pads an estimate to 1.500.
  const isFraction = separator === '.' && isWhole !== true && (isSmall === true || !digits.endsWith('0'));
  return isFraction ? asDecimal : [...asDecimal, asThousands];
}
