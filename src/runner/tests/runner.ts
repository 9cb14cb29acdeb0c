import { existsSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import { Writable } from 'node:stream';
import { pathToFileURL } from 'node:url';
import type { PoolOptions, TestCase, TestModule, Vitest } from 'vitest/node';
import { codeFrom } from './code-plugin.ts';
import { placeAmong, placeIn, type Place } from '../../course/source/stack-location.ts';
import { currentTests, supportImportsSteps, testedExports, type TestSuite } from '../../course/content/test-files.ts';
import { slashed } from '../../platform/fs/slashed.ts';
import { givenCode, readPartialStep } from '../../course/source/partial-step.ts';
import { readIfThere } from '../../platform/fs/files.ts';
import {
  CHAI_CONFIG,
  describeUnpaired,
  escapeRegExp,
  locateTest,
  runsTest,
} from '../../course/content/declared-tests.ts';
import { checksFileOf, fileOf, labelOf, testFileOf, type Step } from '../../course/content/step.ts';
import { causes, early, ended, type VitestError, classify } from './explain.ts';
import { doesNotParse } from './parse-errors.ts';
import { GuardedWorker, superviseVitest, type Ending, type WorkerOptions } from './guarded-worker.ts';
import { HEARTBEAT_VARIABLE, PATIENCE_VARIABLE, type EarlyPass } from './heartbeat.ts';
import { discardWarm } from '../jobs/run-job.ts';
import type { WarmProcess } from '../jobs/warm-process.ts';
import { runQuickly, TESTER } from '../quick/run-quickly.ts';
import { beginActivity } from '../../terminal/activity.ts';
import { printable } from '../../platform/text/printable.ts';
import {
  FURTHER,
  isDone,
  maySkip,
  testOutcome,
  type StepOutcome,
  type StepTestMeta,
  type TestOutcome,
  type Trouble,
} from './outcome.ts';
import { hasOwnTests, ownTestsOf } from '../../course/source/own-test-files.ts';
import { ownTestOf, type OwnResults, type OwnTest } from './own-tests.ts';
import { filledSource, judgeFile, type EarlyResults } from './verdict.ts';
import { stepTests } from './step-tests.ts';
import { findLoadProblem, moduleProblem, strayCopyProblem, unreadableTests } from './source-problems.ts';
import {
  describeEditedTests,
  editedTests,
  keepCourseTests,
  type EditedTest,
} from '../../course/source/edited-tests.ts';
import { filesOnDisk } from '../../course/source/files-on-disk.ts';

export interface RunnerOptions {
  /** The folder of the repository. */
  readonly root: string;
  /** The folder the code is loaded from: `steps`, `solutions`, or another of the same shape. */
  readonly code: string;
  /** Run the step tests without Vitest where possible, and in a warm process if one is kept. */
  readonly isQuick?: true;
  /** The process for those runs, in place of a kept one. */
  readonly warm?: WarmProcess;
  readonly secondOpinion?: SecondOpinion;
}

/** Somebody who must agree before a step is called done. */
export interface SecondOpinion {
  readonly isNeeded: (step: Step) => boolean;
  readonly objection: (step: Step, signal?: AbortSignal) => Promise<Trouble | undefined>;
}

/** `code` is the folder of the steps. */
export type SecondOpinionFor = (code: string) => Promise<SecondOpinion>;

/** One run, if it is not the plain one. */
export interface RunOptions extends EarlyResults {
  /** What is read in place of the step's file. */
  readonly source?: string;
  /** Environment variables of the child that runs the tests. */
  readonly env?: Readonly<Record<string, string>>;
  /** How much of the processor one test may take, in seconds, where the usual two may be too short. */
  readonly patience?: number | undefined;
  /** Run only the test with this title. */
  readonly only?: string;
  /** Leave out what comes after the first failure. */
  readonly untilFailure?: boolean;
  /** Hears that the verdict takes longer because the tests mostly stand in line for the processor. */
  readonly onBusy?: () => void;
  /** The result is not urgent, so the run gets a process of its own, with a low priority. */
  readonly isBackground?: boolean;
  /** Aborting kills the tests, and the run rejects. */
  readonly signal?: AbortSignal;
}

/** The run of one test file. A cancelled run continues until Vitest has noticed. */
interface FileRun extends RunOptions, WorkerOptions {
  worker?: GuardedWorker;
  isCancelled?: boolean;
}

interface FileResult {
  readonly module: TestModule | undefined;
  readonly unhandledErrors: readonly unknown[];
  readonly ending: Ending | undefined;
  readonly printed: string;
}

/** From the root, because a loader caches only the files of its own copy of the workshop. */
const PRELOAD = 'src/runner/tests/preload.js';

/** Runs the tests of steps against the code of a folder, in child processes that can be stopped. */
export class TestRunner {
  readonly #root: string;
  readonly #code: string;
  readonly #secondOpinion: SecondOpinion | undefined;
  readonly #standIns = new Map<string, string>();
  readonly #isQuick: boolean;
  readonly #warm: WarmProcess | undefined;
  /** Undefined until a run has needed it. */
  #vitest: Vitest | undefined;
  #tests: TestSuite | undefined;
  /** For that version of the tests. Finding an edit may take calls of git. */
  readonly #edits = new Map<Step, readonly EditedTest[]>();
  #current: FileRun | undefined;

  private constructor(options: RunnerOptions) {
    this.#root = options.root;
    this.#code = options.code;
    this.#secondOpinion = options.secondOpinion;
    this.#isQuick = options.isQuick === true;
    this.#warm = options.warm;
  }

  static async open(options: RunnerOptions): Promise<TestRunner> {
    const runner = new TestRunner(options);
    if (options.code === 'steps') keepCourseTests(options.root);
    if (options.isQuick !== true) runner.#vitest = await runner.#openVitest();
    return runner;
  }

  async #openVitest(): Promise<Vitest> {
    const [root, code] = [this.#root, this.#code];
    // Vitest takes longer to load than most commands take to run, and many never need it.
    const { createVitest } = await import('vitest/node');
    return createVitest(
      {
        root,
        config: false,
        watch: false,
        ...stepTests,
        server: { deps: { external: [unchanging(root)] } },
        reporters: [{}],
        disableConsoleIntercept: true,
        maxWorkers: 1,
        env: { [HEARTBEAT_VARIABLE]: '1' },
        pool: { name: 'rumor-has-it', createPoolWorker: (pool) => this.#createWorker(pool) },
      },
      { plugins: [codeFrom(root, code, this.#standIns)], logLevel: 'silent', server: { watch: null } },
      // Vitest hides the cursor, among other things. The terminal is ours.
      { stdout: nowhere(), stderr: nowhere() },
    );
  }

  #createWorker(pool: PoolOptions): GuardedWorker {
    const run = this.#current!;
    const supervisor = superviseVitest(pool, ['--import', pathToFileURL(join(this.#root, PRELOAD)).href]);
    run.worker = new GuardedWorker(() => supervisor.start(run.isBackground), run);
    // The run was cancelled before there was anything to stop.
    if (run.isCancelled === true) void run.worker.stop();
    return run.worker;
  }

  /** Runs the tests of one step. */
  async run(step: Step, options: RunOptions = {}): Promise<StepOutcome> {
    const [root, code, other] = [this.#root, this.#code, this.#secondOpinion];
    const source = options.source ?? readIfThere(resolve(root, code, fileOf(step))) ?? '';
    const file = {
      step: step.number,
      path: slashed(relative(root, resolve(root, code, fileOf(step)))),
      source,
      given: givenCode(filesOnDisk(root), step) ?? source,
      exports: testedExports(root, step),
      partial: options.source === undefined ? readPartialStep(filesOnDisk(root), code, step) : undefined,
      otherCause: strayCopyProblem(root, code, step),
      findObjection: () => moduleProblem(root, code, step, source),
    };
    const reportPass = (outcome: StepOutcome): void => {
      if (other?.isNeeded(step) !== true) options.onPass?.(outcome);
    };
    const judged = await judgeFile(
      file,
      (filled, { onPass, onFailure }) =>
        this.#runOnce(step, { ...options, source: filled ?? options.source, onPass, onFailure }),
      { ...options, onPass: reportPass },
    );
    const editNotice = describeEditedTests(step, this.#editsOf(step));
    const outcome = { ...judged, ...(editNotice !== undefined && { editNotice }) };
    // The second opinion reads the step's file, so it cannot judge another source. It also needs the course's tests.
    if (!isDone(outcome) || options.source !== undefined || editNotice !== undefined || other?.isNeeded(step) !== true)
      return outcome;
    const trouble = await other.objection(step, options.signal);
    options.signal?.throwIfAborted();
    return { ...outcome, trouble };
  }

  async #runOnce(step: Step, options: RunOptions): Promise<StepOutcome> {
    options.signal?.throwIfAborted();
    this.#standIn(step, options.source);
    this.#forgetOldTests();
    let told: readonly string[] = [];
    const onEarly: WorkerOptions['onEarly'] = (sign) => {
      if (sign.rumorHasIt === 'pass') {
        told = sign.tests;
        options.onPass?.(passed(step, sign));
      } else options.onFailure?.(this.#located(step, early(sign)));
    };
    const quick = this.#isQuick ? await this.#runQuickly(step, { ...options, onEarly }) : undefined;
    if (quick !== undefined) return quick;
    const file = slashed(resolve(this.#root, testFileOf(step)));
    const result = await this.#runFile(step, file, { ...options, onEarly });
    const { module, ending, printed } = result;
    const cases = [...(module?.children.allTests() ?? [])];
    const extras = cases.filter((test) => isSkipped(test) && this.#maySkip(step, test));
    const tests = cases.filter((test) => !extras.includes(test)).map((test) => this.#outcomeOf(step, test, told));
    const skippedExtras = extras.length > 0 ? extras.map(({ name }) => name) : undefined;
    const trouble = this.#troubleOf(step, result);
    return this.#concluded(step, { step: step.number, tests, printed, trouble, skippedExtras }, ending);
  }

  /** Undefined if the run needs Vitest. */
  async #runQuickly(step: Step, options: RunOptions & WorkerOptions): Promise<StepOutcome | undefined> {
    const { source, untilFailure, only } = options;
    const titles = only === undefined ? undefined : [only, FURTHER + only];
    const env = environmentOf(options);
    const request = { root: this.#root, code: this.#code, step: step.number, source, untilFailure, titles, env };
    const result = await runQuickly(request, { ...options, warm: this.#warm });
    if (result === undefined) return undefined;
    // Only Vitest's results tell whether a skipped test is the course's or the learner's.
    if (result.skippedExtras !== undefined && this.#editsOf(step).length > 0) return undefined;
    const { ending, ...outcome } = result;
    const tests = outcome.tests.map(({ declared, ...test }) => {
      const located = this.#located(step, test);
      return declared === undefined || test.failure?.kind === 'todo' ? located : { ...located, declared };
    });
    return this.#concluded(step, { ...outcome, tests }, ending);
  }

  /** Adds what does not depend on the runner. */
  #concluded(step: Step, { skippedExtras, ...outcome }: StepOutcome, ending: Ending | undefined): StepOutcome {
    const { tests, printed } = outcome;
    if (ending !== undefined && isOfFurther(ending, tests)) return { step: step.number, tests: withEnding(tests, ending), printed };
    const stopped = ending && {
      message: ended(ending, this.#nameOf(step)),
      ...(ending.during !== undefined && { stopped: true as const }),
    };
    return {
      ...outcome,
      trouble: stopped ?? outcome.trouble,
      warnings: tests.filter((test) => test.isUnpaired).map((test) => describeUnpaired(step, test)),
      ...(skippedExtras && { skippedExtras }),
    };
  }

  /** A learner may skip a test of their own, but none that runs in the course's version of the file. */
  #maySkip(step: Step, test: TestCase): boolean {
    const edited = this.#editsOf(step).find(({ file }) => file === testFileOf(step));
    const meta = test.meta() as StepTestMeta;
    if (edited === undefined || test.name.startsWith(FURTHER)) return maySkip(test.name, meta);
    // Without the original, only the checks tell which tests are the course's.
    if (edited.original === undefined)
      return maySkip(test.name, meta) && existsSync(join(this.#root, checksFileOf(step)));
    return maySkip(test.name, meta) && !runsTest(edited.original, test.name);
  }

  #editsOf(step: Step): readonly EditedTest[] {
    if (!this.#edits.has(step)) this.#edits.set(step, this.#code === 'steps' ? editedTests(this.#root, step) : []);
    return this.#edits.get(step)!;
  }

  /** Runs the test files in the step's folder. Each has its own process, so a loop in one spares the others. */
  async runOwnTests(step: Step, options: Pick<RunOptions, 'source' | 'signal' | 'isBackground' | 'onBusy'> = {}): Promise<OwnResults> {
    const code = resolve(this.#root, this.#code);
    this.#standIn(step, options.source ?? filledSource(readPartialStep(filesOnDisk(this.#root), this.#code, step)));
    this.#forgetOldTests();
    const files = ownTestsOf(code, step);
    const tests: OwnTest[] = [];
    let printed = '';
    for (const name of files) {
      options.signal?.throwIfAborted();
      const result = await this.#runFile(step, slashed(join(code, step.folder, name)), options);
      tests.push(...this.#ownTestsIn(printable(name), result));
      printed += result.printed;
    }
    return { tests, printed, areExamples: !hasOwnTests(this.#root, this.#code, step) };
  }

  #ownTestsIn(name: string, { module, unhandledErrors, ending }: FileResult): OwnTest[] {
    const broken = { id: name, title: name, state: 'broken' } as const;
    if (ending !== undefined) return [{ ...broken, message: printable(ended(ending, name)) }];
    const error = errorOutsideTests(module, unhandledErrors);
    if (error !== undefined) {
      const { message, place } = doesNotParse(error, this.#root) ?? { ...classify(error), place: this.#placeOf(error) };
      return [{ ...broken, message, place }];
    }
    return [...(module?.children.allTests() ?? [])]
      .filter((test) => test.result().state !== 'skipped')
      .map((test) => ownTestOf(test, (thrown) => this.#placeOf(thrown)));
  }

  async #runFile(step: Step, file: string, options: RunOptions & WorkerOptions): Promise<FileResult> {
    const vitest = (this.#vitest ??= await this.#openVitest());
    options.signal?.throwIfAborted();
    this.#forgetCode(vitest);
    const { config } = vitest.getRootProject();
    config.env = environmentOf(options);
    config.chaiConfig = file.endsWith(testFileOf(step)) ? CHAI_CONFIG : {};
    config.bail = options.untilFailure === true ? 1 : 0;
    const testNamePattern = options.only === undefined ? undefined : new RegExp(`(^| )${escapeRegExp(options.only)}$`);
    const specification = vitest.getRootProject().createSpecification(file, { testNamePattern });
    const exitCode = process.exitCode;
    this.#readAhead(step);
    const run: FileRun = { ...options };
    this.#current = run;
    const cancel = (): void => this.cancel();
    options.signal?.addEventListener('abort', cancel);
    const activity = options.isBackground === true ? undefined : beginActivity(`Testing step ${labelOf(step.number)}`);
    const result = await vitest.runTestSpecifications([specification]).finally(() => {
      activity?.end();
      this.#current = undefined;
      options.signal?.removeEventListener('abort', cancel);
    });
    process.exitCode = exitCode;
    // What the code printed came before its verdict, and may still have to be read.
    await new Promise(setImmediate);
    options.signal?.throwIfAborted();
    const module = result.testModules.find(({ moduleId }) => slashed(moduleId) === file);
    return { module, unhandledErrors: result.unhandledErrors, ending: run.worker?.ending, printed: printable(run.worker?.printed ?? '') };
  }

  /** Ends the run under way, whose answer is then worth nothing. */
  cancel(): void {
    if (this.#current === undefined) return;
    this.#current.isCancelled = true;
    this.#current.worker?.cancel();
  }

  /** Reads the step's file while its child starts, which would have to wait for it. What is wrong with it, the child is told. */
  #readAhead(step: Step): void {
    const url = `/${slashed(relative(this.#root, resolve(this.#root, this.#code, fileOf(step))))}`;
    this.#vitest?.vite.environments.ssr.transformRequest(url).catch(() => undefined);
  }

  /** Vite compiles everything but the steps' tests again, so that an edited file is loaded anew wherever it is. */
  #forgetCode(vitest: Vitest): void {
    for (const file of vitest.vite.environments.ssr.moduleGraph.fileToModulesMap.keys()) {
      if (this.#tests?.stamps.has(resolve(file)) !== true) vitest.invalidateFile(file);
    }
  }

  /** A pull can change the tests while watch mode runs, after Vite has cached them or a process has loaded them. */
  #forgetOldTests(): void {
    const before = this.#tests;
    this.#tests = currentTests(this.#root);
    if (before === undefined || before === this.#tests) return;
    this.#edits.clear();
    this.#warm?.discard();
    discardWarm(TESTER);
    for (const file of [...before.stamps.keys(), ...this.#tests.stamps.keys()]) this.#vitest?.invalidateFile(slashed(file));
  }

  async close(): Promise<void> {
    await this.#vitest?.close();
  }

  /** Vitest tells results in batches, and a child that is stopped takes the last ones with it: what it has `told` by itself counts. */
  #outcomeOf(step: Step, test: TestCase, told: readonly string[]): TestOutcome {
    const { state, errors } = test.result();
    const hasPassed = state === 'passed' || (state === 'pending' && told.includes(test.name));
    const otherwise = isSkipped(test) ? 'skip' : 'fail';
    const outcome = testOutcome(test.name, hasPassed ? 'pass' : otherwise, test.meta() as StepTestMeta);
    const error = errors?.[0] as VitestError | undefined;
    if (error === undefined) return this.#located(step, outcome);
    const failed = this.#located(step, { ...outcome, ...classify(error, outcome), place: this.#placeOf(error) });
    // A check without a title in the specification has only `remainingChecks()` there.
    const { check = 'paired' } = test.meta() as StepTestMeta;
    if (failed.failure?.kind === 'todo' || (check !== 'paired' && failed.declared !== undefined)) return failed;
    return { ...failed, declared: this.#placeAmong([testFileOf(step)], error) ?? failed.declared };
  }

  /** The innermost frame in one of these files. */
  #placeAmong(files: readonly string[], { stacks = [] }: VitestError): Place | undefined {
    return stacks
      .map(({ file, line }) => ({ file: slashed(relative(this.#root, file)), line }))
      .find(({ file }) => files.includes(file));
  }

  #located(step: Step, test: TestOutcome): TestOutcome {
    if (test.passed || test.failure?.kind === 'todo') return test;
    const sources = this.#tests?.sources.get(step.number);
    return { ...test, declared: locateTest((file) => sources?.get(file), step, test.title) };
  }

  /** How the learner knows the file of a step. */
  #nameOf(step: Step): string {
    return `${slashed(this.#code)}/${fileOf(step)}`;
  }

  #troubleOf(step: Step, { module, unhandledErrors, ending }: FileResult): Trouble | undefined {
    const error = ending === undefined ? errorOutsideTests(module, unhandledErrors) : undefined;
    if (error === undefined) return undefined;
    const known =
      findLoadProblem(this.#root, this.#code, step, this.#standIns) ??
      unreadableTests(this.#root, step) ??
      doesNotParse(error, this.#root);
    const testFiles = [testFileOf(step), checksFileOf(step)];
    const trouble = known ?? { ...classify(error), place: this.#placeOf(error) ?? this.#placeAmong(testFiles, error) };
    const isInTests = trouble.diagnosis === undefined && testFiles.includes(trouble.place?.file ?? '');
    return isInTests ? { ...trouble, message: `The test file does not load. ${trouble.message}` } : trouble;
  }

  /** Reads `source` in place of the step's file in this run, and no other file in place of its own. */
  #standIn(step: Step, source: string | undefined): void {
    this.#standIns.clear();
    if (source !== undefined) this.#standIns.set(fileOf(step), source);
  }

  /** The line of the code under test; a test's own frames are not the learner's business. */
  #placeOf(error: VitestError): Place | undefined {
    const code = resolve(this.#root, this.#code);
    for (const { message = '', stacks = [], stack = '' } of causes(error)) {
      const frames = stacks.map(({ file, line, method }) => ({ file: resolve(file), line, method }));
      const place = placeAmong(frames, message, code, filesOnDisk(this.#root)) ?? placeIn(stack, code, filesOnDisk(this.#root));
      if (place !== undefined) return place;
    }
    return undefined;
  }
}

function environmentOf({ patience, env }: RunOptions): Record<string, string> {
  return {
    [HEARTBEAT_VARIABLE]: '1',
    ...(patience !== undefined && { [PATIENCE_VARIABLE]: String(patience) }),
    ...env,
  };
}

/** Vitest also reports the tests after a bail as skipped, but leaves their mode. */
function isSkipped({ options }: TestCase): boolean {
  return options.mode === 'skip' || options.mode === 'todo';
}

function errorOutsideTests(
  module: TestModule | undefined,
  unhandledErrors: readonly unknown[],
): VitestError | undefined {
  const suites = module === undefined ? [] : [module, ...module.children.allSuites()];
  return (suites.flatMap((suite) => suite.errors())[0] ?? unhandledErrors[0]) as VitestError | undefined;
}

/** Did what had to be stopped, or died, stand in a further task? The step is done all the same, as has been told. */
function isOfFurther({ during }: Ending, tests: readonly TestOutcome[]): boolean {
  return during?.startsWith(FURTHER) === true && tests.every((test) => test.further || test.passed);
}

function withEnding(tests: readonly TestOutcome[], ending: Ending): TestOutcome[] {
  const title = ending.during!.slice(FURTHER.length);
  return tests.map((test) => (test.title === title ? { ...test, passed: false, message: ended(ending, '') } : test));
}

function passed(step: Step, { tests }: EarlyPass): StepOutcome {
  return { step: step.number, tests: tests.map((title) => ({ title, further: false, passed: true })), printed: '' };
}

/** Files that no save changes. Node loads them from our cache instead of Vite. */
function unchanging(root: string): RegExp {
  // Only Vite redirects imports of `steps/`, which a helper that an instructor has added may have.
  const folders = supportImportsSteps(root) ? 'src' : '(src|test/support)';
  return new RegExp(`^${escapeRegExp(slashed(root))}/${folders}/`);
}

function nowhere(): Writable {
  return new Writable({ write: (_chunk, _encoding, done) => done() });
}
