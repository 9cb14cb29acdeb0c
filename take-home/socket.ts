/** A UDP socket that takes the first free port from a list, and reopens itself after an error. */
import { createSocket, type Socket } from 'node:dgram';
import { once } from 'node:events';
import { isIPv4, isIPv6 } from 'node:net';
import { formatAddress, listensOn, parseAddress } from './address.ts';
import { Timers } from './timers.ts';

const RECEIVE_BUFFER_BYTES = 2 * 1024 * 1024;
const REOPEN_DELAY = 250;

export class UdpSocket {
  onDatagram: (datagram: Buffer, source: string) => void = () => {};
  readonly host: string;
  readonly #timers = new Timers();
  readonly #closing = new AbortController();
  #socket: Socket | undefined;
  #port = 0;

  private constructor(host: string) {
    this.host = host;
  }

  /** If none of the preferred ports is free, the operating system picks one. */
  static async open(host: string, preferredPorts: readonly number[]): Promise<UdpSocket> {
    for (const port of preferredPorts) {
      const socket = await new UdpSocket(host).#bind(port).catch(() => undefined);
      if (socket !== undefined) return socket;
    }
    return new UdpSocket(host).#bind(0);
  }

  get port(): number {
    return this.#port;
  }

  isOwnAddress(address: string): boolean {
    const endpoint = parseAddress(address);
    return endpoint?.port === this.#port && listensOn(this.host, endpoint.host);
  }

  /** Errors are ignored: to the protocol, they are the same as packet loss. */
  send(datagram: Uint8Array, address: string): void {
    const endpoint = parseAddress(address);
    if (endpoint === undefined) return;
    const needsMapping = isIPv6(this.host) && isIPv4(endpoint.host);
    this.#socket?.send(datagram, endpoint.port, needsMapping ? `::ffff:${endpoint.host}` : endpoint.host, () => {});
  }

  close(): void {
    this.#socket = undefined;
    this.#timers.stop();
    this.#closing.abort();
  }

  async #bind(port: number): Promise<this> {
    const socket = createSocket({ type: isIPv6(this.host) ? 'udp6' : 'udp4', signal: this.#closing.signal });
    try {
      // Without `exclusive`, the workers of node:cluster would share one port.
      await once(socket.bind({ port, address: this.host, exclusive: true }), 'listening');
    } catch (error) {
      socket.close();
      throw error;
    }
    growReceiveBuffer(socket);
    socket.on('message', (datagram, source) => {
      this.onDatagram(datagram, formatAddress({ host: source.address, port: source.port }));
    });
    socket.on('error', (error) => process.emitWarning(error));
    // On Windows, a socket stops receiving after an error.
    socket.once('error', () => {
      this.#socket = undefined;
      socket.close();
      this.#reopen();
    });
    this.#socket = socket;
    this.#port = socket.address().port;
    return this;
  }

  #reopen(): void {
    this.#timers.after(REOPEN_DELAY, () => {
      this.#bind(this.#port).catch(() => this.#reopen());
    });
  }
}

function growReceiveBuffer(socket: Socket): void {
  try {
    socket.setRecvBufferSize(RECEIVE_BUFFER_BYTES);
  } catch {
    // Some systems refuse. Senders pace bulk transfers, so the default size works too.
  }
}
