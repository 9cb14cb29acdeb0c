/** A run that a lesson quotes, drawn in place. It is recorded when it scrolls into view, and again after an edit. */
import { button, el } from '../../../src/canvas/draw/controls.ts';
import { flagValue, withFlag, type PlayCommand } from '../../../src/canvas/model/play-command.ts';
import { asSentence } from '../dom.ts';
import { on } from '../events.ts';
import { createRecorder, filesFor } from '../simulation/recorder.ts';
import { play } from '../simulation/simulation.ts';
import { Stage } from '../simulation/stage.ts';
import { CancelledError } from '../worker-client.ts';
import type { ViewName } from '../../../src/recording/recording.ts';

const recorder = createRecorder();
const figures = new Map<Element, Figure>();
const observer = new IntersectionObserver(
  (entries) => {
    for (const { target, isIntersecting } of entries) figures.get(target)?.setVisible(isIntersecting);
  },
  { threshold: 0.15 },
);

on('edited', () => recorder.cancel());
on('codeSettled', () => {
  for (const figure of figures.values()) void figure.refresh();
});

export function renderFigure(command: PlayCommand, ...footer: Node[]): HTMLElement {
  const figure = new Figure(command, footer);
  figures.set(figure.element, figure);
  observer.observe(figure.element);
  return figure.element;
}

/** Call this before the lesson is replaced. */
export function discardFigures(): void {
  recorder.cancel();
  observer.disconnect();
  figures.clear();
}

class Figure {
  readonly element: HTMLElement;
  readonly #command: PlayCommand;
  readonly #stage: Stage;
  #view: ViewName | undefined;
  #isVisible = false;
  /** The inputs of the run on screen. */
  #recorded = '';

  constructor(command: PlayCommand, footer: readonly Node[]) {
    this.#command = command;
    this.#stage = new Stage({
      node: (node) => this.#explore(node),
      changeView: (view) => {
        this.#view = view;
        void this.refresh();
      },
    });
    this.#stage.showNothing('');
    const explore = button('Explore', () => this.#explore(), 'play', `Explore play ${command.args}`);
    const caption = el('figcaption', {}, el('code', {}, `play ${command.args}`), explore);
    this.element = el('figure', { class: 'run screen' }, caption, this.#stage.element, ...footer);
  }

  setVisible(isVisible: boolean): void {
    this.#isVisible = isVisible;
    if (isVisible) void this.refresh();
    else this.#stage.pause();
  }

  async refresh(): Promise<void> {
    if (!this.#isVisible) return;
    const files = filesFor(this.#command);
    const inputs = JSON.stringify([this.#view, flagValue(this.#command, 'code') === 'solutions' ? {} : files]);
    if (inputs === this.#recorded) return;
    this.#recorded = inputs;
    try {
      const recording = await recorder.call('play', files, this.#command.args, this.#view);
      // Only the first recording plays by itself: motion beside the editor would distract.
      const playing = this.#stage.run === undefined && this.#isVisible && recording.round === undefined;
      this.#stage.show(recording, { position: playing ? 0 : (recording.round ?? Infinity), playing });
    } catch (error) {
      if (error instanceof CancelledError) this.#recorded = '';
      else this.#stage.showNothing(asSentence((error as Error).message));
    }
  }

  #explore(node?: number): void {
    const round = this.#stage.run?.now.round ?? 0;
    this.#stage.pause();
    const command =
      node === undefined ? this.#command : withFlag(withFlag(this.#command, 'round', round), 'node', node);
    play({ ...command, view: this.#view });
  }
}
