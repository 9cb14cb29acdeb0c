/**
 * Runs random faults against the take-home library, and checks its README's promises through the public API:
 *
 * - Once faults stop, all members list each other as alive and hold the same values.
 * - A write survives unless it was overwritten, or its holder crashed or warned on leaving. So does a delete.
 * - On a healthy network, `join` resolves with the cluster's state and nothing warns.
 * - Events name real members, and replaying the `change` events yields the replica.
 * - Every datagram fits a 1,280-byte path.
 */
import assert from 'node:assert/strict';
import * as fc from 'fast-check';
import { VirtualNetwork } from '../bench/virtual-network.ts';
import type { Gossip, Options } from '../template/index.ts';

const MAX_MEMBERS = 5;
/** Too many keys for one digest, so a sync skips matching ranges. A write or a delete covers one group of them. */
const GROUPS = 4;
const KEYS = Array.from({ length: 96 }, (_, index) => `key/${index}`);
const SETTLE_ROUNDS = 90;
/** Long enough for a departed member to be removed. */
const LONG_WAIT = 70;
const MAX_DATAGRAM_BYTES = 1_280 - 48;

const member = fc.nat(MAX_MEMBERS - 1);
const group = fc.nat(GROUPS - 1);
const gap = fc.constantFrom(0, 0.3, 2, 12);
const kind = <Kind extends string>(name: Kind) => fc.constant(name);
const action = fc.oneof(
  { weight: 3, arbitrary: fc.record({ kind: kind('write'), member, group }) },
  { weight: 3, arbitrary: fc.record({ kind: kind('delete'), member, group }) },
  { weight: 2, arbitrary: fc.record({ kind: kind('wait'), rounds: fc.constantFrom(0.1, 1, 8, LONG_WAIT) }) },
  { weight: 2, arbitrary: fc.record({ kind: kind('rolling restart'), member, gap }) },
  { weight: 2, arbitrary: fc.record({ kind: kind('isolate'), member }) },
  fc.record({ kind: kind('delete during an outage'), member, othersRestart: fc.constantFrom(true, true, false) }),
  fc.record({ kind: kind('restart all others at once'), member, gap }),
  fc.record({ kind: kind('restart'), member, gap }),
  fc.record({ kind: kind('crash'), member, gap }),
  fc.record({ kind: kind('block'), from: member, to: member }),
  fc.record({ kind: kind('lose'), share: fc.constantFrom(0.05, 0.3) }),
  fc.record({ kind: kind('pause'), member, rounds: fc.constantFrom(2, 15) }),
  fc.record({ kind: kind('skew'), member, minutes: fc.constantFrom(-60, -1, 1, 60) }),
  fc.record({ kind: kind('settle') }),
);

export const scenarios = fc.record({
  seed: fc.noShrink(fc.nat()),
  size: fc.integer({ min: 2, max: MAX_MEMBERS }),
  seeds: fc.integer({ min: 1, max: 3 }),
  // With host names, every restart is on a new IP address.
  deployment: fc.constantFrom('fixed seeds', 'named seeds', 'the others', 'one name'),
  actions: fc.array(action, { maxLength: 14, size: 'max' }),
});

type ValueOf<T> = T extends fc.Arbitrary<infer Value> ? Value : never;
type Action = ValueOf<typeof action>;
export type Scenario = ValueOf<typeof scenarios>;
type Value = string | undefined;

/** What one key may hold when the cluster next settles. */
class Expectation {
  allowed: Set<Value>;
  /** The settled value, and everything written since. */
  readonly history: Value[];

  constructor(settled: Value) {
    this.allowed = new Set([settled]);
    this.history = [settled];
  }

  /** A write beats the value that its writer saw. An absent value identifies a write only if it was never deleted. */
  write(seen: Value, value: Value, isUpToDate: boolean) {
    const isIdentified = seen !== undefined || (isUpToDate && this.history.lastIndexOf(undefined) === 0);
    if (isIdentified) this.allowed.delete(seen);
    this.allowed.add(value);
    this.history.push(value);
  }

  mayLoseWrites() {
    this.allowed = new Set(this.history);
  }
}

const hostOf = (index: number, move = 0) => `127.0.${move}.${index + 1}`;
const indexAt = (address: string) => Number(/(\d+):/.exec(address)![1]) - 1;

