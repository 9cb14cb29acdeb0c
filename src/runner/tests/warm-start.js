// @ts-check
/**
 * Runs first in every test process, and lets it import TypeScript. In watch mode, a spare then loads the modules that
 * no save changes and exercises them, so that V8 has optimized them by the time the learner is waiting.
 */
import { readdirSync } from 'node:fs';
import module from 'node:module';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import { setFlagsFromString } from 'node:v8';

const SUPPORT = new URL('../../../test/support/', import.meta.url);
/** These load most of what steps 01 to 08 need, so they come before the first warm-up run. */
const COMMON = [
  'step-test.ts',
  'simulation.ts',
  'event-sequences.ts',
  'step-gap-checks.ts',
  'rounds.ts',
  'warm-up.ts',
  'batches.ts',
  'large-values.ts',
  'limited.ts',
];

// Vitest comes before the TypeScript hooks, which slow down every import.
await Promise.all([import('vitest/runtime'), import('vitest')]);
await import('../../platform/loader/register.js');
// Its worker comes after them, because it accepts a run as soon as it has loaded.
await import(pathToFileURL(process.argv[1] ?? '').href);

// This process is killed when its run ends, so Node would never write its compile cache, if one is enabled.
process.on('message', () => Reflect.get(module, 'flushCompileCache')?.());

let isNeeded = false;
process.once('message', () => {
  isNeeded = true;
  setFlagsFromString('--lazy');
});

async function warmUp() {
  // Compile functions as they load, instead of on their first call.
  setFlagsFromString('--no-lazy');
  await load(COMMON);
  setFlagsFromString('--lazy');
  const { prepareWarmUp } = await import(new URL('warm-up.ts', SUPPORT).href);
  if (isNeeded) return;
  const runSlice = await prepareWarmUp();
  while (!isNeeded && runSlice()) await nextTurn();
  if (!isNeeded) await load(readdirSync(SUPPORT).filter((file) => /^[^.].*\.ts$/.test(file)));
}

/** @param {string[]} files */
function load(files) {
  return Promise.all(files.map((file) => import(new URL(file, SUPPORT).href)));
}

// Only a spare has time for this. If a module cannot be loaded, the test that needs it reports why.
if (process.argv.at(-1) === '--spare' && import.meta.url.endsWith('?warm-up')) warmUp().catch(() => undefined);
