import { join } from 'node:path';
import { createServer, createServerModuleRunner, type ViteDevServer } from 'vite';
import type { ModuleRunner } from 'vite/module-runner';
import { fileOf, type Step } from '../../course/content/steps.ts';
import { slashed } from '../../platform/fs/slashed.ts';
import { codeFrom } from '../tests/code-plugin.ts';
import { stepTests } from '../tests/step-tests.ts';
import type { registered } from './vitest-stand-in.ts';

const STAND_IN = slashed(join(import.meta.dirname, 'vitest-stand-in.ts'));

/**
 * Loads the tests of steps into this process, as Vitest does: by Vite, and through the same door for the
 * code under test. What `src` holds is loaded once; all else anew for each solution, since it may remember.
 */
export class StepWorld {
  readonly #root: string;
  readonly #server: ViteDevServer;
  readonly #runner: ModuleRunner;
  readonly #standIns: Map<string, string>;

  private constructor(root: string, server: ViteDevServer, standIns: Map<string, string>) {
    this.#root = root;
    this.#server = server;
    this.#runner = createServerModuleRunner(server.environments.ssr, { hmr: false });
    this.#standIns = standIns;
  }

  static async open(root: string): Promise<StepWorld> {
    const standIns = new Map<string, string>();
    const server = await createServer({
      root,
      configFile: false,
      logLevel: 'silent',
      appType: 'custom',
      optimizeDeps: { noDiscovery: true },
      resolve: { alias: [{ find: /^vitest$/, replacement: STAND_IN }] },
      server: { middlewareMode: true, watch: null, hmr: false, ws: false },
      plugins: [codeFrom(root, 'solutions', standIns)],
    });
    return new StepWorld(root, server, standIns);
  }

  /** The tests of a step, with `source` in place of its solution. */
  async load(step: Step, source: string | undefined): Promise<typeof registered> {
    this.#standIn(step, source);
    this.#forget();
    const { registered: tests } = await this.#import<typeof import('./vitest-stand-in.ts')>(STAND_IN);
    for (const file of stepTests.setupFiles) await this.#import(join(this.#root, file));
    await this.#import(join(this.#root, 'test', `${step.folder}.test.ts`));
    return tests;
  }

  #import<T>(file: string): Promise<T> {
    return this.#runner.import(slashed(file));
  }

  #standIn(step: Step, source: string | undefined): void {
    const before = [...this.#standIns.keys()];
    this.#standIns.clear();
    if (source !== undefined) this.#standIns.set(fileOf(step), source);
    const { moduleGraph } = this.#server.environments.ssr;
    for (const file of new Set([...before, ...this.#standIns.keys()])) {
      const path = slashed(join(this.#root, 'solutions', file));
      for (const known of moduleGraph.getModulesByFile(path) ?? []) moduleGraph.invalidateModule(known);
    }
  }

  #forget(): void {
    const { evaluatedModules } = this.#runner;
    const kept = [slashed(join(this.#root, 'src/')), '/node_modules/'];
    for (const module of evaluatedModules.idToModuleMap.values()) {
      const isKept = module.id !== STAND_IN && kept.some((path) => module.id.includes(path));
      if (!isKept) evaluatedModules.invalidateModule(module);
    }
  }
}
