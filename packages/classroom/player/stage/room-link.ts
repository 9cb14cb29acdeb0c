import { Caller } from '../../room/channel/caller.ts';
import type { DeckAnswer } from '../../room/projector-view.ts';
import type { SlideState } from '../../room/slide-state.ts';

declare const SERVED: boolean;

export const RETRY_MS = 2_000;
const REPEAT_MS = 300;
const TIMEOUT_MS = 10_000;
/** One request may time out on a busy machine although the room is fine. */
const FAILURES_UNTIL_LOST = 2;

const PROJECTOR_ADDRESS = /^(http:\/\/[^/]+)\/wall#(.+)/;

export interface RoomClient {
  /** Undefined to only look at the room. */
  slideState(): SlideState | undefined;
  /** `answer` is undefined while no room answers. */
  receive(answer: DeckAnswer | undefined, sent: SlideState | undefined): void;
}

/** The deck's connection to a room. It has one request in flight, so each answer belongs to a known slide state. */
export class RoomLink {
  #address = '';
  #room: Caller | undefined;
  #isChanged = false;
  #wake = (): void => {};

  constructor() {
    // Vite reloads the page once its server is back, which would reset the countdown when a room restarts in class.
    import.meta.hot?.on('vite:ws:disconnect', () => (this.#address === '' ? undefined : new Promise(() => {})));
  }

  /** Repeats the slide's state for as long as the page is open. */
  async connect(client: RoomClient): Promise<void> {
    for (let failures = 0; ;) {
      if (this.#address === '' || failures > 0) await this.findRoom();
      this.#isChanged = false;
      const sent = client.slideState();
      const answer = await this.send<DeckAnswer>(sent === undefined ? { do: 'view' } : { do: 'slide', ...sent });
      failures = answer === undefined ? failures + 1 : 0;
      if (answer !== undefined || failures === FAILURES_UNTIL_LOST) client.receive(answer, sent);
      if (failures > 0 || !this.#isChanged) await this.#pause(failures < FAILURES_UNTIL_LOST ? REPEAT_MS : RETRY_MS);
    }
  }

  /** Sends the slide's state at once. */
  notify(): void {
    this.#isChanged = true;
    this.#wake();
  }

  /** Resolves to undefined if no room answers. */
  async send<T extends object>(command: object): Promise<T | undefined> {
    const answer = await this.#room?.call<T>(command, AbortSignal.timeout(TIMEOUT_MS));
    return typeof answer === 'object' ? answer : undefined;
  }

  /** A room that restarts has the same address, so the last one is kept until there is another. */
  async findRoom(): Promise<void> {
    const page = new URLSearchParams(location.search).get('room') ?? (await askServer('/room'));
    const [, origin, key] = PROJECTOR_ADDRESS.exec(page) ?? [];
    if (key === undefined || page === this.#address) return;
    this.#address = page;
    this.#room = new Caller(origin!, 'projector', key);
  }

  #pause(milliseconds: number): Promise<void> {
    return new Promise((resolve) => {
      this.#wake = resolve;
      setTimeout(resolve, milliseconds);
    });
  }
}

/** The key of an address pasted after `?room=` has become the deck's own fragment, which Reveal would overwrite. */
export function escapeRoomKey(): void {
  if (!/[?&]room=[^&]*\/wall$/.test(location.search) || !/^#\w/.test(location.hash)) return;
  history.replaceState(null, '', `${location.search}%23${location.hash.slice(1)}`);
}

/** An address of the room that is open in this folder, or an empty string. */
export async function askServer(path: string): Promise<string> {
  if (!SERVED) return '';
  return fetch(path).then(
    (response) => response.text(),
    () => '',
  );
}
