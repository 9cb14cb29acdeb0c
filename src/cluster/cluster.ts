import { networkInterfaces } from 'node:os';
import type { NodeId, Update } from '../gossip/types.ts';
import type { Happening, TraceEvent, TraceListener } from '../host/node/trace.ts';
import { compareUpdates } from '../recording/values.ts';
import type { NodeKnobs } from '../sim/knobs.ts';
import { addressesOf } from '../wire/own-addresses.ts';
import { WorkerSource, type Member } from './members.ts';
import { lookAt, type Look } from './look.ts';
import { Numbering } from './numbering.ts';
import type { Deed } from './script.ts';
import type { Truth } from './truth.ts';
import type { Dropping } from './ipc-messages.ts';
import type { Failure } from '../host/failure/failure.ts';
import { MEMBER_KEY } from '../host/node/membership.ts';

export interface ClusterOptions {
  /** The program of a member, ready to be run. */
  readonly program: string;
  /** The absolute path of the module of step 08 for each member, ready to be run. */
  readonly codeOf: (id: NodeId) => string;
  readonly nodes: number;
  readonly host: string;
  /** Where the first member listens; all others, at any port that is free. */
  readonly port?: number;
  /** The id of the first member in the cluster. */
  readonly first: NodeId;
  readonly seed: number;
  /** Milliseconds a round. */
  readonly round: number;
  readonly knobs: NodeKnobs;
  readonly secret: string;
  readonly label?: string | undefined;
  /** Addresses of a cluster to join; without any, this is a new one. */
  readonly seeds?: readonly string[];
  /** A script's writes get increasing versions, so that its result does not depend on timing. */
  readonly isScripted?: boolean;
  readonly listener: TraceListener;
  /** A member ended, and nobody had asked for it. */
  readonly onFailure: (id: NodeId, sentence: string, failure?: Failure) => void;
  /** A member runs, and has not answered for some rounds. */
  readonly onSilent?: (id: NodeId) => void;
  /** A member drops what arrives, and says why: for the first time. */
  readonly onDropped?: (id: NodeId, dropping: Dropping) => void;
}

/** So many processes are started at a time: a hundred at once keep a machine from everything else. */
const AT_ONCE = 8;

/** One key is what the picture is about. */
const KEY = 'rumor';

/** Members as processes of this machine, and all that can be done to them. */
export class Cluster {
  readonly #options: ClusterOptions;
  readonly #workers: WorkerSource;
  readonly #members = new Map<NodeId, Member>();
  readonly #written = new Map<string, Update>();
  #writer: Member | undefined;
  /** Who has heard of another member of this machine. */
  readonly #joined = new WeakSet<Member>();
  readonly #seeds = new WeakMap<Member, readonly Member[]>();
  readonly #numbering: Numbering;
  /** The greatest version of the one key that anybody here has heard of, from this machine or from others. */
  #latest = 0;
  #started = performance.now();
  #round = 0;
  #loss = 0;
  #hasMetOthers = false;
  #cut: readonly [first: NodeId, last: NodeId] | undefined;
  /** Who ended, and nobody had asked for it. */
  readonly #failed = new Set<NodeId>();
  /** What to do when a member listens, or has failed to. */
  readonly #onOpen = new Map<NodeId, () => void>();