class Run {
  readonly #net: VirtualNetwork;
  readonly #scenario: Scenario;
  readonly #names: string[];
  readonly #members: Gossip[] = [];
  readonly #replays: Map<string, Value>[] = [];
  readonly #skews: number[] = [];
  readonly #expected = new Map(KEYS.map((key) => [key, new Expectation(undefined)]));
  readonly #announced = new Set<string>();
  readonly #blocked = new Set<string>();
  /** Members that restarted during a fault, and so may lack the settled state. */
  readonly #behind = new Set<number>();
  readonly #readyHosts: string[] = [];
  #moves = 0;
  #loss = 0;
  #isHealthy = true;
  #writes = 0;

  constructor(bundle: string, scenario: Scenario) {
    this.#scenario = scenario;
    this.#names = Array.from({ length: scenario.size }, (_, index) => `n${index}`);
    this.#net = new VirtualNetwork(bundle, scenario.seed);
    this.#net.drop = (from, to) =>
      this.#blocked.has(`${indexAt(from)}>${indexAt(to)}`) || this.#net.random.next() < this.#loss;
  }

  async run() {
    for (const index of this.#names.keys()) await this.#start(index);
    for (let group = 0; group < GROUPS - 1; group++) this.#write(0, group, 'write');
    await this.#settle();
    for (const next of this.#scenario.actions) await this.#perform(next);
    await this.#settle();
  }

  async #perform(next: Action) {
    const { size } = this.#scenario;
    const index = 'member' in next ? next.member % size : 0;
    switch (next.kind) {
      case 'write':
      case 'delete':
        return this.#write(index, next.group, next.kind);
      case 'wait':
        return this.#net.rounds(next.rounds);
      case 'rolling restart':
        for (let turn = 0; turn < size; turn++) await this.#restart((index + turn) % size, next.gap, 'restart');
        return;
      case 'restart all others at once':
        return this.#restartAllExcept(index, next.gap);
      case 'restart':
      case 'crash':
        return this.#restart(index, next.gap, next.kind);
      case 'settle':
        return this.#settle();
      case 'skew':
        this.#skews[index] = next.minutes * 60_000;
        return this.#net.setSkew(this.#members[index]!, this.#skews[index]);
      case 'delete during an outage':
        this.#isolate(index);
        // Deleting most keys leaves ranges that hold nothing but tombstones.
        for (let group = 1; group < GROUPS; group++) this.#write((index + 1) % size, group, 'delete');
        this.#isHealthy = false;
        for (let turn = 1; turn < size; turn++) {
          if (turn <= 2) await this.#net.rounds(LONG_WAIT);
          if (next.othersRestart) await this.#restart((index + turn) % size, 0, 'restart');
        }
        break;
      case 'isolate':
        this.#isolate(index);
        break;
      case 'block':
        this.#blocked.add(`${next.from % size}>${next.to % size}`);
        break;
      case 'lose':
        this.#loss = next.share;
        break;
      case 'pause':
        this.#net.pause(this.#members[index]!, next.rounds);
        break;
    }
    this.#isHealthy = false;
  }

  #isolate(index: number) {
    for (const other of this.#names.keys()) this.#blocked.add(`${index}>${other}`).add(`${other}>${index}`);
  }

  #write(index: number, group: number, how: 'write' | 'delete') {
    const writer = this.#members[index]!;
    for (const key of KEYS.filter((_, position) => position % GROUPS === group)) {
      const value = how === 'write' ? this.#newValue(group) : undefined;
      this.#expected.get(key)!.write(writer.get(key), value, !this.#behind.has(index));
      writer.set(key, value ?? '');
      this.#replays[index]!.set(key, value);
    }
  }

  /** The first group's values are long and random, so that transferring them takes several bursts. */
  #newValue(group: number) {
    const noise = Array.from({ length: group === 0 ? 45 : 1 }, () => this.#net.random.next().toString(36).slice(2, 13));
    return `${++this.#writes}/${noise.join('')}`;
  }

