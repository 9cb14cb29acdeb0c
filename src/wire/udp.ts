import { ReopeningSocket } from '../datagram/socket.ts';
import { addressOf } from './own-addresses.ts';
import type { Transport } from './transport.ts';

export interface UdpOptions {
  /** The address of this machine to listen at: `127.0.0.1`, `::1`, or `0.0.0.0` for all of them. */
  readonly host: string;
  /** With 0, the system chooses one that is free. */
  readonly port: number;
}

/** Why a socket could not be opened, in a sentence. */
export class SocketError extends Error {
  override readonly name = 'SocketError';
}

const REASONS: Readonly<Record<string, string>> = {
  EADDRINUSE: 'the port is in use; choose another with --port',
  EADDRNOTAVAIL: 'this machine has no such address',
  // Windows reserves whole blocks of ports for Hyper-V, WSL and Docker.
  EACCES: 'the port is reserved by the system; use --port to choose one in a different range, 1024 or above',
  EINVAL: 'invalid listen address',
  EAI_AGAIN: 'the DNS lookup failed; use an IP address of this machine',
  ENOTFOUND: 'unknown host name',
};

export function whyNotListening({ code = '', message }: NodeJS.ErrnoException): string {
  return REASONS[code] ?? message;
}

/** Datagrams over UDP, IPv4 or IPv6 as the host says. Rejects with a {@link SocketError}. */
export async function openUdp({ host, port }: UdpOptions): Promise<Transport> {
  const socket = await new ReopeningSocket(host, false).bind(port).catch((error: NodeJS.ErrnoException) => {
    throw new SocketError(`cannot listen on ${addressOf(host, port)}: ${whyNotListening(error)}`);
  });
  return {
    address: addressOf(host, socket.port),
    // The caller may reuse its bytes before the system has sent them.
    send: (to, datagram) => socket.send(datagram.slice(), to),
    listen(listener) {
      socket.onDatagram = (datagram, source) => listener(source, new Uint8Array(datagram));
    },
    close: () => socket.close(),
  };
}