  constructor(options: ClusterOptions) {
    this.#options = options;
    this.#numbering = new Numbering(options.first, this.#members);
    this.#workers = new WorkerSource(options.program, {
      said: (member, said) => {
        if (said.type === 'happened') for (const event of said.events) this.#hear(member, event);
        if (said.type === 'dropped') options.onDropped?.(member.id, said.dropping);
        if (said.type === 'open') this.#opened(member.id);
        if (said.type === 'left') this.#tell({ type: 'crashed', node: member.id });
      },
      silent: ({ id }) => options.onSilent?.(id),
      failed: ({ id }, sentence, failure) => {
        this.#failed.add(id);
        this.#tell({ type: 'crashed', node: id });
        this.#opened(id);
        options.onFailure(id, sentence, failure);
      },
    });
  }

  get round(): number {
    return this.#round;
  }

  get members(): readonly Member[] {
    return [...this.#members.values()];
  }

  /** Starts all members, some at a time, and lets each join through the first one as soon as it listens. */
  async open(): Promise<void> {
    const { nodes } = this.#options;
    for (let first = 0; first < nodes; first += AT_ONCE) {
      const ids = Array.from({ length: Math.min(AT_ONCE, nodes - first) }, (_, i) => first + i);
      await Promise.all(ids.map((id) => this.#bear(id)));
      for (const id of ids) this.#join(this.#members.get(id)!);
    }
    this.#started = performance.now();
  }

  /** The next round begins: the parent's round, by which the trace and scripts count. */
  nextRound(): void {
    this.#round++;
    this.#tell({ type: 'round' });
    this.#followNetwork();
    this.#helpStranded();
  }

  /** When the machine gets another address, as in a move to a hotspot, its members would lose each other. */
  #followNetwork(): void {
    const cards = networkInterfaces();
    const moved = this.members.filter((member) => {
      if (member.state === 'gone' || member.addresses[0] === undefined) return false;
      const now = addressesOf(this.#options.host, Number(member.addresses[0].split(':').at(-1)), cards);
      if (now.length === 0 || now.join() === member.addresses.join()) return false;
      member.addresses = now;
      return true;
    });
    for (const member of moved) member.order({ do: 'move', addresses: member.addresses });
    if (moved.length > 0) this.#suffer();
  }

  /** Answers with a sentence when it cannot be done. */
  perform(deed: Deed): string | undefined {
    if ('id' in deed && deed.do !== 'start') {
      const state = this.#members.get(deed.id)?.state;
      if (state === undefined) return `there is no member ${deed.id}`;
      if (state === 'gone' || state === 'starting') return `member ${deed.id} is ${state === 'gone' ? 'down' : 'still starting'}`;
    }
    switch (deed.do) {
      case 'kill':
        this.#members.get(deed.id)!.kill();
        this.#members.get(deed.id)!.state = 'gone';
        this.#tell({ type: 'crashed', node: deed.id });
        return undefined;
      case 'stop':
        this.#members.get(deed.id)!.stop();
        return undefined;
      case 'go':
        this.#members.get(deed.id)!.go();
        return undefined;
      case 'start':
        return this.#start(deed.id);
      case 'leave':
        this.#members.get(deed.id)!.order({ do: 'leave' });
        return undefined;
      case 'write':
        return this.#write(deed.id, deed.value);
      case 'cut':
        this.#cut = [deed.first, deed.last];
        return this.#suffer();
      case 'heal':
        this.#cut = undefined;
        return this.#suffer();
      case 'loss':
        this.#loss = deed.share;
        return this.#suffer();
    }
  }

  /** What each member that can answer in time knows and believes, and in what they differ from the truth. */
  async look(patience: number): Promise<Look> {
    const { members } = this;
    const look = await lookAt(members, patience, this.#numbering, () => this.#truth());
    for (const member of members) {
      const heardOf = look.minds.get(member.id)?.known.filter(({ key }) => MEMBER_KEY.test(key)) ?? [];
      if (heardOf.length > 1) this.#joined.add(member);
    }
    this.#hasMetOthers ||= look.others.known > 0;
    return look;
  }

  #truth(): Truth {
    const ids = (gone: boolean): NodeId[] => this.members.filter(({ state }) => (state === 'gone') === gone).map(({ id }) => id);
    return {
      living: ids(false),
      gone: ids(true),
      failed: [...this.#failed],
      written: this.#written,
      isWriterGone: this.#writer?.state === 'gone',
      isOther: (writer) => this.#numbering.numberOf(writer) === undefined,
    };
  }

  /** Lets all members say that they go. Comes back when they have, or after so many milliseconds. */
  async leave(patience: number): Promise<void> {
    const leaving = this.members.filter(({ state }) => state === 'up');
    for (const member of leaving) member.order({ do: 'leave' });
    const late = new Promise((done) => setTimeout(done, patience));
    await Promise.race([late, Promise.all(leaving.map(({ ended }) => ended))]);
  }

  close(): void {
    this.#workers.close();
  }

  /** Whether a member has crashed and has not been restarted. */
  get hasFailedMember(): boolean {
    return this.#failed.size > 0;
  }

  /** Starts a member, and waits until it listens, or has failed to. */
  #bear(id: NodeId): Promise<void> {
    const { codeOf, host, port = 0, seed, secret, round, knobs, label = 'rumor has it' } = this.#options;
    const before = this.#members.get(id)?.life ?? 0;
    // A life must be younger than the one before, even where the clock was set back.
    const life = Math.max(Date.now(), before + 1);
    const birth = { id: this.#numbering.idOf(id), code: codeOf(id), host, port: id === 0 ? port : 0, secret, label, life, seed: seed * 1_000_003 + id, round, knobs };
    this.#failed.delete(id);
    return new Promise((done) => {
      this.#onOpen.set(id, done);
      this.#members.set(id, this.#workers.bear(id, birth));
    });
  }

  #opened(id: NodeId): void {
    this.#onOpen.get(id)?.();
    this.#onOpen.delete(id);
  }

  /**
   * All who have joined, because any one seed may go before it answers. Newcomers are left out: two of them would
   * answer each other, stop asking, and stay apart from the rest.
   */
  #seedsFor({ id }: Member): Member[] {
    const inState = (state: Member['state']): Member[] =>
      this.members.filter((other) => other.state === state && other.id !== id);
    const others = [...inState('up'), ...inState('stopped')];
    const joined = others.filter((other) => this.#joined.has(other));
    return joined.length > 0 ? joined : others.slice(0, 1);
  }

  #join(member: Member): void {
    const first = member.id === this.members[0]?.id && this.#round === 0;
    const { seeds } = this.#options;
    // The seeds may be gone by now. Before anybody has answered, an answer from one of ours would end the search.
    const ours = first || (seeds !== undefined && !this.#hasMetOthers) ? [] : this.#seedsFor(member);
    this.#seeds.set(member, ours);
    member.order({ do: 'join', seeds: [...(seeds ?? []), ...ours.flatMap(({ addresses }) => addresses.slice(0, 1))] });
    if (this.#cut !== undefined || this.#loss > 0) this.#suffer();
  }

  /** If all its seeds went before they answered, no code can bring a member in, so it gets new ones. */
  #helpStranded(): void {
    for (const member of this.members) {
      const seeds = this.#seeds.get(member) ?? [];
      const areGone = seeds.length > 0 && seeds.every(({ state }) => state === 'gone');
      if (areGone && member.state === 'up' && !this.#joined.has(member)) this.#join(member);
    }
  }

  #start(id: NodeId): string | undefined {
    const state = this.#members.get(id)?.state;
    if (state !== undefined && state !== 'gone') return `member ${id} is already running`;
    this.#tell({ type: state === undefined ? 'recovered' : 'restarted', node: id });
    void this.#bear(id).then(() => this.#join(this.#members.get(id)!));
    return undefined;
  }

  #write(id: NodeId, value: string): string | undefined {
    const member = this.#members.get(id)!;
    // The write would take effect only on resuming, and could then win for no visible reason.
    if (member.state === 'stopped' && !this.#options.isScripted) return `member ${id} is paused`;
    const version = this.#options.isScripted ? ++this.#latest : undefined;
    if (version !== undefined) this.#noteWrite(member, { key: KEY, value, version, writer: this.#numbering.idOf(id) });
    member.order({ do: 'write', key: KEY, value, version });
    return undefined;
  }

  /** Keeps the write that every member should end up with, which need not be the latest. */
  #noteWrite(writer: Member, update: Update): void {
    if (compareUpdates(update, this.#written.get(KEY) ?? update) < 0) return;
    this.#written.set(KEY, update);
    this.#writer = writer;
  }

  /** Tells each member which of the others it cannot reach, and how much it loses. */
  #suffer(): undefined {
    const inside = ({ id }: Member): boolean => this.#cut !== undefined && id >= this.#cut[0] && id <= this.#cut[1];
    for (const member of this.#members.values()) {
      const cut = this.#cut === undefined ? [] : this.members.filter((other) => inside(other) !== inside(member)).flatMap(({ addresses }) => addresses);
      member.order({ do: 'suffer', faults: { loss: this.#loss, cut } });
    }
    return undefined;
  }

  #hear(member: Member, happened: TraceEvent): void {
    if (happened.type === 'wrote' && happened.update.key === KEY) this.#noteWrite(member, happened.update);
    if (happened.type === 'learned' && happened.update.key === KEY) this.#latest = Math.max(this.#latest, happened.update.version);
    const event = this.#numbering.eventHere(happened);
    if (event !== undefined) this.#tell(event);
  }

  /** Members play rounds of their own, which do not run in step; the trace counts by those of the parent. */
  #tell(what: Happening): void {
    this.#options.listener({ ...what, round: this.#round, at: performance.now() - this.#started });
  }
}
