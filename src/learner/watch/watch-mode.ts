import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { fileTrouble } from '../../platform/fs/file-errors.ts';
import { gapsIn, openGap } from '../../course/content/gaps.ts';
import { helpersOf } from '../../course/source/imported-files.ts';
import { hintsOf, whyOf } from '../../course/content/hints.ts';
import { questionsOf } from '../../course/content/questions.ts';
import { readIfThere } from '../../platform/fs/files.ts';
import { solutionIfGiven } from '../../course/content/material.ts';
import { styledSolution } from '../../course/content/variants.ts';
import { ROOT } from '../../platform/fs/root.ts';
import { shuffledGaps } from '../../course/source/shuffled-hints.ts';
import { ALL_STEPS, fileOf, nextStep, REQUIRED_STEPS, type Step } from '../../course/content/steps.ts';
import { createSandboxCheck } from '../../grade/hand-in/sandbox-check.ts';
import { filmWorthShowing, showRun } from '../../runner/playback/show-run.ts';
import { BUSY, neverTellBusy } from '../../terminal/progress.ts';
import { processIo } from '../../terminal/io.ts';
import { ENDINGS, exitCodeOf, hangUpWithParents } from '../../terminal/signals.ts';
import { isDone, type StepOutcome } from '../../runner/tests/outcome.ts';
import { TestRunner } from '../../runner/tests/runner.ts';
import { editorCall } from '../editor/editor-call.ts';
import { runEditor } from '../editor/run-editor.ts';
import { chooseIncidentCode } from '../incidents/choose-code.ts';
import { runLab } from '../../explore/lab/measure.ts';
import { catchUp, reset, type Change } from '../progress/replace-files.ts';
import { describeKept } from '../progress/change-summary.ts';
import { passingStepsBefore } from '../progress/passing-steps.ts';
import { lookAt } from '../progress/standing.ts';
import { choosingEditor, loadProgress, saveProgress, STATE_FILE } from '../progress/store.ts';
import { outdated, tellLeft, tellSpared, update, type Updated } from '../progress/update.ts';
import { Answers } from './background-work.ts';
import { Recordings } from './recordings.ts';
import { firstState, reduce } from './reduce.ts';
import { stepOf, type LoopEvent, type LoopState, type Look, type Todo } from './state.ts';
import { Surface } from './surface.ts';
import { runToView, titled, type RunToView } from './view-run.ts';
import { watchFiles, type Watcher } from './watcher.ts';
import { StatusWriter } from './status-file.ts';
import { measureScorecard } from '../../explore/scorecard/scorecard.ts';
import { readIncidents, type Incident, type Remedy } from '../../course/content/incidents.ts';
import { runForArguments } from '../../course/scenario/wanted-run.ts';
import { Refusal } from '../../platform/refusal.ts';
import type { Recording } from '../../recording/recording.ts';

export interface LoopOptions {
  /** The folder of the code, relative to the root: `steps`. */
  readonly code: string;
  /** The step to open, instead of the saved one. */
  readonly step?: Step | undefined;
  readonly poll: boolean;
  /** Append to the screen, and never repaint it. */
  readonly plain: boolean;
  /** May a file be opened in the editor? */
  readonly open: boolean;
  /** The command of the editor, to be remembered: `auto` for what the terminal and the environment say. */
  readonly editor?: string | undefined;
}

/** From here on, steps use more of the given code of earlier ones than there was in the first version. */
const FIRST_TO_NEED_MORE = 6;

/** The learner's loop. It ends the process when the learner quits. */
export async function runLoop(options: LoopOptions): Promise<never> {
  const file = join(ROOT, STATE_FILE);
  const loaded = loadProgress(file);
  const runner = await TestRunner.open({ root: ROOT, code: options.code, ahead: 'between runs', secondOpinion: createSandboxCheck(options.code) });
  void hangUpWithParents();
  neverTellBusy();
  // A look at the solutions must not move the learner's own place.
  const writable = loaded.writable && resolve(ROOT, options.code) !== join(ROOT, 'solutions');
  new Loop(options, file, { ...loaded, writable }, runner);
  return new Promise(() => undefined);
}

