import type { RevealApi } from 'reveal.js';
import type { View } from '../../room/projector-view.ts';
import type { DemonstrationSlide } from './demonstration-slide.ts';
import { Invitation } from './invitation.ts';
import type { Tally } from './vote-tally.ts';
import type { Shared } from './windows.ts';

/** Dispatched on the document after each change of the room's state. */
export const ROOM_CHANGED = 'room-changed';

export interface RoomState {
  /** Undefined without a room. */
  readonly view?: View | undefined;
  readonly qr?: string | undefined;
  /** The index of the slide that the other fields describe. */
  readonly slide: number;
  /** The demonstration's stage. Once the instructor has declined it, presses play the slide's simulation. */
  readonly stage: 'instructions' | 'poll' | 'run' | 'declined';
  readonly hasRunBegun?: boolean;
  /** Undefined until the instructor types a rumor. */
  readonly words?: string | undefined;
  /** Explains why the last press had no effect. */
  readonly hint?: string | undefined;
  /** What the next press does, if the room takes it. */
  readonly nextPress?: string | undefined;
}

export interface RoomElements {
  readonly tallies: ReadonlyMap<Element, Tally>;
  readonly demonstrations: ReadonlyMap<Element, DemonstrationSlide>;
}

export function hasClass(view: View | undefined): boolean {
  return view?.dots.some(({ belief }) => belief !== 'dead') === true;
}

/** Draws the room on the current slide. The projector's window decides the state, and the speaker view copies it. */
export class RoomDisplay implements Shared {
  state: RoomState = { slide: -1, stage: 'instructions' };
  readonly #deck: RevealApi;
  readonly #elements: RoomElements;
  readonly #invitation: Invitation;

  constructor(deck: RevealApi, elements: RoomElements, send: (command: object) => void) {
    this.#deck = deck;
    this.#elements = elements;
    this.#invitation = new Invitation(deck, (id) => send({ do: 'hide', id }));
    deck.on('slidechanged', () => this.adopt(this.state));
  }

  get isDemonstrating(): boolean {
    const { view, stage, hasRunBegun } = this.state;
    return view !== undefined && (stage === 'poll' || stage === 'run') && hasRunBegun !== true;
  }

  /** Typing goes to the rumor's field until the votes are revealed. */
  get takesWords(): boolean {
    const demonstration = this.#elements.demonstrations.get(this.#deck.getCurrentSlide());
    return this.isDemonstrating && demonstration?.wordsField !== undefined && !demonstration.tally.isRevealed;
  }

  adopt(state: RoomState): void {
    this.state = state;
    const { view, qr = '', stage, hint } = state;
    const slide = this.#deck.getSlides()[state.slide];
    this.#invitation.show(view, qr);
    if (slide === undefined) return;
    const { tallies, demonstrations } = this.#elements;
    const demonstration = demonstrations.get(slide);
    const isRunning = demonstration === undefined ? state.hasRunBegun === true : stage === 'run';
    tallies.get(slide)?.showRoom({ poll: view?.poll, hasClass: hasClass(view), isRunning, hint });
    for (const each of demonstrations.values())
      each.show(each === demonstration && this.isDemonstrating ? state : undefined);
    const tally = demonstration === undefined || this.isDemonstrating ? tallies.get(slide) : undefined;
    if (tally !== undefined || demonstration !== undefined) {
      const isAsking = tally?.isPoll === true && !tally.isRevealed;
      this.#invitation.remind(slide, isAsking ? view : undefined);
    }
    slide.classList.toggle('live', demonstration !== undefined && hasClass(view) && stage !== 'declined');
    document.dispatchEvent(new Event(ROOM_CHANGED));
  }

  givesWayTo(): boolean {
    return false;
  }
}
