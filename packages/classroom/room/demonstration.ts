import type { NodeId } from '../../../src/gossip/types.ts';
import type { ActStatus, InitialState, Outcome, ReceivedReport, Snapshot } from './acts/act.ts';
import { ACTS, type ActName } from './acts/acts.ts';
import type { Bulletin, RoomMessage, Source } from './bulletin.ts';
import { FAULT_DELAY_MS, FAULT_END_MS, type NetworkFault } from './notice.ts';
import type { Poll } from './poll.ts';

/** A slower report would misdate its events. A laptop sends such reports when it wakes up. */
const MAX_ROUND_TRIP_MS = 3_000;

/** One run of an act, from its poll to its outcome. It collects the members' reports, without I/O. */
export class Demonstration {
  readonly act: ActName;
  readonly run: number;
  readonly poll: Poll;
  /** Undefined while the class is guessing. */
  status: ActStatus | undefined;
  outcome: Outcome | undefined;
  startedAt: number | undefined;
  readonly #now: () => number;
  readonly #heard = new Map<NodeId, Source>();
  readonly #reports = new Map<NodeId, ReceivedReport>();
  #fault: NetworkFault | undefined;
  #getStatus: ((snapshot: Snapshot) => ActStatus) | undefined;

  constructor(act: ActName, run: number, poll: Poll, now: () => number) {
    this.act = act;
    this.run = run;
    this.poll = poll;
    this.#now = now;
  }

  get elapsed(): number {
    return this.startedAt === undefined ? 0 : this.#now() - this.startedAt;
  }

  /** The fault that is in effect now. */
  get fault(): NetworkFault | undefined {
    const isDue = this.elapsed >= FAULT_DELAY_MS && this.elapsed < FAULT_END_MS;
    return isDue && this.outcome === undefined ? this.#fault : undefined;
  }

  begin(initial: InitialState): void {
    this.startedAt = this.#now();
    this.poll.close();
    this.#fault = initial.fault;
    this.#getStatus = ACTS[this.act].begin(initial);
    for (const [id, report] of this.#reports) this.#reports.set(id, { ...report, at: report.at - this.startedAt });
  }

  receive(from: NodeId, message: RoomMessage): void {
    if (message.type === 'heard' && message.version === this.run) this.#hear(from, message);
    if (message.type !== 'report' || message.run !== this.run) return;
    const previous = this.#reports.get(from);
    if (message.sentAt < Math.max(previous?.sentAt ?? -Infinity, this.#now() - MAX_ROUND_TRIP_MS)) return;
    if (message.rumor?.via !== undefined) this.#hear(from, message.rumor);
    const isNewLife = this.startedAt !== undefined && previous !== undefined && previous.life !== message.life;
    const hasRestarted = isNewLife || previous?.hasRestarted === true;
    const rumor = hasRestarted ? undefined : message.rumor;
    this.#reports.set(from, { ...message, rumor, hasRestarted, at: this.#now() - (this.startedAt ?? 0) });
  }

  hasReported(id: NodeId): boolean {
    return this.#reports.has(id);
  }

  update(members: Pick<Snapshot, 'dots' | 'selected'>): void {
    if (this.outcome !== undefined) return;
    const snapshot = { ...members, at: this.elapsed, heard: new Map(this.#heard), reports: new Map(this.#reports) };
    this.status = this.#getStatus?.(snapshot);
    if (this.status?.isOver === true) this.conclude();
  }

  conclude(): void {
    this.outcome = this.status?.conclude();
    if (this.outcome?.right !== undefined) this.poll.settle(this.outcome.right);
  }

  partOf(id: NodeId): string[] {
    return (this.outcome ?? this.status)?.partOf?.(id) ?? [];
  }

  bulletinFor(id: NodeId): Omit<Bulletin, 'sentAt' | 'question'> {
    const { subject, write } = this.status ?? {};
    return {
      run: this.run,
      fault: this.fault,
      subject,
      write: write?.by === id && this.outcome === undefined ? write.plan : undefined,
      lines: this.partOf(id),
    };
  }

  #hear(id: NodeId, { via, by }: Source): void {
    if (!this.#heard.has(id)) this.#heard.set(id, { via, by });
  }
}
