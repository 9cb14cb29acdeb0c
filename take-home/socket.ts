/** A UDP socket that reopens itself after an error. */
import { createSocket, type Socket, type SocketOptions } from 'node:dgram';
import { lookup } from 'node:dns';
import { once } from 'node:events';
import { isIP, isIPv4, isIPv6 } from 'node:net';
import { advertisedHost, formatAddress, listensOn, listInterfaces, parseAddress } from './address.ts';
import type { Endpoint, Interfaces } from './address.ts';
import { Timers } from './timers.ts';

const RECEIVE_BUFFER_BYTES = 2 * 1024 * 1024;
const REOPEN_DELAY = 250;
/** Windows reports a port that is reserved, or held exclusively, as EACCES. */
const PORT_TAKEN = ['EADDRINUSE', 'EACCES'];

export class UdpSocket {
  onDatagram: (datagram: Buffer, source: string) => void = () => {};
  readonly host: string;
  readonly #timers = new Timers();
  readonly #closing = new AbortController();
  #socket: Socket | undefined;
  #port = 0;
  #interfaces: Interfaces;

  private constructor(host: string) {
    const interfaces = listInterfaces(host);
    if (interfaces === undefined) process.emitWarning('cannot list the network interfaces: set host to an IP address');
    this.host = host;
    this.#interfaces = interfaces ?? [];
  }

  /** Without `port`, takes the first free port of the seeds on this host, or else lets the system pick one. */
  static async open(host: string, seeds: readonly Endpoint[], port?: number): Promise<UdpSocket> {
    const socket = new UdpSocket(host);
    if (port !== undefined) return socket.#bind(port);
    for (const seed of seeds) {
      if (!listensOn(host, seed.host, socket.#interfaces)) continue;
      try {
        return await socket.#bind(seed.port);
      } catch (error) {
        if (!PORT_TAKEN.includes((error as NodeJS.ErrnoException).code ?? '')) throw error;
      }
    }
    return socket.#bind(0);
  }

  advertisedAddress(seeds: readonly Endpoint[]): string {
    return formatAddress({ host: advertisedHost(this.host, seeds, this.#interfaces), port: this.#port });
  }

  refreshInterfaces(): void {
    this.#interfaces = listInterfaces(this.host) ?? this.#interfaces;
  }

  get port(): number {
    return this.#port;
  }

  isOwnAddress(address: string): boolean {
    const endpoint = parseAddress(address);
    return endpoint?.port === this.#port && listensOn(this.host, endpoint.host, this.#interfaces);
  }

  /** Errors are ignored: to the protocol, they are the same as packet loss. */
  send(datagram: Uint8Array, address: string): void {
    const endpoint = parseAddress(address);
    if (endpoint === undefined) return;
    const needsMapping = isIPv6(this.host) && isIPv4(endpoint.host);
    const host = needsMapping ? `::ffff:${endpoint.host}` : endpoint.host;
    ignoreErrors(() => this.#socket?.send(datagram, endpoint.port, host, () => {}));
  }

  close(): void {
    this.#socket = undefined;
    this.#timers.stop();
    this.#closing.abort();
  }

  async #bind(port: number): Promise<this> {
    const type = isIPv6(this.host) ? 'udp6' : 'udp4';
    const socket = createSocket({ type, lookup: lookUpAtOnce, signal: this.#closing.signal });
    try {
      const listening = once(socket, 'listening');
      // Without `exclusive`, the workers of node:cluster would share one port.
      socket.bind({ port, address: this.host, exclusive: true });
      await listening;
      this.#port = socket.address().port;
    } catch (error) {
      ignoreErrors(() => socket.close());
      throw error;
    }
    // Some systems refuse. Senders pace bulk transfers, so the default size works too.
    ignoreErrors(() => socket.setRecvBufferSize(RECEIVE_BUFFER_BYTES));
    socket.on('message', (datagram, source) => {
      this.onDatagram(datagram, formatAddress({ host: source.address, port: source.port }));
    });
    socket.on('error', (error) => process.emitWarning(error));
    // On Windows, a socket stops receiving after an error.
    socket.once('error', () => {
      this.#socket = undefined;
      ignoreErrors(() => socket.close());
      this.#reopen();
    });
    this.#socket = socket;
    return this;
  }

  #reopen(): void {
    this.#timers.after(REOPEN_DELAY, () => {
      this.#bind(this.#port).catch(() => this.#reopen());
    });
  }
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
