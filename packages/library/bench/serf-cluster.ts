import { spawn, type ChildProcess } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { connect, type Socket as Connection } from 'node:net';
import { createInterface } from 'node:readline';
import { decodeMultiStream, encode } from '@msgpack/msgpack';
import { freePort, LOOPBACK } from './ports.ts';
import { Subject } from './subject.ts';

const START_TIMEOUT = 15_000;

/** Serf agents with default timing. Each advertises its relay. */
export class SerfCluster extends Subject {
  readonly #key = randomBytes(32).toString('base64');
  readonly #rpcPorts: number[] = [];
  readonly #agents: ChildProcess[] = [];
  readonly #killAll = (): void => this.#agents.forEach((agent) => agent.kill('SIGKILL'));

  override async prepare(): Promise<void> {
    await super.prepare();
    process.once('exit', this.#killAll);
    for (const [member, relay] of this.relays.entries()) {
      relay.tcp.on('connection', (connection) => this.#relayConnection(connection, member));
      await this.#spawn(member);
    }
  }

  async join(): Promise<void> {
    const request = { Existing: [this.relayAddress(0)], Replay: false };
    await Promise.all(this.#rpcPorts.slice(1).map((port) => call(port, 'join', request)));
  }

  write(member: number, value: string): Promise<void> {
    return call(this.#rpcPorts[member]!, 'tags', { Tags: { color: value } });
  }

  crash(member: number): void {
    this.#agents[member]!.kill('SIGKILL');
  }

  override async stop(): Promise<void> {
    process.off('exit', this.#killAll);
    this.#killAll();
    await super.stop();
  }

  async #spawn(member: number): Promise<void> {
    this.#rpcPorts[member] = await freePort();
    const flags = [
      `-node=${member}`,
      `-bind=${LOOPBACK}:${this.ports[member]}`,
      `-advertise=${this.relayAddress(member)}`,
      `-rpc-addr=${LOOPBACK}:${this.#rpcPorts[member]}`,
      `-encrypt=${this.#key}`,
    ];
    const agent = spawn('serf', ['agent', ...flags], { stdio: ['ignore', 'pipe', 'ignore'] });
    this.#agents[member] = agent;
    const log = createInterface(agent.stdout).on('line', (line) => {
      const [, event, name] = /EventMember(Join|Failed|Update): (\d+)/.exec(line) ?? [];
      if (event === undefined) return;
      if (event === 'Update') this.observeWrite(member, Number(name));
      else this.observe(member, Number(name), event === 'Failed');
      log.emit('started');
    });
    await once(log, 'started', { signal: AbortSignal.timeout(START_TIMEOUT) }).catch(() => {
      throw new Error(`Serf agent ${member} did not start`);
    });
  }

  /** A connection doesn't reveal which agent opened it, so all are refused while a member is isolated. */
  #relayConnection(incoming: Connection, to: number): void {
    if (this.isolated !== undefined) {
      incoming.destroy();
      return;
    }
    const outgoing = connect(this.ports[to]!, LOOPBACK);
    this.#pipe(incoming, outgoing);
    this.#pipe(outgoing, incoming);
  }

  #pipe(source: Connection, target: Connection): void {
    source.on('data', (data) => (this.bytes += data.length));
    source.on('error', () => target.destroy());
    source.pipe(target);
  }
}

/** Uses the agent's RPC protocol, because starting a `serf` process for each command would distort the timing. */
async function call(port: number, command: string, body: object): Promise<void> {
  const requests = [{ Command: 'handshake', Seq: 0 }, { Version: 1 }, { Command: command, Seq: 1 }, body];
  const connection = connect(port, LOOPBACK);
  connection.write(Buffer.concat(requests.map((request) => encode(request))));
  try {
    for await (const reply of decodeMultiStream(connection)) {
      const { Seq, Error: problem } = reply as { Seq: number; Error: string };
      if (problem) throw new Error(`serf ${command}: ${problem}`);
      if (Seq === 1) return;
    }
    throw new Error(`serf ${command}: the agent closed the connection`);
  } finally {
    connection.destroy();
  }
}
