import { NOT_HANDED_IN, IMPORT_RULE } from './guest/imports.ts';
import { NOT_AVAILABLE } from './guest/node-shims.ts';
import { TOP_LEVEL_AWAIT } from './compile.ts';
import { CONFLICT } from '../../../src/platform/fs/merge-conflicts.js';
import type { SandboxFailure } from '../../../src/host/failure/failure.ts';

/** Error messages for features that Node has and the sandbox lacks: packages, files outside `steps/`, and globals. */
const ONLY_IN_NODE = [
  IMPORT_RULE,
  TOP_LEVEL_AWAIT,
  NOT_AVAILABLE,
  'Code generation from strings',
  ...Object.getOwnPropertyNames(globalThis).map((name) => `ReferenceError: ${name} is not defined`),
  'encodeInto is not a function',
  'Object not disposable',
  'Proxy is not a constructor',
  'TypeError: Buffer',
  // Release 0.7.0 allowed these clocks, so work that it called done may have one in a log line.
  'new Date() is not available',
  'Error: Temporal.Now.',
  'Error: Intl.DateTimeFormat.',
];

/**
 * Finds a limitation of the sandbox in an error message. Only text leaves the sandbox, so this is the one
 * place that reads it. The sandbox's own errors are matched by the constants they are built from.
 */
export function classifySandboxError(message: string): SandboxFailure | undefined {
  const text = message.replaceAll(/\s+/g, ' ');
  if (text.includes(CONFLICT)) return { kind: 'merge-conflict' };
  if (text.includes(NOT_HANDED_IN)) return { kind: 'missing-import' };
  return ONLY_IN_NODE.some((marker) => text.includes(marker)) ? { kind: 'unsupported-feature' } : undefined;
}
