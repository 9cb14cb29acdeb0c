import type { NodeId } from '../../gossip/types.ts';
import { guessFor, type Question } from './notice.ts';

/** A vote that was cast just before the poll closed needs this long to arrive. */
const GRACE_MS = 3_000;

/** The votes on one question, at most one per member. */
export class Poll {
  readonly question: Question;
  readonly #now: () => number;
  readonly #votes = new Map<NodeId, number>();
  #closedAt = Infinity;

  constructor(question: Question, now: () => number) {
    this.question = question;
    this.#now = now;
  }

  get isOpen(): boolean {
    return this.#closedAt === Infinity;
  }

  /** By answer. */
  get counts(): number[] {
    const votes = [...this.#votes.values()];
    return this.question.answers.map((_, index) => votes.filter((vote) => vote === index).length);
  }

  voteOf(id: NodeId): number | undefined {
    return this.#votes.get(id);
  }

  /** `guess` comes from the member's badge, and may belong to an earlier question. */
  vote(id: NodeId, guess: string | undefined): void {
    const vote = this.question.answers.findIndex((_, index) => guess === guessFor(this.question, index));
    if (vote >= 0 && this.#now() <= this.#closedAt + GRACE_MS) this.#votes.set(id, vote);
  }

  /** A laptop that leaves and joins again has a new ID, and would otherwise vote twice. */
  withdrawVotes(hasLeft: (id: NodeId) => boolean): void {
    if (!this.isOpen) return;
    for (const id of this.#votes.keys()) if (hasLeft(id)) this.#votes.delete(id);
  }

  close(): void {
    this.#closedAt = Math.min(this.#closedAt, this.#now());
  }

  reopen(): void {
    this.#closedAt = Infinity;
  }
}
