/** A network with its legend, which plays one screen's part of a run. */
import { el, setText } from '../../src/canvas/draw/controls.ts';
import { Legend } from '../../src/canvas/draw/legend.ts';
import { listenToTaps } from '../../src/canvas/draw/pointer.ts';
import { Surface } from '../../src/canvas/draw/surface.ts';
import { Ticker } from '../../src/canvas/draw/ticker.ts';
import { NUMBERED } from '../../src/canvas/draw/viewport.ts';
import { places } from '../../src/canvas/model/place.ts';
import type { Run } from '../../src/canvas/model/run.ts';
import { clipOf, type Clip } from '../../src/canvas/model/tour-clip.ts';
import type { Attributes, Screen } from '../../src/canvas/model/tour.ts';
import { prefersStillness } from '../page/dom.ts';
import { TourPicture } from './picture.ts';

/** Slow enough to crash a node or two in each round. */
const ATTACK_SECONDS_PER_ROUND = 1.5;

interface Shown {
  readonly screen: Screen;
  readonly run: Run;
  readonly clip: Clip;
  readonly picture: TourPicture;
  readonly onChange: () => void;
}

export class TourFigure {
  readonly element: HTMLElement;
  readonly #surface = new Surface();
  readonly #legend = new Legend();
  readonly #title = el('strong');
  readonly #round = el('span', { class: 'dim' });
  readonly #ticker = new Ticker((seconds) => this.#advance(seconds));
  #shown: Shown | undefined;

  constructor() {
    const { canvas } = this.#surface;
    const network = el('div', { class: 'network' }, canvas, this.#round);
    this.element = el('figure', {}, this.#title, network, this.#legend.list);
    listenToTaps(
      canvas,
      () => places(this.#shown?.run.places.length ?? 0),
      (node) => (this.#shown?.screen.attributes.tap === 'crash' ? this.crash(node) : this.#startAt(node)),
    );
    new ResizeObserver(() => {
      this.#surface.measureAgain();
      this.#paint();
    }).observe(network);
  }

  get isPlaying(): boolean {
    return this.#shown?.run.head.playing === true;
  }

  /** Undefined unless the picture rests at the end of its part. */
  get finishedRun(): Run | undefined {
    const { run, clip } = this.#shown ?? {};
    return run !== undefined && run.head.position >= Math.min(clip!.end, run.end) ? run : undefined;
  }

  /** `onChange` is called whenever the picture starts or stops. */
  show(screen: Screen, figure: Attributes, run: Run, onChange: () => void): void {
    const clip = clipOf(screen, run);
    this.#shown = { screen, run, clip, onChange, picture: new TourPicture(run, figure, clip) };
    this.#title.textContent = screen.figures.length > 1 ? (figure.title ?? '') : '';
    this.#round.hidden = 'untimed' in screen.attributes || screen.figures.length > 1;
    this.#surface.canvas.ariaLabel = `A network of ${run.places.length} nodes`;
    this.element.classList.toggle('tappable', 'tap' in screen.attributes);
    this.element.classList.toggle('numbered', run.places.length <= NUMBERED);
    if (screen.attributes.tap !== 'crash') return this.#moveTo(prefersStillness() ? clip.end : clip.start);
    // The rumor waits for the reader's first move.
    run.seek(clip.start);
    this.#paint();
    onChange();
  }

  finish(): void {
    if (this.#shown !== undefined) this.#moveTo(this.#shown.clip.end);
  }

  /** Crashes a node, or else the first that has heard, and plays on until all the others have. */
  crash(wanted?: number): void {
    if (this.#shown === undefined) return;
    const { screen, run, picture } = this.#shown;
    const { position } = run.head;
    const node = wanted ?? picture.looksAt(position).findIndex(({ role }) => role === 'hot');
    if (node === -1 || picture.tapped.has(node)) return;
    picture.tapped.add(node);
    run.kill(node);
    const clip = clipOf({ ...screen, from: run.now.round }, run);
    this.#shown = { ...this.#shown, clip: { ...clip, seconds: (clip.end - clip.start) * ATTACK_SECONDS_PER_ROUND } };
    this.#moveTo(position);
  }

  /** The reader asks for this, so it moves even if they prefer reduced motion. */
  replay(): void {
    if (this.#shown !== undefined) this.#moveTo(this.#shown.clip.start);
  }

  clear(): void {
    this.#ticker.stop();
    this.#shown = undefined;
  }

  /** All nodes are alike, so the first one simply moves to the tapped place. That also works for a recording. */
  #startAt(node: number): void {
    if (this.#shown === undefined || !('tap' in this.#shown.screen.attributes)) return;
    const { run } = this.#shown;
    const usual = places(run.places.length);
    run.places = usual.with(0, usual[node]!).with(node, usual[0]!);
    this.replay();
  }

  #moveTo(position: number): void {
    this.#shown!.run.moveTo({ position, playing: true });
    this.#ticker.start();
    this.#advance(0);
    if (this.isPlaying) this.#shown!.onChange();
  }

  #advance(seconds: number): void {
    const { run, clip, onChange } = this.#shown!;
    const position = Math.min(clip.end, run.head.position + (seconds / clip.seconds) * (clip.end - clip.start));
    run.moveTo({ position, playing: position < Math.min(clip.end, run.end) });
    this.#paint();
    if (run.head.playing) return;
    this.#ticker.stop();
    onChange();
  }

  #paint(): void {
    if (this.#shown === undefined) return;
    const { screen, run, clip, picture } = this.#shown;
    const { position, playing } = run.head;
    picture.cue = { hidesMessages: !playing && clip.featured.size === 0 && !('lines' in screen.attributes) };
    this.#surface.paint((context, width, height) => picture.paintNetwork(context, width, height, position, undefined));
    // A state is listed only while a node is in it, so none appears before its screen.
    const states = [...picture.legend.values()];
    this.#legend.show({ all: states, rare: states }, picture.looksAt(position));
    setText(this.#round, position === 0 ? '' : `Round ${run.now.round}`);
  }
}
