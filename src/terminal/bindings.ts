/** A screen declares its keys once, as bindings. Its dispatch, menu and help, and the manual, all come from them. */
import { join, line, type Line } from '../platform/text/line.ts';
import { wrap } from '../platform/text/wrap.ts';

export const DIGITS = Array.from('0123456789');

/** A binding is described for a `State`, and acts on a `Target`. */
export interface Binding<State, Target = State, Result = void> extends KeyHelp {
  /** Further keys with the same effect, which the help does not list. */
  readonly aliases?: readonly string[];
  /** Bindings may share a key only if they are never available together. */
  isAvailable?(state: State): boolean;
  /** The words after the key in the menu. Without them, the key works but is not in the menu. */
  label?(state: State): string | undefined;
  run(target: Target, key: string): Result;
}

export interface KeyHelp {
  /** As `keyOf` names them. */
  readonly keys: readonly string[];
  readonly help: string;
}

type AnyBinding<State> = Binding<State, never, unknown>;

const SHOWN_AS: Readonly<Record<string, string>> = { return: 'enter', escape: 'esc' };

export function available<State, B extends AnyBinding<State>>(bindings: readonly B[], state: State): B[] {
  return bindings.filter((binding) => binding.isAvailable?.(state) ?? true);
}

export function keysOf({ keys, aliases = [] }: Pick<AnyBinding<never>, 'keys' | 'aliases'>): string[] {
  return [...keys, ...aliases];
}

export function bindingFor<State, B extends AnyBinding<State>>(
  bindings: readonly B[],
  key: string,
  state: State,
): B | undefined {
  return available(bindings, state).find((binding) => keysOf(binding).includes(key));
}

/** `left/right`, or `0-9`. */
export function nameOf({ keys }: Pick<KeyHelp, 'keys'>): string {
  if (keys.length > 2 && keys.every((key) => DIGITS.includes(key))) return `${keys[0]}-${keys.at(-1)}`;
  return keys.map((key) => SHOWN_AS[key] ?? key).join('/');
}

/** Entries such as `k kill`, in the order of the bindings. */
export function menuOf<State>(bindings: readonly AnyBinding<State>[], state: State): string[] {
  return available(bindings, state).flatMap((binding) => {
    const label = binding.label?.(state);
    return label === undefined ? [] : [`${nameOf(binding)} ${label}`];
  });
}

/** As many entries as fit in one row. The last two, which are the help and the way out, go last. */
export function fitMenu(entries: readonly string[], columns: number): string[] {
  const kept = [...entries];
  while (kept.length > 1 && kept.join('  ').length >= columns) kept.splice(Math.max(0, kept.length - 3), 1);
  return kept;
}

/** A table of keys, in two columns if both fit without wrapping. */
export function helpLines(bindings: readonly KeyHelp[], columns: number): Line[] {
  const nameWidth = (part: readonly KeyHelp[]): number => Math.max(0, ...part.map((each) => nameOf(each).length)) + 2;
  const textWidth = (part: readonly KeyHelp[]): number => Math.max(0, ...part.map(({ help }) => help.length));
  const cell = (part: readonly KeyHelp[], name: string, text: string): Line =>
    join(line(`  ${name.padEnd(nameWidth(part))}`, 'bold'), line(text));
  const left = bindings.slice(0, Math.ceil(bindings.length / 2));
  const right = bindings.slice(left.length);
  if ([left, right].reduce((sum, part) => sum + 2 + nameWidth(part) + textWidth(part), 1) > columns) {
    return bindings.flatMap((binding) =>
      wrap(binding.help, columns - nameWidth(bindings) - 3).map((text, row) =>
        cell(bindings, row === 0 ? nameOf(binding) : '', text),
      ),
    );
  }
  return left.map((binding, row) => {
    const other = right[row];
    if (other === undefined) return cell(left, nameOf(binding), binding.help);
    return join(
      cell(left, nameOf(binding), binding.help.padEnd(textWidth(left) + 1)),
      cell(right, nameOf(other), other.help),
    );
  });
}
