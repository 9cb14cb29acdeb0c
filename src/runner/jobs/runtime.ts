import type { CreateReplica } from '../../course/challenge/json-node.ts';
import type { Step } from '../../course/content/step.ts';
import type { WorkshopFiles } from '../../course/source/workshop-files.ts';
import type { CreateNode } from '../../gossip/types.ts';

/** How a child process, or a browser's worker, loads step code and limits its time. Times are in milliseconds. */
export interface Runtime {
  readonly files: WorkshopFiles;
  /** Throws what the code throws while it loads. `onCompiled` is called just before its top-level code runs. */
  loadCode(folder: string, step: Step, onCompiled?: () => void): Promise<CreateNode>;
  /** An export of a step's file that evaluates the step's modules again for each node. */
  loadIsolated<T = CreateReplica>(folder: string, step: Step, exported?: string): T;
  /** Throws an `EndlessError` if `body` takes longer. */
  stopIfEndless<T>(limit: number, body: () => T): T;
  /** The limit for one call of step code. */
  patience(): number;
  /** Called before a node gets an event. */
  countCall(): void;
  /** Step code may run for this long from now on, even outside `stopIfEndless`. */
  watchStepCode(limit: number): void;
  /** Only the workshop's own code runs from now on. */
  stopWatching(): void;
}
