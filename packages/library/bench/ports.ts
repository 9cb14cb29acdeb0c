/** Loopback ports for the members and relays of a benchmark. */
import { randomInt } from 'node:crypto';
import { createSocket, type Socket } from 'node:dgram';
import { once } from 'node:events';
import { createServer, type Server } from 'node:net';

export const LOOPBACK = '127.0.0.1';

export interface Port {
  readonly number: number;
  readonly udp: Socket;
  readonly tcp: Server;
}

const BIND_ATTEMPTS = 100;
/** Below the ephemeral range, so that no outgoing connection takes a port before its agent binds it. */
let nextPort = randomInt(20_000, 30_000);

/** Serf needs the same port for UDP and TCP. */
export async function openPort(): Promise<Port> {
  for (let attempt = 0; attempt < BIND_ATTEMPTS; attempt++) {
    const port = { number: nextPort++, udp: createSocket('udp4'), tcp: createServer() };
    try {
      await once(port.udp.bind(port.number, LOOPBACK), 'listening');
      await once(port.tcp.listen(port.number, LOOPBACK), 'listening');
      return port;
    } catch {
      await closePort(port);
    }
  }
  throw new Error('found no free port');
}

export async function closePort({ udp, tcp }: Port): Promise<void> {
  tcp.close();
  await once(udp.close(), 'close');
}

export async function freePort(): Promise<number> {
  const port = await openPort();
  await closePort(port);
  return port.number;
}
