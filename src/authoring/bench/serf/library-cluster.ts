import { randomUUID } from 'node:crypto';
import { createSocket, type Socket, type SocketOptions } from 'node:dgram';
import { loadLibrary, type Library } from './load-library.ts';
import { Subject } from './subject.ts';

/** Members of the take-home library in this process, each on its own loopback socket. */
export class LibraryCluster extends Subject {
  readonly members: Awaited<ReturnType<Library['join']>>[] = [];
  readonly #library: Library;
  readonly #secret = randomUUID();
  readonly #ports: number[] = [];
  readonly #crashed = new Set<number>();
  #isStopping = false;

  constructor(size: number, bundle: string) {
    super(size);
    const dgram = { createSocket: (options: SocketOptions): Socket => this.#meter(createSocket(options)) };
    // The scenario ends with crashed members, so the library would rightly warn that no peer took the test data.
    const emitWarning = (warning: string | Error): void => {
      if (!this.#isStopping) process.emitWarning(warning);
    };
    const { env, stdout, stderr } = process;
    this.#library = loadLibrary(bundle, { 'node:dgram': dgram }, { process: { env, stdout, stderr, emitWarning } });
  }

  async start(): Promise<void> {
    await this.#join(0, []);
    const seeds = [this.members[0]!.address];
    await Promise.all(Array.from({ length: this.size - 1 }, (_, index) => this.#join(index + 1, seeds)));
  }

  async write(member: number, value: string): Promise<void> {
    this.arrivals.set(member, performance.now());
    this.members[member]!.set('color', value);
  }

  crash(member: number): void {
    this.#crashed.add(member);
  }

  async stop(): Promise<void> {
    this.#isStopping = true;
    await Promise.all(this.members.map((member) => member.leave()));
  }

  async #join(index: number, seeds: readonly string[]): Promise<void> {
    const member = await this.#library.join({ name: String(index), secret: this.#secret, seeds });
    this.members[index] = member;
    this.#ports[index] = Number(member.address.split(':')[1]);
    member.on('member', ({ name, state }) => this.observe(index, Number(name), state === 'dead'));
    member.on('change', () => this.arrivals.set(index, performance.now()));
  }

  #meter(socket: Socket): Socket {
    const realSend = socket.send.bind(socket);
    const send = (datagram: Uint8Array, port: number, host: string, onSent: () => void): void => {
      const from = this.#ports.indexOf(socket.address().port);
      if (this.#crashed.has(from)) return;
      if (this.transmit(from, this.#ports.indexOf(port), datagram.length)) realSend(datagram, port, host, onSent);
    };
    return Object.assign(socket, { send });
  }
}
