import type { CreateNode, NodeId } from '../../../src/gossip/types.ts';
import { sentenceOf } from '../../../src/platform/text/brief.ts';
import type { TraceListener } from '../../../src/host/node/trace.ts';
import { cutBetween, isCutIn, mend, toggleNode, writeAt, type Change } from '../../../src/sim/changes.ts';
import type { Scenario } from '../../../src/sim/scenario.ts';
import type { Frame, Recording } from '../../../src/recording/recording.ts';
import { border, places, sides, type Point } from './place.ts';
import { roundAt } from '../../../src/recording/warp.ts';
import { stepFrom, type Playhead } from './playhead.ts';
import { describeOutcome, resultOf, type Outcome } from './result.ts';
import { isSame, pendingIn, type Across, type Asked, type Click, type Pending, type RunState } from './run-state.ts';
import { scenarioOf, turnedOf, type Settings, type Stop, type Turnable } from './settings.ts';
import { Session } from '../../../src/recording/session.ts';
import { findStep, hasFeature } from '../../../src/course/content/course-steps.ts';
import { valueIn } from '../../../src/recording/reading.ts';
import { asSentence } from '../../../src/platform/text/sentence.ts';

const DOWN_THE_MIDDLE: Across = [{ x: 0.07, y: -1.05 }, { x: -0.07, y: 1.05 }];
const START: Playhead = { position: 0, playing: false };

/** What a picture needs to know of a run. */
export interface RunView
  extends Readonly<Pick<Run, 'settings' | 'film' | 'places' | 'head' | 'now' | 'frame' | 'pending' | 'earlier' | 'chosen' | 'asked' | 'cutLine'>> {
  readonly paired: readonly RunView[];
}

/**
 * A run on a slide: what it is of, what was done to it by hand, and where it is being looked at.
 * It knows nothing of the page.
 */
export class Run {
  readonly settings: Settings;
  /** Records as far as the playhead goes. */
  source: Session | undefined;
  head: Playhead = START;
  /** The curve of the run before this one. */
  earlier: readonly number[] | undefined;
  /** The result of the last run that was played as far as its result. */
  previous: Outcome | undefined;
  /** The runs shown beside this one. Their charts share a vertical scale. */
  paired: readonly Run[] = [];
  cutLine: Across | undefined;
  places: readonly Point[] = [];
  /** The node that is done something to, unless another one is clicked. */
  chosen: NodeId | undefined;
  asked: Asked | undefined;
  /** What a click on a node does; undefined until somebody chooses. */
  click: Click | undefined;
  /** What was done last, or why it was not. */
  said = '';
  /** Has anybody used it? */
  touched = false;
  /** Is it the code that the slide was written for? */
  usual = true;
  /** Where it stops by itself. Once anything is changed, what is said there need not be true any more. */
  stops: readonly Stop[] = [];
  /** Gets every trace event of the films that start from now on. */
  listener: TraceListener | undefined;
  /** How high the curve is after each round, as far as the run was looked at: shares, or counts. */
  readonly #heights: (run: Run) => readonly number[];
  readonly #first: Turnable;
  /** The settings of the recording on screen. A knob changes `settings` before the run restarts. */
  #recorded: Turnable;
  #isChanged = false;
  #createNode: CreateNode | undefined;

  constructor(settings: Settings, heights: (run: Run) => readonly number[]) {
    this.settings = settings;
    this.#first = this.#recorded = turnedOf(settings);
    this.#heights = heights;
    this.chosen = settings.node;
  }

  get createNode(): CreateNode | undefined {
    return this.#createNode;
  }

  get film(): Recording | undefined {
    return this.source?.recording;
  }

  /** The last round, once the run has been recorded to its end. */
  get finalRound(): number | undefined {
    return this.source?.isOver ? this.source.recording.frames.length - 1 : undefined;
  }

  /** The round on screen, and how far into it. */
  get now(): { round: number; phase: number } {
    return roundAt(this.head.position);
  }

  get frame(): Frame | undefined {
    return this.film?.frames[this.now.round];
  }

  /** The last round that can be shown. */
  get end(): number {
    return this.finalRound || (this.film?.scenario.rounds ?? 0);
  }

  /** True after a change by hand. The slide's stops no longer apply, so the run stops at its result instead. */
  get isImprovised(): boolean {
    return this.#isChanged && this.stops.length === 0;
  }

  /** Undefined until the run has been recorded that far. */
  get result(): Stop | undefined {
    return this.film && resultOf(this.film);
  }

  /** The result, once the playhead has reached it. */
  get #outcome(): Outcome | undefined {
    const { result } = this;
    return result !== undefined && this.head.position >= result.round ? { settings: this.#recorded, words: result.words } : undefined;
  }

