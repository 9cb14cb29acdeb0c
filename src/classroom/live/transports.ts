import { addressesOf } from '../../wire/own-addresses.ts';
import { overSeveralWays } from '../../wire/multi-transport.ts';
import type { Address, Transport } from '../../wire/transport.ts';
import { openUdp } from '../../wire/udp.ts';
import { openLastingRelay } from './lasting-relay.ts';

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
