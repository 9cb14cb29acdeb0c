/**
 * Outside Vitest, a test is over when it returns, so work that it has put off could never fail it. Tests, and the
 * packages that the grader bundles with them, are therefore compiled to use stand-ins for everything that defers work.
 */
import { MUST_BE_SYNCHRONOUS } from '../../course/content/declared-tests.ts';
import { refuse, refuseFeature } from './unsupported.ts';

const DEFERRING = ['Promise', 'queueMicrotask', 'setTimeout', 'setInterval', 'setImmediate'];
/** Vite provides these in a test file. */
const FROM_VITE = ['__dirname', '__filename', 'import.meta.env', 'import.meta.glob', 'import.meta.resolve'];

/** The options for esbuild, whose format must be `cjs`. It turns `async` functions and `import()` into `Promise`. */
export const TEST_SCOPE = {
  supported: { 'async-await': false, 'async-generator': false, 'for-await': false, 'dynamic-import': false },
  banner: `"use strict";{const {${DEFERRING.join()},__unsupported}=require("vitest").__scope;{`,
  footer: '}}',
  define: {
    ...Object.fromEntries(DEFERRING.map((name) => [`globalThis.${name}`, name])),
    ...Object.fromEntries(FROM_VITE.map((name) => [name, `__unsupported.${name.replaceAll('.', '$')}`])),
    'Array.fromAsync': 'Promise.resolve',
    'process.nextTick': 'queueMicrotask',
  },
};

/** What `banner` imports. */
export function createScope(): object {
  function defer(): never {
    refuse(MUST_BE_SYNCHRONOUS);
  }
  const statics = Object.getOwnPropertyNames(Promise).filter((name) => !(name in defer));
  Object.assign(defer, Object.fromEntries(statics.map((name) => [name, defer])), { prototype: Promise.prototype });
  const fromVite = FROM_VITE.map((name) => [name.replaceAll('.', '$'), { get: () => refuseFeature(name) }]);
  return {
    ...Object.fromEntries(DEFERRING.map((name) => [name, defer])),
    __unsupported: Object.create(null, Object.fromEntries(fromVite)),
  };
}
