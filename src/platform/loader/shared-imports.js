// @ts-check
/**
 * Whether step code has imported a module that this process cannot load anew. The code may have changed that module,
 * and the learner may edit it. The flag is a global, because the hooks and a bundle each have a copy of this file.
 */
const FLAG = Symbol.for('rumor-has-it:shared-import');

export function noteSharedImport() {
  Reflect.set(globalThis, FLAG, true);
}

export function hasSharedImport() {
  return FLAG in globalThis;
}
