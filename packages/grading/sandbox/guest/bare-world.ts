/**
 * Clocks and dice that a bare realm lacks. They are put in place, on import, so that they can be
 * forbidden with the sentences that learners know: what to use instead.
 */
const nothing = (): void => {};

Object.assign(globalThis, {
  // Each of these needs a function of its own, because its gate names it.
  crypto: { getRandomValues() {}, randomUUID() {} },
  performance: { now() {} },
  setTimeout() {},
  setInterval() {},
  setImmediate() {},
  clearTimeout: nothing,
  clearInterval: nothing,
  clearImmediate: nothing,
  queueMicrotask: nothing,
});