  /** The previous result, to compare this run with. */
  get previousCaption(): string {
    const { previous } = this;
    if (previous === undefined) return '';
    const text = describeOutcome(previous, this.#recorded);
    const namesSetting = text !== describeOutcome(previous, previous.settings);
    return namesSetting || this.isImprovised ? `Before, ${text[0]!.toLowerCase()}${text.slice(1)}` : '';
  }

  /** The slide's caption for this round. A run without captions states its result. */
  get caption(): string {
    const { position, playing } = this.head;
    if (playing) return '';
    if (this.stops.length > 0) return this.stops.find(({ round }) => round === position)?.words ?? '';
    const outcome = this.#outcome;
    return outcome === undefined ? '' : describeOutcome(outcome, this.previous?.settings ?? this.#first);
  }

  /** Has it come to the last moment that the slide is about? */
  get told(): boolean {
    const { film, head } = this;
    if (film === undefined || head.position === 0) return false;
    if (this.isImprovised && this.#outcome !== undefined) return true;
    return head.position >= (this.stops.at(-1)?.round ?? this.finalRound ?? Infinity);
  }

  /** Is the network cut in `round`? */
  isCut(round: number): boolean {
    return this.film !== undefined && isCutIn(this.film.scenario, round);
  }

  /** What is written down for the start of the next round. */
  get pending(): Pending[] {
    return this.film === undefined ? [] : pendingIn(this.film.scenario, this.now.round + 1);
  }

  /** The code is there, or has changed. */
  load(createNode: CreateNode): void {
    this.#createNode = createNode;
    this.restart();
  }

  unload(): void {
    this.source = undefined;
    this.head = { ...this.head, playing: false };
  }

  /** Turns a knob. Refused, and said, when the world that it makes cannot be played. */
  turn<K extends keyof Turnable>(name: K, value: Turnable[K]): boolean {
    try {
      scenarioOf({ ...this.settings, [name]: value });
    } catch (error) {
      this.said = `${sentenceOf(error)}. The setting was not changed.`;
      return false;
    }
    const turned: Turnable = this.settings;
    turned[name] = value;
    this.said = '';
    return true;
  }

  /** Begins again with the settings as they are. Goes on playing if it was. */
  restart(): void {
    if (this.#createNode === undefined) return;
    if (this.film !== undefined && this.head.position > 0) this.earlier = this.#heights(this);
    this.previous = this.#outcome ?? this.previous;
    const handmade = this.film !== undefined && this.film.scenario.writes.length + this.film.scenario.faults.length > this.settings.writes.length + this.settings.faults.length;
    if (handmade) this.said = 'Restarted without your manual changes.';
    this.#newFilm(scenarioOf(this.settings), 0);
    this.cutLine = this.#scriptedCut();
    this.head = { position: 0, playing: this.head.playing };
  }

  /** As the slide was when it came. The code must be loaded again. */
  reset(): void {
    Object.assign(this.settings, this.#first);
    this.source = this.earlier = this.previous = this.asked = this.click = this.cutLine = undefined;
    this.chosen = this.settings.node;
    this.head = START;
    this.said = '';
  }

  play(): void {
    if (this.film === undefined) return;
    if (this.#nothingToShow()) this.tell(this.chosen ?? 0);
    this.head = { position: this.head.position >= this.end ? 0 : this.head.position, playing: true };
    this.said = '';
  }

  pause(): void {
    this.head = { ...this.head, playing: false };
  }

  /** Moves on at `speed` rounds a second, up to the position `until` or else to its next stop. */
  advance(seconds: number, speed = this.settings.speed, until?: number): void {
    if (this.source === undefined || !this.head.playing) return;
    const wanted = Math.min(this.head.position + seconds * speed, until ?? Infinity);
    this.source.record(Math.ceil(wanted + (until === undefined ? 1e-9 : 0)));
    const result = this.isImprovised ? this.result : undefined;
    const stop = until ?? (result === undefined ? this.stops : [result]).find(({ round }) => round > this.head.position)?.round ?? Infinity;
    const end = Math.min(stop, this.finalRound ?? Infinity);
    this.head = { position: Math.min(wanted, end), playing: wanted < end };
  }

  /** Shows the end of `round`, or of the last one there is. */
  seek(round: number): void {
    this.moveTo({ position: round, playing: false });
  }

  /** Shows what somebody else's playhead shows. */
  moveTo({ position, playing }: Playhead): void {
    const last = this.source?.record(Math.ceil(position)) ?? 0;
    this.head = { position: Math.max(0, Math.min(position, last)), playing };
  }

  step(direction: 1 | -1): void {
    this.seek(stepFrom(this.head.position, direction));
  }

  /** A moment that says something without moving. */
  seekPoster(round: number): void {
    if (this.#nothingToShow()) this.tell(this.chosen ?? 0);
    this.seek(round);
  }

  choose(node: NodeId): this {
    this.chosen = node;
    // Whoever is being asked gives way to the node that is being pointed at.
    if (this.asked !== undefined && this.asked.node !== node) this.asked = { node };
    return this;
  }

  /** Asks a node, and perhaps about one message of the round on screen; nobody closes the answer. */
  ask(node: NodeId | undefined, message?: number): void {
    this.asked = node === undefined ? undefined : message === undefined ? { node } : { node, message };
  }

  /** Tells `node` a rumor. Where nobody takes a newer one, it is the same rumor again. */
  tell(node: NodeId): void {
    const again = !hasFeature(this.settings.step, 'merge');
    const next = this.now.round + 1;
    if (this.film?.scenario.writes.some((write) => write.node === node && write.round === next)) {
      this.said = `Node ${node} already has a write scheduled for round ${next}.`;
    } else if (again && valueIn(this.frame?.cells[node] ?? 0) !== -1) {
      this.said = `Node ${node} already has a value, and step ${String(this.settings.step).padStart(2, '0')} never replaces one.`;
    } else {
      this.#change((scenario, round) => writeAt(scenario, node, round, again));
    }
  }

  /** Kills `node`, or revives it. */
  kill(node: NodeId): void {
    this.#change((scenario, round) => toggleNode(scenario, node, round));
  }

  /** Cuts the network along `line`; without one it is cut down the middle, or mended. */
  cut(line?: Across): void {
    if (line === undefined && this.isCut(this.now.round + 1)) return this.#change((scenario, round) => mend(scenario, round));
    const groups = sides(this.places, ...(line ?? DOWN_THE_MIDDLE));
    if (groups === undefined) {
      this.said = 'No partition: all nodes are on the same side of that line.';
      return;
    }
    this.cutLine = line ?? DOWN_THE_MIDDLE;
    this.#change((scenario, round) => cutBetween(scenario, groups, round));
  }

  get state(): RunState {
    const { film, head, cutLine, earlier, previous, chosen, asked, click, said, touched } = this;
    return { turned: turnedOf(this.settings), scenario: film?.scenario, head, cutLine, earlier, previous, chosen, asked, click, said, touched };
  }

  /** Becomes what the same run is in another window. Answers whether other code must be loaded first. */
  adopt(state: RunState): boolean {
    const { step, chooser } = this.settings;
    Object.assign(this.settings, state.turned);
    const { cutLine, earlier, previous, chosen, asked, click, said, touched } = state;
    Object.assign(this, { cutLine, earlier, previous, chosen, asked, click, said, touched });
    if (step !== this.settings.step || chooser !== this.settings.chooser || this.#createNode === undefined) return true;
    if (state.scenario !== undefined && !isSame(state.scenario, this.film?.scenario)) this.#newFilm(state.scenario, 0);
    this.moveTo(state.head);
    return false;
  }

  /** Changes what happens after this moment; the past stays, because it is recorded again. */
  #change(change: (scenario: Scenario, round: number) => Change): void {
    if (this.film === undefined) return;
    const { round } = this.now;
    const { scenario, said } = change(this.film.scenario, round + 1);
    this.said = asSentence(said);
    this.previous = this.#outcome ?? this.previous;
    this.#newFilm(scenario, round, this.finalRound);
  }

  #newFilm(scenario: Scenario, rounds: number, minRounds?: number): void {
    if (this.places.length !== scenario.nodes) this.places = places(scenario.nodes);
    if (this.chosen !== undefined && this.chosen >= scenario.nodes) this.chosen = undefined;
    if (this.asked !== undefined && this.asked.node >= scenario.nodes) this.asked = undefined;
    const { view } = this.settings;
    const features = findStep(this.settings.step)?.features;
    this.source = new Session({ scenario, view, features, minRounds, motion: 'full', listener: this.listener }, this.#createNode!);
    this.source.record(rounds);
    const { step, chooser, stops } = this.settings;
    const isAsWritten = step === this.#first.step && chooser === this.#first.chooser && isSame(scenario, scenarioOf({ ...this.settings, ...this.#first }));
    this.#recorded = turnedOf(this.settings);
    this.#isChanged = !isAsWritten;
    this.stops = this.usual && isAsWritten ? stops : [];
  }

  /** Where the cut is drawn that the slide itself asks for. */
  #scriptedCut(): Across | undefined {
    const cut = this.settings.faults.find((fault) => fault.type === 'link' && fault.loss === 1 && fault.from !== 'all');
    return cut?.type === 'link' && cut.from !== 'all' ? border(this.places, new Set(cut.from)) : undefined;
  }

  /** Nobody has a rumor yet, so that not a single round would be played. */
  #nothingToShow(): boolean {
    return this.finalRound === 0 && this.film?.fault === undefined;
  }
}
