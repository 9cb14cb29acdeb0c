import { overSeveralWays } from '../../wire/multi-transport.ts';
import { addressesOf } from '../../wire/own-addresses.ts';
import { openRelayed, type RelayedOptions } from '../../wire/relay.ts';
import type { Address, Listener, Transport } from '../../wire/transport.ts';
import { openUdp } from '../../wire/udp.ts';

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

/** The wall's machine as others reach it over TCP, where datagrams do not get through. */
export interface RelayPlace {
  readonly host: string;
  readonly port: number;
}

/** The name of the way, and that of the wall on it. */
const RELAY = 'relay';
export const WALL_NAME_ON_RELAY = 'wall';
export const WALL_BY_RELAY = `${RELAY}/${WALL_NAME_ON_RELAY}`;

export interface Ways {
  readonly transport: Transport;
  /** All that others may try. */
  readonly addresses: readonly Address[];
}

/**
 * Opens UDP, and the way by the relay beside it: a member is reached on both, and answers on the one that it was
 * asked on.
 */
export async function openWays(
  at: { readonly host: string; readonly port: number },
  relay: RelayPlace,
  name: string,
): Promise<Ways> {
  const udp = await openUdp(at);
  const own = addressesOf(at.host, Number(/\d+$/.exec(udp.address)![0]));
  const transport = overSeveralWays(udp, { [RELAY]: openLastingRelay({ ...relay, name }) });
  return { transport, addresses: [...own, `${RELAY}/${name}`] };
}
