/** Recording a solution takes seconds, and `publish`, `kit`, the browser edition and the deck need the same runs. */
import { join } from 'node:path';
import { STORE_STEP } from '../../../src/course/content/course-steps.ts';
import { fileOf, kindOf, type Step } from '../../../src/course/content/step.ts';
import { importGraph, type FileReader } from '../../../src/course/source/import-graph.ts';
import { tryTransform } from '../../../src/course/source/esbuild.ts';
import { readSource } from '../../../src/course/source/imported-files.ts';
import { checksum } from '../../../src/platform/fs/checksum.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';
import { entryFor } from '../../../src/platform/loader/cache.js';

/** Returns the cache entry for a recording of the step's solution, or undefined if it must not be cached. */
export type EntryFinder = (step: Step, input: object) => string | undefined;

/** `engine` lists the files that do the recording. The finder may miss later changes to any file. */
export function solutionEntries(engine: readonly string[]): EntryFinder {
  const read = (name: string): string | undefined => readSource(join(ROOT, name));
  const version = checksum(Buffer.from(JSON.stringify([...importGraph(engine, read, () => true).files])));
  const fingerprints = new Map<Step, string | undefined>();
  return (step, input) => {
    if (!fingerprints.has(step)) fingerprints.set(step, fingerprintOf(step, read));
    const solution = fingerprints.get(step);
    // A decision's runs start from the step's own.
    const settings = JSON.stringify([input, step.kind, step.run, step.view, step.features]);
    return solution === undefined ? undefined : entryFor([version, solution, settings], 'txt');
  };
}

/** Ignores comments, whose correction changes no run. Undefined if the solution's imports cannot be followed. */
export function fingerprintOf(step: Step, read: FileReader): string | undefined {
  // Applications run on a store that they do not import.
  const entries = (kindOf(step).hasApplications ? [step, STORE_STEP] : [step]).map(
    (each) => `solutions/${fileOf(each)}`,
  );
  const { files, isComplete } = importGraph(entries, read, () => true);
  const code = [...files].map(([name, text = '']) => [
    name,
    tryTransform(text, { minifyWhitespace: true }).code ?? text,
  ]);
  return isComplete ? checksum(Buffer.from(JSON.stringify(code))) : undefined;
}
