/** Connects a watch session to the terminal, the files and the child processes. */
import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { dirname, join, resolve } from 'node:path';
import type { Reading } from '../course/claims/claims.ts';
import { experimentsOf, allDecisions } from '../course/content/experiments.ts';
import { nextTodoLine } from '../course/content/gap-state.ts';
import { hintsOf, whyOf } from '../course/content/hints.ts';
import { questionsOf } from '../course/content/read-questions.ts';
import { ALL_STEPS, indexOfStep, nextStep, stepAt } from '../course/content/course-steps.ts';
import { fileOf, type Step } from '../course/content/step.ts';
import { takeawaysOf } from '../course/content/takeaways.ts';
import { styledSolution } from '../course/content/variants.ts';
import type { RunRequest } from '../course/scenario/wanted-run.ts';
import { helpersOf } from '../course/source/imported-files.ts';
import { ownTestSources } from '../course/source/own-test-files.ts';
import { shuffledGaps } from '../course/source/shuffled-hints.ts';
import { readIfThere } from '../platform/fs/files.ts';
import { ROOT } from '../platform/fs/root.ts';
import type { Measurement } from '../runner/claims/measure.ts';
import { measureRuns } from '../runner/claims/measure-runs.ts';
import type { GrowthListener, RecordedRun } from '../runner/recording/record.ts';
import { showRun } from '../runner/recording/show-run.ts';
import { isDone, type StepOutcome } from '../runner/tests/outcome.ts';
import { TestRunner } from '../runner/tests/runner.ts';
import { processIo, type Io } from '../terminal/io.ts';
import { neverTellBusy } from '../terminal/progress.ts';
import { ENDINGS, exitCodeOf, hangUpWithParents } from '../terminal/signals.ts';
import { observerOf } from '../learner/incidents/observe.ts';
import { RETRY_MS } from '../learner/model/record/activity-store.ts';
import { readBasis, type Basis } from '../learner/progress/replace-files.ts';
import { showRecordNoticesWith } from '../learner/progress/record-file.ts';
import { lookAt } from '../learner/progress/written-files.ts';
import { choosingEditor } from '../learner/progress/store.ts';
import { describeUndoOfReset } from '../learner/progress/undo.ts';
import { outdated } from '../update/starters/update.ts';
import { BackgroundWork } from './work/background-work.ts';
import { startWarmProcess } from './work/warm-process.ts';
import { catchUpTo, resetStep, updateSteps, type FileReport } from './files/file-changes.ts';
import { followLearner } from './session/follow-learner.ts';
import { followInViewer } from './actions/live-views.ts';
import { openInEditor } from './actions/open-in-editor.ts';
import type { Host, RunToView, WatchExtension } from './session/page.ts';
import { ProgressFile, type SaveResult } from './files/progress-file.ts';
import { initialState } from './session/reduce.ts';
import type { Task } from './work/scheduler.ts';
import { WatchSession, type View } from './session/session.ts';
import { isPassing, isUntouched, stepOf, type SavedCode } from './session/state.ts';
import { offerUpdate } from './actions/step-actions.ts';
import { Surface } from './screen/surface.ts';
import { watchFiles, type Watcher } from './files/watcher.ts';
import { wantsMotion } from '../terminal/colour.ts';
import { readProblem, readWalkthrough } from '../course/content/walkthroughs.ts';
import { textOf } from '../platform/text/line.ts';
import { withSavedResults } from '../learner/progress/listed-results.ts';
import { isFirstStart, showWelcome, welcomeLines } from './pages/welcome.ts';
import type { OnceOptions } from './once.ts';
import { watchTests } from '../course/content/test-files.ts';
import { flagsOf } from '../course/claims/tuning.ts';
import { decidedTuning } from '../learner/model/settings.ts';
import { findingsOf } from '../learner/model/findings.ts';

export interface WatchOptions extends OnceOptions {
  readonly poll: boolean;
  /** Whether a file may be opened in the editor. */
  readonly open: boolean;
  /** The editor command to remember, or `auto` to choose one from the environment. */
  readonly editor?: string | undefined;
  readonly extensions: readonly WatchExtension[];
}

/** Steps from this one on need provided code that the first release's earlier steps lack. */
const FIRST_STEP_NEEDING_UPDATE = 6;

