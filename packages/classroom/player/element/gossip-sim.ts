import type { Scenario } from '../../../../src/sim/scenario.ts';
import type { TraceListener } from '../../../../src/host/node/trace.ts';
import {
  Answers,
  Run,
  readSettings,
  heightsSoFar,
  type Playhead,
  type RunState,
  type Stop,
} from '../../../canvas/runs.ts';
import { beatsOf, cueBeat, endOfBeat, showBeat, type Beat } from '../model/beats.ts';
import { figuresOf, namedTotal, type Figure } from '../model/figures.ts';
import { codeWanted, loadNode, loadStandalone, whenCodeChanges } from '../model/code.ts';
import type { Frame, Recording } from '../../../../src/recording/recording.ts';
import { el, keepKeys, prefersStillness } from '../../../canvas/dom.ts';
import { Picture, CanvasPlayer } from '../../../canvas/views.ts';
import { countWords, Layout, type Actions } from './layout.ts';

/** A run was used by hand; a run has moved on. Whoever shows the same run listens. */
export const USED = 'gossip-used';
export const MOVED = 'gossip-moved';
/** The text beside a run was updated, whichever window caused it. */
export const SHOWN = 'gossip-shown';

/** A run's state, with its stops: after a scripted change, they no longer follow from the attributes. */
export type SimState = RunState & { readonly stops?: readonly Stop[] };

/**
 * Gossip one can touch: plays the workshop's own simulator and step code, and draws the recording.
 *
 * The {@link Run} knows nothing of the page; the {@link Layout} nothing of the run's code. This element
 * brings them together.
 */
export class GossipSim extends HTMLElement {
  /** Resolves when the code of the step is there and the first picture is drawn. */
  ready: Promise<void> = Promise.resolve();
  /** Another window keeps the time, and says where the run is. */
  led = false;
  /** What each press of a clicker plays. */
  beats: readonly Beat[] = [];
  #run: Run | undefined;
  #layout!: Layout;
  #picture!: Picture;
  #loading = false;
  readonly #answers = new Answers();
  /** What was shown beside the drawings in the last frame. */
  #beside: readonly unknown[] = [];
  #player: CanvasPlayer | undefined;
  #watching: (() => void)[] = [];

