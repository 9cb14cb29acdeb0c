/** Keeps the playground's cluster running, and turns its rounds and a visitor's actions into the state to show. */
import { isEstranged, mistakenNodes, sidesOf } from './beliefs.ts';
import { NODE_IDS, type ClientWrite, type Round, type RoundInput } from './cluster.ts';
import { DARES, withDareJudged } from './dares.ts';
import type { Row } from '../../../src/learner/model/record/playground-row.ts';
import { followSpread, missedBy, rowOf, type Spread } from './spread.ts';
import {
  changesFor,
  INITIAL_STATE,
  NEW_NODES,
  resolveTap,
  type Action,
  type Code,
  type Dare,
  type PlaygroundState,
  type Progress,
} from './state.ts';
import { progressOf } from './progress.ts';
import { defeatIn } from './outcome.ts';

/** In each round, the messages fly, and the picture then rests. */
export const FLIGHT_MS = 600;
export const ROUND_MS = 800;
const MAX_SKIPPED_ROUNDS = 40;
/** A spread that has missed no more than this many nodes is all but over. */
const NEARLY_ALL = 6;

export interface PlaygroundOptions {
  /** It may run the round elsewhere. If it fails, the error's message is shown. */
  readonly playRound: (input: RoundInput) => Round | Promise<Round>;
  readonly onChange: (state: PlaygroundState) => void;
  readonly code: Code;
  /** Those that the code cannot meet are left out. */
  readonly dares?: readonly Dare[] | undefined;
  /** The settings to start with, and to return to on a reset. */
  readonly settings?: Partial<Pick<PlaygroundState, 'fanout' | 'hasRepair'>>;
  /** How many rumors start by themselves, one after another, until the first action. */
  readonly rumors?: number;
  readonly seed?: number;
}

/** The nodes between two restarts. It may be a round ahead of the state, whose messages are still flying. */
interface Generation {
  input: RoundInput;
  nodes: Round['nodes'];
  spread: Spread | undefined;
}

export class Playground {
  state: PlaygroundState;
  readonly #options: PlaygroundOptions;
  #generation: Generation;
  /** The previous nodes, until their last spread has been played to its end. */
  #retiring: Generation | undefined;
  #flights = 0;
  #rumors = 0;
  /** The result of a rumor that started by itself, for the visitor's first result to be compared with. */
  #baseline: Row | undefined;
  #isVisible = false;
  #isPlaying = false;
  #timer: ReturnType<typeof setTimeout> | undefined;
  /** Shows the result of the round whose messages are flying. */
  #land: (() => void) | undefined;

