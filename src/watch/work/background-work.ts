/** The work that follows a save, in the order that the learner needs it. */
import { COURSE_STEPS } from '../../course/content/course-steps.ts';
import { hasFailureCard, kindOf, type Step } from '../../course/content/step.ts';
import type { RunRequest } from '../../course/scenario/wanted-run.ts';
import { isOwnTest } from '../../course/source/test-names.ts';
import { ROOT } from '../../platform/fs/root.ts';
import { Refusal } from '../../platform/refusal.ts';
import { hasState } from '../../recording/events/failing-event.ts';
import type { GrowthListener, RecordedRun } from '../../runner/recording/record.ts';
import { filmWorthShowing } from '../../runner/recording/show-run.ts';
import { findFaultyGap } from '../../runner/tests/find-faulty-gap.ts';
import {
  FAILING_EVENT_VARIABLE,
  INSPECT_VARIABLE,
  MAX_PATIENCE_SECONDS,
  type StepOutcome,
} from '../../runner/tests/outcome.ts';
import type { RunOptions, TestRunner } from '../../runner/tests/runner.ts';
import { checkLanguage, type LanguageOptions } from '../../learner/language/check-language.ts';
import { syncHistory } from '../../learner/progress/catch-up-history.ts';
import { saveResults } from '../../learner/progress/listed-results.ts';
import { standingsOf } from '../../learner/model/standing.ts';
import type { Session } from '../session/page.ts';
import { Recordings } from './recordings.ts';
import type { WatchEvent } from '../session/reduce.ts';
import { Scheduler, type Task } from './scheduler.ts';
import { isFailing, isPassing, phaseIn, shownFailure, stepOf } from '../session/state.ts';
import { showsRun, standardRun } from '../actions/view-run.ts';
import { hasOwnTests } from '../../course/source/own-test-files.ts';
import { hasFailingEvent, recordFailingEvent, findCounterexample } from '../actions/show-events.ts';
import { WORKSHOP } from '../../course/source/files-on-disk.ts';

export interface BackgroundOptions {
  readonly runner: TestRunner;
  readonly session: Session;
  /** Called with the complete result of a step's tests. */
  readonly onOutcome: (outcome: StepOutcome) => void;
}

export class BackgroundWork {
  readonly #runner: TestRunner;
  readonly #session: Session;
  readonly #onOutcome: BackgroundOptions['onOutcome'];
  readonly #scheduler = new Scheduler((error) => this.#report(error));
  readonly #recordings = new Recordings();
  /** The step whose examples the learner has asked to run. */
  #examplesStep: Step | undefined;
  /** The runner handles one run at a time, and a cancelled run takes a moment to end. */
  #lastTestRun: Promise<unknown> = Promise.resolve();
  /** Resolves once the current step's complete result is in the state. */
  #testsFinished: Promise<unknown> = Promise.resolve();

  constructor({ runner, session, onOutcome }: BackgroundOptions) {
    this.#runner = runner;
    this.#session = session;
    this.#onOutcome = onOutcome;
  }

  /** Cancels all work on older code. */
  cancel(): void {
    this.#scheduler.cancel();
    this.#recordings.forget();
  }

