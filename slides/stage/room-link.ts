import { el } from '../../src/canvas/draw/controls.ts';
import type { DeckState } from '../../src/classroom/live/projector-view.ts';

declare const SERVED: boolean;

/** Dispatched on the document after each change of the room's state. */
export const ROOM_CHANGED = 'room-changed';
export const RETRY_MS = 2_000;

/** The deck's connection to a room: a frame with the projector view, which is hidden outside a demonstration. */
export class RoomLink {
  frame: HTMLIFrameElement | undefined;
  state: DeckState = {};
  readonly #listeners: (() => void)[] = [];
  /** An error page loads too, but never answers. */
  #status: 'loading' | 'loaded' | 'answered' = 'loading';

  constructor() {
    addEventListener('message', ({ source, data }: MessageEvent<DeckState>) => {
      if (source !== this.frame?.contentWindow) return;
      this.#status = 'answered';
      this.state = data;
      for (const listener of this.#listeners) listener();
      document.dispatchEvent(new Event(ROOM_CHANGED));
    });
    setInterval(() => void this.#connect(), RETRY_MS);
    void this.#connect();
    // Vite reloads the page once its server is back, which would reset the countdown when a room restarts in class.
    import.meta.hot?.on('vite:ws:disconnect', () => this.frame && new Promise(() => {}));
  }

  onChange(listener: () => void): void {
    this.#listeners.push(listener);
  }

  send(command: object): void {
    this.frame?.contentWindow?.postMessage(command, '*');
  }

  async #connect(): Promise<void> {
    const src = new URLSearchParams(location.search).get('room') ?? (await askServer('/room'));
    const isCurrent = this.frame?.getAttribute('src') === src && this.#status !== 'loaded';
    if (!src.startsWith('http://') || isCurrent) return;
    this.frame?.remove();
    this.frame = el('iframe', { class: 'room', title: 'The class as a cluster', src, hidden: '' });
    this.#status = 'loading';
    this.frame.onload = () => {
      if (this.#status === 'loading') this.#status = 'loaded';
    };
    document.body.append(this.frame);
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
