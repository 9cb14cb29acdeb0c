/** Whoever stops slow code listens here, to tell one call that never ends from many that take too long together. */
export const turns = { onBegin: (): void => {} };
