/** Decides whether a process that has run step code may serve another job. */
import { hasStoppedCode } from '../../host/watchdog/cpu-limit.ts';
import { watchLeftovers } from '../../host/watchdog/leftovers.ts';
import { hasSharedImport } from '../../platform/loader/shared-imports.js';

/** Half of a warm process's limit. Node never frees an imported module, so even correct code gets here eventually. */
const MAX_HEAP_BYTES = 128 * 2 ** 20;
/** These come and go with the process's own messages and output. */
const OWN_RESOURCES = /Pipe|WriteWrap|MessagePort|Req/;

/** Returns a function that tells whether the process is still as it is now. */
export function watchProcess(): () => boolean {
  const hasConsoleState = watchConsole();
  const hasLeftovers = watchLeftovers([process.env]);
  const before = describeProcess();
  return () =>
    !hasStoppedCode() &&
    !hasSharedImport() &&
    !hasLeftovers() &&
    !hasConsoleState() &&
    describeProcess() === before &&
    process.memoryUsage().heapUsed < MAX_HEAP_BYTES;
}

/** These methods keep counts, timers and an indentation where no snapshot can see them. */
function watchConsole(): () => boolean {
  let isUsed = false;
  for (const name of ['count', 'time', 'group', 'groupCollapsed'] as const) {
    const method = console[name].bind(console) as (...values: unknown[]) => void;
    console[name] = (...values: unknown[]): void => {
      isUsed = true;
      method(...values);
    };
  }
  return () => isUsed;
}

function describeProcess(): string {
  const listeners = process.eventNames().map((name) => `${String(name)} ${process.listenerCount(name)}`);
  const resources = process.getActiveResourcesInfo().filter((name) => !OWN_RESOURCES.test(name));
  const added = Object.keys(process).filter((name) => !name.startsWith('_'));
  return [process.cwd(), ...added, ...listeners.toSorted(), ...resources.toSorted()].join('\n');
}
