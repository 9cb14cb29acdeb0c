/** The contract of step 10, which its file explains to the learner, and checks on what the learner's code returns. */
import type { NodeId, Update } from '../../gossip/types.ts';
import { FunctionFault } from '../../host/node/node-fault.ts';
import { brief } from '../../platform/text/brief.ts';

export interface Store {
  readonly node: NodeId;
  readonly process: string;
  get(key: string): string | undefined;
  set(key: string, value: string): void;
  keys(prefix: string): string[];
}

export type Reply = { readonly text: string; readonly token: string } | 'refused';
export type Counter = { like(): void; count(): number };
export type Cart = { add(item: string): void; remove(item: string): void; items(): string[] };
export type Profile = { view(token: string): Reply; edit(text: string, token: string): Reply };

export interface Applications {
  readonly createCounter: (store: Store) => Counter;
  readonly createCart: (store: Store) => Cart;
  readonly createProfile: (store: Store) => Profile;
}

export const APPLICATION_METHODS = {
  createCounter: ['like', 'count'],
  createCart: ['add', 'remove', 'items'],
  createProfile: ['view', 'edit'],
} as const;

/** A last-writer-wins replica. */
export interface Backing {
  read(key: string): Update | undefined;
  write(update: Update): void;
  keys(): Iterable<string>;
}

/** Each process writes under its own number, so that a restarted node never reuses a version and writer. */
export function storeOn(backing: Backing, node: NodeId, process: number): Store {
  return {
    node,
    process: `p${process}`,
    get: (key) => backing.read(checkedString('store.get', key))?.value,
    set(key, value) {
      const version = (backing.read(checkedString('store.set', key))?.version ?? 0) + 1;
      backing.write({ key, value: checkedString('store.set', value), version, writer: process });
    },
    keys(prefix = '') {
      checkedString('store.keys', prefix);
      return [...backing.keys()].filter((key) => key.startsWith(prefix));
    },
  };
}

function checkedString(method: string, value: unknown): string {
  if (typeof value === 'string') return value;
  throw new FunctionFault(`${method} takes strings, but got ${brief(value)}; use String(…) or JSON.stringify(…)`);
}

export function checkedApplication<App>(name: keyof Applications, app: App): App {
  const missing = APPLICATION_METHODS[name].find((method) => typeof Object(app)[method] !== 'function');
  if (missing !== undefined) throw new FunctionFault(`${name} must return an object with a method named ${missing}`);
  return app;
}

export function countOf(counter: Counter): number {
  const count: unknown = counter.count();
  if (Number.isInteger(count)) return count as number;
  throw new FunctionFault(`count returned ${brief(count)}; it must return a whole number`);
}

/** Sorted, so that carts can be compared. */
export function itemsOf(cart: Cart): string[] {
  const returned: unknown = cart.items();
  const items: unknown[] | undefined = Array.isArray(returned) ? [...returned] : undefined;
  if (items?.every((item) => typeof item === 'string')) return items.sort();
  throw new FunctionFault(`items returned ${brief(returned)}; it must return an array of strings`);
}

/** Views the profile, or edits it if there is a `newText`. */
export function requestPage(profile: Profile, sent: string, newText?: string): Reply {
  const reply: unknown = newText === undefined ? profile.view(sent) : profile.edit(newText, sent);
  if (reply === 'refused') return reply;
  const { text, token } = Object(reply) as Record<string, unknown>;
  if (typeof text === 'string' && typeof token === 'string') return { text, token };
  const method = newText === undefined ? 'view' : 'edit';
  throw new FunctionFault(
    `${method} returned ${brief(reply)}; it must return two strings as { text, token }, or 'refused'`,
  );
}
