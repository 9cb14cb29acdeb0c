/** Keeps the playground's cluster running, and turns its rounds and a visitor's actions into the state to show. */
import { isSameWrite, NODE_IDS, type Round, type RoundInput } from './cluster.ts';
import { Observer, STALLED, type Observation } from './observations.ts';
import { applyAction, INITIAL_STATE, restartsNodes, type Action, type PlaygroundState } from './state.ts';

/** In each round, the messages fly, and the picture then rests. */
export const FLIGHT_MS = 600;
export const ROUND_MS = 800;
export const CHART_ROUNDS = 36;
/** A sentence stays for this many rounds, unless an action or a dare replaces it. */
const READING_ROUNDS = 3;
const AUTOPLAY_ROUNDS = 11;
const MAX_SKIPPED_ROUNDS = 40;
/** Replaces a sentence that is no longer true, if there is nothing else to say. */
const GOES_ON: Observation = { id: 'goes on', text: 'The nodes keep gossiping.' };

export interface PlaygroundOptions {
  /** It may run the round elsewhere. If it fails, the error's message is shown. */
  readonly playRound: (input: RoundInput) => Round | Promise<Round>;
  readonly onChange: (state: PlaygroundState) => void;
  /** How many rumors start by themselves, one after another, until the first action. */
  readonly rumors?: number;
  readonly seed?: number;
}

export class Playground {
  state = INITIAL_STATE;
  readonly #options: PlaygroundOptions;
  #observer = new Observer();
  /** It changes with each restart, which also tells a round of the previous nodes from a current one. */
  #seed: number;
  #round = 0;
  #flights = 0;
  #isVisible = false;
  #isPlaying = false;
  #timer: ReturnType<typeof setTimeout> | undefined;
  /** Shows the result of the round whose messages are flying. */
  #land: (() => void) | undefined;
  #nodes: Round['nodes'] = [];
  /** The observations that have been said since they became true, and the one on screen. */
  #said = new Set<string>();
  #shown: string | undefined;
  #roundsToRead = 0;

  constructor(options: PlaygroundOptions) {
    this.#options = options;
    this.#seed = options.seed ?? 1;
  }

  /** A hidden playground finishes its round, and starts no other. */
  setVisible(isVisible: boolean): void {
    this.#isVisible = isVisible;
    this.#resume();
  }

  act(action: Action): void {
    if (restartsNodes(action)) this.#restart();
    // If a heal does not help, that is worth saying.
    if (action.type === 'heal') this.#said.delete(STALLED);
    const state = applyAction(this.state, action);
    if (action.type !== 'pause') {
      this.#shown = undefined;
      this.#roundsToRead = READING_ROUNDS;
    }
    this.#update(state);
    this.#resume();
  }

  /** Starts other code, under the same conditions. */
  reload(sentence: string): void {
    const { fanout, isTouched } = this.state;
    this.act({ type: 'fanout', value: fanout });
    this.#update({ isTouched, sentence });
  }

