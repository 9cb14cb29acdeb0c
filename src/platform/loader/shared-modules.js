// @ts-check
/**
 * The modules in `src` that the step tests import, by their path from the root. A bundle replaces this file with the
 * list, so that the tests use its copies of them. Without a bundle, Node's own module cache does that.
 * @type {Readonly<Record<string, object>>}
 */
export const BUNDLED_MODULES = {};
