import type { RevealApi } from 'reveal.js';
import { breakNear } from '../../deck/timetable.ts';
import { Confirmation, STILL_RUNNING } from '../../room/confirmation.ts';
import type { DeckAnswer, View } from '../../room/projector-view.ts';
import type { Part, SlideState } from '../../room/slide-state.ts';
import { SHOWN, type GossipSim } from '../element/gossip-sim.ts';
import type { DemonstrationSlide } from './demonstration-slide.ts';
import { directionOf, isShortcut, KEYS, type KeyPress } from './keys.ts';
import { hasClass, type RoomDisplay, type RoomElements, type RoomState } from './room-display.ts';
import type { RoomClient, RoomLink } from './room-link.ts';
import { RumorTyping } from './rumor-typing.ts';
import type { Tally } from './vote-tally.ts';

const NO_VOTES = 'No votes have arrived yet. Press again to continue without them.';
const ASK_AGAIN = 'Press R again to discard the votes and start over.';
const INTERRUPTED = 'The run was interrupted, but the votes are kept. Press to start it again.';
const SHOWN_CLASS = 'rumor-has-it:shown-class';
const NOT_LEADING = 'Another window of the slides controls the room. Click here to take over.';

/**
 * Leads the room from the projector's window. Every press takes effect here at once, and the room follows the resulting
 * state, so that a slow room never misreads a quick press.
 */
export class RoomSlides implements RoomClient {
  /** Called after each change of the display's state. */
  onChange = (): void => {};
  /** Called when the room turns out to hold another class than this tab has shown. */
  onNewClass = (): void => {};
  readonly #deck: RevealApi;
  readonly #link: RoomLink;
  readonly #display: RoomDisplay;
  readonly #elements: RoomElements;
  readonly #timetable: readonly Part[];
  #changedAt = 0;
  /** Merely opening the deck must not take the room from the window on the projector. */
  #isUsed = false;
  #described = '';
  /** Undefined until the room has answered. */
  #classId: number | undefined;
  #position = 0;
  #request: SlideState['request'];
  #earlyEnd = new Confirmation();
  readonly #repeat = new Confirmation();
  readonly #typing = new RumorTyping((words) => this.#update({ words }));