  #start(index: number) {
    return this.#net.finish(this.#launch(index));
  }

  #deploy(index: number): Partial<Options> & { host: string } {
    const { deployment, seeds: count } = this.#scenario;
    if (deployment === 'fixed seeds') {
      return { host: hostOf(index), seeds: this.#names.slice(0, count).map((_, seed) => `${hostOf(seed)}:7001`) };
    }
    const host = hostOf(index, ++this.#moves);
    this.#net.dns.set(`n${index}.test`, host);
    const all = this.#names.map((name) => `${name}.test:7001`);
    if (deployment === 'named seeds') return { host, seeds: all.slice(0, count) };
    return { host, port: 7001, seeds: deployment === 'the others' ? all.toSpliced(index, 1) : ['ready.test:7001'] };
  }

  async #launch(index: number) {
    const options = this.#deploy(index);
    const started = await this.#net.launch(this.#names[index]!, { ...options, skew: this.#skews[index] });
    this.#readyHosts[index] = options.host;
    this.#net.dns.set('ready.test', this.#readyHosts);
    const replay = new Map<string, Value>();
    started.on('change', (key, value) => replay.set(key, value));
    started.on('member', ({ name }) => this.#announced.add(name));
    this.#members[index] = started;
    this.#replays[index] = replay;
  }

  async #restart(index: number, rounds: number, how: 'restart' | 'crash') {
    // Without persistence, some member has to keep the settled state.
    if (this.#names.every((_, other) => other === index || this.#behind.has(other))) return;
    const stopping = this.#members[index]!;
    const warnings = this.#net.warnings.length;
    if (how === 'crash') {
      this.#net.crash(stopping);
      this.#isHealthy = false;
    } else {
      await this.#net.finish(stopping.leave());
    }
    const believesItIsLast = stopping.members().filter(({ state }) => state !== 'left').length === 1;
    const isExcused = this.#net.warnings.length > warnings || believesItIsLast;
    if (how === 'crash' || (isExcused && !this.#isHealthy)) {
      for (const expectation of this.#expected.values()) expectation.mayLoseWrites();
    }
    await this.#net.rounds(rounds);
    await this.#start(index);
    if (this.#isHealthy) this.#checkJoin(index, warnings);
    else this.#behind.add(index);
    await this.#net.rounds(rounds);
  }

  async #restartAllExcept(survivor: number, rounds: number) {
    if (!this.#isHealthy) await this.#settle();
    const others = [...this.#names.keys()].filter((index) => index !== survivor);
    const warnings = this.#net.warnings.length;
    await this.#net.finish(Promise.all(others.map((index) => this.#members[index]!.leave())));
    await this.#net.rounds(rounds);
    const joins = others.map(async (index) => {
      await this.#launch(index);
      this.#checkJoin(index, warnings);
    });
    await this.#net.finish(Promise.all(joins));
  }

  #checkJoin(index: number, earlierWarnings: number) {
    for (const [key, { history }] of this.#expected) {
      if (history.length > 1) continue;
      assert.ok(this.#members[index]!.get(key) === history[0], `join resolved without ${key}`);
    }
    assert.deepEqual(this.#net.warnings.slice(earlierWarnings), [], 'a healthy restart warned');
  }

  #hasConverged() {
    const [first] = this.#members;
    return this.#members.every((each) => {
      const alive = each.members().filter(({ state }) => state === 'alive');
      return alive.length === this.#names.length && KEYS.every((key) => each.get(key) === first!.get(key));
    });
  }

  async #settle() {
    this.#blocked.clear();
    this.#loss = 0;
    // Outlast any pause, and the suspicions that it causes.
    await this.#net.rounds(this.#isHealthy ? 6 : 22);
    for (let round = 0; round < SETTLE_ROUNDS && !this.#hasConverged(); round++) await this.#net.rounds(1);
    assert.ok(this.#hasConverged(), `no convergence within ${SETTLE_ROUNDS} rounds`);
    await this.#net.rounds(0.01);

    for (const [key, { allowed }] of this.#expected) {
      const value = this.#members[0]!.get(key);
      const stale = allowed.has(undefined) ? 'came back after a delete' : 'has an overwritten value';
      const problem = value === undefined ? 'was lost' : stale;
      assert.ok(allowed.has(value), `${key} ${problem}`);
      for (const replay of this.#replays) assert.equal(replay.get(key), value, `the change events of ${key} are wrong`);
      this.#expected.set(key, new Expectation(value));
    }
    for (const name of this.#announced) assert.ok(this.#names.includes(name), `an event named ${name}`);
    const conflict = this.#net.warnings.find((warning) => warning.includes('same name'));
    assert.equal(conflict, undefined, 'a restart was reported as a name conflict');
    this.#behind.clear();
    this.#isHealthy = true;
  }

  checkDatagrams() {
    assert.ok(this.#net.largestDatagram <= MAX_DATAGRAM_BYTES, `sent ${this.#net.largestDatagram} bytes`);
  }
}

/** Rejects if the library breaks a promise. */
export async function runScenario(bundle: string, scenario: Scenario): Promise<void> {
  const run = new Run(bundle, scenario);
  await run.run();
  run.checkDatagrams();
}
