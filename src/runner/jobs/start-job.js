// @ts-check
/** The entry point of a job's process. It loads the program that its argument names, and the hooks for step code. */
import { loadProgram } from '../../platform/loader/bundle.js';

if (!process.argv.includes('--no-step-code')) {
  await import('../../platform/loader/register.js');
  // Step code is never cached. Compiling another file that way starts esbuild before the step code is known.
  const compilerStarted = import(new URL('../../gossip/types.ts?uncached', import.meta.url).href);
  // If esbuild does not run, loading the step code reports it.
  compilerStarted.catch(() => undefined);
}
await loadProgram([process.argv[2] ?? '']);
