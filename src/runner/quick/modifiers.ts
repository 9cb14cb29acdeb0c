/** `.only`, `.skip`, `.todo` and `.each` for the shim's `test` and `describe`. */
import { format, inspect, truncateString } from '@vitest/utils/display';
import { objectAttr } from '@vitest/utils/helpers';

const MODIFIERS = ['only', 'skip', 'todo'] as const;
/** Vitest's default for `taskTitleValueFormatTruncate`. */
const TITLE_VALUES = { truncate: 40 };

export type Modifiers = { readonly [name in (typeof MODIFIERS)[number]]?: boolean };

type Body = (...args: unknown[]) => unknown;
/** Options, such as a timeout, may come before or after the body. */
type Declare = (name: unknown, ...optionsAndBody: unknown[]) => void;

/** Like Vitest's `createTaskCollector`, this passes the modifiers to `declare` as `this`. */
export function withModifiers(
  declare: (this: Modifiers, name: string, body?: Body) => void,
  modifiers: Modifiers = {},
): Declare {
  const api: Declare = (name, ...rest) => {
    const options = rest.find((argument) => typeof argument === 'object');
    declare.call({ ...modifiers, ...options }, String(name), rest.find(isBody));
  };

  function each(rows: readonly unknown[]): Declare {
    const spreadsRows = rows.every(Array.isArray);
    return (template, ...rest) => {
      for (const [index, row] of rows.entries()) {
        const values: unknown[] = Array.isArray(row) ? row : [row];
        const args = spreadsRows ? values : [row];
        const bound = rest.map((argument) => (isBody(argument) ? () => argument(...args) : argument));
        api(titleOf(String(template), values, index), ...bound);
      }
    };
  }

  for (const name of MODIFIERS) {
    Object.defineProperty(api, name, { get: () => withModifiers(declare, { ...modifiers, [name]: true }) });
  }
  return Object.assign(api, { each });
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
