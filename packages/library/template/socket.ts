/** A member's socket, which knows the addresses of its own host. */
import { formatAddress, parseAddress, type Endpoint } from '../../../src/datagram/endpoint.ts';
import { ReopeningSocket } from '../../../src/datagram/socket.ts';
import { advertisedHost, listensOn, listInterfaces, type Interfaces } from './address.ts';

/** Windows reports a port that is reserved, or held exclusively, as EACCES. */
const PORT_TAKEN = ['EADDRINUSE', 'EACCES'];

export class UdpSocket extends ReopeningSocket {
  #interfaces: Interfaces;

  private constructor(host: string) {
    super(host, true);
    this.onError = (error) => process.emitWarning(error);
    const interfaces = listInterfaces(host);
    if (interfaces === undefined) process.emitWarning('cannot list the network interfaces: set host to an IP address');
    this.#interfaces = interfaces ?? [];
  }

  /** Without `port`, takes the first free port of the seeds on this host, or else lets the system pick one. */
  static async open(host: string, seeds: readonly Endpoint[], port?: number): Promise<UdpSocket> {
    const socket = new UdpSocket(host);
    if (port !== undefined) return socket.bind(port);
    for (const seed of seeds) {
      if (!listensOn(host, seed.host, socket.#interfaces)) continue;
      try {
        return await socket.bind(seed.port);
      } catch (error) {
        if (!PORT_TAKEN.includes((error as NodeJS.ErrnoException).code ?? '')) throw error;
      }
    }
    return socket.bind(0);
  }

  advertisedAddress(seeds: readonly Endpoint[]): string {
    return formatAddress({ host: advertisedHost(this.host, seeds, this.#interfaces), port: this.port });
  }

  refreshInterfaces(): void {
    this.#interfaces = listInterfaces(this.host) ?? this.#interfaces;
  }

  isOwnAddress(address: string): boolean {
    const endpoint = parseAddress(address);
    return endpoint?.port === this.port && listensOn(this.host, endpoint.host, this.#interfaces);
  }
}
