/** The Node globals that test/setup/rejections.ts uses to detect unhandled promise rejections. */
type Listener = (reason: unknown) => void;
const listeners = new Set<Listener>();

addEventListener('unhandledrejection', (event) => {
  event.preventDefault();
  for (const listener of listeners) listener(event.reason);
});

export const process = {
  env: {} as Record<string, string>,
  listeners: (): Listener[] => [...listeners],
  removeAllListeners: (): void => listeners.clear(),
  on: (_event: string, listener: Listener): void => void listeners.add(listener),
  off: (_event: string, listener: Listener): void => void listeners.delete(listener),
};

const channel = new MessageChannel();

function nextTask(callback: () => void): void {
  channel.port1.onmessage = callback;
  channel.port2.postMessage(null);
}

/** Waits two tasks, because browsers report a rejection in a task of its own. Nested timers would take 4 ms each. */
export function setImmediate(callback: () => void): void {
  nextTask(() => nextTask(callback));
}