  constructor(
    deck: RevealApi,
    link: RoomLink,
    display: RoomDisplay,
    elements: RoomElements,
    timetable: readonly Part[],
  ) {
    this.#deck = deck;
    this.#link = link;
    this.#display = display;
    this.#elements = elements;
    this.#timetable = timetable;
    // Reveal reports a slide's fragments before it has entered the slide.
    const followSoon = (): void => queueMicrotask(() => this.#followDeck());
    for (const event of ['fragmentshown', 'fragmenthidden', 'paused', 'resumed']) deck.on(event, followSoon);
    for (const event of ['slidechanged', 'overviewhidden']) deck.on(event, () => this.#followDeck());
    document.addEventListener(SHOWN, followSoon);
    for (const { wordsField } of elements.demonstrations.values()) {
      wordsField?.addEventListener('input', () => this.#update({ words: wordsField.value }));
    }
    this.#followDeck();
    deck.on('slidechanged', () => this.#takeLead());
    addEventListener('pointerdown', () => this.#takeLead());
  }

  slideState(): SlideState | undefined {
    if (this.#classId === undefined) return undefined;
    const origin = { classId: this.#classId, changedAt: this.#changedAt, isHidden: document.hidden };
    return { ...this.#describe(), ...origin, request: this.#request, timetable: this.#timetable };
  }

  receive(answer: DeckAnswer | undefined, sent: SlideState | undefined): void {
    if (answer === undefined) return this.#update({ view: undefined });
    if (answer.view.classId !== this.#classId) return this.#enterClass(answer);
    // The answer to an earlier state would undo the presses since.
    if (sent !== undefined && sent.changedAt !== this.#changedAt) return;
    const { view, qr, isLeading } = answer;
    let { stage, hint } = this.#state;
    this.#request = undefined;
    // The room has restarted, or its own keys have stopped the run.
    if (stage === 'run' && (view.act !== this.#demonstration?.act || !view.hasStarted)) {
      stage = 'poll';
      hint = INTERRUPTED;
    }
    const isConfirming = this.#earlyEnd.isPending(performance.now()) && view.replay === undefined;
    if (hint === STILL_RUNNING && !isConfirming) hint = undefined;
    if (hint === ASK_AGAIN && !this.#repeat.isPending(performance.now())) hint = undefined;
    if (hint === NOT_LEADING || (hint === NO_VOTES && this.#tally?.hasVotes === true)) hint = undefined;
    const isAsked = view.poll?.id === this.#tally?.id;
    if (isLeading === false && !isAsked) hint = NOT_LEADING;
    this.#update({ view, qr, stage, hint });
  }

  /** Returns whether the room took the key. */
  press(event: KeyPress): boolean {
    this.#isUsed = true;
    if (this.#deck.isOverview() || this.#deck.isPaused() || this.#state.view === undefined) return false;
    if (this.#state.hint === ASK_AGAIN && event.keyCode !== KEYS.r) this.#update({ hint: undefined });
    if (this.#display.takesWords && this.#typing.press(event, this.#demonstration!.wordsField!)) return true;
    const action = isShortcut(event) ? undefined : this.#actionFor(event);
    if (action === undefined) return false;
    event.preventDefault?.();
    if (event.repeat !== true) action();
    this.#update({});
    return true;
  }

  get #state(): RoomState {
    return this.#display.state;
  }

  get #slide(): HTMLElement {
    return this.#deck.getSlides()[this.#state.slide]!;
  }

  get #demonstration(): DemonstrationSlide | undefined {
    return this.#elements.demonstrations.get(this.#slide);
  }

  /** The slide's question, while it is on the projector. */
  get #tally(): Tally | undefined {
    const isCovered = this.#demonstration !== undefined && !this.#display.isDemonstrating;
    return isCovered ? undefined : this.#elements.tallies.get(this.#slide);
  }

  /** Undefined until the slide's demonstration is over. */
  get #replayLength(): number | undefined {
    const { view } = this.#state;
    const id = this.#demonstration?.tally.id;
    if (view === undefined || id === undefined || this.#request === 'reset') return undefined;
    return (view.poll?.id === id ? view.replay?.length : undefined) ?? view.replays[id];
  }

  #describe(): Omit<SlideState, 'classId' | 'changedAt'> & Pick<RoomState, 'words'> {
    const { slide, stage, words } = this.#state;
    // The title slide is shown while people arrive, so it is not timed.
    let part = slide === 0 ? undefined : this.#slide.dataset['part'];
    if (part !== undefined && this.#deck.isPaused()) part = breakNear(this.#timetable, part);
    const tally = this.#tally;
    if (tally === undefined) return { part };
    const act = this.#demonstration?.act;
    const isAnswered = act === undefined && tally.isRevealed && isAnswerShown(this.#slide);
    return {
      part,
      words,
      act,
      id: tally.id,
      question: tally.question,
      isClosed: tally.isRevealed,
      hands: tally.countedHands,
      right: isAnswered ? tally.right : undefined,
      position: stage === 'run' ? this.#position : undefined,
    };
  }

  /** Shows the changes in both windows, and sends the slide's state if that differs. */
  #update(changes: Partial<RoomState>): void {
    const before = JSON.stringify(this.#state);
    const state = { ...this.#state, ...changes };
    // The overview shows every fragment of the slides before the selected one.
    const hasRunBegun = this.#deck.isOverview()
      ? state.hasRunBegun
      : isSimulationPlayed(this.#deck.getSlides()[state.slide]!);
    this.#display.adopt({ ...state, hasRunBegun });
    const described = this.#describe();
    if (described.right !== undefined) this.#tally!.settle();
    this.#display.adopt({ ...this.#state, nextPress: this.#forward()?.label });
    if (JSON.stringify(this.#state) !== before) this.onChange();
    if (JSON.stringify(described) !== this.#described) this.#send();
    this.#described = JSON.stringify(described);
  }

  #send(request = this.#request): void {
    this.#request = request;
    this.#changedAt = Math.max(this.#changedAt + 1, this.#isUsed ? Date.now() : 0);
    this.#link.notify();
  }

  #takeLead(): void {
    this.#isUsed = true;
    this.#send();
  }

  #followDeck(): void {
    if (this.#deck.isOverview()) return;
    const slide = this.#deck.getSlides().indexOf(this.#deck.getCurrentSlide());
    if (slide === this.#state.slide) return this.#update({});
    const isBack = slide === this.#state.slide - 1;
    this.#request = undefined;
    this.#typing.stop();
    this.#update({ slide, stage: 'instructions', hint: undefined });
    this.#send();
    if (isBack && this.#replayLength !== undefined) this.#showFrame(this.#replayLength);
  }

  #enterClass({ view, qr }: DeckAnswer): void {
    const previous = swapShownClass(view.classId) ?? this.#classId;
    this.#request = undefined;
    if (previous !== undefined && previous !== view.classId) {
      // Until it is reset, this tab must send the room nothing of the previous class.
      this.#classId = undefined;
      this.#isUsed = false;
      this.#changedAt = 0;
      this.#typing.stop();
      this.#update({ view: undefined, stage: 'instructions', hint: undefined, words: undefined });
      this.onNewClass();
    }
    this.#classId = view.classId;
    this.#update({ view, qr, stage: this.#resume(view) });
  }

  /** A reloaded deck continues where the room is. */
  #resume(view: View): RoomState['stage'] {
    const tally = this.#elements.tallies.get(this.#slide);
    if (tally === undefined || view.poll?.id !== tally.id) return this.#state.stage;
    if (!view.poll.isOpen) tally.setRevealed(true);
    if (this.#demonstration === undefined) return this.#state.stage;
    this.#position = view.replay?.position ?? 0;
    return view.hasStarted ? 'run' : 'poll';
  }

  #actionFor(event: KeyPress): (() => void) | undefined {
    const { keyCode, timeStamp = performance.now() } = event;
    if (directionOf(event) === 1) return this.#forward(timeStamp)?.run;
    if (directionOf(event) === -1) return this.#backward(timeStamp);
    if (keyCode === KEYS.r && this.#tally?.isPoll === true) return () => this.#askAgain();
    if (!this.#display.isDemonstrating) return undefined;
    const decline = (): void => this.#update({ stage: 'declined', hint: undefined });
    const isRunning = this.#state.stage === 'run' && this.#replayLength === undefined;
    if (keyCode === KEYS.escape) return isRunning ? () => this.#endEarly(timeStamp, decline) : decline;
    if (keyCode === KEYS.x) return () => void this.#link.send({ do: 'hide' });
    // Enter would start the hidden simulation.
    return keyCode === KEYS.enter ? () => {} : undefined;
  }

  /** Undefined if the deck handles the press as it does without a room. */
  #forward(at = 0): { readonly label: string; readonly run: () => void } | undefined {
    const { stage, view, hint, hasRunBegun } = this.#state;
    const tally = this.#tally;
    const length = this.#replayLength;
    if (view === undefined || hasRunBegun === true) return undefined;
    if (this.#demonstration !== undefined && stage === 'instructions') {
      if (length !== undefined) return { label: 'show the result', run: () => this.#showFrame(0) };
      return hasClass(view) ? { label: 'open the poll', run: () => this.#update({ stage: 'poll' }) } : undefined;
    }
    if (tally?.isPoll === true && !tally.isRevealed) {
      if (tally.hasVotes) return { label: 'reveal the votes', run: () => this.#reveal(true) };
      // The second half of a double press must not give the answer away.
      if (hint !== NO_VOTES) return { label: 'wait for votes', run: () => this.#update({ hint: NO_VOTES }) };
    }
    if (stage === 'poll') return { label: 'start the demonstration', run: () => this.#start() };
    if (stage !== 'run') return undefined;
    if (length === undefined) {
      return { label: 'end the run early', run: () => this.#endEarly(at, () => this.#send('conclude')) };
    }
    if (this.#position >= length)
      return { label: 'go to the next slide', run: () => this.#deck.slide(this.#state.slide + 1) };
    return { label: 'advance the replay', run: () => this.#showFrame(this.#position + 1) };
  }

  #backward(at: number): (() => void) | undefined {
    const { stage, hasRunBegun } = this.#state;
    const tally = this.#tally;
    const leave = (): void => this.#update({ stage: 'instructions', hint: undefined });
    if (hasRunBegun === true) return undefined;
    if (stage === 'run') {
      if (this.#replayLength === undefined) return () => this.#endEarly(at, leave);
      return this.#position > 0 ? () => this.#showFrame(this.#position - 1) : leave;
    }
    if (tally?.canReopen === true) return () => this.#reveal(false);
    return stage === 'poll' ? leave : undefined;
  }

  #reveal(isRevealed: boolean): void {
    this.#tally!.setRevealed(isRevealed);
    this.#update({ hint: undefined });
  }

  #start(): void {
    this.#earlyEnd = new Confirmation();
    this.#showFrame(0);
    this.#send('start');
  }

  #showFrame(position: number): void {
    this.#position = position;
    this.#update({ stage: 'run', hint: undefined });
  }

  #endEarly(at: number, end: () => void): void {
    if (this.#earlyEnd.press(at)) end();
    else this.#update({ hint: STILL_RUNNING });
  }

  #askAgain(): void {
    const { view, stage, hint } = this.#state;
    const tally = this.#tally!;
    if (hint !== ASK_AGAIN) {
      this.#repeat.press(performance.now());
      return this.#update({ hint: ASK_AGAIN });
    }
    this.#deck.navigateFragment(-1);
    for (const sim of this.#slide.querySelectorAll<GossipSim>('gossip-sim')) sim.showBeat(-1);
    this.#update({ view: { ...view!, poll: undefined }, stage: stage === 'run' ? 'poll' : stage, hint: undefined });
    tally.reset();
    this.#send('reset');
  }
}

/** Returns the class that this tab showed last, even before a reload, whose URL still says what was played. */
function swapShownClass(classId: number): number | undefined {
  try {
    const previous = sessionStorage.getItem(SHOWN_CLASS);
    sessionStorage.setItem(SHOWN_CLASS, String(classId));
    return previous === null ? undefined : Number(previous);
  } catch {
    // The browser blocks storage.
    return undefined;
  }
}

function isSimulationPlayed(slide: Element): boolean {
  return slide.querySelector('.beat.visible, [data-moment=begun], [data-moment=told]') !== null;
}

/** A slide with a simulation marks its answer at the last stop. */
function isAnswerShown(slide: Element): boolean {
  return slide.querySelector('gossip-sim') === null || slide.querySelector('[data-moment=told]') !== null;
}
