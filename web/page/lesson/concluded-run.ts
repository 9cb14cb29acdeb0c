/** A figure that ends on a measured conclusion, after which the learner can change the run. */
import { button, el } from '../../../src/browser-viewer/controls.ts';
import type { Files, PageRecording } from '../../protocol.ts';
import type { LinkedRun } from '../route.ts';
import { describeError } from '../syntax-error.ts';
import { addFigure, type Figure } from './figure.ts';

interface Options {
  /** The round that the conclusion is about, if it is not the last. */
  readonly round?: number | undefined;
  readonly conclude: (files: Files, recording: PageRecording) => Promise<(Node | string)[]>;
}

/** It shows a still picture of the network until `start`. */
export class ConcludedRun {
  readonly figure: Figure;
  readonly conclusion = el('p', { class: 'conclusion', role: 'status', tabindex: '-1' });
  readonly #options: Options;

  constructor(run: LinkedRun, options: Options) {
    this.#options = options;
    this.figure = addFigure(run, '', {
      isHeld: true,
      allowsChanges: true,
      // After an edit, the figure records the run again, and reaches its end at once.
      onEnd: () => void this.#conclude(),
      onMove: () => this.#followFigure(),
    });
  }

  start(): void {
    this.conclusion.append(button('Skip to the result', () => this.figure.skipToEnd(), 'link'));
    this.conclusion.querySelector('button')?.focus({ preventScroll: true });
    this.figure.release();
  }

  #followFigure(): void {
    const { element, isChanged, isAtResult, stage } = this.figure;
    element.classList.toggle('concluded', isAtResult);
    this.conclusion.hidden = isChanged || stage.run === undefined;
  }

  async #conclude(): Promise<void> {
    const { figure, conclusion } = this;
    const recording = figure.stage.recording!;
    const hadFocus = conclusion.contains(document.activeElement);
    conclusion.replaceChildren();
    if (hadFocus) conclusion.focus({ preventScroll: true });
    // The picture already says where the code failed.
    if (recording.fault !== undefined) return;
    const isCurrent = (): boolean => figure.stage.recording === recording && !figure.isChanged;
    try {
      const sentences = await this.#options.conclude(figure.files, recording);
      if (!isCurrent()) return;
      figure.showResult(this.#options.round ?? Infinity);
      this.#followFigure();
      // The question is about the run as it is, so changes wait for its answer.
      figure.openToChanges();
      conclusion.replaceChildren(...sentences);
      if (conclusion.closest('#guide')) conclusion.scrollIntoView({ block: 'nearest' });
    } catch (error) {
      const message = await describeError(error);
      if (isCurrent()) conclusion.replaceChildren(message);
    }
  }
}
