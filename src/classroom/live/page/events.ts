const RETRY_MS = 2_000;
/** The room's streams are never silent for this long, unless it is frozen. */
const SILENCE_MS = 10_000;

/** Follows an event stream across restarts of the room. A browser's own retries stop after some kinds of failure. */
export function followEvents(path: string, onData: (data: string) => void, onLost: () => void): void {
  const events = new EventSource(`${path}${location.search}`);
  let timer = setTimeout(retry, SILENCE_MS);
  function retry(): void {
    clearTimeout(timer);
    events.close();
    onLost();
    setTimeout(() => followEvents(path, onData, onLost), RETRY_MS);
  }
  events.onmessage = ({ data }: MessageEvent<string>) => {
    clearTimeout(timer);
    timer = setTimeout(retry, SILENCE_MS);
    onData(data);
  };
  events.onerror = retry;
}
