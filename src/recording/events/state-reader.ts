/** Copies a node's real fields. It calls none of the node's code, unless that is the only way to see its state. */
import type { NodeSetup, StoringNode } from '../../gossip/types.ts';
import { PLAYBACK } from '../../host/node/wrapped.ts';
import { brief } from '../../platform/text/brief.ts';
import type { Container, Value } from './value.ts';
import { isUpdate, isVersion, keyText, updateText, versionText } from '../../host/node/notation.ts';

const MAX_DEPTH = 10;
const MAX_ENTRIES = 500;
const MAX_LIST_ITEMS = 2000;
/** For one copy. Beyond it, a container shows only its first few entries, and beyond twice as many, none. */
const MAX_VALUES = 10_000;
const FEW_ENTRIES = 12;
const MAX_STRING_LENGTH = 200;

type Entry = readonly [label: string, value: unknown];

export class StateReader {
  /** The keys to ask a node with hidden state about. */
  readonly keys = new Set<string>();
  /** How many values have been copied so far, as a measure of the cost. */
  work = 0;
  hasHiddenState = false;
  isPlayback = false;
  isAbbreviated = false;
  readonly #ancestors: object[] = [];
  readonly #privateClasses = new Map<unknown, boolean>();
  #limit = 0;

  /** Never throws. */
  read(value: unknown): Value {
    this.#limit = this.work + MAX_VALUES;
    this.#ancestors.length = 0;
    return this.#copy(value);
  }

  #copy(value: unknown): Value {
    this.work++;
    if (typeof value === 'number') return String(value);
    if (typeof value !== 'object' || value === null) return literal(value);
    if (this.#ancestors.includes(value)) return '(circular)';
    if (this.#ancestors.length === MAX_DEPTH || this.work > this.#limit + MAX_VALUES) {
      this.isAbbreviated = true;
      return '…';
    }
    this.#ancestors.push(value);
    try {
      return this.#copyObject(value);
    } catch {
      return '(throws when read)';
    } finally {
      this.#ancestors.pop();
    }
  }

  #copyObject(value: object): Value {
    if (value instanceof Map) {
      const entries = take(value, MAX_ENTRIES).map(([name, item]): Entry => [keyText(name), item]);
      return this.#container('map', entries, value.size);
    }
    if (value instanceof Set) return this.#list(take(value, MAX_LIST_ITEMS), value.size);
    if (Array.isArray(value) || (ArrayBuffer.isView(value) && 'length' in value)) {
      const items = value as unknown[];
      return this.#list(take(items, MAX_LIST_ITEMS), items.length);
    }
    if (value instanceof WeakMap || value instanceof WeakSet) return '(weak references cannot be listed)';
    if (value instanceof Error || value instanceof Promise) return brief(value);
    if (isUpdate(value)) return updateText(value);
    if (isVersion(value) && !isNode(this.#ancestors[0])) return versionText(value);
    const entries = dataFieldsOf(value);
    if (isNode(value)) return this.#node(value, entries);
    if (this.#hasPrivateFields(value)) {
      this.hasHiddenState = true;
      entries.push(['#private', HIDDEN]);
    }
    return this.#container('object', entries, entries.length);
  }

  /** Items that have keys are listed by key, so that they keep their names when an earlier one is removed. */
  #list(items: readonly unknown[], size: number): Container {
    const keys = typeof items[0] === 'object' ? items.map(keyOf) : [];
    const isKeyed = keys.length > 0 && !keys.includes(undefined) && new Set(keys).size === keys.length;
    // A message is never compared, and is easier to read without labels.
    if (isKeyed && isNode(this.#ancestors[0])) {
      const entries = items.slice(0, MAX_ENTRIES).map((item, index): Entry => [keyText(keys[index]), item]);
      return this.#container('map', entries, size);
    }
    const values = this.#affordable(items).map((item) => this.#copy(item));
    if (values.length < size) values.push(this.#omitted(size - values.length));
    return { kind: 'list', labels: [], values };
  }

  #container(kind: Container['kind'], entries: readonly Entry[], size: number): Container {
    const shown = this.#affordable(entries.slice(0, MAX_ENTRIES));
    const labels = shown.map(([label]) => label);
    const values = shown.map(([, item]) => this.#copy(item));
    if (shown.length < size) {
      labels.push('…');
      values.push(this.#omitted(size - shown.length));
    }
    return { kind, labels, values };
  }

  #affordable<T>(items: readonly T[]): readonly T[] {
    return this.work > this.#limit ? items.slice(0, FEW_ENTRIES) : items;
  }

  #omitted(count: number): string {
    this.isAbbreviated = true;
    return `… ${count} more`;
  }

  /** The nodes of earlier steps come last, and the setup, which never changes, is left out. */
  #node(node: object, entries: readonly Entry[]): Container {
    const own = entries.filter(([, item]) => !isNode(item) && !isSetup(item));
    const isHidden = Object.hasOwn(node, 'handle') || this.#hasPrivateFields(node);
    this.hasHiddenState ||= isHidden;
    this.isPlayback ||= PLAYBACK in node;
    const visible = isHidden ? this.#publicState(node).filter(([name]) => !own.some(([label]) => label === name)) : [];
    const all = [...own, ...visible, ...entries.filter(([, item]) => isNode(item))];
    return this.#container('node', all, all.length);
  }

