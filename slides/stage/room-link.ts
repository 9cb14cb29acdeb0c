import type { DeckAnswer } from '../../src/classroom/live/projector-view.ts';
import type { SlideState } from '../../src/classroom/live/slide-state.ts';

declare const SERVED: boolean;

export const RETRY_MS = 2_000;
const REPEAT_MS = 300;
const TIMEOUT_MS = 10_000;
/** One request may time out on a busy machine although the room is fine. */
const FAILURES_UNTIL_LOST = 2;

export interface RoomClient {
  /** Undefined to only look at the room. */
  slideState(): SlideState | undefined;
  /** `answer` is undefined while no room answers. */
  receive(answer: DeckAnswer | undefined, sent: SlideState | undefined): void;
}

/** The deck's connection to a room. It has one request in flight, so each answer belongs to a known slide state. */
export class RoomLink {
  #address = '';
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
      const response = await this.send(sent === undefined ? { do: 'view' } : { do: 'slide', ...sent });
      const answer = (await response?.json().catch(() => undefined)) as DeckAnswer | undefined;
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
  async send(command: object): Promise<Response | undefined> {
    if (this.#address === '') return undefined;
    const request = { method: 'POST', body: JSON.stringify(command), signal: AbortSignal.timeout(TIMEOUT_MS) };
    return fetch(this.#address, request).catch(() => undefined);
  }

  /** A room that restarts has the same address, so the last one is kept until there is another. */
  async findRoom(): Promise<void> {
    const page = new URLSearchParams(location.search).get('room') ?? (await askServer('/room'));
    if (page.startsWith('http://')) this.#address = page.replace('/wall?', '/wall/do?');
  }

  #pause(milliseconds: number): Promise<void> {
    return new Promise((resolve) => {
      this.#wake = resolve;
      setTimeout(resolve, milliseconds);
    });
  }
}

/** An address of the room that is open in this folder, or an empty string. */
export async function askServer(path: string): Promise<string> {
  if (!SERVED) return '';
  return fetch(path).then(
    (response) => response.text(),
    () => '',
  );
}
