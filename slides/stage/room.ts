import type { RevealApi } from 'reveal.js';
import type { RoomLink } from './room-link.ts';

/** By key code: Space, PageUp, PageDown, and the arrows. */
export const PRESSES: Readonly<Record<number, number>> = { 32: 1, 33: -1, 34: 1, 37: -1, 38: -1, 39: 1, 40: 1 };
const [ESCAPE, SPACE, H, PERIOD] = [27, 32, 72, 190];

/** What is pressed in the speaker view has only a key code. */
export interface KeyPress extends Partial<
  Pick<KeyboardEvent, 'key' | 'repeat' | 'ctrlKey' | 'metaKey' | 'preventDefault'>
> {
  readonly keyCode: number;
}

/** The speaker view's copy of a run may lag behind, but its fragments do not. */
export function hasRunBegun(slide: Element, isLeader: boolean): boolean {
  if (slide.querySelector('.beat.visible') !== null) return true;
  return isLeader && slide.querySelector('[data-moment=begun], [data-moment=told]') !== null;
}

/**
 * On a slide with a `data-room` element, hands the clicker to the classroom's projector view, which covers the slide
 * until that demonstration ends. Without a room or a class, the presses play the slide's simulation as usual.
 */
export class RoomSlides {
  readonly #deck: RevealApi;
  readonly #link: RoomLink;
  /** False in the speaker view, which follows the projector's slide changes. */
  readonly #isLeader: boolean;
  #wasLast = false;
  /** The speaker has backed out of the demonstration, so the next presses play the simulation. */
  #isDeclined = false;
  #isTyping = false;

  constructor(deck: RevealApi, link: RoomLink, isLeader: boolean) {
    this.#deck = deck;
    this.#link = link;
    this.#isLeader = isLeader;
    deck.on('slidechanged', (event) => this.#enter((event as Event & { previousSlide?: Element }).previousSlide));
    link.onChange(() => this.#follow());
  }

  /** Returns whether the room took the key. */
  press(event: KeyPress): boolean {
    const { frame, state } = this.#link;
    if (frame === undefined || this.#deck.isOverview() || this.#deck.isPaused()) return false;
    const step = PRESSES[event.keyCode];
    const press = { do: 'press', step, act: this.#act };
    if (frame.hidden) {
      const hasBegun = hasRunBegun(this.#deck.getCurrentSlide(), this.#isLeader);
      return step === 1 && this.#isOffered && !hasBegun && this.#send(press, event);
    }
    const typed = state.takesWords === true ? characterOf(event) : undefined;
    // The field has the focus only a moment after the first letter.
    if (typed !== undefined && (this.#isTyping || (event.keyCode !== SPACE && event.keyCode !== PERIOD))) {
      this.#isTyping = true;
      return this.#send({ typed }, event);
    }
    if (step !== undefined) return this.#send(press, event);
    if (event.keyCode === ESCAPE) return this.#send({ do: 'act' }, event);
    if (event.keyCode === H) return this.#send({ do: 'hide' }, event);
    return false;
  }

  get #act(): string | undefined {
    return this.#deck.getCurrentSlide().querySelector<HTMLElement>('[data-room]')?.dataset['room'];
  }

  get #isOffered(): boolean {
    return this.#act !== undefined && this.#link.state.hasClass === true && !this.#isDeclined;
  }

  #send(command: object, event: KeyPress): true {
    event.preventDefault?.();
    if (event.repeat !== true) this.#link.send(command);
    return true;
  }

  /** Going back to a demonstration reopens its replay. */
  #enter(previous: Element | undefined): void {
    const { frame, state } = this.#link;
    if (frame === undefined) return;
    frame.hidden = true;
    this.#isDeclined = false;
    const isBack = previous === this.#deck.getCurrentSlide().nextElementSibling;
    if (this.#isLeader && isBack && this.#act !== undefined && state.view?.lastAct === this.#act) {
      this.#link.send({ do: 'press', step: -1, act: this.#act });
    }
    this.#follow();
  }

  #follow(): void {
    const { act, isLast = false, takesWords = false } = this.#link.state;
    const frame = this.#link.frame!;
    const hasEnded = !frame.hidden && act === undefined;
    const isFinished = hasEnded && this.#wasLast && this.#link.state.view !== undefined;
    this.#isDeclined ||= hasEnded && this.#link.state.view !== undefined;
    this.#isTyping &&= takesWords;
    this.#wasLast = isLast;
    frame.hidden = act === undefined || (frame.hidden && act !== this.#act);
    this.#deck.getCurrentSlide().classList.toggle('live', this.#isOffered);
    // After a click in the frame, it would keep the clicker.
    if (frame.hidden && document.activeElement === frame) frame.blur();
    if (isFinished && this.#isLeader) this.#deck.slide(this.#deck.getIndices().h + 1);
  }
}

function characterOf({ key, keyCode, ctrlKey, metaKey }: KeyPress): string | undefined {
  if (key !== undefined) return key.length === 1 && ctrlKey !== true && metaKey !== true ? key : undefined;
  return /^[A-Z\d ]$/.exec(String.fromCharCode(keyCode))?.[0].toLowerCase();
}
