/** A starter's gap threw its TODO. `text` runs from "TODO" to the end of that line. */
export interface TodoFailure {
  readonly kind: 'todo';
  readonly step: number;
  readonly text: string;
}

/** The process was stopped, or ended without a result. */
export type ProcessFailure =
  /** `limit` is formatted CPU time, such as "2 s". `printed` is in bytes. */
  | { readonly kind: 'timeout'; readonly limit: string; readonly printed: number }
  /** The code was waiting for something that never happened. */
  | { readonly kind: 'idle' }
  /** The process stopped making progress outside the step code. */
  | { readonly kind: 'stalled' }
  /** `exit` is a signal name or "exit code N". */
  | { readonly kind: 'out-of-memory' | 'exited'; readonly exit: string };

/** The code may be correct, but the grader's sandbox cannot run it. */
export type SandboxFailure = { readonly kind: 'merge-conflict' | 'missing-import' | 'unsupported-feature' };

/**
 * Why step code did not finish, for the causes that callers treat specially. An ordinary exception has no `Failure`.
 * It is plain data, so it can cross process boundaries. Branch on `kind`, never on the message shown to the user.
 */
export type Failure =
  | TodoFailure
  | ProcessFailure
  | SandboxFailure
  /** A cluster member's event loop stopped turning. */
  | { readonly kind: 'blocked'; readonly stack: string }
  | { readonly kind: 'too-many-messages'; readonly limit: number }
  | { readonly kind: 'too-many-effects'; readonly count: number; readonly limit: number };

/** Starters throw plain errors, so a TODO can only be recognized by its text. Call this where the error is caught. */
export function classifyTodo(thrown: string): TodoFailure | undefined {
  const match = /TODO step (\d\d).*/.exec(thrown);
  return match === null ? undefined : { kind: 'todo', step: Number(match[1]), text: match[0] };
}

/** A name that the code used, but that does not exist. */
export interface MissingName {
  readonly kind: 'variable' | 'method';
  readonly name: string;
}

/** Engines report these only as text, and Safari has its own wording. Call this where the error is caught. */
export function classifyMissingName(thrown: string): MissingName | undefined {
  const variable = /ReferenceError: (?:(\w+) is not defined|Can't find variable: (\w+))/.exec(thrown);
  if (variable !== null) return { kind: 'variable', name: variable[1] ?? variable[2]! };
  const method = /\.(\w+)\)? is not a function/.exec(thrown);
  return method === null ? undefined : { kind: 'method', name: method[1]! };
}

/** Whether an error message is itself a TODO, possibly one the learner wrote, rather than a message quoting one. */
export function isBareTodo(thrown: string): boolean {
  return thrown.startsWith('TODO ');
}

/** Node aborts at its own heap limit. If the machine runs out first, Node crashes, or Linux kills it. */
const OUT_OF_MEMORY_EXITS = ['SIGABRT', 'exit code 134', 'SIGTRAP', 'SIGSEGV', 'SIGKILL'];

/** The likely reason for the exit of a process that we did not stop. */
export function classifyExit(exit: string): ProcessFailure {
  return { kind: OUT_OF_MEMORY_EXITS.includes(exit) ? 'out-of-memory' : 'exited', exit };
}

/** Whether a process's standard error contains V8's report of an exhausted heap. */
export function reportsOutOfMemory(stderr: string): boolean {
  return /heap out of memory|allocation failed/i.test(stderr);
}

export function formatExit(code: number | null, signal: string | null): string {
  return signal ?? `exit code ${code}`;
}

/** Enough frames for a cycle to appear several times above whatever call happened to overflow. */
export const STACK_FRAMES = 100;
