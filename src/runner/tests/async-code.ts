import { withoutText } from '../../course/content/without-comments.ts';
import type { Trouble } from './outcome.ts';

const WAITS = /\bawait\s+[\w(]|\.then\(|\bnew Promise\b|\bqueueMicrotask\(/;

/** The tests run in one go, so code that waits for a promise fails them for reasons that make no sense. */
export function promiseIn(source: string, file: string): Trouble | undefined {
  const lines = withoutText(source).split('\n');
  const line = lines.findIndex((text) => WAITS.test(text)) + 1;
  if (line === 0) return undefined;
  const message =
    'Your code uses a promise, but the tests are synchronous.\n' +
    'Remove `await` and `.then`. To do something later, pass a callback to `this.world.after` ' +
    'in step 08, or return a timer effect in earlier steps.';
  return { message, place: { file, line }, promise: true };
}