  /** Cancels, and starts on the current step. */
  restart(changed: readonly string[]): void {
    this.cancel();
    const step = stepOf(this.#session.state);
    this.#scheduler.schedule('result', (signal) => this.#test(step, signal));
    this.#scheduler.schedule('foreground', (signal) => this.#simulate(signal));
    this.#scheduler.schedule('foreground', (signal) => this.#recordFailingEvent(signal));
    // Advice is urgent when it may explain a failure. Otherwise, it must not delay the picture.
    this.#scheduler.schedule('foreground', async (signal) => {
      if (isFailing(this.#session.state)) await this.#checkLanguage(step, { signal });
    });
    this.#scheduler.schedule('background', (signal) => this.#checkLanguage(step, { signal, isBackground: true }));
    // The learner's tests need a new Vitest process, so they go after the quicker tasks unless one was just saved.
    const isTestSaved = changed.some(isOwnTest);
    const runOwnTests: Task = (signal) => this.#runOwnTests(step, signal);
    if (isTestSaved) this.#scheduler.schedule('background', runOwnTests);
    this.#scheduler.schedule('background', (signal) => this.#search(signal));
    if (!isTestSaved) this.#scheduler.schedule('background', runOwnTests);
    this.#scheduler.schedule('background', (signal) => this.#testOtherSteps(signal));
  }

  request(task: Task): void {
    this.#scheduler.schedule('foreground', task);
  }

  record(request: RunRequest, onGrowth?: GrowthListener, onBusy: () => void = () => undefined): Promise<RecordedRun> {
    return this.#recordings.of(request, onBusy, onGrowth);
  }

  async findFaultyGap(signal: AbortSignal): Promise<string | undefined> {
    await this.#testsFinished;
    signal.throwIfAborted();
    const { state } = this.#session;
    const step = stepOf(state);
    const tryCode = (source: string): Promise<StepOutcome> =>
      this.#runTests(step, { source, untilFailure: true }, signal);
    return findFaultyGap(WORKSHOP, state.code, step, state.tests.outcome!, tryCode).catch(() => undefined);
  }

  inspectTest(inspect: string, signal: AbortSignal): Promise<StepOutcome> {
    return this.#runTests(stepOf(this.#session.state), { env: { [INSPECT_VARIABLE]: inspect } }, signal);
  }

  /** The examples run only on request, and from then on after each save in that step. */
  runExamples(): void {
    const step = stepOf(this.#session.state);
    if (this.#wantsOwnTests(step)) return;
    this.#examplesStep = step;
    this.#scheduler.schedule('foreground', (signal) => this.#runOwnTests(step, signal));
  }

  /** Stops all work, just before watch mode exits. */
  abandon(): void {
    this.cancel();
    this.#runner.cancel();
  }

  /** Resolves with the first result on the screen. The remaining tests continue after that. */
  #test(step: Step, signal: AbortSignal): Promise<void> {
    return new Promise((shown, failed) => {
      const show = (event: WatchEvent): void => {
        this.#dispatch(event, signal);
        shown();
      };
      const showOutcome = (outcome: StepOutcome): void => show({ type: 'tested', outcome });
      const onBusy = (): void => this.#dispatch({ type: 'busy' }, signal);
      // Printed text cannot be corrected, so plain mode waits for the complete result.
      const early: RunOptions = this.#session.host.plain
        ? {}
        : {
            onFailure: (test) => show({ type: 'failing', test }),
            onPass: showOutcome,
            onTodo: showOutcome,
            env: hasFailureCard(step) ? { [FAILING_EVENT_VARIABLE]: JSON.stringify(step.card) } : {},
          };
      const finished = this.#runTests(step, { ...early, onBusy }, signal).then((outcome) => {
        showOutcome(outcome);
        // The result may have opened another step.
        if (signal.aborted) return;
        this.#scheduler.schedule('background', () => this.#saveResult(outcome));
        this.#onOutcome(outcome);
      });
      this.#testsFinished = finished.catch(failed);
      this.#scheduler.schedule('foreground', () => finished);
    });
  }

