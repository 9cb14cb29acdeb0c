/** A run that a lesson quotes, drawn in place. It is recorded when it scrolls into view, and again after an edit. */
import { button, el, setText, prefersStillness } from '../../../canvas/dom.ts';
import { flagValue, withFlag, withScenario, type PlayCommand } from '../simulation/play-command.ts';
import { stepAt } from '../../../../src/course/content/course-steps.ts';
import { featuredScenario } from '../../../../src/course/content/step-runs.ts';
import { isCutIn, toggleCut, toggleNode } from '../../../../src/sim/changes.ts';
import { byId } from '../dom.ts';
import { on } from '../events.ts';
import { changeRun, cutAlong, type ScenarioChange } from '../simulation/change-run.ts';
import { addGain, createRecorder, filesFor } from '../simulation/recorder.ts';
import { play, quotedRun } from '../simulation/simulation.ts';
import { Stage } from '../simulation/stage.ts';
import { CancelledError } from '../worker-client.ts';
import type { ViewName } from '../../../../src/recording/recording.ts';
import { describeError } from '../syntax-error.ts';
import { isApplication } from '../../../../src/sim/clients/workloads.ts';
import type { Playhead } from '../../../canvas/runs.ts';
import type { Files, PageRecording } from '../../shared/protocol.ts';
import type { LinkedRun } from '../route.ts';

const HELP = matchMedia('(pointer: coarse)').matches
  ? 'Tap a node to crash it.'
  : 'Click a node to crash it, or drag to partition the network.';
const PUBLISHED = 'This is a recording: the solution is not released, so the run cannot be changed.';

/** A decision's runs use it too, because its worker has already started. */
export const recorder = createRecorder();
const figures = new Map<Element, Figure>();
const observer = new IntersectionObserver(
  (entries) => {
    for (const { target, isIntersecting } of entries) figures.get(target)?.setVisible(isIntersecting);
  },
  { threshold: 0.15 },
);

on('edited', () => recorder.cancel());
on('codeSettled', ({ trouble }) => {
  for (const [element, figure] of figures) {
    if (!element.isConnected) {
      observer.unobserve(element);
      figures.delete(element);
    } else if (trouble === undefined) {
      // Code that cannot run leaves the last picture in place.
      void figure.refresh();
    }
  }
});

// Beside an incident's large picture, a figure shows only its caption. Opening a remedy plays it there.
byId('lesson').addEventListener(
  'toggle',
  ({ target }) => {
    const details = target as HTMLDetailsElement;
    const stage = details.querySelector('.stage');
    if (details.open && stage && getComputedStyle(stage).display === 'none') figures.get(stage)?.explore();
  },
  { capture: true },
);

export function renderFigure(command: PlayCommand, caption: string): HTMLElement {
  return addFigure(command, caption).element;
}

export interface FigureOptions {
  /** Called once for each recording of the quoted run, when the picture reaches its last round. */
  readonly onEnd?: () => void;
  /** Called when the picture moves to another round, or to a run that the learner has changed. */
  readonly onMove?: () => void;
  /** It will be opened to changes, so a drag draws a line. */
  readonly allowsChanges?: boolean;
  /** Until `release`, it shows the network just before the first fault, and gives nothing else away. */
  readonly isHeld?: boolean;
  /** It goes quickly to its result, without the story. */
  readonly isQuick?: boolean;
  /** For a run below a failing test, which prefers one that the code harms. Returns each recording's caption. */
  readonly describeHarm?: (recording: PageRecording) => string;
}

export function addFigure({ view, ...command }: LinkedRun, caption: string, options: FigureOptions = {}): Figure {
  const figure = new Figure({ ...quotedRun(command), view }, caption, options);
  figures.set(figure.stage.element, figure);
  observer.observe(figure.stage.element);
  return figure;
}

/** Call this before the lesson is replaced. */
export function discardFigures(): void {
  observer.disconnect();
  figures.clear();
}

export class Figure {
  readonly element: HTMLElement;
  readonly caption: HTMLElement;
  #command: PlayCommand;
  readonly #quoted: PlayCommand;
  readonly #partition = button('Partition', () => this.#change(toggleCut));
  readonly #reset = button('Reset', () => this.#restore(), '', 'Reset the run');
  readonly stage: Stage;
  #view: ViewName | undefined;
  #isVisible = false;
  #isSkipped = false;
  #isOpen = false;
  #isHeld: boolean;
  readonly #describeHarm: FigureOptions['describeHarm'];
  readonly #isQuick: boolean;
  #resultRound: number | undefined;
  /** The inputs of the run on screen. */
  #recorded = '';
  /** The learner has changed the run, so what the lesson says about it no longer applies. */
  isChanged = false;
  /** The learner has chosen what the nodes show. */
  hasChosenView = false;
  /** The code of the run on screen, which the learner may have edited since. */
  files: Files = {};

