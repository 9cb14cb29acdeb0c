import { randomUUID } from 'node:crypto';
import { createSocket, type Socket, type SocketOptions } from 'node:dgram';
import { loadLibrary, type Library } from './load-library.ts';
import { Subject } from './subject.ts';

/** Members of the take-home library in this process, each on its own loopback socket. */
export class LibraryCluster extends Subject {
  readonly #members: Awaited<ReturnType<Library['join']>>[] = [];
  readonly #library: Library;
  readonly #secret = randomUUID();
  readonly #crashed = new Set<number>();
  #isStopping = false;

  constructor(size: number, bundle: string) {
    super(size);
    const dgram = { createSocket: (options: SocketOptions): Socket => this.#redirect(createSocket(options)) };
    // The scenario ends with crashed members, so the library would rightly warn that no peer took the test data.
    const emitWarning = (warning: string | Error): void => {
      if (!this.#isStopping) process.emitWarning(warning);
    };
    const { env, stdout, stderr } = process;
    this.#library = loadLibrary(bundle, { 'node:dgram': dgram }, { process: { env, stdout, stderr, emitWarning } });
  }

  override async prepare(): Promise<void> {
    await super.prepare();
    await this.#join(0, []);
  }

  async join(): Promise<void> {
    const seeds = [this.relayAddress(0)];
    await Promise.all(Array.from({ length: this.size - 1 }, (_, index) => this.#join(index + 1, seeds)));
  }

  async write(member: number, value: string): Promise<void> {
    this.observeWrite(member, member);
    this.#members[member]!.set(`color/${member}`, value);
  }

  crash(member: number): void {
    this.#crashed.add(member);
  }

  override async stop(): Promise<void> {
    this.#isStopping = true;
    await Promise.all(this.#members.map((member) => member.leave()));
    await super.stop();
  }

  async #join(index: number, seeds: readonly string[]): Promise<void> {
    const member = await this.#library.join({
      name: String(index),
      secret: this.#secret,
      seeds,
      port: this.ports[index],
    });
    this.#members[index] = member;
    member.on('member', ({ name, state }) => this.observe(index, Number(name), state === 'dead'));
    member.on('change', (key) => this.observeWrite(index, Number(key.split('/')[1])));
  }

  /** The library has no option to advertise a relay, so its datagrams are readdressed. */
  #redirect(socket: Socket): Socket {
    const realSend = socket.send.bind(socket);
    const send = (datagram: Uint8Array, port: number, host: string, onSent: () => void): void => {
      if (this.#crashed.has(this.ports.indexOf(socket.address().port))) return;
      realSend(datagram, this.relays[this.ports.indexOf(port)]?.number ?? port, host, onSent);
    };
    return Object.assign(socket, { send });
  }
}
