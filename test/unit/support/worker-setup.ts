/** Runs before each test file of the workshop itself. A worker runs many files, and evaluates this one for each. */
import { join } from 'node:path';
import '../../../src/platform/loader/register.js';

const IS_SET_UP = Symbol.for('rumor-has-it:worker-setup');

if (!Reflect.has(globalThis, IS_SET_UP)) {
  Reflect.set(globalThis, IS_SET_UP, true);
  // These imports need the loader above. The recorder exits when this worker does.
  const { reuseRecorder } = await import('../../../src/runner/recording/recorder-process.ts');
  const { ROOT } = await import('../../../src/platform/fs/root.ts');
  reuseRecorder(join(ROOT, 'solutions'));
}