  connectedCallback(): void {
    if (this.shadowRoot === null && !this.#build()) return;
    if (this.#run === undefined) return;
    // Reveal scales the slide after it has heard of the new size itself.
    const resized = (): number => requestAnimationFrame(() => this.#player!.remeasure());
    addEventListener('resize', resized);
    this.#watching = [() => removeEventListener('resize', resized), whenCodeChanges(() => this.#load())];
    if (this.#run.createNode === undefined) this.#load();
    else this.#paint();
  }

  disconnectedCallback(): void {
    this.pause();
    for (const stop of this.#watching) stop();
  }

  set listener(listener: TraceListener) {
    this.#listener = listener;
    if (this.#run !== undefined) this.#run.listener = listener;
  }
  #listener: TraceListener | undefined;

  get film(): Recording | undefined {
    return this.#run?.film;
  }

  get position(): number {
    return this.#run?.head.position ?? 0;
  }

  get playing(): boolean {
    return this.#run?.head.playing ?? false;
  }

  /** The scenario on screen, with everything that was told, killed or cut by hand. */
  get scenario(): Scenario | undefined {
    return this.film?.scenario;
  }

  /** Where it stops by itself, as long as it is the run of the slide. */
  get stops(): readonly Stop[] {
    return this.#run?.stops ?? [];
  }

  /** What the same picture in another window needs to show the same. */
  get state(): SimState | undefined {
    return this.#run && { ...this.#run.state, stops: this.#run.stops };
  }

  /** Becomes what the same picture is in another window. */
  adopt(state: SimState): void {
    const run = this.#run;
    if (run === undefined) return;
    // What code was being loaded for is out of date.
    if (run.adopt(state) || this.#loading) this.#load(state);
    run.stops = state.stops ?? run.stops;
    this.#player!.update();
  }

  /** Shows what the same picture shows in another window. */
  follow(head: Playhead): void {
    if (this.film === undefined) return;
    this.#run!.moveTo(head);
    this.#paint(true);
  }

  play(): void {
    this.#use((run) => run.play());
  }

  pause(): void {
    if (this.playing) this.#use((run) => run.pause());
  }

  toggle(): void {
    if (this.playing) this.pause();
    else this.play();
  }

  /** Shows the end of `round`, or of the last one there is. */
  seek(round: number): void {
    this.#use((run) => run.seek(round));
  }

  playBeat(index: number): void {
    if (index >= this.beats.length) return;
    this.#use((run) => {
      cueBeat(run, this.beats, index);
      run.play();
    });
  }

  /** Skips to the end of the beat that is playing. */
  finishBeat(index: number): void {
    const beat = this.beats[index];
    if (beat !== undefined) this.#use((run) => run.seek(endOfBeat(run, beat)));
  }

  /** Goes back to the end of a beat, or to the start for −1. */
  showBeat(index: number): void {
    this.#use((run) => showBeat(run, this.beats, Math.min(index, this.beats.length - 1)));
  }

  /** Like `showBeat`, but only in this window, so that a reloaded projector can still get the speaker's run back. */
  restoreBeat(index: number): void {
    if (this.#run === undefined) return;
    showBeat(this.#run, this.beats, Math.min(index, this.beats.length - 1));
    this.#player!.update();
  }

  hasReached(index: number): boolean {
    if (this.#run?.isImprovised) return this.#run.told;
    return this.position >= Math.min(this.beats[index]?.round ?? 0, this.#run?.end ?? 0);
  }

  /** A picture that says something without moving: on paper, and where nothing shall move. */
  showPoster(): void {
    const last = this.#run?.settings.stops.at(-1)?.round ?? 7;
    if (this.hasAttribute('changes') && !this.hasAttribute('poster')) return this.restoreBeat(Infinity);
    this.#run?.seekPoster(Number(this.getAttribute('poster') ?? last));
    this.#paint();
  }

  /** Plays, if nobody has used it yet: from the start. */
  autoplay(): void {
    this.#use((run) => {
      if (!run.touched) run.seek(0);
      run.play();
    });
  }

  /** Puts everything inside. False when the attributes make no sense, which it then says. */
  #build(): boolean {
    const root = this.attachShadow({ mode: 'open' });
    const list = (name: string): string[] => (this.getAttribute(name) ?? '').split(' ').filter(Boolean);
    try {
      const run = new Run(readSettings(this), heightsSoFar);
      this.beats = beatsOf(run.settings, this.getAttribute('changes'));
      if (this.hasAttribute('changes') && list('knobs').some((name) => name === 'step' || name === 'chooser')) {
        throw new Error('<gossip-sim changes>: cannot be combined with the step or chooser knob');
      }
      if (this.#listener !== undefined) run.listener = this.#listener;
      this.#layout = new Layout(root, run, { knobs: list('knobs'), tools: list('tools'), steps: list('steps').map(Number) }, this.#actions());
      this.#run = run;
      this.#picture = new Picture(run);
      // A figure such as `sees 17 dead` counts beliefs about that node, so the picture must show them.
      const subject = /^sees (\d+)/.exec(this.getAttribute('figure') ?? '')?.[1];
      if (subject !== undefined) this.#picture.about = Number(subject);
    } catch (error) {
      root.append((error as Error).message);
      return false;
    }
    this.#listen();
    return true;
  }

  #listen(): void {
    const layout = this.#layout;
    this.#player = new CanvasPlayer({
      surfaces: [layout.network, layout.chart],
      head: () => (this.led || this.#loading || this.film === undefined ? undefined : this.#run!.head),
      advance: (seconds) => {
        this.#run!.advance(seconds);
        return true;
      },
      paint: (isFrame) => {
        this.#paint(isFrame);
        if (isFrame) this.dispatchEvent(new CustomEvent(MOVED, { bubbles: true }));
      },
      onStop: () => this.#announce(),
      pause: () => this.pause(),
    });
    if (!this.hasAttribute('bare')) {
      this.#player.listen({
        places: () => this.#run!.places,
        flights: () => this.#picture.flightsAt(this.#shown()),
        cuts: layout.tools.cuts,
        node: (node) => layout.tools.clicked(node),
        message: ({ flight }) => this.#use((run) => {
          run.asked = { node: flight.from, message: run.frame?.motion?.flights.indexOf(flight) ?? -1 };
        }),
        cut: (line) => this.#use((run) => run.cut(line)),
      });
    }
    this.addEventListener('keydown', keepKeys);
  }

  #actions(): Actions {
    const use = this.#use.bind(this);
    return {
      toggle: () => this.toggle(),
      step: (direction) => use((run) => run.step(direction)),
      seek: (round) => this.seek(round),
      restart: () => use((run) => run.restart()),
      reload: () => void this.#reload(),
      reset: () => {
        this.#run?.reset();
        void this.#reload();
      },
      tell: (node) => use((run) => run.choose(node).tell(node)),
      kill: (node) => use((run) => run.choose(node).kill(node)),
      cut: () => use((run) => run.cut()),
      choose: (node) => use((run) => run.choose(node)),
      used: () => use(() => {}),
      ask: (node) => use((run) => run.choose(node).ask(node)),
      close: () => use((run) => run.ask(undefined)),
      askMessage: (message) => use((run) => run.ask(run.asked?.node, message)),
    };
  }