  /** Rejects if `signal` is aborted. */
  #runTests(step: Step, options: RunOptions, signal: AbortSignal): Promise<StepOutcome> {
    const patience = this.#session.state.isPatient === true ? MAX_PATIENCE_SECONDS : undefined;
    return this.#afterLastRun(() => this.#runner.run(step, { ...options, patience, signal }));
  }

  async #runOwnTests(step: Step, signal: AbortSignal): Promise<void> {
    // They would only repeat that the step's file does not load.
    if (this.#session.state.tests.outcome?.trouble !== undefined || !this.#wantsOwnTests(step)) return;
    const ownTests = await this.#afterLastRun(() => this.#runner.runOwnTests(step, { isBackground: true, signal }));
    this.#dispatch({ type: 'found', findings: { ownTests } }, signal);
  }

  #wantsOwnTests(step: Step): boolean {
    return (
      this.#session.page?.key === 'm' ||
      step === this.#examplesStep ||
      hasOwnTests(ROOT, this.#session.state.code, step)
    );
  }

  #afterLastRun<T>(start: () => Promise<T>): Promise<T> {
    const run = this.#lastTestRun.then(start);
    this.#lastTestRun = run.catch(() => undefined);
    return run;
  }

  async #simulate(signal: AbortSignal): Promise<void> {
    // Which application to play depends on all the tests.
    if (kindOf(stepOf(this.#session.state)).hasApplications) await this.#testsFinished;
    if (signal.aborted) return;
    if (!showsRun(this.#session.state)) {
      this.#dispatch({ type: 'found', findings: { simulation: { recording: undefined, fault: undefined } } }, signal);
      return;
    }
    const { state, host } = this.#session;
    const seeksHarm = phaseIn(state).kind === 'failing' && !host.plain;
    const request = { ...standardRun(state), ...(seeksHarm && { seeksHarm }) };
    const onGrowth: GrowthListener = (recording) =>
      this.#dispatch({ type: 'recorded', run: 'standard', recording }, signal);
    const run = await this.record(request, onGrowth, () => this.#dispatch({ type: 'busy' }, signal));
    const simulation = { recording: filmWorthShowing(run), fault: run.fault };
    this.#dispatch({ type: 'found', findings: { simulation } }, signal);
  }

  async #recordFailingEvent(signal: AbortSignal): Promise<void> {
    await this.#testsFinished;
    const { state, host } = this.#session;
    if (signal.aborted || host.plain || !hasFailingEvent(state)) return;
    // The failure's text stands without the picture, and e reports what went wrong.
    const event = await recordFailingEvent(this.#session, signal).catch(() => undefined);
    this.#dispatch({ type: 'found', findings: { failingEvent: hasState(event) ? event : null } }, signal);
  }

  async #checkLanguage(step: Step, options: LanguageOptions & { signal: AbortSignal }): Promise<void> {
    const { code, findings } = this.#session.state;
    if (code !== 'steps' || findings.problems !== undefined) return;
    const problems = await checkLanguage(ROOT, step, options);
    this.#dispatch({ type: 'found', findings: { problems } }, options.signal);
  }

  /** Saves `hint` and `list` from repeating the tests. */
  #saveResult(outcome: StepOutcome): void {
    const { code, saved } = this.#session.state;
    if (code === 'steps') saveResults(ROOT, saved.files, [{ outcome }]);
  }

  /** A mistake is easier to see in a few messages between three nodes than in a run of forty. */
  async #search(signal: AbortSignal): Promise<void> {
    const { state } = this.#session;
    if (shownFailure(state) === undefined && !isPassing(state)) return;
    const counterexample = await findCounterexample(this.#session, 'quick', signal);
    if (counterexample !== undefined) this.#dispatch({ type: 'found', findings: { counterexample } }, signal);
  }

  /** Tests the steps whose files have changed since their last run. */
  async #testOtherSteps(signal: AbortSignal): Promise<void> {
    if (this.#session.state.code === 'steps') syncHistory(ROOT);
    for (const [index, step] of COURSE_STEPS.entries()) {
      const { saved, progress } = this.#session.state;
      const [standing] = standingsOf(saved.files, progress.tested, [step]);
      if (standing !== 'unknown') continue;
      const outcome = await this.#runTests(step, { isBackground: true }, signal);
      this.#dispatch({ type: 'surveyed', fingerprint: saved.files[index]!.fingerprint, outcome }, signal);
    }
  }

  #dispatch(event: WatchEvent, signal: AbortSignal): void {
    if (!signal.aborted) this.#session.dispatch(event);
  }

  #report(error: unknown): void {
    this.#session.notify(error instanceof Refusal ? error.message : `Something went wrong: ${String(error)}`);
  }
}
