import { el } from './controls.ts';
import { LABEL_SIZE } from './viewport.ts';

/** A drawing that is kept, and drawn again only when what it shows has changed. */
export class Layer {
  #canvas: HTMLCanvasElement | undefined;
  #shown: readonly unknown[] = [];

  /** Puts the drawing on `onto`. It is made again when one of `shows` is another than last time, or the size. */
  put(onto: CanvasRenderingContext2D, width: number, height: number, shows: readonly unknown[], draw: (ctx: CanvasRenderingContext2D) => void): void {
    const { a: sharpness } = onto.getTransform();
    const { width: pixelsX, height: pixelsY } = onto.canvas;
    const now = [pixelsX, pixelsY, sharpness, ...shows];
    if (now.length !== this.#shown.length || now.some((each, i) => each !== this.#shown[i])) {
      this.#shown = now;
      this.#canvas ??= document.createElement('canvas');
      this.#canvas.width = pixelsX;
      this.#canvas.height = pixelsY;
      const ctx = this.#canvas.getContext('2d')!;
      ctx.setTransform(sharpness, 0, 0, sharpness, 0, 0);
      draw(ctx);
    }
    onto.drawImage(this.#canvas!, 0, 0, width, height);
  }
}

/** Sharper than this, a canvas only costs time; blunter, and lines are lost. */
const MOST_PIXELS_PER_PIXEL = 3;
const LEAST_PIXELS_PER_PIXEL = 0.25;

const labelSizes = new WeakMap<HTMLCanvasElement, number>();

/** The smallest font size for text on a surface, in pixels. A style sheet sets it with `--label-size`. */
export function labelSizeOf({ canvas }: CanvasRenderingContext2D): number {
  return labelSizes.get(canvas) ?? LABEL_SIZE;
}

/** A canvas that is as sharp as the slide is scaled. Measuring costs a layout, so it is done when something may have changed. */
export class Surface {
  readonly canvas: HTMLCanvasElement = el('canvas', { role: 'img', 'aria-label': 'Loading the visualization' });
  #stale = true;
  #width = 0;
  #height = 0;
  #sharpness = 1;

  /** The size may be another one now. */
  measureAgain(): void {
    this.#stale = true;
  }

  paint(painter: (ctx: CanvasRenderingContext2D, width: number, height: number) => void): void {
    if (this.#stale) this.#measure();
    if (this.#width === 0 || this.#height === 0) return;
    const ctx = this.canvas.getContext('2d')!;
    ctx.setTransform(this.#sharpness, 0, 0, this.#sharpness, 0, 0);
    painter(ctx, this.#width, this.#height);
  }

  #measure(): void {
    const { canvas } = this;
    [this.#width, this.#height] = [canvas.offsetWidth, canvas.offsetHeight];
    if (this.#width === 0 || this.#height === 0) return;
    this.#stale = false;
    labelSizes.set(canvas, parseFloat(getComputedStyle(canvas).getPropertyValue('--label-size')) || LABEL_SIZE);
    const zoom = canvas.getBoundingClientRect().width / this.#width;
    this.#sharpness = Math.min(MOST_PIXELS_PER_PIXEL, Math.max(LEAST_PIXELS_PER_PIXEL, Math.min(1, 2 * zoom), zoom * devicePixelRatio));
    const [pixelsX, pixelsY] = [Math.round(this.#width * this.#sharpness), Math.round(this.#height * this.#sharpness)];
    if (canvas.width === pixelsX && canvas.height === pixelsY) return;
    canvas.width = pixelsX;
    canvas.height = pixelsY;
  }
}
