/** Detects what step code has left in a process or a browser worker that could change a later run's result. */

/** Reading any of these makes Node load its HTTP client, which takes 15 MB. */
const HTTP_CLIENT = /^(FormData|Headers|Request|Response|WebSocket|EventSource|MessageEvent|CloseEvent|ErrorEvent)$/;
const OUR_SYMBOLS = 'Symbol(rumor-has-it:';

const classWatchers: (() => boolean)[] = [];

/** Call this for a class whose instances step code receives. Unlike them, it outlives a run. */
export function watchClass(kind: abstract new (...args: never[]) => object): void {
  const parts = new Set<object>();
  for (let each = kind.prototype; each !== Object.prototype; each = Object.getPrototypeOf(each)) {
    const members = Reflect.ownKeys(each).map((key) => Object.getOwnPropertyDescriptor(each, key)?.value as unknown);
    for (const part of [each, ...members].filter(isObject)) parts.add(part);
  }
  classWatchers.push(watchObjects([...parts]));
}

/**
 * Returns a function that tells whether a timer is pending, or a global, a built-in prototype or a watched class has
 * changed since this call. `others` are further objects to watch.
 */
export function watchLeftovers(others: readonly object[] = []): () => boolean {
  const timers = trackTimers();
  const hasChanged = watchObjects([...new Set([...builtIns(), ...others])]);
  return () => timers.size > 0 || hasChanged() || classWatchers.some((hasClassChanged) => hasClassChanged());
}

function watchObjects(objects: readonly object[]): () => boolean {
  const before = stateOf(objects);
  // WebKit creates `PerformanceObserver.supportedEntryTypes` anew at each read.
  const isStable = stateOf(objects).map((value, index) => Object.is(value, before[index]));
  return () => {
    try {
      const now = stateOf(objects);
      if (now.length !== before.length) return true;
      // A plain loop, because the code may have replaced an array method.
      for (let index = 0; index < now.length; index++) {
        if (isStable[index] === true && !Object.is(now[index], before[index])) return true;
      }
      return false;
    } catch {
      // The code has broken a built-in that this check needs.
      return true;
    }
  };
}

/** The global object, its values, the prototypes that only syntax can reach, and everything that they inherit from. */
function builtIns(): Set<object> {
  const values = keysOf(globalThis).map((key) => Object.getOwnPropertyDescriptor(globalThis, key)?.value as unknown);
  const unnamed = [[].values(), new Map().values(), new Set().values(), ''[Symbol.iterator](), (function* () {})()];
  const found = new Set<object>([globalThis, performance, crypto, ...values.filter(isObject), ...unnamed]);
  for (const object of found) {
    const linked: unknown[] = [Object.getPrototypeOf(object), Reflect.get(object, 'prototype')];
    for (const each of linked.filter(isObject)) found.add(each);
  }
  return found;
}

function isObject(value: unknown): value is object {
  return Object(value) === value;
}

function keysOf(object: object): PropertyKey[] {
  const keys = Reflect.ownKeys(object);
  if (object !== globalThis) return keys;
  return keys.filter((key) => !HTTP_CLIENT.test(String(key)) && !String(key).startsWith(OUR_SYMBOLS));
}

/** Calls no getters. */
function stateOf(objects: readonly object[]): unknown[] {
  const state: unknown[] = [];
  for (const object of objects) {
    state.push(Object.getPrototypeOf(object), Object.isExtensible(object));
    for (const key of keysOf(object)) {
      const { value, get, set, writable, enumerable } = Object.getOwnPropertyDescriptor(object, key) ?? {};
      state.push(key, value, get, set, writable, enumerable);
    }
  }
  return state;
}

/** The timers that have neither fired nor been cleared. */
function trackTimers(): ReadonlySet<unknown> {
  const pending = new Set<unknown>();
  for (const name of ['setTimeout', 'setInterval'] as const) {
    const start = globalThis[name] as (...args: unknown[]) => unknown;
    Reflect.set(globalThis, name, (callback: (...args: unknown[]) => void, ...rest: unknown[]) => {
      const fire = (...args: unknown[]): void => {
        if (name === 'setTimeout') pending.delete(timer);
        callback(...args);
      };
      const timer = start(fire, ...rest);
      pending.add(timer);
      return timer;
    });
  }
  for (const name of ['clearTimeout', 'clearInterval'] as const) {
    const clear = globalThis[name] as (timer: unknown) => void;
    Reflect.set(globalThis, name, (timer: unknown) => {
      pending.delete(timer);
      clear(timer);
    });
  }
  return pending;
}