  /** Plays rounds without showing their messages, until neither rumors nor repair have anything left to do. */
  async skip(maxRounds = MAX_SKIPPED_ROUNDS): Promise<void> {
    const seed = this.#seed;
    clearTimeout(this.#timer);
    this.#isPlaying = true;
    this.#land?.();
    for (let round = 0; round < maxRounds && isUnsettled(this.#nodes, this.state); round++) {
      if (!(await this.#launch())) break;
      this.#land?.();
    }
    if (seed !== this.#seed) return;
    this.#isPlaying = false;
    this.#resume();
  }

  #restart(): void {
    clearTimeout(this.#timer);
    this.#isPlaying = false;
    this.#nodes = [];
    this.#land = undefined;
    this.#seed++;
    this.#round = 0;
    this.#observer = new Observer();
    this.#said.clear();
  }

  #resume(): void {
    if (this.#isPlaying) return;
    this.#isPlaying = true;
    // The action is painted first.
    this.#timer = setTimeout(() => void this.#play());
  }

  async #play(): Promise<void> {
    const { isPaused, hasFailed } = this.state;
    this.#isPlaying = this.#isVisible && !isPaused && !hasFailed;
    const seed = this.#seed;
    if (!this.#isPlaying || !(await this.#launch()) || seed !== this.#seed) return;
    this.#timer = setTimeout(() => {
      this.#land?.();
      this.#timer = setTimeout(() => void this.#play(), ROUND_MS - FLIGHT_MS);
    }, FLIGHT_MS);
  }

  /** Plays a round and shows its messages. Returns false if it failed, or if the nodes have restarted since. */
  async #launch(): Promise<boolean> {
    this.#autoplay();
    const { fanout, loss, hasRepair, down, cut, writes } = this.state;
    const seed = this.#seed;
    try {
      const input = { number: ++this.#round, seed, fanout, loss, hasRepair, down, cut, writes };
      const round = await this.#options.playRound(input);
      if (seed !== this.#seed) return false;
      this.#update({ flight: { id: ++this.#flights, transfers: round.transfers, hasLanded: false } });
      this.#land = () => this.#showResult(round, input);
      return true;
    } catch (error) {
      if (seed === this.#seed) this.#update({ hasFailed: true, flight: undefined, sentence: (error as Error).message });
      return false;
    }
  }

  #autoplay(): void {
    const count = this.#round / AUTOPLAY_ROUNDS;
    if (this.state.isTouched || !Number.isInteger(count) || count >= (this.#options.rumors ?? 0)) return;
    const { writes, lastWrite } = applyAction(this.state, { type: 'tell', node: (23 * count) % NODE_IDS.length });
    this.state = { ...this.state, writes, lastWrite };
  }

  #showResult(round: Round, input: RoundInput): void {
    this.#land = undefined;
    this.#nodes = round.nodes;
    const { flight, history, writes, isTouched } = this.state;
    const observations = this.#observer.observe(round);
    const sample = {
      values: round.nodes.filter(({ isDown }) => !isDown).map(({ update }) => update?.value),
      cost: round.cost,
    };
    this.#update({
      values: round.nodes.map(({ update }) => update?.value),
      falselyDead: this.#observer.falselyDead,
      writes: writes.filter((write) => !input.writes.includes(write)),
      flight: { ...flight!, hasLanded: true },
      history: [...history, sample].slice(-CHART_ROUNDS),
      ...(isTouched && this.#narrate(observations)),
    });
  }

  #narrate(observations: readonly Observation[]): Partial<PlaygroundState> {
    const dares = observations.filter(({ meets }) => meets !== undefined && !this.state.met.includes(meets));
    const met = [...this.state.met, ...dares.map(({ meets }) => meets!)];
    const current = observations.find(({ id }) => id === this.#shown);
    this.#said = new Set(observations.map(({ id }) => id).filter((id) => this.#said.has(id)));
    const interrupts = dares.length > 0 && current?.meets === undefined;
    const hasResumed = this.#shown === STALLED && current === undefined;
    if (--this.#roundsToRead > 0 && !interrupts && !hasResumed) return { met };
    // The sentence about an action stays until there is news, but one that is no longer true gives way.
    const fallback = this.#shown === undefined ? undefined : (current ?? observations[0] ?? GOES_ON);
    const next = dares[0] ?? observations.find(({ id }) => !this.#said.has(id)) ?? fallback;
    if (next === undefined) return { met };
    this.#said.add(next.id);
    this.#shown = next.id;
    if (next.text !== this.state.sentence) this.#roundsToRead = READING_ROUNDS;
    return { sentence: next.text, met };
  }

  #update(changes: Partial<PlaygroundState>): void {
    this.state = { ...this.state, ...changes };
    this.#options.onChange(this.state);
  }
}

function isUnsettled(nodes: Round['nodes'], { writes, hasRepair, cut, loss }: PlaygroundState): boolean {
  const live = nodes.filter(({ isDown }) => !isDown);
  if (writes.length > 0 || live.some(({ isHot }) => isHot)) return true;
  if (!hasRepair || cut !== undefined) return false;
  // Under loss, false positives may never stop.
  return live.some(({ update, deadTo }) => !isSameWrite(update, live[0]!.update) || (deadTo > 0 && loss === 0));
}
