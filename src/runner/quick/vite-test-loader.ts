import { join } from 'node:path';
import { createServer, createServerModuleRunner, type ViteDevServer } from 'vite';
import type { ModuleRunner } from 'vite/module-runner';
import { fileOf, type Step } from '../../course/content/steps.ts';
import { slashed } from '../../platform/fs/slashed.ts';
import { codeFrom } from '../tests/code-plugin.ts';
import { stepTests } from '../tests/step-tests.ts';
import type { registered } from './vitest-shim.ts';

const VITEST_SHIM = slashed(join(import.meta.dirname, 'vitest-shim.ts'));

/**
 * Loads step tests into this process with Vite, using the same plugin as Vitest for the code under test. Modules in
 * `src` are loaded once. The rest may hold state, so they are reloaded for each solution.
 */
export class ViteTestLoader {
  readonly #root: string;
  readonly #server: ViteDevServer;
  readonly #runner: ModuleRunner;
  readonly #overrides: Map<string, string>;

  private constructor(root: string, server: ViteDevServer, overrides: Map<string, string>) {
    this.#root = root;
    this.#server = server;
    this.#runner = createServerModuleRunner(server.environments.ssr, { hmr: false });
    this.#overrides = overrides;
  }

  static async open(root: string): Promise<ViteTestLoader> {
    const overrides = new Map<string, string>();
    const server = await createServer({
      root,
      configFile: false,
      logLevel: 'silent',
      appType: 'custom',
      optimizeDeps: { noDiscovery: true },
      resolve: { alias: [{ find: /^vitest$/, replacement: VITEST_SHIM }] },
      server: { middlewareMode: true, watch: null, hmr: false, ws: false },
      plugins: [codeFrom(root, 'solutions', overrides)],
    });
    return new ViteTestLoader(root, server, overrides);
  }

  /** The tests of a step, with `source` in place of its solution. */
  async load(step: Step, source: string | undefined): Promise<typeof registered> {
    this.#override(step, source);
    this.#resetModules();
    const { registered: tests } = await this.#import<typeof import('./vitest-shim.ts')>(VITEST_SHIM);
    for (const file of stepTests.setupFiles) await this.#import(join(this.#root, file));
    await this.#import(join(this.#root, 'test', `${step.folder}.test.ts`));
    return tests;
  }

  #import<T>(file: string): Promise<T> {
    return this.#runner.import(slashed(file));
  }

  #override(step: Step, source: string | undefined): void {
    const before = [...this.#overrides.keys()];
    this.#overrides.clear();
    if (source !== undefined) this.#overrides.set(fileOf(step), source);
    const { moduleGraph } = this.#server.environments.ssr;
    for (const file of new Set([...before, ...this.#overrides.keys()])) {
      const path = slashed(join(this.#root, 'solutions', file));
      for (const known of moduleGraph.getModulesByFile(path) ?? []) moduleGraph.invalidateModule(known);
    }
  }

  #resetModules(): void {
    const { evaluatedModules } = this.#runner;
    const kept = [slashed(join(this.#root, 'src/')), '/node_modules/'];
    for (const module of evaluatedModules.idToModuleMap.values()) {
      const isKept = module.id !== VITEST_SHIM && kept.some((path) => module.id.includes(path));
      if (!isKept) evaluatedModules.invalidateModule(module);
    }
  }
}
