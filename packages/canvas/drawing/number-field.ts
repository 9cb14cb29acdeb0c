/** A field for a whole number. The browser's own number field drops characters silently, and reads 2,5 as 25. */
import { COUNT, readNumber } from '../../../src/platform/text/read-number.ts';
import { el } from './controls.ts';

/** The up and down arrows step through its `min` to `max`. */
export function numberField(input = el('input')): HTMLInputElement {
  input.inputMode = 'numeric';
  input.autocomplete = 'off';
  input.addEventListener('keydown', (event) => {
    const step = { ArrowUp: 1, ArrowDown: -1 }[event.key];
    if (step === undefined) return;
    const [least, most] = rangeOf(input);
    const next = readNumber(input.value, COUNT) + step;
    event.preventDefault();
    input.value = String(Number.isInteger(next) ? Math.min(most, Math.max(least, next)) : least);
    for (const type of ['input', 'change']) input.dispatchEvent(new Event(type, { bubbles: true }));
  });
  return input;
}

/** Returns NaN, and marks the field as invalid, unless it holds a whole number in its range. */
export function readField(input: HTMLInputElement): number {
  const value = readNumber(input.value, COUNT);
  const [least, most] = rangeOf(input);
  const isValid = Number.isInteger(value) && value >= least && value <= most;
  const range = most === Infinity ? `of at least ${least}` : `from ${least} to ${most}`;
  input.setCustomValidity(isValid ? '' : `Enter a whole number ${range}, such as ${Math.min(most, least + 1)}.`);
  return isValid ? value : NaN;
}

function rangeOf({ min, max }: HTMLInputElement): [number, number] {
  return [Number(min), max === '' ? Infinity : Number(max)];
}
