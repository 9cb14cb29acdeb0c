import { overSeveralWays } from '../network/multi-transport.ts';
import { addressesOf } from '../../../src/wire/own-addresses.ts';
import { openRelayed, type RelayedOptions } from '../network/relay.ts';
import type { Address, Listener, Transport } from '../../../src/wire/transport.ts';
import { openUdp } from '../../../src/wire/udp.ts';

const RECONNECT_DELAY_MS = 2_000;

/**
 * A relay transport that connects in the background and reconnects until it is closed, so that a laptop can rejoin
 * after sleeping. Datagrams sent while it is disconnected are dropped.
 */
export function openReconnectingRelay({ name, ...place }: Omit<RelayedOptions, 'onClosed'>): Transport {
  let [closed, listener]: [boolean, Listener] = [false, () => {}];
  let connection: Transport | undefined;

  const connect = async (): Promise<void> => {
    if (closed) return;
    const scheduleReconnect = (): void => {
      connection = undefined;
      setTimeout(() => void connect(), RECONNECT_DELAY_MS).unref();
    };
    try {
      const opened = await openRelayed({ ...place, name, onClosed: scheduleReconnect });
      if (closed) return void (await opened.close());
      opened.listen((from, datagram) => listener(from, datagram));
      connection = opened;
    } catch {
      scheduleReconnect();
    }
  };
  void connect();
  return {
    address: name,
    send: (to, datagram) => connection?.send(to, datagram),
    listen: (next) => void (listener = next),
    async close() {
      closed = true;
      await connection?.close();
    },
  };
}

/** The TCP relay on the instructor's machine, for networks that block UDP. */
export interface RelayAddress {
  readonly host: string;
  readonly port: number;
}

/** The prefix of relay addresses. */
const RELAY = 'relay';
export const PROJECTOR_RELAY_NAME = 'wall';
export const PROJECTOR_RELAY_ADDRESS = `${RELAY}/${PROJECTOR_RELAY_NAME}`;

export interface Transports {
  readonly transport: Transport;
  /** Every address at which peers may reach this member. */
  readonly addresses: readonly Address[];
}

/** Opens both UDP and the relay. A member listens on both, and replies on the one that a request arrived on. */
export async function openTransports(
  bindAddress: { readonly host: string; readonly port: number },
  relay: RelayAddress,
  name: string,
): Promise<Transports> {
  const udp = await openUdp(bindAddress);
  const udpAddresses = addressesOf(bindAddress.host, Number(/\d+$/.exec(udp.address)![0]));
  const transport = overSeveralWays(udp, { [RELAY]: openReconnectingRelay({ ...relay, name }) });
  return { transport, addresses: [...udpAddresses, `${RELAY}/${name}`] };
}
