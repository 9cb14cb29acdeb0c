import { execFile, spawn, type ChildProcess } from 'node:child_process';
import { randomBytes, randomInt } from 'node:crypto';
import { createSocket, type Socket } from 'node:dgram';
import { once } from 'node:events';
import { connect, createServer, type Server, type Socket as Connection } from 'node:net';
import { createInterface } from 'node:readline';
import { promisify } from 'node:util';
import { LOOPBACK, Subject } from './subject.ts';

interface Port {
  readonly number: number;
  readonly udp: Socket;
  readonly tcp: Server;
}

const BIND_ATTEMPTS = 100;
const START_TIMEOUT = 15_000;
/** Below the ephemeral range, so that no outgoing connection takes a port before its agent binds it. */
let nextPort = randomInt(20_000, 30_000);

/** Serf agents with default timing. Each advertises a relay, which counts its traffic and can cut it off. */
export class SerfCluster extends Subject {
  readonly #key = randomBytes(32).toString('base64');
  readonly #relays: Port[] = [];
  readonly #ports: number[] = [];
  readonly #rpcFlags: string[] = [];
  readonly #agents: ChildProcess[] = [];
  readonly #killAll = (): void => this.#agents.forEach((agent) => agent.kill('SIGKILL'));

  async start(): Promise<void> {
    process.once('exit', this.#killAll);
    for (let member = 0; member < this.size; member++) {
      const relay = await openPort();
      this.#relays.push(relay);
      this.#ports.push(await freePort());
      relay.udp.on('message', (datagram, source) => this.#relayDatagram(datagram, source.port, member));
      relay.tcp.on('connection', (connection) => this.#relayConnection(connection, member));
    }
    await this.#spawn(0, []);
    const join = [`-retry-join=${LOOPBACK}:${this.#relays[0]!.number}`, '-retry-interval=1s'];
    await Promise.all(Array.from({ length: this.size - 1 }, (_, index) => this.#spawn(index + 1, join)));
  }

  /** The clock starts when the writer logs its own update, so starting the command is not counted. */
  async write(member: number, value: string): Promise<void> {
    await promisify(execFile)('serf', ['tags', this.#rpcFlags[member]!, `-set=color=${value}`]);
  }

  crash(member: number): void {
    this.#agents[member]!.kill('SIGKILL');
  }

  async stop(): Promise<void> {
    process.off('exit', this.#killAll);
    this.#killAll();
    await Promise.all(this.#relays.map(closePort));
  }

  async #spawn(member: number, extraFlags: readonly string[]): Promise<void> {
    this.#rpcFlags[member] = `-rpc-addr=${LOOPBACK}:${await freePort()}`;
    const flags = [
      `-node=${member}`,
      `-bind=${LOOPBACK}:${this.#ports[member]}`,
      `-advertise=${LOOPBACK}:${this.#relays[member]!.number}`,
      this.#rpcFlags[member],
      `-encrypt=${this.#key}`,
    ];
    const agent = spawn('serf', ['agent', ...flags, ...extraFlags], { stdio: ['ignore', 'pipe', 'ignore'] });
    this.#agents[member] = agent;
    const log = createInterface(agent.stdout).on('line', (line) => {
      if (line.includes('EventMemberUpdate')) this.arrivals.set(member, performance.now());
      const [, event, name] = /EventMember(Join|Failed): (\d+)/.exec(line) ?? [];
      if (event === undefined) return;
      this.observe(member, Number(name), event === 'Failed');
      log.emit('started');
    });
    await once(log, 'started', { signal: AbortSignal.timeout(START_TIMEOUT) }).catch(() => {
      throw new Error(`Serf agent ${member} did not start`);
    });
  }

  /** Forwards from the sender's relay, so that replies are relayed too. */
  #relayDatagram(datagram: Buffer, sourcePort: number, to: number): void {
    const from = this.#ports.indexOf(sourcePort);
    if (from === -1 || !this.transmit(from, to, datagram.length)) return;
    this.#relays[from]!.udp.send(datagram, this.#ports[to], LOOPBACK, () => {});
  }

  /** A connection doesn't reveal which agent opened it, so all are refused while a member is isolated. */
  #relayConnection(incoming: Connection, to: number): void {
    if (this.isolated !== undefined) {
      incoming.destroy();
      return;
    }
    const outgoing = connect(this.#ports[to]!, LOOPBACK);
    this.#pipe(incoming, outgoing);
    this.#pipe(outgoing, incoming);
  }

  #pipe(source: Connection, target: Connection): void {
    source.on('data', (data) => (this.bytes += data.length));
    source.on('error', () => target.destroy());
    source.pipe(target);
  }
}

/** Serf needs the same port for UDP and TCP. */
async function openPort(): Promise<Port> {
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
  throw new Error('found no free port for Serf');
}

async function closePort({ udp, tcp }: Port): Promise<void> {
  tcp.close();
  await once(udp.close(), 'close');
}

async function freePort(): Promise<number> {
  const port = await openPort();
  await closePort(port);
  return port.number;
}