/** Holds the state, and does what the reducer says must be done. It decides nothing itself. */
class Loop {
  readonly #options: LoopOptions;
  readonly #stateFile: string;
  readonly #writable: boolean;
  readonly #runner: TestRunner;
  readonly #io = processIo();
  readonly #recordings = new Recordings();
  readonly #status = new StatusWriter(ROOT);
  /** Without a remembered step, the first start walks on to the first step that is not done. */
  #searching: boolean;
  readonly #surface: Surface;
  readonly #answers: Answers;
  #state: LoopState;
  /** The step that the file of the state names, as far as we know. */
  #remembered: number;
  #watcher: Watcher | undefined;
  #watched: readonly string[] = [];
  #cluster: ChildProcess | undefined;
  /** A step that the update had to leave alone is still out of date, and asking again would not help. */
  #hasUpdated = false;
  #scoring = false;

  constructor(options: LoopOptions, stateFile: string, loaded: ReturnType<typeof loadProgress>, runner: TestRunner) {
    this.#options = options;
    this.#stateFile = stateFile;
    this.#writable = loaded.writable;
    this.#searching = !loaded.found && options.step === undefined;
    this.#remembered = loaded.progress.current;
    this.#runner = runner;
    this.#state = firstState(choosingEditor(loaded.progress, options.editor), options.code, loaded.notice);
    const [state, dispatch] = [() => this.#state, (event: LoopEvent) => this.#dispatch(event)];
    this.#surface = new Surface({ io: this.#io, plain: options.plain, state, onKey: dispatch });
    this.#answers = new Answers({ ...options, runner, recordings: this.#recordings, state, dispatch, onVerdict: (step, outcome) => this.#walksOn(step, outcome) });
    for (const signal of ENDINGS) {
      const code = exitCodeOf(signal);
      // Ctrl-C in an editor is for the editor.
      process.on(signal, () => (signal === 'SIGINT' && this.#surface.lent === 'editor' ? undefined : this.#quit(code)));
    }
    this.#enter(options.step ?? stepOf(this.#state));
  }

  #dispatch(event: LoopEvent): void {
    const { state, todo } = reduce(this.#state, event);
    this.#state = state;
    this.#surface.draw();
    if (event.type === 'tested' && this.#writable) this.#status.write(state);
    for (const each of todo) this.#perform(each);
  }

  #perform(todo: Todo): void {
    const step = stepOf(this.#state);
    switch (todo.do) {
      case 'test':
        return this.#test([]);
      case 'remember':
        return this.#remember();
      case 'go to':
        return this.#goTo(ALL_STEPS[todo.step - 1]!);
      case 'view':
        return void this.#view(runToView(this.#state));
      case 'play incident':
        return void this.#playIncident(todo.incident, todo.remedy).catch((error) => this.#showRefusal(error));
      case 'locate':
        return this.#answers.locate(step);
      case 'read both':
        return this.#compare(step);
      case 'end':
        return this.#dispatch({ type: 'ended', written: this.#written() });
      case 'reward':
        if (step.reward === 'incidents') return this.#listIncidents();
        if (step.reward === 'scorecard') return void this.#score();
        return void (step.reward === 'paper' ? this.#measure() : this.#runCluster());
      case 'finale':
        // Where text is only appended, a picture must not take the screen unasked.
        if (this.#options.plain) return this.#dispatch({ type: 'notice', text: 'Press g to run your nodes as real processes, then try killing one.' });
        return void this.#runCluster();
      case 'look in small worlds':
        return void this.#answers.lookInSmallWorlds(step);
      case 'reset':
        return void this.#change(() => reset(ROOT, [step], new Date()), 'Reset to the starter');
      case 'catch up':
        this.#dispatch({ type: 'notice', text: 'Checking which of your steps pass …' });
        return void this.#change(() => this.#catchUp(ALL_STEPS[todo.step - 1]!), 'Caught up', todo.step);
      case 'update':
        this.#hasUpdated = true;
        this.#dispatch({ type: 'notice', text: 'Testing your steps with the new code …' });
        return void this.#change(() => update(ROOT, ALL_STEPS, new Date()), 'Updated the starter code');
      case 'quit':
        return this.#quit(0);
    }
  }

  #goTo(step: Step): void {
    // Who chooses a step has found it.
    this.#searching = false;
    this.#enter(step);
    if (this.#options.open && this.#state.progress.openEditor) void this.#edit(step);
  }

  /** Opens the file of a step at its gap. An editor without a window of its own gets the terminal until it is closed. */
  async #edit(step: Step): Promise<void> {
    if (this.#surface.lent !== undefined) return;
    const { progress, gap = 1 } = this.#state;
    const { env, platform } = this.#io;
    try {
      const call = editorCall(this.#path(step), gap, { wanted: progress.editor, env, platform, exists: existsSync });
      if (call === undefined) return;
      if (call.window) return await runEditor(call);
      // Whoever has not chosen it for this would wonder where the loop has gone.
      if (progress.editor === undefined) return this.#dispatch({ type: 'notice', text: `${call.name} would take over this terminal. Open the file in another one.` });
      await this.#surface.lend('editor', () => runEditor(call));
    } catch (error) {
      this.#dispatch({ type: 'notice', text: `Could not open the editor: ${(error as Error).message}.` });
    }
  }

  /** The steps, and the helpers that they import now. */
  #files(): string[] {
    return ALL_STEPS.flatMap((step) => [this.#path(step), ...helpersOf(resolve(ROOT, this.#options.code), step)]);
  }

  #watch(): void {
    this.#watcher?.close();
    this.#watched = this.#files();
    // While they were not watched, they may have changed.
    for (const each of this.#watched) this.#runner.invalidate(each);
    this.#watcher = watchFiles(this.#watched, this.#options.poll, (changed) => this.#saved(changed));
  }

  #enter(step: Step): void {
    this.#watch();
    this.#dispatch({
      type: 'entered',
      step: step.number,
      hints: hintsOf(ROOT, step),
      shuffled: shuffledGaps(styledSolution(ROOT, step, 'plain') ?? ''),
      why: whyOf(ROOT, step),
      questions: questionsOf(ROOT, step),
      look: this.#look(step),
    });
    const mayAsk = !this.#hasUpdated && this.#options.code === 'steps' && step.number >= FIRST_TO_NEED_MORE;
    if (mayAsk && outdated(ROOT, step.number).length > 0) this.#dispatch({ type: 'outdated' });
  }

  #look(step: Step): Look {
    const source = readIfThere(this.#path(step)) ?? '';
    return { files: lookAt(ROOT, this.#options.code), gap: openGap(source), source };
  }

  /** The lines in the gaps of the files that are the learner's own. */
  #written(): number {
    const own = REQUIRED_STEPS.filter(({ number }) => this.#state.files[number - 1]?.file === 'own');
    return own.flatMap((step) => gapsIn(readIfThere(this.#path(step)) ?? '')).flatMap(({ lines }) => lines.filter((text) => text.trim() !== '')).length;
  }

  #path(step: Step): string {
    return resolve(ROOT, this.#options.code, fileOf(step));
  }

  /** A command in another terminal may have changed files and the step, as catch-up does: then it is followed there. */
  #saved(changed: readonly string[]): void {
    this.#cluster?.kill();
    if (this.#files().some((file) => !this.#watched.includes(file))) this.#watch();
    const { found, progress } = loadProgress(this.#stateFile);
    if (!this.#writable || !found || progress.current === this.#remembered) return this.#test(changed);
    this.#goTo(ALL_STEPS[progress.current - 1]!);
  }

  #test(changed: readonly string[]): void {
    const step = stepOf(this.#state);
    this.#dispatch({ type: 'testing', saved: changed.length > 0, look: this.#look(step) });
    this.#answers.to(step, changed);
  }

  #walksOn(step: Step, outcome: StepOutcome): boolean {
    const next = nextStep(step);
    const on = this.#searching && isDone(outcome) && next !== undefined;
    if (on) this.#enter(next);
    else this.#searching = false;
    return on;
  }

  #compare(step: Step): void {
    const mine = readIfThere(this.#path(step)) ?? '';
    const solution = styledSolution(ROOT, step, 'plain') ?? '// This copy of the workshop has no solution for this step.';
    const reference = solutionIfGiven(ROOT, step);
    this.#dispatch({ type: 'compare', mine, solution, reference: reference === solution ? undefined : reference });
  }

  async #catchUp(step: Step): Promise<Change & { kept: readonly Step[] }> {
    const kept = await passingStepsBefore(ROOT, step);
    return { ...catchUp(ROOT, step, new Date(), kept), kept };
  }

  async #change(make: () => Change | Promise<Change>, done: string, goTo = this.#state.progress.current): Promise<void> {
    this.#searching = false;
    try {
      const { changed, backup, spared = [], left = [], kept = [] }: Change & Partial<Updated> & { kept?: readonly Step[] } = await make();
      const names = changed.map(({ number }) => number).join(', ');
      const backedUp = backup === undefined ? '' : ` Your files are backed up in ${backup}; run node rumor undo to restore them.`;
      const told = changed.length === 0 ? [] : [`${done}: step ${names}.${backedUp}`];
      const text = [...told, ...describeKept(kept), ...spared.map(tellSpared), ...left.map(tellLeft)].join(' ') || 'No changes needed.';
      this.#enter(ALL_STEPS[goTo - 1]!);
      this.#dispatch({ type: 'notice', text });
    } catch (error) {
      const { message } = fileTrouble(error) ?? (error as Error);
      this.#dispatch({ type: 'notice', text: `${message.charAt(0).toUpperCase()}${message.slice(1)}.` });
    }
  }

  #remember(): void {
    if (!this.#writable) return;
    // A command in another terminal has gone to another step since: then it is followed there, and not written over.
    const { found, progress } = loadProgress(this.#stateFile);
    if (found && progress.current !== this.#remembered) {
      this.#remembered = progress.current;
      return this.#goTo(ALL_STEPS[progress.current - 1]!);
    }
    const notice = saveProgress(this.#stateFile, this.#state.progress);
    if (notice === undefined) this.#remembered = this.#state.progress.current;
    if (notice !== undefined && this.#state.notice === undefined) this.#dispatch({ type: 'notice', text: notice });
  }

  /** The viewer takes the whole screen, and gives it back. Who leaves it with Ctrl-C wants to leave altogether. */
  async #view(wanted: RunToView): Promise<Recording | undefined> {
    if (this.#surface.lent !== undefined) return undefined;
    this.#dispatch({ type: 'notice', text: `Recording the ${wanted.which} …` });
    const recording = await this.#recordings.of(wanted.request, () => this.#dispatch({ type: 'notice', text: `Recording the ${wanted.which}: ${BUSY} …` }));
    const film = filmWorthShowing(recording);
    if (film === undefined) {
      this.#dispatch({ type: 'viewed', text: recording.fault?.sentence ?? 'There is nothing to view yet.' });
      return undefined;
    }
    // Tests go on meanwhile.
    await this.#surface.lend('viewer', async () => {
      const played = await showRun({ ...recording, film: titled(film, wanted) }, wanted.request, {
        plain: this.#options.plain,
        keys: true,
        within: true,
        ...wanted.spot,
      });
      if (played?.interrupted === true) this.#quit(0);
    });
    this.#dispatch({ type: 'viewed', text: '' });
    return film;
  }

  #listIncidents(): void {
    try {
      this.#dispatch({ type: 'incidents', incidents: { all: readIncidents(ROOT) } });
    } catch (error) {
      this.#showRefusal(error);
    }
  }

  async #playIncident(open: Incident, remedy: Remedy | undefined): Promise<void> {
    const which = remedy === undefined ? 'incident' : 'remedy';
    this.#dispatch({ type: 'notice', text: `Recording the ${which} …` });
    const { code, note } = await chooseIncidentCode(open, remedy, this.#options.code);
    const run = runForArguments((remedy ?? open).run, code);
    const film = await this.#view({ ...run, which: note === undefined ? which : 'reference solution' });
    // A save during the run closes the panel, to show the test result.
    if (film === undefined || film.fault !== undefined || this.#state.panel !== 'incidents') return;
    this.#dispatch({ type: 'incidents', incidents: { all: this.#state.incidents!.all, open, tried: remedy && { remedy, film } } });
    if (note !== undefined) this.#dispatch({ type: 'notice', text: note });
  }

  /** Learners may edit an incident's files, and a typo there must not end watch mode. */
  #showRefusal(error: unknown): void {
    if (!(error instanceof Refusal)) throw error;
    this.#dispatch({ type: 'viewed', text: error.message });
  }

  async #score(): Promise<void> {
    this.#dispatch({ type: 'notice', text: 'Running all five levels with each design, which takes a few seconds …' });
    if (this.#scoring) return;
    this.#scoring = true;
    const { files } = this.#state;
    const scorecard = await measureScorecard(resolve(ROOT, this.#options.code));
    this.#scoring = false;
    // A save or a jump to another step makes the result obsolete.
    this.#dispatch(this.#state.files === files ? { type: 'scored', scorecard } : { type: 'notice', text: '' });
  }

  /** Plays the learner's rumors often enough to put them beside the figures of 1987. */
  async #measure(): Promise<void> {
    const trials = 50;
    const say = (time: string): void => {
      if (stepOf(this.#state).reward !== 'paper') return;
      this.#dispatch({ type: 'notice', text: `Running ${5 * trials} simulations of your code, which takes ${time} …` });
    };
    say('a few seconds');
    const onSlow = (time: string): void => say(`${time}. You can keep working; the bonus task in step 01 speeds this up`);
    const request = { code: resolve(ROOT, this.#options.code), trials, seed: 1, decays: ['feedback-counter'] as const };
    const { tables, fault } = await runLab(request, undefined, () => say(`longer: ${BUSY}`), onSlow);
    // Somebody may have gone on meanwhile.
    if (stepOf(this.#state).reward !== 'paper') return;
    const table = tables[0];
    if (fault !== undefined || table === undefined) return this.#dispatch({ type: 'notice', text: fault?.sentence ?? 'There was nothing to measure.' });
    this.#dispatch({ type: 'measured', figures: { table, trials } });
  }

  /** The learner's nodes as processes of this machine, until q is pressed there or a file is saved. */
  async #runCluster(): Promise<void> {
    if (this.#surface.lent !== undefined) return;
    await this.#surface.lend('viewer', async () => {
      this.#io.writeNow('All tests pass. Starting your cluster …\n');
      const child = spawn(process.execPath, [join(ROOT, 'rumor.js'), 'cluster', '--code', resolve(ROOT, this.#options.code)], {
        stdio: 'inherit',
        env: { ...process.env, RUMOR_IN_LOOP: '1' },
      });
      this.#cluster = child;
      const [code] = await once(child, 'close');
      this.#cluster = undefined;
      // What it has printed is gone when the loop has the screen again.
      if (code !== 0 && !child.killed) this.#dispatch({ type: 'notice', text: 'The cluster exited with an error. Run node rumor cluster to see it.' });
    });
  }

  /** Leaves at once: nobody waits for children that are of no use any more. */
  #quit(code: number): void {
    this.#surface.close();
    this.#answers.abandon();
    this.#cluster?.kill();
    if (code === 0) this.#io.writeNow('Run npm start to resume.\n');
    process.exit(code);
  }
}