  #publicState(node: Partial<StoringNode>): Entry[] {
    try {
      for (const { key } of node.readAll?.() ?? []) this.keys.add(key);
      const read = new Map([...this.keys].map((key) => [key, node.read?.(key)] as const).filter(([, held]) => held));
      const entries: Entry[] = [['read()', read]];
      if (node.isHot) entries.push(['isHot()', new Map([...read.keys()].map((key) => [key, node.isHot!(key)]))]);
      if (node.beliefs) entries.push(['beliefs', node.beliefs]);
      return entries;
    } catch (error) {
      return [['read()', error]];
    }
  }

  #hasPrivateFields(value: object): boolean {
    const type: unknown = Object.getPrototypeOf(value)?.constructor;
    if (typeof type !== 'function' || type === Object) return false;
    if (!this.#privateClasses.has(type)) {
      this.#privateClasses.set(type, /\bthis\.#/.test(Function.prototype.toString.call(type)));
    }
    return this.#privateClasses.get(type)!;
  }
}

const HIDDEN = Symbol('hidden');

function literal(value: unknown): string {
  if (value === HIDDEN) return '(hidden)';
  if (typeof value !== 'string') return typeof value === 'number' ? String(value) : brief(value);
  if (value.length <= MAX_STRING_LENGTH) return brief(value, Infinity);
  return `${brief(value.slice(0, MAX_STRING_LENGTH), MAX_STRING_LENGTH)} (${value.length} characters)`;
}

function take<T>(items: Iterable<T>, count: number): T[] {
  const taken: T[] = [];
  for (const item of items) {
    if (taken.length === count) break;
    taken.push(item);
  }
  return taken;
}

/** A getter could change the node, so it is never called. */
function dataFieldsOf(value: object): Entry[] {
  const entries: Entry[] = [];
  for (const name of Object.keys(value)) {
    const descriptor = Object.getOwnPropertyDescriptor(value, name)!;
    if ('value' in descriptor && typeof descriptor.value !== 'function')
      entries.push([keyText(name), descriptor.value]);
  }
  return entries;
}

function dataField(value: unknown, name: string): unknown {
  return typeof value === 'object' && value !== null ? Object.getOwnPropertyDescriptor(value, name)?.value : undefined;
}

function keyOf(item: unknown): unknown {
  return dataField(item, 'key') ?? dataField(dataField(item, 'update'), 'key');
}

function isNode(value: unknown): boolean {
  return typeof value === 'object' && value !== null && 'handle' in value && 'write' in value;
}

function isSetup(value: unknown): value is NodeSetup {
  return dataField(value, 'members') !== undefined && dataField(value, 'random') !== undefined;
}
