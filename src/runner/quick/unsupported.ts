/**
 * The runners that work without Vitest declare what a test may use. Anything else is noted when the test reaches it.
 * The run then has no result, even if the test has caught the error.
 */

export class UnsupportedError extends Error {
  override readonly name = 'UnsupportedError';

  /** `problem` follows a file and a line. */
  constructor(problem: string) {
    super(`${problem}. See docs/grading.md#add-a-test`);
  }
}

/** By prefix. Objects of one kind share theirs, because V8 is slow on objects that each have their own prototype. */
const guards = new Map<string, object>();
let first: UnsupportedError | undefined;
let listener: (() => void) | undefined;

/** Pass an error if the line to report is not on the current stack. */
export function refuse(problem: string | UnsupportedError): never {
  const error = typeof problem === 'string' ? new UnsupportedError(problem) : problem;
  first ??= error;
  listener?.();
  throw error;
}

export function refuseFeature(name: string): never {
  refuse(`uses ${name}, which the grader and the browser lack`);
}

/** The first thing that the current file has used outside the supported set. */
export function firstUnsupported(): UnsupportedError | undefined {
  return first;
}

export function forgetUnsupported(): void {
  first = undefined;
}

export function onUnsupported(callback: () => void): void {
  listener = callback;
}

/**
 * Makes reading any property that `supported` lacks a refusal, under the name `prefix` plus that property. The check is
 * in its prototype, so it also applies to the copy that a bundler makes for `import * as`.
 */
export function onlyThese<T extends object>(prefix: string, supported: T, { claimsAll = false } = {}): T {
  if (!guards.has(prefix)) guards.set(prefix, createGuard(prefix, Object.getPrototypeOf(supported), claimsAll));
  return Object.setPrototypeOf(supported, guards.get(prefix)!);
}

function createGuard(prefix: string, prototype: object, claimsAll: boolean): object {
  const handler: ProxyHandler<object> = {
    get: (inherited, key, receiver) =>
      isFeature(inherited, key) ? refuseFeature(prefix + String(key)) : Reflect.get(inherited, key, receiver),
  };
  // Chai throws an ordinary error unless an assertion claims to have the property.
  if (claimsAll) handler.has = (inherited, key) => key in inherited || isFeature(inherited, key);
  return new Proxy(Object.create(prototype), handler);
}

/** The language and libraries probe any object for symbols, `then`, and private names. */
function isFeature(object: object, key: string | symbol): boolean {
  return typeof key === 'string' && !(key in object) && key !== 'then' && !key.startsWith('_');
}
