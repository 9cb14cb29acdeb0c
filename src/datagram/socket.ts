/** A UDP socket that reopens itself after an error. */
import { createSocket, type Socket, type SocketOptions } from 'node:dgram';
import { lookup } from 'node:dns';
import { once } from 'node:events';
import { isIP, isIPv4, isIPv6 } from 'node:net';
import { formatAddress, parseAddress } from './endpoint.ts';

/** Holds the burst that a seed receives when many members join at once. */
const RECEIVE_BUFFER_BYTES = 2 * 1024 * 1024;
const REOPEN_DELAY_MS = 250;

export class ReopeningSocket {
  onDatagram: (datagram: Buffer, source: string) => void = () => {};
  onError: (error: Error) => void = () => {};
  readonly host: string;
  readonly #isDualStack: boolean;
  #socket: Socket | undefined;
  #port = 0;
  #isClosed = false;
  #reopening: NodeJS.Timeout | undefined;

  /** A dual-stack socket on `::` also serves IPv4. */
  constructor(host: string, isDualStack: boolean) {
    this.host = host;
    this.#isDualStack = isDualStack;
  }

  get port(): number {
    return this.#port;
  }

  /** With port 0, the system picks a free one. After a rejection, another port can be tried. */
  async bind(port: number): Promise<this> {
    const family = isIPv6(this.host)
      ? { type: 'udp6' as const, ipv6Only: !this.#isDualStack }
      : { type: 'udp4' as const };
    const socket = createSocket({ ...family, lookup: lookUpAtOnce });
    try {
      const listening = once(socket, 'listening');
      // Without `exclusive`, the workers of node:cluster would share one port.
      socket.bind({ port, address: this.host, exclusive: true });
      await listening;
      this.#port = socket.address().port;
    } catch (error) {
      await closeSocket(socket);
      throw error;
    }
    // Some systems refuse. The default size only loses more of a burst.
    ignoreErrors(() => socket.setRecvBufferSize(RECEIVE_BUFFER_BYTES));
    socket.on('message', (datagram, source) => {
      this.onDatagram(datagram, formatAddress({ host: source.address, port: source.port }));
    });
    socket.on('error', (error) => this.onError(error));
    // On Windows, a socket stops receiving after an error, such as a network that went away.
    socket.once('error', () => {
      void this.#release();
      this.#reopen();
    });
    this.#socket = socket;
    if (this.#isClosed) await this.#release();
    return this;
  }

  /** Errors are ignored: to the protocol, they are the same as packet loss. */
  send(datagram: Uint8Array, address: string): void {
    const endpoint = parseAddress(address);
    if (endpoint === undefined) return;
    const needsMapping = isIPv6(this.host) && isIPv4(endpoint.host);
    const host = needsMapping ? `::ffff:${endpoint.host}` : endpoint.host;
    ignoreErrors(() => this.#socket?.send(datagram, endpoint.port, host, () => {}));
  }

  /** Stops at once, and resolves when the port is free. */
  close(): Promise<void> {
    this.#isClosed = true;
    clearTimeout(this.#reopening);
    return this.#release();
  }

  async #release(): Promise<void> {
    const socket = this.#socket;
    this.#socket = undefined;
    if (socket !== undefined) await closeSocket(socket);
  }

  #reopen(): void {
    if (this.#isClosed) return;
    this.#reopening = setTimeout(() => void this.bind(this.#port).catch(() => this.#reopen()), REOPEN_DELAY_MS);
  }
}

function closeSocket(socket: Socket): Promise<void> {
  return new Promise((resolve) => socket.close(resolve));
}

/** Node's own lookup answers in a later tick, even for an IP address. A process that exits first never sends. */
const lookUpAtOnce: SocketOptions['lookup'] = (host, options, callback) => {
  if (isIP(host) === 0) lookup(host, options, callback);
  else callback(null, host, isIP(host));
};

function ignoreErrors(call: () => void): void {
  try {
    call();
  } catch {
    // Thrown from a timer or an event handler, the error would end the application.
  }
}