  /** Whatever somebody does by hand: it is done, shown, told aloud, and told to other windows. */
  #use(act: (run: Run) => void): void {
    const run = this.#run;
    if (run === undefined) return;
    act(run);
    run.touched = true;
    if (!this.playing) this.#announce();
    this.#player!.update();
    this.dispatchEvent(new CustomEvent(USED, { bubbles: true }));
  }

  /** Other code is wanted by hand. That counts as done when the code is there, for only then there is a run to tell of. */
  async #reload(): Promise<void> {
    this.#load();
    const loading = this.ready;
    await loading;
    if (loading === this.ready) this.#use(() => {});
  }

  #load(then?: SimState): void {
    const run = this.#run!;
    this.#loading = true;
    const isStandalone = this.hasAttribute('standalone');
    const { code, note } = codeWanted(new URLSearchParams(isStandalone ? '' : location.search));
    this.#layout.note(note);
    run.usual = code === 'solutions';
    const loading: Promise<void> = (isStandalone ? loadStandalone(this.getAttribute('additions')) : loadNode(run.settings, code)).then(
      (createNode) => {
        if (this.ready !== loading) return;
        this.#loading = false;
        try {
          run.load(createNode);
        } catch (error) {
          this.#layout.fault((error as Error).message);
          return;
        }
        // A picture without controls says something from the start, unless it has an answer to keep.
        if (this.hasAttribute('bare') && !this.hasAttribute('stops') && !run.touched) this.showPoster();
        if (then !== undefined) run.adopt(then);
        run.stops = then?.stops ?? run.stops;
        this.#player!.update();
      },
      (error: Error) => {
        if (this.ready !== loading) return;
        this.#loading = false;
        this.pause();
        run.unload();
        this.#layout.fault(error.message);
      },
    );
    // Two loads may end in the other order. Only the one that began last counts.
    this.ready = loading;
  }

  /** The position that is drawn: nothing moves within a round where stillness is wanted. */
  #shown(): number {
    return prefersStillness() && this.playing ? Math.floor(this.position) : this.position;
  }

  /** Draws the moment. In a row of frames, what stands beside the drawings is touched only where it has changed. */
  #paint(inFrames = false): void {
    const run = this.#run;
    if (run?.film === undefined || !this.isConnected) return;
    // What stands around the picture may wait for it, and it for that to make room.
    const moment = run.told ? 'told' : run.head.playing || run.head.position > 0 ? 'begun' : 'waiting';
    if (this.dataset['moment'] !== moment) this.dataset['moment'] = moment;
    if (this.offsetWidth === 0) return;
    const position = this.#shown();
    const answer = this.#answers.to(run);
    this.#layout.network.paint((ctx, width, height) => this.#picture.paintNetwork(ctx, width, height, position, this.#player!.dragged, answer?.chain));
    for (const sim of [this, ...this.#partners()]) sim.#paintChart();
    const beside = [run.film, run.now.round, run.head.playing, run.said, this.#picture.looksAt(position), run.film.fault];
    if (inFrames && run.asked === undefined && beside.every((each, i) => each === this.#beside[i])) return;
    this.#beside = beside;
    this.#layout.show(run, this.#picture, position, answer);
    const figures = this.#figuresAt(run.film, run.frame!);
    this.#layout.figures.replaceChildren(...figures.map(({ number, label }) => el('span', {}, el('b', {}, number), ` ${label}`)));
    this.#layout.fault(run.film.fault?.sentence);
    this.dispatchEvent(new CustomEvent(SHOWN, { bubbles: true }));
  }

  #figuresAt(recording: Recording, frame: Frame): Figure[] {
    const name = this.getAttribute('figure');
    if (name === null) return figuresOf(recording, frame);
    const total = namedTotal(name, frame);
    return total === undefined ? [] : [total];
  }

  /** The other simulations of a comparison that chart the same quantity. */
  #partners(): GossipSim[] {
    const sims = [...(this.closest('.pair')?.querySelectorAll<GossipSim>('gossip-sim') ?? [])];
    return sims.filter((sim) => sim !== this && sim.film?.view === this.film!.view);
  }

  #paintChart(): void {
    this.#run!.paired = this.#partners().map((sim) => sim.#run!);
    this.#layout.chart.paint((ctx, width, height) => this.#picture.paintChart(ctx, width, height, this.#shown()));
  }

  /** The figures of the moment on screen. */
  #announce(): void {
    const run = this.#run!;
    if (run.frame === undefined || run.frame.round === 0) return;
    const { round, phase } = run.now;
    this.#layout.announce(`${phase < 1 ? `In round ${round}` : `Round ${round}`}: ${countWords(this.#picture, run.head.position)}`);
  }
}
