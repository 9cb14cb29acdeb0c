import { connect, createServer, type Socket } from 'node:net';
import { encodeFrame, frameReader, LONGEST_NAME } from './frames.ts';
import type { Address, Listener, Transport } from '../../../src/wire/transport.ts';
import { SocketError, whyNotListening } from '../../../src/wire/udp.ts';

/*
 * Where a network carries no datagrams between its guests, everybody can still reach one place over TCP.
 * A relay passes datagrams on by name. It knows no secret: what it carries is sealed.
 */

/** A reader that is slower than this many bytes loses datagrams, as it would on any network. */
const MOST_WAITING = 1 << 20;
/** More guests than any class has. */
const MOST_GUESTS = 5_000;
/** In milliseconds. After a change of address, TCP takes many minutes to notice that a connection is dead. */
const BEAT = 2_000;
/** So many beats without a sign of life, and a connection counts as dead. */
const MOST_SILENT = 5;

interface RelaySetup {
  readonly host: string;
  readonly port: number;
  /** Tests take a shorter one. */
  readonly beat?: number;
}

export interface Relay {
  readonly port: number;
  close(): Promise<void>;
}

/** Opens a relay. The first frame of a guest names it, and says nothing; the relay answers with one in the same name when it is taken. */
export async function openRelay({ host, port, beat = BEAT }: RelaySetup): Promise<Relay> {
  const guests = new Map<string, Socket>();
  /** All connections, and when each was last heard. */
  const sockets = new Map<Socket, number>();
  const isTaken = (name: string): boolean => {
    const holder = guests.get(name);
    if (holder !== undefined && performance.now() - sockets.get(holder)! > MOST_SILENT * beat) holder.destroy();
    return holder?.destroyed === false;
  };
  const server = createServer({ noDelay: true }, (socket) => {
    sockets.set(socket, performance.now());
    let own: string | undefined;
    const read = frameReader(({ name, datagram }) => {
      if (own !== undefined) return pass(guests.get(name), own, datagram);
      if (name === '' || isTaken(name) || guests.size >= MOST_GUESTS) return void socket.destroy();
      guests.set((own = name), socket);
      pass(socket, own, new Uint8Array());
    });
    socket.on('data', (piece: Buffer) => {
      sockets.set(socket, performance.now());
      if (!read(piece)) socket.destroy();
    });
    socket.on('error', () => {});
    socket.on('close', () => {
      sockets.delete(socket);
      if (own !== undefined && guests.get(own) === socket) guests.delete(own);
    });
  });
  await new Promise<void>((done, fail) => {
    server.once('error', (error) => fail(new SocketError(`cannot open a relay at ${host}:${port}: ${whyNotListening(error)}`)));
    server.listen({ host, port, exclusive: true }, done);
  });
  return {
    port: (server.address() as { port: number }).port,
    close: () => new Promise((done) => {
      for (const socket of sockets.keys()) socket.destroy();
      server.close(() => done());
    }),
  };
}

function pass(to: Socket | undefined, name: string, datagram: Uint8Array): void {
  const frame = encodeFrame({ name, datagram });
  if (to === undefined || frame === undefined || to.writableLength > MOST_WAITING) return;
  to.write(frame);
}

export interface RelayedOptions extends RelaySetup {
  /** What others call this one, at most 255 bytes. */
  readonly name: Address;
  /** Called when the connection has ended after all, whoever ended it. */
  readonly onClosed?: () => void;
}

/** Datagrams by way of a relay. Rejects with a {@link SocketError} where there is no relay, or the name is taken. */
export async function openRelayed(options: RelayedOptions): Promise<Transport> {
  const { host, port, name, beat = BEAT, onClosed = () => {} } = options;
  const where = `the relay at ${host}:${port}`;
  if (name === '' || Buffer.byteLength(name) > LONGEST_NAME) throw new SocketError(`${JSON.stringify(name)} is not a valid name for ${where}; expected 1 to ${LONGEST_NAME} bytes`);
  const socket = connect({ host, port, noDelay: true });
  let listener: Listener = () => {};
  let closed = false;
  await new Promise<void>((done, fail) => {
    let taken = false;
    const read = frameReader((frame) => {
      if (!taken) {
        taken = true;
        return done();
      }
      const isEcho = frame.name === name && frame.datagram.length === 0;
      if (!closed && !isEcho) listener(frame.name, frame.datagram);
    });
    socket.on('connect', () => socket.write(encodeFrame({ name, datagram: new Uint8Array() })!));
    socket.on('data', (piece: Buffer) => read(piece) || socket.destroy());
    socket.on('error', ({ message }) => fail(new SocketError(`cannot reach ${where}: ${message}`)));
    socket.on('close', () => fail(new SocketError(`${where} rejected the name ${JSON.stringify(name)}: it is already in use`)));
  });
  if (socket.destroyed) onClosed();
  else endIfSilent(socket.once('close', onClosed), name, beat);
  return {
    address: name,
    send: (to, datagram) => {
      const frame = encodeFrame({ name: to, datagram });
      if (!closed && frame !== undefined && socket.writableLength <= MOST_WAITING) socket.write(frame);
    },
    listen: (next) => void (listener = next),
    close: () => {
      if (closed) return Promise.resolve();
      closed = true;
      return new Promise((done) => {
        if (socket.destroyed) return done();
        socket.once('close', () => done());
        socket.destroy();
      });
    },
  };
}

/** Sends an empty datagram to our own name at each beat, and ends the connection when nothing comes back. */
function endIfSilent(socket: Socket, name: Address, beat: number): void {
  let silent = 0;
  const beats = setInterval(() => {
    if (++silent > MOST_SILENT) socket.destroy();
    else pass(socket, name, new Uint8Array());
  }, beat).unref();
  socket.on('data', () => (silent = 0));
  socket.once('close', () => clearInterval(beats));
}
