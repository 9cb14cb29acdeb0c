/** A copy of a node's state as text, and the differences between two such copies. */

export type Value = string | Container;

export interface Container {
  /** A `node` is an object whose fields are listed one per line. A `map` is anything whose entries have keys. */
  readonly kind: 'node' | 'object' | 'map' | 'list';
  /** Empty for a list. */
  readonly labels: readonly string[];
  readonly values: Value[];
}

export interface Field {
  readonly path: string;
  readonly text: string;
}

const MAX_INLINE_ITEMS = 20;
const MAX_INLINE_LENGTH = 1000;
/** A list in which more positions differ is compared by its contents instead. */
const MAX_CHANGED_POSITIONS = 3;

export function inline(value: Value, maxItems = MAX_INLINE_ITEMS): string {
  if (typeof value === 'string') return value;
  const { kind, labels, values } = value;
  const parts: string[] = [];
  let length = 0;
  for (const [index, item] of values.entries()) {
    if (index === maxItems || length > MAX_INLINE_LENGTH) {
      parts.push(`… ${values.length - index} more`);
      break;
    }
    const text = inline(item, maxItems);
    length += text.length;
    parts.push(kind === 'list' ? text : `${labels[index]}: ${text}`);
  }
  if (kind === 'list') return `[${parts.join(', ')}]`;
  return parts.length === 0 ? '{}' : `{ ${parts.join(', ')} }`;
}

/** One line for each field of a node, and for each entry of its maps. */
export function fieldsOf(value: Value, path = ''): Field[] {
  if (typeof value === 'string' || value.values.length === 0 || value.kind === 'list' || value.kind === 'object') {
    return path === '' ? [] : [{ path, text: inline(value, Infinity) }];
  }
  return value.values.flatMap((item, index) => fieldsOf(item, pathTo(value, index, path)));
}

function pathTo({ kind, labels }: Container, index: number, path: string): string {
  if (kind === 'list') return `${path}[${index}]`;
  if (kind === 'map') return `${path}[${labels[index]}]`;
  return path === '' ? labels[index]! : `${path}.${labels[index]}`;
}

/** Returns `after` with each unchanged part replaced by the same part of `before`, so that `===` compares them. */
export function shareUnchanged(before: Value | undefined, after: Value): Value {
  if (typeof after === 'string' || typeof before !== 'object' || before.kind !== after.kind) return after;
  let isSame = before.values.length === after.values.length;
  for (let index = 0; index < after.values.length; index++) {
    const isInPlace = after.kind === 'list' || before.labels[index] === after.labels[index];
    const item = after.values[index]!;
    if (typeof item !== 'string') {
      const old = before.values[isInPlace ? index : before.labels.indexOf(after.labels[index]!)];
      after.values[index] = shareUnchanged(old, item);
    }
    isSame &&= isInPlace && after.values[index] === before.values[index];
  }
  return isSame ? before : after;
}

/** `after` must have come from `shareUnchanged(before, …)`. */
export function changesBetween(before: Value, after: Value, path = ''): Field[] {
  if (before === after) return [];
  if (typeof before === 'string' || typeof after === 'string') return [replacement(before, after, path)];
  if (before.kind === 'list' && after.kind === 'list') return listChanges(before, after, path);
  // An empty array is a list, and becomes a map once its items have keys.
  if (before.kind !== after.kind && before.values.length > 0 && after.values.length > 0) {
    return [replacement(before, after, path)];
  }
  const removed = before.values.flatMap((_, index) =>
    after.labels.includes(before.labels[index]!) ? [] : [{ path: pathTo(before, index, path), text: 'removed' }],
  );
  const others = after.values.flatMap((item, index) => {
    const old = before.values[before.labels.indexOf(after.labels[index]!)];
    const itemPath = pathTo(after, index, path);
    return old === undefined
      ? [{ path: itemPath, text: `added: ${inline(item)}` }]
      : changesBetween(old, item, itemPath);
  });
  return [...removed, ...others];
}

function replacement(before: Value, after: Value, path: string): Field {
  return { path, text: `${inline(before)} → ${inline(after)}` };
}

function listChanges(before: Container, after: Container, path: string): Field[] {
  if (before.values.length === after.values.length) {
    const positions = [...after.values.keys()].filter((index) => before.values[index] !== after.values[index]);
    if (positions.length <= MAX_CHANGED_POSITIONS) {
      return positions.flatMap((at) => changesBetween(before.values[at]!, after.values[at]!, pathTo(after, at, path)));
    }
  }
  const old = before.values.map((item) => inline(item));
  const current = after.values.map((item) => inline(item));
  const edits = Object.entries({ removed: without(old, current), added: without(current, old) })
    .filter(([, items]) => items.length > 0)
    .map(([verb, values]) => `${verb} ${inline({ kind: 'list', labels: [], values }).slice(1, -1)}`);
  if (edits.length === 0) return [{ path, text: `reordered: ${inline(after)}` }];
  return [{ path, text: `${edits.join('; ')} (length ${old.length} → ${current.length})` }];
}

/** Each of `others` cancels one equal item. */
function without(items: readonly string[], others: readonly string[]): string[] {
  const counts = new Map<string, number>();
  for (const item of others) counts.set(item, (counts.get(item) ?? 0) + 1);
  return items.filter((item) => {
    const count = counts.get(item) ?? 0;
    counts.set(item, count - 1);
    return count <= 0;
  });
}
