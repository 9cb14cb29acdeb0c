import { openRelayed, type RelayedOptions } from '../../wire/relay.ts';
import type { Listener, Transport } from '../../wire/transport.ts';

/** In milliseconds. */
const TRY_AGAIN = 2_000;

/**
 * The way by a relay, for as long as somebody is there. It is looked for in the background, and again whenever the
 * connection breaks: a laptop that was closed for a while comes back. Until then what is sent is lost.
 */
export function openLastingRelay({ name, ...place }: Omit<RelayedOptions, 'onClosed'>): Transport {
  let [closed, listener]: [boolean, Listener] = [false, () => {}];
  let now: Transport | undefined;

  const connect = async (): Promise<void> => {
    if (closed) return;
    const tryAgain = (): void => {
      now = undefined;
      setTimeout(() => void connect(), TRY_AGAIN).unref();
    };
    try {
      const opened = await openRelayed({ ...place, name, onClosed: tryAgain });
      if (closed) return void (await opened.close());
      opened.listen((from, datagram) => listener(from, datagram));
      now = opened;
    } catch {
      tryAgain();
    }
  };
  void connect();
  return {
    address: name,
    send: (to, datagram) => now?.send(to, datagram),
    listen: (next) => void (listener = next),
    async close() {
      closed = true;
      await now?.close();
    },
  };
}