  constructor(options: PlaygroundOptions) {
    this.#options = options;
    this.state = { ...INITIAL_STATE, ...this.#settingsFor(options.code), ...this.#offerFor(options.code) };
    this.#generation = this.#newGeneration(options.seed ?? 1);
  }

  /** A hidden playground finishes its round, and starts no other. */
  setVisible(isVisible: boolean): void {
    this.#isVisible = isVisible;
    this.#resume();
  }

  act(wanted: Action): void {
    const action = resolveTap(this.state, wanted);
    if (action.type === 'reset') {
      const { code, dares, failure } = this.state;
      this.#restart({ keepsResult: failure === undefined });
      const kept = { ...progressOf(this.state), code, dares };
      this.#update({ ...INITIAL_STATE, ...this.#settingsFor(code), ...kept, isTouched: true });
    } else {
      // The visitor's first rumor should not have to race one that started by itself.
      const isFirstRumor = action.type === 'tell' && this.#isAutoplaying;
      // One opening rumor is enough to compare with.
      const isSpare = this.#isAutoplaying && this.#baseline !== undefined;
      if (action.type === 'fanout' || isFirstRumor) this.#restart({ keepsResult: !isSpare });
      if (action.type === 'clear results') this.#retiring = undefined;
      if (isFirstRumor) this.state = { ...this.state, ...NEW_NODES };
      const isTouched = this.state.isTouched || action.type !== 'pause';
      const hasBaseline = isTouched && !this.state.isTouched && this.state.rows.length === 0;
      const rows = hasBaseline ? [this.#baseline ?? []].flat() : this.state.rows;
      const hasNewTool = action.type === 'pause' ? this.state.hasNewTool : action.type === 'tool';
      const feedback = action.type === 'pause' ? {} : { won: undefined, miss: undefined };
      this.#update({ rows, ...changesFor(this.state, action), ...feedback, isTouched, hasNewTool });
    }
    this.#resume();
  }

  /** Continues where a visitor left off. */
  restore(progress: Progress): void {
    this.#update(progress);
  }

  /** For what is known only once the code has loaded. */
  describeCode(code: Code): void {
    this.#update({ code });
  }

  /** Starts other code under the same conditions, and repeats the last write. */
  reload(code: Code): void {
    const { lastWrite, fanout } = this.state;
    this.#restart();
    const restarted = lastWrite && changesFor(this.state, { type: 'fanout', value: fanout });
    const keepsRepair = [code, this.state.code].every(({ features }) => features.includes('sync'));
    const { hasRepair } = keepsRepair ? this.state : this.#settingsFor(code);
    const tool = this.state.tool === 'look' ? 'tell' : this.state.tool;
    this.#update({ ...NEW_NODES, ...restarted, ...this.#offerFor(code), hasRepair, tool, viewer: undefined });
    this.#resume();
  }

  /** Plays rounds without showing their messages, until neither rumors nor repair have anything left to do. */
  async skip(maxRounds = MAX_SKIPPED_ROUNDS): Promise<void> {
    const generation = this.#generation;
    clearTimeout(this.#timer);
    this.#isPlaying = true;
    this.#land?.();
    for (let round = 0; round < maxRounds && isUnsettled(this.state); round++) {
      if (!(await this.#launch())) break;
      this.#land?.();
    }
    if (generation !== this.#generation) return;
    this.#isPlaying = false;
    this.#resume();
  }

  get #isAutoplaying(): boolean {
    const { spread } = this.#generation;
    const isSpreading = spread?.isScripted === true && !spread.isOver;
    return this.#rumors > 0 && (isSpreading || this.state.writes.some(({ isScripted }) => isScripted === true));
  }

  #settingsFor({ features }: Code): Pick<PlaygroundState, 'fanout' | 'hasRepair'> {
    const { fanout, hasRepair } = { ...INITIAL_STATE, ...this.#options.settings };
    return { fanout, hasRepair: hasRepair && features.includes('sync') };
  }

  #offerFor(code: Code): Pick<PlaygroundState, 'code' | 'dares'> {
    const { dares = [] } = this.#options;
    return { code, dares: dares.filter((dare) => code.features.includes(DARES[dare].needs)) };
  }

  #newGeneration(seed: number): Generation {
    return { input: { ...this.#inputFor([]), number: 0, seed }, nodes: NEW_NODES.nodes, spread: undefined };
  }

  #inputFor(writes: readonly ClientWrite[]): Omit<RoundInput, 'number' | 'seed'> {
    const { fanout, loss, hasRepair, down, cut } = this.state;
    return { fanout, loss, hasRepair, down, cut, writes };
  }

  #restart({ keepsResult = false } = {}): void {
    const previous = this.#generation;
    clearTimeout(this.#timer);
    this.#isPlaying = false;
    this.#land?.();
    // While a slider is dragged, nodes are replaced before they have played a round.
    if (previous.input.number > 0 || !keepsResult) this.#retiring = keepsResult ? previous : undefined;
    this.#generation = this.#newGeneration(previous.input.seed + 1);
  }

  #resume(): void {
    if (this.#isPlaying) return;
    this.#isPlaying = true;
    // The action is painted first.
    this.#timer = setTimeout(() => void this.#play());
  }

  async #play(): Promise<void> {
    const { isPaused, failure } = this.state;
    this.#isPlaying = this.#isVisible && !isPaused && failure === undefined;
    const generation = this.#generation;
    if (!this.#isPlaying || !(await this.#launch()) || generation !== this.#generation) return;
    this.#timer = setTimeout(() => {
      this.#land?.();
      this.#timer = setTimeout(() => void this.#play(), ROUND_MS - FLIGHT_MS);
    }, FLIGHT_MS);
  }

  /** Plays a round and shows its messages. Returns false if it failed, or if the nodes have restarted since. */
  async #launch(): Promise<boolean> {
    const generation = this.#generation;
    const isCurrent = (): boolean => generation === this.#generation;
    this.#autoplay();
    try {
      if (this.#retiring !== undefined) await this.#finishSpread(this.#retiring, isCurrent);
      else if (waitingWrites(this.state).length > 0) await this.#finishSpread(generation, isCurrent);
      if (!isCurrent()) return false;
      this.#retiring = undefined;
      const writes = waitingWrites(this.state);
      const sent = this.state.writes.map((write) => (writes.includes(write) ? { ...write, isSent: true } : write));
      this.state = { ...this.state, writes: sent };
      const { round, row } = await this.#advance(generation, this.#inputFor(writes));
      if (!isCurrent()) return false;
      this.#update({ flight: { id: ++this.#flights, transfers: round.transfers, hasLanded: false } });
      this.#land = () => this.#showResult(generation, row);
      return true;
    } catch (error) {
      if (isCurrent()) this.#update({ failure: (error as Error).message, flight: undefined });
      return false;
    }
  }

  /** `row` is the result of the spread that this round has ended, if it has ended one. */
  async #advance(generation: Generation, changes: Partial<RoundInput>): Promise<{ round: Round; row?: Row }> {
    const input = { ...generation.input, ...changes, number: generation.input.number + 1 };
    generation.input = input;
    const round = await this.#options.playRound(input);
    const { nodes: before, spread: previous } = generation;
    const spread = followSpread(previous, {
      input,
      before,
      round,
      hasDecay: this.state.code.features.includes('decay'),
    });
    Object.assign(generation, { nodes: round.nodes, spread });
    const hasResult = spread !== previous && spread!.isOver && spread!.rounds > 0;
    return hasResult ? { round, row: rowOf(spread!, this.state.code) } : { round };
  }

  /**
   * People move on once the picture is full, but the rumor goes on costing messages until it has cooled. Those rounds
   * are played at once, so that every row has the whole cost.
   */
  async #finishSpread(generation: Generation, isCurrent: () => boolean): Promise<void> {
    for (let count = 0; count < MAX_SKIPPED_ROUNDS && isCurrent(); count++) {
      const { spread } = generation;
      // A second write may be meant to race the first. Nodes that are being replaced get no other.
      const isOpenToRace = generation === this.#generation && (spread?.missed ?? 0) > NEARLY_ALL;
      if (spread === undefined || spread.isOver || isOpenToRace) return;
      const { row } = await this.#advance(generation, { writes: [] });
      const shown = generation === this.#generation && { nodes: generation.nodes, spread: generation.spread };
      if (row !== undefined) this.#update({ ...shown }, row);
    }
  }

