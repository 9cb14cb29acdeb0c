/**
 * Protocol code has no clock and no randomness of its own. While `body` runs, reaching for either
 * throws a sentence that says what to use instead. `advice` replaces the usual one, for code that is not a node.
 */
export function withoutWorld<T>(body: () => T, advice?: string): T {
  const restore = forbidWorld(advice);
  try {
    return body();
  } finally {
    restore();
  }
}

/** The same, until the function that it returns is called. */
export function forbidWorld(advice?: string): () => void {
  const restore = FORBIDDEN.map(({ owner, name, instead }) => forbid(owner, name, advice ?? instead));
  return () => {
    for (const undo of restore) undo();
  };
}

const USE_RANDOM = 'unseeded, so the run would not be reproducible. Use the `random` you are given';
const USE_ROUNDS = 'not available, because nodes run on simulated time. Use rounds or a timer effect, or `this.world.after` in step 08';

const FORBIDDEN: readonly { owner: object; name: string; instead: string }[] = [
  { owner: Math, name: 'Math.random', instead: USE_RANDOM },
  { owner: globalThis.crypto, name: 'crypto.getRandomValues', instead: USE_RANDOM },
  { owner: globalThis.crypto, name: 'crypto.randomUUID', instead: USE_RANDOM },
  { owner: Date, name: 'Date.now', instead: USE_ROUNDS },
  { owner: performance, name: 'performance.now', instead: USE_ROUNDS },
  { owner: globalThis, name: 'setTimeout', instead: USE_ROUNDS },
  { owner: globalThis, name: 'setInterval', instead: USE_ROUNDS },
  { owner: globalThis, name: 'setImmediate', instead: USE_ROUNDS },
];

function forbid(owner: object, name: string, instead: string): () => void {
  const property = name.split('.').at(-1)!;
  const own = Object.getOwnPropertyDescriptor(owner, property);
  Object.defineProperty(owner, property, {
    configurable: true,
    writable: true,
    value: () => {
      throw new Error(`${name} is ${instead}.`);
    },
  });
  return () => {
    if (own === undefined) delete (owner as Record<string, unknown>)[property];
    else Object.defineProperty(owner, property, own);
  };
}
