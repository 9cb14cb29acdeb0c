import type { NodeId } from '../../gossip/types.ts';
import type { ActStatus, InitialState, Outcome, ReceivedReport, Snapshot } from './acts/act.ts';
import { ACTS, type ActName } from './acts/acts.ts';
import type { Bulletin, RoomMessage, Source } from './bulletin.ts';
import { FAULT_DELAY_MS, FAULT_END_MS, type NetworkFault, type Question } from './notice.ts';
import { Poll } from './poll.ts';

/** A slower report would misdate its events. A laptop sends such reports when it wakes up. */
const MAX_ROUND_TRIP_MS = 3_000;

/** One run of an act, from its poll to its outcome. It collects the reports and builds the bulletins, without I/O. */
export class Demonstration {
  readonly act: ActName;
  readonly run: number;
  readonly question: Question;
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

  constructor(act: ActName, run: number, questionNumber: number, now: () => number) {
    this.act = act;
    this.run = run;
    this.question = { number: questionNumber, text: ACTS[act].question, answers: ACTS[act].answers };
    this.poll = new Poll(this.question, now);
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

  get guesses(): [answer: string, count: number][] {
    return this.poll.counts.map((count, index) => [this.question.answers[index]!, count]);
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
    this.poll.vote(from, message.guess);
    const isNewLife = this.startedAt !== undefined && previous !== undefined && previous.life !== message.life;
    const hasRestarted = isNewLife || previous?.hasRestarted === true;
    const rumor = hasRestarted ? undefined : message.rumor;
    this.#reports.set(from, { ...message, rumor, hasRestarted, at: this.#now() - (this.startedAt ?? 0) });
  }

  hasReported(id: NodeId): boolean {
    return this.#reports.has(id);
  }

  /** `guessOf` reads a gossiped badge, which is how a member that sends no reports votes. */
  update(members: Pick<Snapshot, 'dots' | 'selected'>, guessOf: (id: NodeId) => string | undefined): void {
    if (this.outcome !== undefined) return;
    for (const { id } of members.dots) if (!this.#reports.has(id)) this.poll.vote(id, guessOf(id));
    const snapshot = { ...members, at: this.elapsed, heard: new Map(this.#heard), reports: new Map(this.#reports) };
    this.status = this.#getStatus?.(snapshot);
    if (this.status?.isOver === true) this.conclude();
  }

  conclude(): void {
    this.outcome = this.status?.conclude();
  }

  partOf(id: NodeId): string[] {
    return (this.outcome ?? this.status)?.partOf?.(id) ?? [];
  }

  bulletinFor(id: NodeId): Bulletin {
    const { subject, write } = this.status ?? {};
    return {
      run: this.run,
      sentAt: this.#now(),
      question: this.startedAt === undefined ? this.question : undefined,
      fault: this.fault,
      subject,
      write: write?.by === id && this.outcome === undefined ? write.plan : undefined,
      lines: [...this.partOf(id), ...this.#verdictFor(id)],
    };
  }

  #verdictFor(id: NodeId): string[] {
    const { answers } = this.question;
    const right = this.outcome?.right;
    const vote = this.poll.voteOf(id);
    if (right === undefined || vote === undefined) return [];
    if (vote === right) return [`Your vote, "${answers[vote]}", was right.`];
    return [`You voted "${answers[vote]}", but the answer is "${answers[right]}".`];
  }

  #hear(id: NodeId, { via, by }: Source): void {
    if (!this.#heard.has(id)) this.#heard.set(id, { via, by });
  }
}
