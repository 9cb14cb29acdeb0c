import { createSocket, type RemoteInfo, type Socket, type SocketOptions } from 'node:dgram';
import { isIPv6 } from 'node:net';
import { addressOf } from './own-addresses.ts';
import type { Address, Listener, Transport } from './transport.ts';

export interface UdpOptions {
  /** The address of this machine to listen at: `127.0.0.1`, `::1`, or `0.0.0.0` for all of them. */
  readonly host: string;
  /** With 0, the system chooses one that is free. */
  readonly port: number;
  /** Makes a socket; tests put one in its place that fails. */
  readonly create?: (options: SocketOptions) => Socket;
}

/** In milliseconds. */
const TRY_AGAIN = 500;
/** Holds the burst that a seed receives when a whole class joins at once. */
const RECEIVE_BUFFER_BYTES = 2 * 1024 * 1024;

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
export async function openUdp({ host, port, create = createSocket }: UdpOptions): Promise<Transport> {
  let listener: Listener = () => {};
  let closed = false;
  let socket = await listen(port);
  const own = socket.address().port;

  async function listen(at: number): Promise<Socket> {
    const opened = create(isIPv6(host) ? { type: 'udp6', ipv6Only: true } : { type: 'udp4' });
    await new Promise<void>((done, fail) => {
      opened.once('error', (error) => fail(new SocketError(`cannot listen on ${addressOf(host, at)}: ${whyNotListening(error)}`)));
      opened.bind({ address: host, port: at, exclusive: true }, done);
    }).catch((error: unknown) => {
      opened.close();
      throw error;
    });
    try {
      opened.setRecvBufferSize(RECEIVE_BUFFER_BYTES);
    } catch {
      // Some systems refuse. The default size only loses more of a burst.
    }
    opened.removeAllListeners('error');
    opened.once('error', () => void reopen());
    opened.on('message', (datagram: Buffer, from: RemoteInfo) => {
      if (!closed) listener(addressOf(from.address, from.port), new Uint8Array(datagram));
    });
    return opened;
  }

  /** After an error, libuv receives no more on Windows: a network that went away is enough. Until the port can be had again, datagrams are lost, no more. */
  async function reopen(): Promise<void> {
    socket.on('error', () => {});
    await new Promise<void>((done) => socket.close(() => done()));
    while (!closed) {
      try {
        socket = await listen(own);
        if (closed) socket.close();
        return;
      } catch {
        await new Promise((done) => setTimeout(done, TRY_AGAIN).unref());
      }
    }
  }

  return {
    address: addressOf(host, own),
    send(to, datagram) {
      const place = placeOf(to);
      if (closed || place === undefined) return;
      try {
        socket.send(datagram.slice(), place.port, place.host, () => {});
      } catch {
        // A port out of range, or a datagram too large for any network.
      }
    },
    listen: (next) => void (listener = next),
    close: () => {
      if (closed) return Promise.resolve();
      closed = true;
      return new Promise((done) => {
        try {
          socket.close(done);
        } catch {
          // It is being opened anew, and was closed for that.
          done();
        }
      });
    },
  };
}

/** Undefined for what is no address. A name is looked up by the system when something is sent to it. */
function placeOf(address: Address): { readonly host: string; readonly port: number } | undefined {
  const [, v6, name, digits] = /^(?:\[([\da-fA-F:.%\w]+)\]|([\w.-]{1,253})):(\d{1,5})$/.exec(address) ?? [];
  const port = Number(digits);
  const host = v6 ?? name;
  return host === undefined || port < 1 || port > 65_535 ? undefined : { host, port };
}
