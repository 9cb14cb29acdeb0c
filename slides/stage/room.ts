import type { RevealApi } from 'reveal.js';
import { el } from '../../src/canvas/draw/controls.ts';

declare const SERVED: boolean;

const RETRY_MS = 2_000;
/** By key code: Space, PageUp, PageDown, and the arrows. */
const PRESSES: Readonly<Record<number, number>> = { 32: 1, 33: -1, 34: 1, 37: -1, 38: -1, 39: 1, 40: 1 };
const [ESCAPE, H] = [27, 72];

/** What the projector view tells the page that frames it. It is empty once the room has closed. */
interface RoomState {
  readonly act?: string;
  readonly isLast?: boolean;
  readonly hasClass?: boolean;
}

/**
 * On a slide with a `data-room` element, hands the clicker to the classroom's projector view, which covers the slide
 * until that demonstration ends. Without a room or a class, the presses play the slide's simulation as usual.
 */
export class RoomSlides {
  readonly #deck: RevealApi;
  /** False in the speaker view, which follows the projector's slide changes. */
  readonly #isLeader: boolean;
  #frame: HTMLIFrameElement | undefined;
  #state: RoomState = {};
  /** The speaker has backed out of the demonstration, so the next presses play the simulation. */
  #isDeclined = false;

  constructor(deck: RevealApi, isLeader: boolean) {
    this.#deck = deck;
    this.#isLeader = isLeader;
    deck.on('slidechanged', () => {
      this.#frame?.remove();
      this.#frame = undefined;
      this.#state = {};
      this.#isDeclined = false;
      void this.#connect();
    });
    addEventListener('message', ({ source, data }: MessageEvent<RoomState>) => {
      if (source === this.#frame?.contentWindow) this.#follow(data);
    });
    setInterval(() => void this.#connect(), RETRY_MS);
    void this.#connect();
  }

  /** Returns whether the room took the key. */
  press({ keyCode, repeat }: { readonly keyCode: number; readonly repeat?: boolean }): boolean {
    const command = this.#commandFor(keyCode);
    if (command !== undefined && repeat !== true) this.#frame!.contentWindow!.postMessage(command, '*');
    return command !== undefined;
  }

  get #act(): string | undefined {
    return this.#deck.getCurrentSlide().querySelector<HTMLElement>('[data-room]')?.dataset['room'];
  }

  #commandFor(keyCode: number): object | undefined {
    if (this.#frame === undefined || this.#deck.isOverview() || this.#deck.isPaused()) return undefined;
    const step = PRESSES[keyCode];
    const press = { do: 'press', step, act: this.#act };
    if (this.#frame.hidden) {
      const isSimulating =
        this.#deck.getCurrentSlide().querySelector('[data-moment=begun], [data-moment=told]') !== null;
      return step === 1 && this.#state.hasClass === true && !isSimulating && !this.#isDeclined ? press : undefined;
    }
    if (keyCode === ESCAPE) return { do: 'act' };
    if (keyCode === H) return { do: 'hide' };
    return step === undefined ? undefined : press;
  }

  async #connect(): Promise<void> {
    const isWanted = (): boolean => this.#frame === undefined && this.#act !== undefined;
    const src = isWanted() ? await findRoom() : '';
    if (!src.startsWith('http://') || !isWanted()) return;
    this.#frame = el('iframe', { class: 'room', title: 'The class as a cluster', src, hidden: '' });
    document.body.append(this.#frame);
  }

  #follow(state: RoomState): void {
    const frame = this.#frame!;
    const isFinished = !frame.hidden && this.#state.isLast === true && state.act === undefined;
    this.#isDeclined ||= !frame.hidden && state.act === undefined;
    this.#state = state;
    frame.hidden = state.act === undefined || (frame.hidden && state.act !== this.#act);
    // After a click in the frame, it would keep the clicker.
    if (frame.hidden && document.activeElement === frame) frame.blur();
    if (isFinished && this.#isLeader) this.#deck.slide(this.#deck.getIndices().h + 1);
  }
}

/** The projector view's address, or an empty string. */
async function findRoom(): Promise<string> {
  const given = new URLSearchParams(location.search).get('room');
  if (given !== null || !SERVED) return given ?? '';
  return fetch('/room').then(
    (response) => response.text(),
    () => '',
  );
}
