import { join, relative } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { CreateNode } from '../../gossip/types.ts';
import { forbidWhileLoading } from '../../host/node/forbid-globals.ts';
import { brief } from '../../platform/text/brief.ts';
import { UsageError } from '../../platform/refusal.ts';
import { describeEsbuildFailure } from './esbuild.ts';
import { slashed } from '../../platform/fs/slashed.ts';
import { exportsOf, fileOf, kindOf, type Step } from '../content/step.ts';
import { firstUnreadable, missingStep, diagnose, diagnoseImportError } from './diagnose.ts';
import { describeDiagnosis } from './diagnosis.ts';
import { loadIsolated } from '../challenge/load-isolated.ts';
import { storeCode } from './store-code.ts';
import { nodesOf } from './step-nodes.ts';
import { WORKSHOP } from './files-on-disk.ts';

let loads = 0;
/** Node evaluates a module once for each URL. The loader's hooks pass this on to the step's imports. */
let query = '';

/** Makes `loadCode` read and evaluate the step files again. */
export function forgetLoadedCode(): void {
  query = `?load=${++loads}`;
}

/**
 * The nodes of a step, made by the code in `folder`. Throws what the code throws while it loads.
 * `onCompiled` is called once the step and its imports are compiled, just before their top-level code runs.
 * With it, that code gets no clock and no unseeded randomness.
 */
export async function loadCode(folder: string, step: Step, onCompiled?: () => void): Promise<CreateNode> {
  const why = diagnose(join(folder, fileOf(step)));
  if (why !== undefined) throw new UsageError(describeDiagnosis(why, fileOf(step)));
  // Applications are not nodes themselves. Their store comes first, so that `onCompiled` follows all compiling.
  const source = kindOf(step).hasApplications ? storeCode(WORKSHOP, folder) : undefined;
  const store = source && (await loadCode(source.folder, source.step, onCompiled && (() => {})));
  const module = (await importStep(pathToFileURL(join(folder, fileOf(step))).href + query, onCompiled).catch((error: unknown) => {
    const reason = firstUnreadable(folder, step) ?? missingStep(folder, error) ?? whyNotCompiled(error, folder);
    throw reason === undefined ? error : new UsageError(reason);
  })) as Record<string, unknown>;
  const name = exportsOf(step)[0]!;
  const exported = module[name];
  if (typeof exported !== 'function') {
    throw new UsageError(`${fileOf(step)} must export a function named ${name}; got ${brief(exported)}`);
  }
  if (store !== undefined) return store;
  return nodesOf(step, module, () => loadIsolated(join(folder, fileOf(step))));
}

const AROUND_LOAD = 'rumor-has-it:around-load';

/**
 * Node compiles a module's whole import graph, and then evaluates its imports in order, without a pause. The step is
 * imported between two modules that call back, so that nothing but its own code runs during the ban.
 */
async function importStep(url: string, onCompiled: (() => void) | undefined): Promise<unknown> {
  if (onCompiled !== undefined) {
    let endBan: (() => void) | undefined;
    function begin(): void {
      onCompiled!();
      endBan = forbidWhileLoading();
    }
    Reflect.set(globalThis, Symbol.for(AROUND_LOAD), { begin, end: () => endBan?.() });
    // A module is evaluated only once per URL, so the comment gives each step its own.
    const signal = (name: string): string => moduleUrl(`globalThis[Symbol.for('${AROUND_LOAD}')].${name}(); // ${url}`);
    const imports = [signal('begin'), url, signal('end')].map((each) => `import ${JSON.stringify(each)};`);
    await import(moduleUrl(imports.join('')));
  }
  return import(url);
}

function moduleUrl(source: string): string {
  return `data:text/javascript;base64,${Buffer.from(source).toString('base64')}`;
}

function whyNotCompiled(error: unknown, folder: string): string | undefined {
  const diagnosis = diagnoseImportError(error);
  if (diagnosis === undefined) return describeEsbuildFailure(error instanceof Error ? error.message : '');
  const { kind, file } = diagnosis;
  return describeDiagnosis(diagnosis, kind === 'missing-export' ? file : slashed(relative(folder, file)));
}
