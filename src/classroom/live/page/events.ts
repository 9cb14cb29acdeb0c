const RETRY_MS = 2_000;

/** Follows an event stream across restarts of the room. A browser's own retries stop after some kinds of failure. */
export function followEvents(path: string, onData: (data: string) => void, onLost: () => void): void {
  const events = new EventSource(`${path}${location.search}`);
  events.onmessage = ({ data }: MessageEvent<string>) => onData(data);
  events.onerror = () => {
    events.close();
    onLost();
    setTimeout(() => followEvents(path, onData, onLost), RETRY_MS);
  };
}
