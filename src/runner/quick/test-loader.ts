/**
 * Loads step tests into this process many times, without Vite. Modules in `src` and packages are imported once. Tests
 * and step code may hold state, so they are evaluated again for each run.
 */
import { readFileSync } from 'node:fs';
import { dirname, isAbsolute, join, relative, resolve, sep } from 'node:path';
import { pathToFileURL } from 'node:url';
import { compileModule, loadIsolated, mapStack, type CompiledModule } from '../../course/challenge/load-isolated.ts';
import { exportsOf, fileOf, isIsolated, testFileOf, type Step } from '../../course/content/step.ts';
import { SETUP_FILES } from '../../course/content/test-files.ts';
import { resolveImport } from '../../course/source/imported-files.ts';
import { slashed } from '../../platform/fs/slashed.ts';
import { BUNDLED_MODULES } from '../../platform/loader/shared-modules.js';
import { whileLoading } from '../tests/heartbeat.ts';
import type { TestLoader } from './run-tests.ts';
import { TEST_SCOPE } from './test-scope.ts';
import { VITEST } from './vitest-module.ts';
import { collectFile, registered } from './vitest-shim.ts';

const SETUP_FOLDER = 'test/setup';
const TESTS_MAY_IMPORT = ['vitest', 'node:inspector', 'node:path'];
const TEST_FRAME = /\/(test\/[^/]+\.test\.ts):(\d+):\d+\)?$/m;

/** A file is missing, or does not compile without Vite. None of the code has run. */
export class CompileError extends Error {}

type Loaded = Map<string, { exports: object }>;

/** Where the tests are, and the folder that their imports of `steps/` lead to. */
interface Folders {
  readonly root: string;
  readonly code: string;
}

/** The compiled files of this process. It has only one of these, which maps the stack trace of every error. */
export class TestFiles {
  #loader: FolderLoader | undefined;

  constructor() {
    const format = Error.prepareStackTrace.bind(Error);
    Error.prepareStackTrace = (error, frames) =>
      mapStack(format(error, frames), this.#loader?.compiled ?? new Map(), (file) => pathToFileURL(file).href);
  }

  loaderFor({ root, code }: Folders): TestLoader {
    if (this.#loader?.codeFolder !== resolve(root, code)) this.#loader = new FolderLoader(root, resolve(root, code));
    return this.#loader;
  }
}

/** The files in `test/` are read only once. */
class FolderLoader implements TestLoader {
  readonly codeFolder: string;
  readonly compiled = new Map<string, CompiledModule>();
  readonly #root: string;
  readonly #code: string;
  readonly #shared = new Map<string, object>([['vitest', VITEST]]);

  constructor(root: string, codeFolder: string) {
    this.codeFolder = codeFolder;
    this.#root = root;
    this.#code = codeFolder + sep;
  }

  readonly placeInTest: TestLoader['placeInTest'] = (stack) => {
    const [, file, line] = TEST_FRAME.exec(stack) ?? [];
    return file === undefined ? undefined : { file, line: Number(line) };
  };

  async load(step: Step, source: string | undefined): Promise<typeof registered> {
    const file = join(this.#code, fileOf(step));
    const setup = SETUP_FILES.map((name) => join(this.#root, name));
    const tests = join(this.#root, testFileOf(step));
    const loaded: Loaded = new Map();
    let isolated: object | undefined;
    try {
      await this.#compile([file, tests, ...setup], (each) => (each === file ? source : undefined));
      if (isIsolated(step))
        isolated = Object.fromEntries(exportsOf(step).map((name) => [name, loadIsolated(file, source, name)]));
    } catch (cause) {
      throw new CompileError('the tests cannot be compiled', { cause });
    }
    collectFile(
      testFileOf(step),
      () => {
        this.#evaluate(file, loaded);
        if (isolated !== undefined) loaded.set(file, { exports: isolated });
        this.#evaluate(tests, loaded);
      },
      () => setup.forEach((each) => this.#evaluate(each, loaded)),
    );
    return registered;
  }

  /** Compiles what has changed among these files and their imports. */
  async #compile(entries: readonly string[], standIn: (file: string) => string | undefined): Promise<void> {
    const files = new Set(entries);
    for (const file of files) {
      if (!isAbsolute(file) || this.#isIn('src', file)) {
        if (!this.#shared.has(file)) this.#shared.set(file, { __esModule: true, ...(await this.#import(file)) });
        continue;
      }
      let module = this.compiled.get(file);
      if (module === undefined || !this.#isIn('test', file)) {
        const source = standIn(file) ?? readFileSync(file, 'utf8');
        // An import may lead to another file once a helper has been created or renamed.
        const isStale = [...(module?.imports ?? [])].some(([path, target]) => this.#resolve(file, path) !== target);
        const scope = this.#isIn('test', file) && !this.#isIn(SETUP_FOLDER, file) ? TEST_SCOPE : undefined;
        if (module?.source !== source || isStale) {
          module = compileModule(file, source, (to) => this.#resolve(file, to), scope);
        }
        this.compiled.set(file, module);
      }
      for (const target of module.imports.values()) {
        if (!this.#mayImport(file, target)) throw new Error(`${file} imports ${target}`);
        files.add(target);
      }
    }
  }

  /**
   * What this process loads only once could carry a change into the next run, and would not follow an edit. Step code
   * may import none of it. A package could also start work that outlasts a test, or import the real Vitest.
   */
  #mayImport(importer: string, target: string): boolean {
    if (this.#isIn('test', importer)) return isAbsolute(target) || TESTS_MAY_IMPORT.includes(target);
    return isAbsolute(target) && !this.#isIn('src', target) && !this.#isIn('test', target);
  }

  /** As in `code-plugin.ts`, the code imports as if it were in `steps/`. */
  #resolve(importer: string, path: string): string {
    if (!path.startsWith('.')) return path;
    const steps = join(this.#root, 'steps', sep);
    const from = importer.startsWith(this.#code) ? steps + importer.slice(this.#code.length) : importer;
    const target = resolve(dirname(from), path);
    return resolveImport(target.startsWith(steps) ? this.#code + target.slice(steps.length) : target);
  }

  #isIn(folder: string, file: string): boolean {
    return file.startsWith(join(this.#root, folder, sep)) && !file.startsWith(this.#code);
  }

  async #import(name: string): Promise<object> {
    if (!isAbsolute(name)) return import(name);
    return BUNDLED_MODULES[slashed(relative(this.#root, name))] ?? import(pathToFileURL(name).href);
  }

  #evaluate(file: string, loaded: Loaded, isInStepCode = false): object {
    const known = this.#shared.get(file) ?? loaded.get(file)?.exports;
    if (known !== undefined) return known;
    const { run, imports } = this.compiled.get(file)!;
    const module = { exports: {} };
    loaded.set(file, module);
    const isStepCode = isInStepCode || file.startsWith(this.#code);
    const require = (path: string): object => this.#evaluate(imports.get(path)!, loaded, isStepCode);
    const evaluate = (): void => void run(module, module.exports, require, globalThis, globalThis);
    if (isStepCode && !isInStepCode) whileLoading(evaluate);
    else evaluate();
    return module.exports;
  }
}
