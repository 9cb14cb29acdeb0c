/**
 * Protocol code has no clock and no randomness of its own. Importing this module puts a gate in front of each source
 * of either. During a ban, the gate throws an error that says what to use instead, even if the code has kept it under
 * another name. At other times, it behaves like the original.
 */
import { builtIn, SOURCES, type Source } from './unseeded-sources.ts';

type Call = (...args: unknown[]) => unknown;

interface Ban {
  readonly advice?: string | undefined;
  readonly allowsTimers?: boolean;
}

/** For the workshop's own code, which may need these during a ban. */
export const UNGATED = { now: performance.now.bind(performance), random: Math.random };

/** The grader removes this global before step code loads. */
const FunctionProxy = Proxy;
const gates = new WeakMap<Call, Call>();
let ban: Ban | undefined;

for (const source of SOURCES) installGate(source);
// Named imports, such as `randomInt` from `node:crypto`, see a replaced function only after this.
builtIn('node:module')?.syncBuiltinESMExports();

/** `advice` replaces the usual one, for code that is not a node. */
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
  return impose({ advice });
}

/**
 * For the top level of a module, which could otherwise keep a random number. A timer is harmless there, because it
 * cannot fire during a run. A module that throws never reaches its last line, so the ban also ends with this task.
 */
export function forbidWhileLoading(): () => void {
  if (ban !== undefined) return () => {};
  const restore = impose({ allowsTimers: true });
  queueMicrotask(restore);
  return restore;
}

function impose(next: Ban): () => void {
  const outer = ban;
  let isOver = false;
  ban = next;
  return () => {
    if (!isOver) ban = outer;
    isOver = true;
  };
}

function installGate(source: Source): void {
  for (let owner: object | null = source.owner; owner !== null; owner = Object.getPrototypeOf(owner)) {
    const original: { get?: Call; value?: Call } | undefined = Object.getOwnPropertyDescriptor(owner, source.key);
    if (original === undefined) continue;
    const { get, value } = original;
    Reflect.defineProperty(owner, source.key, get ? { get: getterGate(get, source) } : { value: gate(value!, source) });
    return;
  }
}

function getterGate(get: Call, source: Source): Call {
  if (source.isHarmless === undefined) return gate(get, source);
  // It returns the function whose arguments decide.
  return function (this: unknown) {
    return gate(get.call(this) as Call, source);
  };
}

function gate(original: Call, source: Source): Call {
  const check = (args: readonly unknown[], isNew: boolean): void => {
    if (ban === undefined || (source.isTimer && ban.allowsTimers) || source.isHarmless?.(args, isNew)) return;
    throw new Error(`${source.name} is ${ban.advice ?? source.instead}.`);
  };
  const handler: ProxyHandler<Call> = {
    apply(target, self, args) {
      check(args, false);
      return Reflect.apply(target, self, args);
    },
    construct(target, args, newTarget): object {
      check(args, true);
      return Reflect.construct(target, args, newTarget);
    },
  };
  if (!gates.has(original)) gates.set(original, new FunctionProxy(original, handler));
  return gates.get(original)!;
}
