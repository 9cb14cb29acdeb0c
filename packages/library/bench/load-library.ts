/** Loads the take-home library on any folder of steps, with replacements for the modules and globals that it uses. */
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { compileFunction } from 'node:vm';
import { build, type Plugin } from 'esbuild';
import type * as TakeHome from '../template/index.ts';

export type Library = typeof TakeHome;
type Replacements = Readonly<Record<string, unknown>>;
type Compiled = ReturnType<typeof compileFunction>;

const STEPS_FOLDER = /^(\.\.\/)+steps\//;

let lastCompiled: { readonly bundle: string; readonly signature: string; readonly run: Compiled } | undefined;

export async function bundleLibrary(
  code: string,
  library = join(import.meta.dirname, '..', 'template'),
): Promise<string> {
  const steps: Plugin = {
    name: 'steps',
    setup(bundler) {
      bundler.onResolve({ filter: STEPS_FOLDER }, ({ path }) => ({
        path: join(code, path.replace(STEPS_FOLDER, '')),
      }));
    },
  };
  const { outputFiles } = await build({
    entryPoints: [join(library, 'index.ts')],
    bundle: true,
    write: false,
    format: 'cjs',
    platform: 'node',
    logLevel: 'silent',
    plugins: [steps],
  });
  return outputFiles[0]!.text;
}

export function loadLibrary(bundle: string, modules: Replacements, globals: Replacements = {}): Library {
  const realRequire = createRequire(import.meta.url);
  const module = { exports: {} };
  const scope = { ...globals, module, require: (name: string): unknown => modules[name] ?? realRequire(name) };
  compile(bundle, Object.keys(scope))(...Object.values(scope));
  return module.exports as Library;
}

/** Each virtual member loads its own copy of the library. Sharing the code lets V8 parse and optimize it only once. */
function compile(bundle: string, parameters: string[]): Compiled {
  const signature = parameters.join();
  if (lastCompiled?.bundle !== bundle || lastCompiled.signature !== signature) {
    lastCompiled = { bundle, signature, run: compileFunction(bundle, parameters) };
  }
  return lastCompiled.run;
}
