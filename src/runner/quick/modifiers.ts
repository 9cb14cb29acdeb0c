/** `.only`, `.skip`, `.todo` and `.each` for the shim's `test` and `describe`. */
import { format, inspect, truncateString } from '@vitest/utils/display';
import { objectAttr } from '@vitest/utils/helpers';
import { onlyThese, refuseFeature } from './unsupported.ts';

const MODIFIERS = ['only', 'skip', 'todo'] as const;
/** Vitest's default for `taskTitleValueFormatTruncate`. */
const TITLE_VALUES = { truncate: 40 };

export type Modifiers = { readonly [name in (typeof MODIFIERS)[number]]?: boolean };

export type Body = (...args: unknown[]) => unknown;
/** Options, such as a timeout, may come before or after the body. */
type Declare = (name: unknown, ...optionsAndBody: unknown[]) => void;

/** A step's test is stopped after two seconds anyway. A shorter limit would need a clock. */
const MIN_TIMEOUT_MS = 2000;

/** Like Vitest's `createTaskCollector`, this passes the modifiers to `declare` as `this`. */
export function withModifiers(
  declare: (this: Modifiers, name: string, ...optionsAndBody: unknown[]) => void,
  label = 'test',
  modifiers: Modifiers = {},
): Declare {
  const api: Declare = (name, ...rest) => declare.call(modifiers, nameOf(name), ...rest);

  function each(rows: readonly unknown[]): Declare {
    if ('raw' in rows) refuseFeature(`Vitest's ${label}.each with a template`);
    const spreadsRows = rows.every(Array.isArray);
    return (template, ...rest) => {
      const { options, body } = parseArguments(rest);
      for (const [index, row] of rows.entries()) {
        const values: unknown[] = Array.isArray(row) ? row : [row];
        const args = spreadsRows ? values : [row];
        api(titleOf(nameOf(template), values, index), options, body && (() => body(...args)));
      }
    };
  }

  for (const name of MODIFIERS) {
    Object.defineProperty(api, name, { get: () => withModifiers(declare, label, { ...modifiers, [name]: true }) });
  }
  return onlyThese(`Vitest's ${label}.`, Object.assign(api, { each }));
}

/** Takes `(body, timeout?)` or `(options, body)`. */
export function parseArguments([first, second]: readonly unknown[]): { options: object; body: Body | undefined } {
  if (typeof first === 'object' && first !== null && (second === undefined || isBody(second))) {
    return { options: first, body: second };
  }
  if ((first === undefined || isBody(first)) && (second === undefined || typeof second === 'number')) {
    return { options: { timeout: second }, body: first };
  }
  return refuseFeature('arguments other than (title, body) or (title, options, body)');
}

/** Refuses every option that is set, except the modifiers and a generous timeout. */
export function checkOptions(options: object): void {
  for (const [name, value] of Object.entries(options)) {
    if (value === undefined || MODIFIERS.some((modifier) => modifier === name)) continue;
    if (name !== 'timeout') refuseFeature(`Vitest's option ${name}`);
    if (!(value >= MIN_TIMEOUT_MS)) refuseFeature(`a timeout below ${MIN_TIMEOUT_MS} ms`);
  }
}

function nameOf(name: unknown): string {
  return typeof name === 'function' ? name.name || '<anonymous>' : String(name);
}

function isBody(argument: unknown): argument is Body {
  return typeof argument === 'function';
}

/** Fills in the placeholders that Vitest documents for `test.each`. */
function titleOf(template: string, values: readonly unknown[], index: number): string {
  const unused = [...values];
  return template.replaceAll(/%[sdjifoOc%#$]|\$([$\w.]+)/g, (placeholder, path: string | undefined) => {
    if (placeholder === '%#') return String(index);
    if (placeholder === '%$') return String(index + 1);
    if (path === undefined) return format([placeholder, unused.shift()], TITLE_VALUES);
    const owner = /^\d+$/.test(path) ? values : values[0];
    if (typeof owner !== 'object' || owner === null) return placeholder;
    const value: unknown = objectAttr(owner, path);
    return typeof value === 'string' ? truncateString(value, TITLE_VALUES.truncate) : inspect(value, TITLE_VALUES);
  });
}
