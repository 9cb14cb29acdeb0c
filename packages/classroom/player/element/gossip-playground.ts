import { el } from '../../../canvas/dom.ts';
import {
  LiveCluster,
  CONTROLS,
  Playground,
  parseScript,
  perform,
  standInFor,
  type Press,
  type Action,
  type PlaygroundState,
} from '../../../canvas/playground.ts';
import { PlaygroundView } from '../../../canvas/views.ts';
import { STORE_STEP } from '../../../../src/course/content/course-steps.ts';
import { codeWanted, loadNode } from '../model/code.ts';

const { number: STEP, features: FEATURES = [] } = STORE_STEP;
const POSTER = { script: 'tell=40 tell=44', rounds: 4 };

/** The playground on a slide. Each press of its `script` is an invisible Reveal fragment. */
export class GossipPlayground extends HTMLElement {
  presses: readonly Press[] = [];
  /** Set in the speaker view, which passes its actions to the projector and shows the states that come back. */
  forward: ((action: Action) => void) | undefined;
  onChange: ((state: PlaygroundState) => void) | undefined;
  readonly view = new PlaygroundView((action) => this.act(action), CONTROLS);
  #cluster: Promise<LiveCluster> | undefined;
  readonly #playground = new Playground({
    code: { features: FEATURES },
    // The scripts of instructors' own slides rely on these.
    settings: { fanout: 1, hasRepair: true },
    playRound: async (input) => (await (this.#cluster ??= this.#load())).play(input),
    onChange: (state) => {
      this.view.show(state);
      this.onChange?.(state);
    },
  });
  /** How many presses have been performed. Undefined while another slide is shown. */
  #pressed: number | undefined;
  #performed = Promise.resolve();

  connectedCallback(): void {
    if (this.childElementCount > 0) return;
    try {
      this.presses = parseScript(this.getAttribute('script') ?? '');
    } catch (error) {
      this.append(el('p', { class: 'source', role: 'alert' }, (error as Error).message));
    }
    const fragments = this.presses.map(({ text }) => el('span', { class: 'fragment', 'data-press': text, hidden: '' }));
    this.view.show(this.#playground.state);
    // A drag across the network cuts it, and must not turn the page.
    this.view.element.querySelector('.cluster')!.setAttribute('data-prevent-swipe', '');
    this.append(this.view.element, ...fragments);
    addEventListener('resize', () => requestAnimationFrame(() => this.view.redraw()));
  }

  get state(): PlaygroundState {
    return this.view.state;
  }

  act(action: Action): void {
    if (this.forward === undefined) this.#playground.act(action);
    else this.forward(action);
  }

  /**
   * Catches up with the deck. A live cluster cannot rewind, so going back, or arriving in the middle of the script,
   * starts over and performs the script up to that point.
   */
  follow(isShown: boolean): void {
    const before = this.#pressed;
    const pressed = this.querySelectorAll('.fragment.visible').length;
    this.#pressed = isShown ? pressed : undefined;
    this.#playground.setVisible(isShown && !document.hidden);
    if (!isShown || pressed === before) return;
    const startsOver = before === undefined || pressed < before;
    const presses = this.presses.slice(startsOver ? 0 : before, pressed);
    this.#performed = this.#performed.then(() => {
      this.act(startsOver ? { type: 'reset' } : { type: 'pause', isOn: false });
      if (startsOver) this.act({ type: 'clear results' });
      return perform(this.#playground, presses);
    });
  }

  async showPoster(): Promise<void> {
    await perform(this.#playground, parseScript(POSTER.script));
    await this.#playground.skip(POSTER.rounds);
  }

  async #load(): Promise<LiveCluster> {
    const { code } = codeWanted(new URLSearchParams(location.search));
    try {
      return new LiveCluster(await loadNode({ step: STEP, chooser: 'step', mistake: undefined }, code));
    } catch (error) {
      if (code === 'steps') throw error;
      this.#playground.describeCode({ features: FEATURES, isStandIn: true });
      return new LiveCluster(standInFor(FEATURES));
    }
  }
}
