import type { RevealApi } from 'reveal.js';
import { MOVED, type GossipSim } from '../element/gossip-sim.ts';

const SIMULATIONS = 'gossip-sim:not([autoplay])';

/**
 * Lets a clicker or a swipe play the simulations. Each beat gets two invisible Reveal fragments, "playing" and
 * "finished". A press starts the beat, and the deck moves on to "finished" by itself when the run stops. A second
 * press before then skips to the result, so an impatient speaker never loses an answer.
 *
 * This is a Reveal plugin because it must run after the Markdown is rendered and before the fragments are counted.
 */
export class Clicker {
  readonly id = 'clicker';
  /** False in the speaker view, which has the same fragments but only shows what the projector plays. */
  readonly #isLeader: boolean;
  #deck!: RevealApi;
  /** Reveal reports a slide's fragments before it reports the slide, or that it is ready. */
  #entered: Element | undefined;
  /** For each slide, how many of its beat fragments the simulations have followed. */
  readonly #followed = new Map<Element, number>();

  constructor(isLeader: boolean) {
    this.#isLeader = isLeader;
  }

  init(deck: RevealApi): void {
    this.#deck = deck;
    for (const slide of deck.getSlides()) addFragments(slide);
    deck.on('ready', () => this.#resume());
    if (!this.#isLeader) return;
    deck.on('slidechanged', () => this.#enter());
    for (const event of ['fragmentshown', 'fragmenthidden']) deck.on(event, () => this.#follow());
    document.addEventListener(MOVED, () => this.#catchUp());
  }

  /** Makes every slide unplayed. */
  rewind(): void {
    this.#deck.navigateFragment(-1);
    for (const slide of this.#deck.getSlides()) {
      const played = simsOn(slide).filter((sim) => sim.position > 0 || sim.state?.touched === true);
      for (const sim of played) sim.showBeat(-1);
    }
    this.#followed.clear();
  }

  /** After a reload, the URL says how many fragments are shown. */
  #resume(): void {
    const slide = this.#deck.getCurrentSlide();
    this.#entered = slide;
    const beats = Math.ceil(shownOn(slide) / 2);
    if (beats === 0) return;
    for (const sim of simsOn(slide)) void sim.ready.then(() => sim.restoreBeat(beats - 1));
    if (this.#isLeader) this.#moveTo(slide, 2 * beats);
  }

  /**
   * Reveal hides every fragment of a slide that is entered forward, so its runs start over. Backward, it shows them
   * all, which would give away an answer that was never played.
   */
  #enter(): void {
    const slide = this.#deck.getCurrentSlide();
    if (this.#entered === undefined) return;
    this.#entered = slide;
    const followed = this.#followed.get(slide) ?? 0;
    const shown = shownOn(slide);
    if (shown === followed) return;
    if (shown > followed) return this.#moveTo(slide, followed);
    this.#followed.set(slide, shown);
    for (const sim of simsOn(slide)) sim.showBeat(Math.floor(shown / 2) - 1);
  }

  #follow(): void {
    const slide = this.#deck.getCurrentSlide();
    const before = this.#followed.get(slide) ?? 0;
    const shown = shownOn(slide);
    if (shown === before || slide !== this.#entered) return;
    const finished = Math.floor(shown / 2);
    const isPlaying = shown % 2 === 1;
    this.#followed.set(slide, shown);
    for (const sim of simsOn(slide)) {
      if (shown < before) sim.showBeat(finished - 1);
      else if (isPlaying) sim.playBeat(finished);
      else if (shown === before + 1) sim.finishBeat(finished - 1);
      else sim.showBeat(finished - 1);
    }
    if (shown < before && isPlaying) this.#moveTo(slide, shown - 1);
  }

  /** Marks a beat as finished once the runs have stopped at its end, even if Enter started them. */
  #catchUp(): void {
    const slide = this.#deck.getCurrentSlide();
    const sims = simsOn(slide);
    if (sims.length === 0 || sims.some((sim) => sim.playing)) return;
    const shown = shownOn(slide);
    const beat = Math.floor(shown / 2);
    const beats = sims.flatMap((sim) => sim.beats[beat] ?? []);
    const awaitsChange = shown % 2 === 0 && beats.some(({ change }) => change !== undefined);
    if (beats.length === 0 || awaitsChange || !sims.every((sim) => sim.hasReached(beat))) return;
    this.#moveTo(slide, 2 * beat + 2);
  }

  /** Shows this many beat fragments, without affecting the simulations. */
  #moveTo(slide: HTMLElement, shown: number): void {
    const fragments = slide.querySelectorAll<HTMLElement>('.beat');
    this.#followed.set(slide, shown);
    this.#deck.navigateFragment(Number(fragments[0]!.dataset['fragmentIndex']) + shown - 1);
  }
}

function addFragments(slide: Element): void {
  const sims = simsOn(slide);
  const length = 2 * Math.max(0, ...sims.map((sim) => sim.beats.length));
  const fragments = Array.from({ length }, () =>
    Object.assign(document.createElement('span'), { className: 'fragment beat', hidden: true }),
  );
  // A comparison is itself a fragment, which reveals its captions after the runs.
  (sims[0]?.closest('.pair') ?? sims[0])?.before(...fragments);
}

function simsOn(slide: Element): GossipSim[] {
  return [...slide.querySelectorAll<GossipSim>(SIMULATIONS)];
}

function shownOn(slide: Element): number {
  return slide.querySelectorAll('.beat.visible').length;
}
