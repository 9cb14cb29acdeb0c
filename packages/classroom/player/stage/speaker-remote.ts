/**
 * Makes the speaker view's preview a remote control. Reveal would send each of the preview's moves back to the
 * projector, including those that only follow it, and a late one would turn the page. Here, the projector gets only
 * what a person did: a key press, or a slide that they picked.
 */
import type { RevealApi } from 'reveal.js';
import { fieldsOf, isShortcut, KEYS, replayKey, type KeyFields, type KeyPress } from './keys.ts';

export type RemoteCommand = { readonly press: KeyFields } | { readonly slide: number; readonly fragment?: number };

type DeckState = ReturnType<RevealApi['getState']>;

/** The overview, jumping to a slide, more controls and help stay off the projector: O, Escape, G, M and F1. */
const PRIVATE_KEYS = [79, KEYS.escape, 71, 77, 112];
/** With Shift it opens the help, and without, it blacks out the screen. */
const SLASH = 191;
const TAB = 9;
/** Reveal's field for a slide's number. It is in the page only while it is open. */
const JUMP_FIELD = '.jump-to-slide-input';

export class SpeakerRemote {
  readonly id = 'speaker-remote';
  readonly #send: (command: RemoteCommand) => void;
  #deck!: RevealApi;
  #projected: DeckState | undefined;
  #isReady = false;
  #isFollowing = false;

  constructor(send: (command: RemoteCommand) => void) {
    this.#send = send;
    // A window's listeners run in the order in which they were added, and this one must precede Reveal's.
    addEventListener('message', (event) => this.#intercept(event));
    addEventListener('message', ({ source, data }: MessageEvent<{ readonly speakerKey?: KeyFields } | null>) => {
      if (source === parent && data?.speakerKey !== undefined) replayKey(data.speakerKey);
    });
  }

  init(deck: RevealApi): void {
    this.#deck = deck;
    deck.configure({ postMessageEvents: false });
    deck.on('ready', () => {
      // The speaker view waits for this one event before it connects to the projector.
      parent.postMessage(JSON.stringify({ namespace: 'reveal', eventName: 'ready' }), '*');
      this.#isReady = true;
      for (const event of ['slidechanged', 'fragmentshown', 'fragmenthidden']) deck.on(event, () => this.#reportMove());
      deck.on('overviewhidden', () => this.#showChosenSlide());
      this.#watchJumpField();
    });
  }

  /** Returns whether the key went to the projector. `isForRoom` says that the room needs even a private key. */
  press(event: KeyPress, isForRoom: boolean): boolean {
    const { keyCode, shiftKey, target } = event;
    const isHelp = keyCode === SLASH && shiftKey === true;
    const isPrivate = PRIVATE_KEYS.includes(keyCode) || isHelp || target instanceof HTMLInputElement;
    if (this.#deck.isOverview() || isShortcut(event) || keyCode === TAB || (isPrivate && !isForRoom)) return false;
    // Alt also makes browser shortcuts.
    if (event.altKey !== true) event.preventDefault?.();
    this.#send({ press: fieldsOf(event) });
    return true;
  }

  /** The preview shows each slide that the speaker considers, and the projector only the one that they choose. */
  get #isChoosing(): boolean {
    return this.#deck.isOverview() || document.querySelector(JUMP_FIELD) !== null;
  }

  /** Enter chooses the slide. Escape, or a click elsewhere, returns to the projector's. */
  #watchJumpField(): void {
    let isConfirmed = false;
    const onKey = ({ key, target }: KeyboardEvent): void => {
      isConfirmed = key === 'Enter' && target instanceof Element && target.matches(JUMP_FIELD);
    };
    addEventListener('keydown', onKey, { capture: true });
    new MutationObserver((changes) => {
      const removed = changes.flatMap(({ removedNodes }) => [...removedNodes]);
      if (!removed.some((node) => node instanceof Element && node.querySelector(JUMP_FIELD) !== null)) return;
      if (isConfirmed) this.#showChosenSlide();
      else this.#follow();
    }).observe(this.#deck.getRevealElement()!, { childList: true });
  }

  #intercept(event: MessageEvent<unknown>): void {
    if (!this.#isReady || typeof event.data !== 'string' || !event.data.startsWith('{"method":"setState"')) return;
    event.stopImmediatePropagation();
    [this.#projected] = (JSON.parse(event.data) as { args: [DeckState] }).args;
    this.#follow();
  }

  #follow(): void {
    if (this.#projected === undefined || this.#isChoosing) return;
    this.#isFollowing = true;
    try {
      this.#deck.setState(this.#projected);
    } finally {
      this.#isFollowing = false;
    }
  }

  #reportMove(): void {
    if (this.#isFollowing || this.#isChoosing) return;
    const { h, f } = this.#deck.getIndices();
    this.#send(h === this.#projected?.indexh ? { slide: h, fragment: f } : { slide: h });
  }

  #showChosenSlide(): void {
    const { h } = this.#deck.getIndices();
    if (h === this.#projected?.indexh) this.#follow();
    else this.#send({ slide: h });
  }
}