/** Runs until the learner quits, which ends the process. */
export async function runWatchMode(options: WatchOptions): Promise<never> {
  const { code } = options;
  startWarmProcess(options.extensions);
  const runner = await TestRunner.open({
    root: ROOT,
    code,
    isQuick: true,
    secondOpinion: await options.secondOpinion?.(code),
  });
  void hangUpWithParents();
  neverTellBusy();
  new WatchMode(options, runner).start();
  return new Promise(() => undefined);
}

class WatchMode implements Host {
  readonly plain: boolean;
  readonly commands: Host['commands'];
  readonly extensions: Host['extensions'];
  readonly keepsProgress: boolean;
  readonly observe: Host['observe'];
  readonly incidents: Host['incidents'];
  readonly #options: WatchOptions;
  readonly #io = processIo();
  readonly #progress: ProgressFile;
  readonly #session: WatchSession;
  readonly #surface: Surface;
  readonly #work: BackgroundWork;
  #onOutcome: ((outcome: StepOutcome) => void) | undefined;
  #watcher: Watcher | undefined;
  #watched: readonly string[] = [];
  #cluster: ChildProcess | undefined;
  /** A step that the update had to skip is still out of date, and asking again would not help. */
  #hasUpdated = false;
  #isFlushPending = false;
  #retry: NodeJS.Timeout | undefined;
  /** How to undo the current step's reset, if that was the last change that it was backed up for. */
  #wayBack: string | undefined;
  readonly #resetSteps = new Set<Step>();