  constructor({ view: firstView, ...command }: LinkedRun, caption: string, options: FigureOptions) {
    const { onEnd, onMove, allowsChanges = false, isHeld = false } = options;
    const sentence = el('span', { role: 'status' }, caption);
    let ended: Stage['run'];
    this.caption = sentence;
    this.#command = command;
    this.#quoted = command;
    this.#view = firstView as ViewName | undefined;
    this.#isHeld = isHeld;
    this.#describeHarm = options.describeHarm;
    this.#isQuick = options.isQuick === true;
    this.stage = new Stage({
      node: (node) => {
        if (this.#isLive) this.#change((each, round) => toggleNode(each, node, round));
        else if (!this.#isHeld) this.explore(node);
      },
      ...(allowsChanges && { cut: (line) => this.#change(cutAlong(line, this.stage.run!)) }),
      moved: () => {
        const { run, isAtEnd } = this.stage;
        setText(this.#partition, run && isCutIn(run.film.scenario, run.now.round + 1) ? 'Heal' : 'Partition');
        if (this.#recorded === '' || this.#isHeld) return;
        onMove?.();
        if (run === ended || !isAtEnd || this.isChanged) return;
        ended = run;
        onEnd?.();
      },
      changeView: (view) => {
        this.hasChosenView = true;
        if (isApplication(view)) {
          this.#command = withFlag(command, 'app', view);
          const isQuoted = view === (flagValue(command, 'app') ?? this.stage.recording?.views[0]);
          sentence.textContent = isQuoted ? caption : `The ${view} runs under the same conditions.`;
        } else {
          this.#view = view;
        }
        void this.refresh();
      },
    });
    this.stage.showLoading();
    this.stage.element.classList.add('screen');
    const explore = button('Explore', () => this.explore(), 'choice', `Explore: ${caption || 'this run'}`);
    this.#reset.hidden = true;
    this.#partition.hidden = true;
    const controls = el('figcaption', {}, sentence, ...(allowsChanges ? [this.#partition, this.#reset] : []), explore);
    this.element = el('figure', { class: isHeld ? 'run held' : 'run' }, this.stage.element, controls);
  }

  get #isLive(): boolean {
    return this.#isOpen && this.stage.recording?.isPublished === false;
  }

  get isAtResult(): boolean {
    return !this.isChanged && this.#resultRound !== undefined && this.stage.run?.now.round === this.#resultRound;
  }

  /** Rests on the round that a conclusion describes. */
  showResult(round: number): void {
    this.stage.showRound(round);
    this.#resultRound = this.stage.run?.now.round;
  }

  release(): void {
    this.#isHeld = false;
    this.element.classList.remove('held');
    if (prefersStillness()) this.stage.showRound(Infinity);
    else this.stage.replay();
  }

  /** From now on, a click crashes a node instead of inspecting it, and a drag partitions the network. */
  openToChanges(): void {
    const isPublished = this.stage.recording?.isPublished === true;
    this.#isOpen = true;
    this.#partition.hidden = isPublished;
    setText(this.caption, isPublished ? PUBLISHED : HELP);
  }

  #change(change: ScenarioChange | undefined): void {
    const { run, isAtEnd, element } = this.stage;
    if (!this.#isLive || run === undefined || change === undefined || element.ariaBusy === 'true') return;
    const { command, round, said } = changeRun(this.#command, run, change, isAtEnd || this.isAtResult);
    this.#command = command;
    this.isChanged = true;
    this.#reset.hidden = false;
    this.caption.textContent = said;
    void this.refresh(round);
  }

  #restore(): void {
    this.#command = this.#quoted;
    this.isChanged = false;
    this.#partition.focus();
    this.#reset.hidden = true;
    this.openToChanges();
    void this.refresh();
  }

  setVisible(isVisible: boolean): void {
    this.#isVisible = isVisible;
    if (isVisible) void this.refresh();
    else this.stage.pause();
  }

  /** With `from`, the new recording plays on from that round. */
  async refresh(from?: number): Promise<void> {
    if (!this.#isVisible) return;
    const files = filesFor(this.#command);
    const inputs = JSON.stringify([
      this.#view,
      this.#command,
      flagValue(this.#command, 'code') === 'solutions' ? {} : files,
    ]);
    if (inputs === this.#recorded) return;
    this.#recorded = inputs;
    this.stage.element.ariaBusy = 'true';
    try {
      const seeksHarm = this.#describeHarm !== undefined;
      const recording = await recorder.call('play', files, this.#command.args, this.#view, seeksHarm);
      if (inputs !== this.#recorded) return;
      if (seeksHarm) setText(this.caption, this.#describeHarm(recording));
      this.files = files;
      // Many figures show a problem, which must not be labeled as the goal.
      const author = recording.author === 'goal' ? 'reference' : recording.author;
      this.stage.show({ ...recording, author }, this.#startOf(recording, from), { isQuick: this.#isQuick });
      if (this.#isOpen && !this.isChanged) this.openToChanges();
      void addGain(this.stage, recorder, files, this.#command.args);
    } catch (error) {
      const message = await describeError(error);
      if (inputs !== this.#recorded) return;
      if (error instanceof CancelledError) this.#recorded = '';
      else this.stage.showNothing(message);
    }
    this.stage.element.ariaBusy = 'false';
  }

  #startOf({ round, scenario }: PageRecording, from: number | undefined): Playhead {
    if (from !== undefined) return { position: from, playing: true };
    if (this.#isHeld) {
      const [firstFault = 1] = scenario.faults.map(({ at }) => at).sort((a, b) => a - b);
      return { position: firstFault - 1, playing: false };
    }
    // Only the first recording plays by itself: motion beside the editor would distract.
    const playing = this.stage.run === undefined && this.#isVisible && !this.#isSkipped && round === undefined;
    return { position: playing ? 0 : (round ?? Infinity), playing };
  }

  /** This also works while the run is still being recorded. */
  skipToEnd(): void {
    this.#isSkipped = true;
    this.stage.showRound(Infinity);
  }

  explore(node?: number): void {
    const round = this.stage.run?.now.round ?? 0;
    this.stage.pause();
    const shown = this.#shownCommand();
    const command = node === undefined ? shown : withFlag(withFlag(shown, 'round', round), 'node', node);
    play({ ...command, view: this.#view });
  }

  /** A stress run may have taken the place of the one that was asked for. */
  #shownCommand(): PlayCommand {
    const { recording } = this.stage;
    if (recording?.condition === undefined) return this.#command;
    const step = stepAt(recording.step);
    return withScenario(this.#command, step, featuredScenario(step), recording.scenario);
  }
}
