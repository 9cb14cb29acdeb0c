import type { NodeId } from '../../gossip/types.ts';
import { guessFor, type Question } from './notice.ts';
import type { PollView } from './projector-view.ts';

/** A vote that was cast just before the poll closed needs this long to arrive. */
const GRACE_MS = 3_000;

/** The votes on one question, at most one per member. */
export class Poll {
  readonly question: Question;
  /** By answer, the raised hands that the instructor has counted. */
  hands: readonly number[] = [];
  readonly #now: () => number;
  readonly #votes = new Map<NodeId, number>();
  readonly #reporters = new Set<NodeId>();
  readonly #isRepeat: boolean;
  #closedAt = Infinity;
  #right: number | undefined;

  /** `isRepeat`: the instructor has discarded an earlier poll on this question. */
  constructor(question: Question, now: () => number, isRepeat: boolean) {
    this.#isRepeat = isRepeat;
    this.question = question;
    this.#now = now;
  }

  get isOpen(): boolean {
    return this.#closedAt === Infinity;
  }

  get view(): PollView {
    const { number, text, answers } = this.question;
    const votes = [...this.#votes.values()];
    const counts = answers.map((_, index) => votes.filter((vote) => vote === index).length);
    const hands = answers.map((_, index) => this.hands[index] ?? 0);
    return { number, text, answers, counts, hands, isOpen: this.isOpen, right: this.#right, isRepeat: this.#isRepeat };
  }

  /** `guess` comes from the member's report, and may belong to an earlier question. */
  vote(id: NodeId, guess: string | undefined): void {
    this.#reporters.add(id);
    this.#count(id, guess);
  }

  /** Members of early releases send no reports, so their gossiped badge is their vote. */
  voteByBadge(id: NodeId, guess: string | undefined): void {
    if (!this.#reporters.has(id)) this.#count(id, guess);
  }

  /** A laptop that leaves and joins again has a new ID, and would otherwise vote twice. */
  withdrawVotes(hasLeft: (id: NodeId) => boolean): void {
    if (!this.isOpen) return;
    for (const id of this.#votes.keys()) if (hasLeft(id)) this.#votes.delete(id);
  }

  close(): void {
    this.#closedAt = Math.min(this.#closedAt, this.#now());
  }

  /** Has no effect once voters have seen the answer, because they could then change their votes. */
  reopen(): void {
    if (this.#right !== undefined && this.#votes.size > 0) return;
    this.#closedAt = Infinity;
    this.#right = undefined;
  }

  /** The projector has marked this answer as correct. */
  settle(right: number): void {
    this.close();
    this.#right = right;
  }

  /** What a voter's screen says once the poll has closed. */
  linesFor(id: NodeId, awaitsAnswer: boolean): string[] {
    const vote = this.#votes.get(id);
    if (vote === undefined || this.isOpen) return [];
    const { answers } = this.question;
    if (vote === this.#right) return [`Your vote, "${answers[vote]}", was right.`];
    if (this.#right !== undefined)
      return [`You voted "${answers[vote]}", but the answer is "${answers[this.#right]}".`];
    return awaitsAnswer ? [`You voted "${answers[vote]}". Watch the projector for the answer.`] : [];
  }

  #count(id: NodeId, guess: string | undefined): void {
    const vote = this.question.answers.findIndex((_, index) => guess === guessFor(this.question, index));
    if (vote >= 0 && this.#now() <= this.#closedAt + GRACE_MS) this.#votes.set(id, vote);
  }
}
