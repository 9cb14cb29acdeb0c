/** A figure that ends on a measured conclusion, after which the learner can change the run. */
import { button, el } from '../../../canvas/dom.ts';
import type { RunBlock } from '../../../../src/learner/pages/page.ts';
import { addFigure, type Figure } from '../lesson/figure.ts';
import { renderComparison } from './comparison-table.ts';
import { describeError } from '../syntax-error.ts';

/** While it is held, it shows a still picture of the network. */
export class ConcludedRun {
  readonly figure: Figure;
  readonly conclusion = el('div', { class: 'conclusion', role: 'status', tabindex: '-1' });
  #block: RunBlock;
  #hasStarted = false;

  constructor(block: RunBlock) {
    this.#block = block;
    this.figure = addFigure({ args: block.args.join(' ') }, '', {
      isHeld: true,
      allowsChanges: true,
      // After an edit, the figure records the run again, and reaches its end at once.
      onEnd: () => void this.#conclude(),
      onMove: () => this.#followFigure(),
    });
  }

  show(block: RunBlock): HTMLElement[] {
    this.#block = block;
    if (block.isHeld !== true && !this.#hasStarted) this.#start();
    return [this.figure.element, this.conclusion];
  }

  #start(): void {
    this.#hasStarted = true;
    this.figure.caption.textContent = this.#block.caption ?? '';
    this.conclusion.append(button('Skip to the result', () => this.figure.skipToEnd(), 'link'));
    this.conclusion.querySelector('button')?.focus({ preventScroll: true });
    this.figure.release();
    // The question stays in view above its run.
    queueMicrotask(() => this.#block.caption && this.figure.element.previousElementSibling?.scrollIntoView());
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
      const { result, table, verdict, explanation } = await this.#block.conclude(
        recording,
        new AbortController().signal,
      );
      this.#block.onConcluded?.();
      if (!isCurrent()) return;
      figure.showResult(this.#block.round ?? Infinity);
      this.#followFigure();
      // The question is about the run as it is, so changes wait for its answer.
      figure.openToChanges();
      const figures = table === undefined ? [] : [renderComparison(table)];
      conclusion.replaceChildren(el('strong', {}, result), ...figures, ['', verdict, explanation].join(' ').trimEnd());
      if (conclusion.closest('#guide')) conclusion.scrollIntoView({ block: 'nearest' });
    } catch (error) {
      const message = await describeError(error);
      if (isCurrent()) conclusion.replaceChildren(message);
    }
  }
}