  constructor(options: WatchOptions, runner: TestRunner) {
    this.plain = options.plain;
    this.commands = options.commands;
    this.extensions = options.extensions;
    this.observe = observerOf(options.code);
    this.#options = options;
    // The record is first read before there is a session.
    showRecordNoticesWith((notice) => setImmediate(() => this.#session.notify(notice)));
    this.#progress = new ProgressFile(options.code);
    this.keepsProgress = this.#progress.isWritable;
    this.incidents = this.#progress.incidents;
    const { progress } = this.#progress.loaded;
    const state = initialState(choosingEditor(progress, options.editor), options.code, wantsMotion(this.#io.env));
    const session = new WatchSession(state, this, () => this.#onChange());
    this.#session = session;
    this.#surface = new Surface({
      io: this.#io,
      plain: options.plain,
      view: () => this.#withWayBack(session.view),
      onKey: (key, layout, isTypedAhead) => session.press(key, layout, isTypedAhead),
      notify: (text) => session.notify(text),
      onTick: (run, milliseconds) => session.play(run, milliseconds),
    });
    this.#work = new BackgroundWork({ runner, session, onOutcome: (outcome) => this.#onOutcome?.(outcome) });
  }

  start(): void {
    for (const signal of ENDINGS) {
      process.on(signal, () => {
        // Ctrl-C in a terminal editor is meant for the editor.
        if (signal !== 'SIGINT' || this.#surface.lent !== 'editor') this.quit(exitCodeOf(signal));
      });
    }
    const { step, code } = this.#options;
    const isWelcome = step === undefined && isFirstStart(this.#progress.loaded.found, lookAt(ROOT, code));
    if (isWelcome && this.plain) this.#io.stdout.write(`${welcomeLines().map(textOf).join('\n')}\n`);
    this.#enter(step ?? stepOf(this.#session.state));
    if (isWelcome && !this.plain) showWelcome(this.#session);
    if (step === undefined && !this.#progress.loaded.found) this.#skipIfDone();
    this.#session.notify(this.#progress.loaded.notice);
    // A pull in another terminal may change the tests.
    watchTests(ROOT, () => this.runTests());
    for (const extension of this.extensions) extension.start?.(this.#session);
    if (this.#options.code === 'steps') this.#watchSolutions();
  }

  request(task: Task): void {
    this.#work.request(task);
  }

  runTests(): void {
    this.#test([]);
  }

  goTo(step: Step, { opensEditor } = { opensEditor: true }): void {
    this.#enter(step);
    if (opensEditor && this.#options.open && this.#session.state.progress.openEditor)
      void openInEditor(this.#session, this.#surface, this.#io);
  }

  readBasis(step: Step): Basis {
    return readBasis(ROOT, [step]);
  }

  reset(step: Step, basis: Basis): FileReport {
    this.#resetSteps.add(step);
    return resetStep(ROOT, step, basis);
  }

  catchUp(step: Step, signal: AbortSignal): Promise<FileReport> {
    return catchUpTo(ROOT, step, signal);
  }

  async updateStarters(signal: AbortSignal): Promise<FileReport> {
    const report = await updateSteps(ROOT, signal);
    this.#hasUpdated ||= !signal.aborted;
    return report;
  }

  findFaultyGap(signal: AbortSignal): Promise<string | undefined> {
    return this.#work.findFaultyGap(signal);
  }

  view({ request, spot, which }: RunToView, run: RecordedRun): Promise<void> {
    const follow = which === 'reference solution' ? undefined : followInViewer(this.#session);
    const options = { plain: this.plain, keys: true, within: true, follow, ...spot };
    return this.takeTerminal(() => showRun(run, request, options));
  }

  record(request: RunRequest, onGrowth?: GrowthListener, onBusy?: () => void): Promise<RecordedRun> {
    return this.#work.record(request, onGrowth, onBusy);
  }

  measure(
    requests: readonly RunRequest[],
    conditions: readonly Reading[],
    signal: AbortSignal,
    onMeasured?: (measurement: Measurement) => void,
  ): Promise<readonly Measurement[]> {
    const runs = requests.map((request) => ({ ...request, step: stepAt(request.step), conditions }));
    return measureRuns(requests[0]!.code, runs, signal, onMeasured);
  }

  runExamples(): void {
    this.#work.runExamples();
  }

  inspectTest(inspect: string, signal: AbortSignal): Promise<StepOutcome> {
    return this.#work.inspectTest(inspect, signal);
  }

  async takeTerminal(show: (io: Io) => Promise<{ readonly interrupted: boolean } | undefined>): Promise<void> {
    try {
      const result = await this.#surface.lend('viewer', () => show(this.#io));
      if (result?.interrupted === true) this.quit();
    } catch (error) {
      this.#session.notify(error instanceof Error ? error.message : String(error));
    }
  }

  /** Runs the learner's nodes as processes, until the learner quits the cluster or saves a file. */
  runCluster(): void {
    void this.#surface.lend('cluster', async () => {
      this.#io.writeNow('All tests pass. Starting your cluster …\n');
      const args = [join(ROOT, 'rumor.js'), 'cluster', '--code', resolve(ROOT, this.#options.code)];
      const { activity, saved } = this.#session.state;
      const settings = flagsOf(decidedTuning(findingsOf(allDecisions(ROOT), activity, saved.files))).join(' ');
      const env = { ...process.env, RUMOR_IN_LOOP: '1', RUMOR_SETTINGS: settings };
      const child = spawn(process.execPath, args, { stdio: 'inherit', env });
      this.#cluster = child;
      const [code] = await once(child, 'close');
      this.#cluster = undefined;
      // Its output is gone once watch mode redraws the screen.
      if (code !== 0 && !child.killed)
        this.#session.notify('The cluster exited with an error. Run node rumor cluster to see it.');
    });
  }

  quit(code = 0): void {
    this.#surface.close();
    this.#work.abandon();
    this.#cluster?.kill();
    this.#progress.saveAgain(this.#session.state);
    for (const step of this.#resetSteps) {
      const wayBack = describeUndoOfReset(ROOT, step);
      if (wayBack !== undefined) this.#io.writeNow(`${wayBack}\n`);
    }
    if (code === 0) this.#io.writeNow('Run npm start to resume.\n');
    process.exit(code);
  }

  /** The next key clears a notice, but the way back stays until the step is edited. Plain mode has printed it. */
  #withWayBack(view: View): View {
    const isShown = !this.plain && view.notice === undefined && view.page === undefined && isUntouched(view.state);
    return isShown ? { ...view, notice: this.#wayBack } : view;
  }

  /** Draws at once, but writes files only after the work that the same event has started. */
  #onChange(): void {
    this.#surface.draw();
    if (this.#isFlushPending) return;
    this.#isFlushPending = true;
    setImmediate(() => {
      this.#isFlushPending = false;
      this.#writeFiles();
    });
  }

  #writeFiles(): void {
    const { state, view } = this.#session;
    if (!this.#progress.isWritable) return;
    const result = this.#progress.save(state);
    if (result.problem !== undefined && view.notice === undefined) this.#session.notify(result.problem);
    this.#afterSave(result);
  }

  #afterSave({ problem, movedTo }: SaveResult): void {
    if (movedTo !== undefined) this.goTo(movedTo);
    if (problem === undefined) return;
    clearTimeout(this.#retry);
    this.#retry = setTimeout(() => this.#afterSave(this.#progress.saveAgain(this.#session.state)), RETRY_MS);
  }

  readActivity(): void {
    this.#session.dispatch({ type: 'activity', change: this.#progress.activity });
  }

  #enter(step: Step): void {
    this.#cluster?.kill();
    const changed = this.#watchSteps(step);
    const lesson = {
      hints: hintsOf(ROOT, step),
      shuffled: shuffledGaps(styledSolution(ROOT, step, 'plain') ?? ''),
      notes: whyOf(ROOT, step),
      walkthrough: readWalkthrough(ROOT, step),
      problem: readProblem(ROOT, step),
      questions: questionsOf(ROOT, step),
      experiments: experimentsOf(ROOT, step),
      takeaways: takeawaysOf(ROOT),
      lacksReward: (step.reward === 'paper' || step.reward === 'scorecard') && !this.commands.includes('lab'),
    };
    const saved = this.#read(step);
    this.#wayBack = this.#options.code === 'steps' ? describeUndoOfReset(ROOT, step) : undefined;
    const { tested } = this.#session.state.progress;
    const results = this.#options.code === 'steps' ? withSavedResults(ROOT, saved.files, tested) : tested;
    this.readActivity();
    this.#session.dispatch({ type: 'entered', step: step.number, lesson, saved, tested: results });
    this.#work.restart(changed);
    const mayAsk = !this.#hasUpdated && this.#options.code === 'steps' && step.number >= FIRST_STEP_NEEDING_UPDATE;
    if (mayAsk && outdated(ROOT, step.number).length > 0) offerUpdate(this.#session);
  }

  #test(changed: readonly string[]): void {
    const saved = this.#read(stepOf(this.#session.state));
    this.#session.dispatch({ type: 'testing', isSave: changed.length > 0, saved });
    this.#work.restart(changed);
  }

  /** Without saved progress, the first start skips ahead to the first unfinished step. */
  #skipIfDone(): void {
    const next = nextStep(stepOf(this.#session.state));
    this.#onOutcome = this.#session.whileCurrent((outcome) => {
      if (next === undefined || !isDone(outcome) || this.#session.prompt !== undefined) return;
      this.#enter(next);
      this.#skipIfDone();
    });
  }

  #read(step: Step): SavedCode {
    const source = readIfThere(resolve(ROOT, this.#options.code, fileOf(step))) ?? '';
    return { files: lookAt(ROOT, this.#options.code), source, todoLine: nextTodoLine(source) };
  }

  /** The step files, and the helpers that they import. */
  #stepFiles(): string[] {
    const folder = resolve(ROOT, this.#options.code);
    return ALL_STEPS.flatMap((step) => [join(folder, fileOf(step)), ...helpersOf(folder, step, dirname(folder))]);
  }

  /** Returns the watched files, any of which may have changed while it was not being watched. */
  #watchSteps(current: Step): readonly string[] {
    this.#watcher?.close();
    this.#watched = this.#stepFiles();
    const ownTests = (): string[] => ownTestSources(resolve(ROOT, this.#options.code), current);
    this.#watcher = watchFiles(this.#watched, this.#options.poll, (changed) => this.#onSave(changed), ownTests);
    return this.#watched;
  }

  #onSave(changed: readonly string[]): void {
    // This comes first, so that the cores and the warm process are free once the files have been read.
    this.#work.cancel();
    this.#cluster?.kill();
    const hasNewHelper = this.#stepFiles().some((file) => !this.#watched.includes(file));
    const files = hasNewHelper ? this.#watchSteps(stepOf(this.#session.state)) : changed;
    const movedTo = this.#progress.movedElsewhere();
    if (movedTo !== undefined) return this.goTo(movedTo);
    const { state } = this.#session;
    const saved = ALL_STEPS.filter((step) => changed.includes(resolve(ROOT, this.#options.code, fileOf(step))));
    this.#test(files);
    followLearner(this.#session, saved, changed.length === 1 && isPassing(state) && !state.tests.isRunning);
  }

  /** A solution has the same file name as its step, so it is easy to open and edit by mistake. */
  #watchSolutions(): void {
    const solutions = ALL_STEPS.map((step) => join(ROOT, 'solutions', fileOf(step)));
    const present = solutions.filter((file) => readIfThere(file) !== undefined);
    watchFiles(present, this.#options.poll, (changed) => {
      const step = stepOf(this.#session.state);
      // Several files at once are an update or a git command, not a learner's save.
      if (changed.length > 1 || changed[0] !== solutions[indexOfStep(step.number)]) return;
      const file = fileOf(step);
      this.#session.notify(
        `You saved solutions/${file}, which is the solution. Undo that edit, and work in steps/${file}.`,
      );
    });
  }
}
