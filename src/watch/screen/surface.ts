import { colourLevel, knowsUnicode } from '../../terminal/colour.ts';
import type { processIo } from '../../terminal/io.ts';
import { listenToKeys, PASTE_IGNORED } from '../../terminal/keys.ts';
import { paint } from '../../terminal/paint.ts';
import { openScreenOn, type Screen } from '../../terminal/screen.ts';
import { drawScreen } from './draw.ts';
import type { Layout } from './layout.ts';
import { describeChanges } from './plain-form.ts';
import type { View } from '../session/session.ts';
import { FrameClock } from '../../terminal-viewer/playing/clock.ts';
import { isResting, type RunName } from '../session/state.ts';

/** A program that takes over the terminal for a while. */
export type Borrower = 'viewer' | 'cluster' | 'editor';

export interface SurfaceOptions {
  readonly io: ReturnType<typeof processIo>;
  /** Append to the output instead of redrawing the screen. */
  readonly plain: boolean;
  readonly view: () => View;
  /** `layout` is that of the page on the screen. */
  readonly onKey: (key: string, layout: Layout | undefined, isTypedAhead: boolean) => void;
  readonly notify: (text: string) => void;
  /** Plays the run that is on the screen. See `FrameClock`. */
  readonly onTick: (run: RunName, milliseconds: number) => number;
}

/** The terminal that watch mode draws on and reads keys from. */
export class Surface {
  readonly #options: SurfaceOptions;
  readonly #clock: FrameClock;
  /** Undefined in plain mode. */
  #screen: Screen | undefined;
  #layout: Layout | undefined;
  #printed: View | undefined;
  #stopListening: () => void;
  #lent: Borrower | undefined;
  /** Nothing is drawn until earlier keys are discarded, so every key that acts was pressed on a visible page. */
  #isReady = false;

  constructor(options: SurfaceOptions) {
    this.#options = options;
    this.#clock = new FrameClock(options.io, (milliseconds) => this.#tick(milliseconds));
    this.#screen = this.#openScreen();
    this.#stopListening = this.#listen();
  }

  get lent(): Borrower | undefined {
    return this.#lent;
  }

  draw(): void {
    if (this.#lent !== undefined || !this.#isReady) return;
    const { io } = this.#options;
    const view = this.#options.view();
    if (this.#screen !== undefined) {
      const { lines, layout } = drawScreen(view, this.#screen.size(), knowsUnicode(io.env, io.platform));
      this.#layout = layout;
      this.#screen.draw(lines);
      const player = layout.run && view.state.findings.players?.[layout.run];
      // The previous save's run stops, which leaves the processor to the tests.
      const { isRunning, early } = view.state.tests;
      const isMoving = player?.isPlaying === true || (layout.run === 'standard' && isResting(view.state));
      const isPlaying = isMoving && (!isRunning || early !== undefined);
      this.#clock.setRunning(isPlaying || layout.animate !== undefined);
      return;
    }
    const lines = describeChanges(this.#printed, view, io.stdout.columns || 80);
    this.#printed = view;
    if (lines.length > 0) io.stdout.write(`${paint(lines, colourLevel(io.env, io.stdout))}\n`);
  }

  /** Gives up the terminal until `use` has finished. If it already has another user, `use` is not called. */
  async lend<T>(borrower: Borrower, use: () => Promise<T>): Promise<T | undefined> {
    if (this.#lent !== undefined) {
      this.#options.notify(`The ${borrower} did not start, because the ${this.#lent} was using the terminal.`);
      return undefined;
    }
    this.close();
    this.#lent = borrower;
    try {
      return await use();
    } finally {
      this.#lent = undefined;
      this.#screen = this.#openScreen();
      this.#stopListening = this.#listen();
    }
  }

  close(): void {
    this.#clock.setRunning(false);
    this.#stopListening();
    this.#screen?.close();
  }

  #tick(milliseconds: number): number | void {
    const { run, animate } = this.#layout!;
    if (animate === undefined) return this.#options.onTick(run!, milliseconds);
    animate(milliseconds);
    this.draw();
  }

  #openScreen(): Screen | undefined {
    const { plain, io } = this.#options;
    return plain ? undefined : openScreenOn(io, () => this.draw());
  }

  #listen(): () => void {
    const { io, onKey, notify } = this.#options;
    const onPaste = (): void => notify(PASTE_IGNORED);
    this.#isReady = false;
    const onReady = (): void => {
      this.#isReady = true;
      this.draw();
    };
    const options = { screen: this.#screen, later: io.later, onPaste, onReady };
    return listenToKeys(io.stdin, (key, isTypedAhead) => onKey(key.toLowerCase(), this.#layout, isTypedAhead), options);
  }
}
