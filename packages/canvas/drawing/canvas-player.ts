/** Plays a run on canvases. The editor, the incidents, the tour and the slides differ only in what they draw. */
import type { Playhead } from '../run/playhead.ts';
import type { Across } from '../run/run-state.ts';
import { listenToPointer, type Pointed } from './pointer.ts';
import type { Surface } from './surface.ts';
import { Ticker } from './ticker.ts';

export interface PlayerHost {
  /** The network comes first. */
  readonly surfaces: readonly Surface[];
  /** Undefined while there is no run, or another window keeps its time. */
  head(): Playhead | undefined;
  /** Moves the run on. Returns false if its picture stays as it is. */
  advance(seconds: number): boolean;
  /** `isFrame` says that only the time has changed. */
  paint(isFrame: boolean): void;
  /** The run has stopped by itself. */
  onStop?(): void;
  /** Called instead of `advance` while the run is hidden. Without it, a hidden run plays on. */
  pause?(): void;
}

export class CanvasPlayer {
  /** The line that is being drawn across the network. */
  dragged: Across | undefined;
  readonly #host: PlayerHost;
  readonly #ticker = new Ticker((seconds) => this.#tick(seconds));

  constructor(host: PlayerHost) {
    this.#host = host;
    const observer = new ResizeObserver(() => this.remeasure());
    for (const { canvas } of host.surfaces) observer.observe(canvas);
  }

  listen(pointed: Omit<Pointed, 'drag'>): void {
    listenToPointer(this.#host.surfaces[0]!.canvas, {
      ...pointed,
      drag: (line) => {
        this.dragged = line;
        this.#host.paint(false);
      },
    });
  }

  /** Call this after any change to the run. */
  update(): void {
    if (this.#isPlaying) this.#ticker.start();
    else this.#ticker.stop();
    this.#host.paint(false);
  }

  /** Call this if the page has scaled the canvases. A change of their size is noticed without it. */
  remeasure(): void {
    for (const surface of this.#host.surfaces) surface.measureAgain();
    this.#host.paint(false);
  }

  get #isPlaying(): boolean {
    return this.#host.head()?.playing === true;
  }

  #tick(seconds: number): void {
    const host = this.#host;
    if (!this.#isPlaying) return this.#ticker.stop();
    if (host.pause !== undefined && !isVisible(host.surfaces[0]!.canvas)) return host.pause();
    if (host.advance(seconds) || !this.#isPlaying) host.paint(true);
    if (this.#isPlaying) return;
    this.#ticker.stop();
    host.onStop?.();
  }
}

/** The deck keeps the neighboring slides laid out, with no opacity. Safari can tell that only from version 17.4. */
function isVisible(element: Element): boolean {
  const options = { visibilityProperty: true, opacityProperty: true };
  return element.checkVisibility?.(options) ?? element.getClientRects().length > 0;
}
