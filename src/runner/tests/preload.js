// @ts-check
/** Runs first in each of Vitest's processes, and lets it import TypeScript. */
import { flushCompileCache } from 'node:module';
import { pathToFileURL } from 'node:url';

// Vitest comes before the TypeScript hooks, which slow down every import.
await Promise.all([import('vitest/runtime'), import('vitest')]);
await import('../../platform/loader/register.js');
// Its worker comes after them, because it accepts a run as soon as it has loaded.
await import(pathToFileURL(process.argv[1] ?? '').href);

// This process is killed when its run ends, so Node would never write its compile cache, if one is enabled.
process.on('message', () => flushCompileCache());