  #autoplay(): void {
    const { isTouched, spread, writes } = this.state;
    const isIdle = writes.length === 0 && spread?.isOver !== false;
    if (isTouched || !isIdle || this.#rumors >= (this.#options.rumors ?? 0)) return;
    const node = (23 * this.#rumors++) % NODE_IDS.length;
    this.state = {
      ...this.state,
      ...changesFor(this.state, { type: 'tell', node, isScripted: true, isOpening: true }),
      topic: 'tool',
    };
  }

  #showResult({ nodes, spread }: Generation, row: Row | undefined): void {
    this.#land = undefined;
    const { flight, writes } = this.state;
    const unsent = writes.filter(({ isSent }) => isSent !== true);
    this.#update({ nodes, spread, writes: unsent, flight: { ...flight!, hasLanded: true } }, row);
  }

  /** `result` is that of a spread which has just ended. */
  #update(changes: Partial<PlaygroundState>, result?: Row): void {
    const next = withSides({ ...this.state, ...changes });
    if (!next.isTouched) this.#baseline ??= result;
    // Every tab has an opening rumor, and one row is enough for them.
    const isRepeat = result?.isOpening === true && next.rows.some(({ isOpening }) => isOpening === true);
    const rows = result !== undefined && next.isTouched && !isRepeat ? [...next.rows, result] : next.rows;
    const defeat = (next.writes.length === 0 ? defeatIn(next) : undefined) ?? next.defeat;
    this.state = withDareJudged({ ...next, rows, defeat }, result);
    this.#options.onChange(this.state);
  }
}

/** Notes that the sides of a cut have given each other up, and forgets a healed cut once they no longer do. */
function withSides(state: PlaygroundState): PlaygroundState {
  const hasMovedOn = state.cut === undefined && state.topic !== 'heal';
  const isForgotten = hasMovedOn && sidesOf(state)?.every(({ givenUp }) => givenUp === 0) === true;
  const wasEstranged = state.wasEstranged || isEstranged(state, 0.5);
  return { ...state, wasEstranged, lastCut: isForgotten ? undefined : state.lastCut };
}

function waitingWrites({ writes, down }: PlaygroundState): ClientWrite[] {
  return writes.filter(({ node, isSent }) => isSent !== true && !down.includes(node));
}

function isUnsettled(state: PlaygroundState): boolean {
  const { spread, hasRepair, cut, loss } = state;
  if (waitingWrites(state).length > 0 || spread?.isOver === false) return true;
  if (!hasRepair || cut !== undefined) return false;
  // Under loss, false positives may never stop.
  const hasMissed = spread !== undefined && missedBy(spread.contenders, state.nodes, state.down).length > 0;
  return hasMissed || (mistakenNodes(state).length > 0 && loss === 0);
}
