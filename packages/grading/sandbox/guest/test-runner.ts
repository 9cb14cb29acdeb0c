/** The part of the quick runner that the sandbox uses. `bundle-tests.ts` evaluates it in a scope of its own. */
export { firstUnsupported, UnsupportedError } from '../../../../src/runner/quick/unsupported.ts';
export { VITEST } from '../../../../src/runner/quick/vitest-module.ts';
export { collectFile, registered, runTask, type Task } from '../../../../src/runner/quick/vitest-shim.ts';
