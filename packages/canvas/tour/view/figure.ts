/** A network with its legend and chart, which plays one screen's part of a run. */
import { el, setText } from '../../drawing/controls.ts';
import { curveItem, Legend } from '../../drawing/legend.ts';
import { listenToTaps } from '../../drawing/pointer.ts';
import { Surface } from '../../drawing/surface.ts';
import { CanvasPlayer } from '../../drawing/canvas-player.ts';
import { NUMBERED } from '../../drawing/viewport.ts';
import type { Run } from '../../run/run.ts';
import { clipOf, isDecided, resultOf, scriptAttack, type Clip } from '../tour-clip.ts';
import type { Attributes, Screen } from '../tour.ts';
import { prefersStillness } from '../../drawing/ticker.ts';
import { TourChart } from './chart.ts';
import { TourPicture } from './picture.ts';

/** Slow enough to crash a node or two in each round. */
const ATTACK_SECONDS_PER_ROUND = 1.5;
const IDLE_ATTACK = { rounds: 2, speed: 4 };

interface Subject {
  readonly screen: Screen;
  readonly figure: Attributes;
  readonly run: Run;
  readonly baseline?: Run | undefined;
  /** The picture stays on its first frame. */
  readonly isHeld: boolean;
  /** Called whenever the picture starts or stops. */
  readonly onChange: () => void;
}

interface Shown extends Subject {
  readonly clip: Clip;
  readonly picture: TourPicture;
  /** Who has crashed nodes. */
  readonly attacker?: 'reader' | 'script';
}

export class TourFigure {
  readonly element: HTMLElement;
  readonly #surface = new Surface();
  readonly #legend = new Legend();
  readonly #chart = new TourChart();
  readonly #key = el('ul', { class: 'legend lines' });
  readonly #title = el('strong');
  readonly #round = el('span', { class: 'dim' });
  readonly #player = new CanvasPlayer({
    surfaces: [this.#surface, this.#chart.surface],
    head: () => this.#shown?.run.head,
    advance: (seconds) => this.#advance(seconds),
    paint: () => this.#paint(),
    onStop: () => this.#shown!.onChange(),
  });
  #shown: Shown | undefined;

  constructor() {
    const { canvas } = this.#surface;
    const network = el('div', { class: 'network' }, canvas, this.#round);
    const chart = el('div', { class: 'spread' }, this.#chart.surface.canvas);
    this.element = el('figure', {}, this.#title, network, this.#legend.list, chart, this.#key);
    listenToTaps(
      canvas,
      () => this.#shown?.run.places ?? [],
      (node) => this.#shown?.screen.attributes.tap === 'crash' && this.crash(node),
    );
  }

  get isPlaying(): boolean {
    return this.#shown?.run.head.playing === true;
  }

  /** Undefined unless the picture rests at the end of its part. */
  get result(): string | undefined {
    if (this.#shown === undefined) return undefined;
    const { screen, run, clip, attacker } = this.#shown;
    return run.head.position < Math.min(clip.end, run.end) ? undefined : resultOf(screen, run, attacker === 'script');
  }

  get awaitsAttack(): boolean {
    return this.#shown?.screen.attributes.tap === 'crash' && this.#shown.attacker === undefined;
  }

  get isAttackOver(): boolean {
    return this.#shown?.attacker === 'reader' && this.result !== undefined;
  }

  show(subject: Subject): void {
    const { screen, figure, run, isHeld, onChange } = subject;
    const clip = clipOf(screen, run);
    this.#shown = { ...subject, clip, picture: new TourPicture(screen, run, figure, clip) };
    this.#title.textContent = figure.title ?? '';
    this.element.classList.toggle('charted', 'chart' in screen.attributes);
    this.#round.hidden = 'untimed' in screen.attributes || screen.figures.length > 1;
    this.element.classList.toggle('tappable', 'tap' in screen.attributes);
    this.element.classList.toggle('numbered', run.places.length <= NUMBERED);
    if (!isHeld) return this.#moveTo(prefersStillness() ? clip.end : clip.start);
    run.seek(clip.start);
    this.#paint();
    onChange();
  }

  finish(): void {
    if (this.isPlaying) this.#moveTo(this.#shown!.clip.end);
  }

  /** Shows the answer to a reader who has not attacked. */
  attack(): void {
    const { screen, run } = this.#shown!;
    scriptAttack(screen, run);
    const clip = clipOf(screen, run);
    this.#shown = { ...this.#shown!, clip, attacker: 'script' };
    this.#moveTo(prefersStillness() ? clip.end : clip.start);
  }

  /** Crashes a node, or else the first that has heard, and plays on until all the others have. */
  crash(wanted?: number): void {
    if (this.#shown === undefined) return;
    const { screen, run, picture } = this.#shown;
    if (this.#shown.attacker === 'script') {
      run.restart();
      run.seek(screen.from);
    }
    // Another crash would only put off the result.
    if (isDecided(run.frame!) && run.now.round > screen.from) return;
    const { position } = run.head;
    const node = wanted ?? picture.looksAt(position).findIndex(({ role }) => role === 'hot');
    if (node === -1 || picture.tapped.has(node)) return;
    picture.tapped.add(node);
    run.kill(node);
    const clip = clipOf({ ...screen, from: run.now.round }, run);
    this.#shown = {
      ...this.#shown,
      attacker: 'reader',
      clip: { ...clip, seconds: (clip.end - clip.start) * ATTACK_SECONDS_PER_ROUND },
    };
    this.#moveTo(position);
  }

  /** The reader asks for this, so it moves even if they prefer reduced motion. */
  replay(): void {
    if (this.#shown?.isHeld === false) this.#moveTo(this.#shown.clip.start);
  }

  clear(): void {
    this.#shown = undefined;
  }

  #moveTo(position: number): void {
    this.#shown!.run.moveTo({ position, playing: true });
    this.#advance(0);
    this.#player.update();
    this.#shown!.onChange();
  }

  #advance(seconds: number): boolean {
    const { run, clip, attacker } = this.#shown!;
    // A reader who has stopped tapping is waiting for the answer.
    const speed = attacker === 'reader' && run.head.position > clip.start + IDLE_ATTACK.rounds ? IDLE_ATTACK.speed : 1;
    run.advance(seconds, (speed * (clip.end - clip.start)) / clip.seconds, clip.end);
    return true;
  }

  #paint(): void {
    if (this.#shown === undefined) return;
    const { screen, run, baseline, picture } = this.#shown;
    const { position } = run.head;
    this.#surface.paint((context, width, height) => picture.paint(context, width, height));
    const description = [`A network of ${run.places.length} nodes`, ...picture.describeCards()];
    this.#surface.canvas.ariaLabel = description.join('. ');
    const curves = 'chart' in screen.attributes ? this.#chart.paint(screen, run, baseline) : [];
    this.#key.replaceChildren(...[...picture.lineKey(), ...curves].map(curveItem));
    // A state is listed only while a node is in it, so none appears before its screen.
    const states = [...picture.legend.values()];
    this.#legend.show({ all: states, rare: states }, picture.looksAt(position));
    setText(this.#round, position === 0 ? '' : `Round ${run.now.round}`);
  }
}
