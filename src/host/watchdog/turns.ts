/**
 * A hook that the simulator calls as each turn begins. It lets the watchdog tell an infinite loop from many slow calls.
 */
export const turns = { onBegin: (): void => {} };
