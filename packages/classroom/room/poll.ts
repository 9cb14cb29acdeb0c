import * as v from 'valibot';
import type { NodeId } from '../../../src/gossip/types.ts';
import { guessFor, Question } from './notice.ts';
import type { PollView } from './projector-view.ts';
import { Integer, listOf, type Shape } from '../../../src/platform/schema.ts';

/** A vote that was cast just before the poll closed needs this long to arrive. */
const GRACE_MS = 3_000;

/** What a poll keeps across a restart. */
export const SavedPoll = v.object({
  /** Identifies the poll's slide. */
  id: v.string(),
  question: Question,
  /** Each member's ID, with the index of its answer. */
  votes: v.optional(listOf(v.tuple([Integer, Integer]))),
  hands: v.optional(listOf(Integer)),
  isClosed: v.optional(v.boolean()),
  right: v.optional(Integer),
});
export type SavedPoll = Shape<typeof SavedPoll>;

/** The votes on one slide's question, at most one per member. */
export class Poll {
  readonly id: string;
  /** Its words follow the slide, which the instructor may edit during the class. */
  question: Question;
  /** By answer, the raised hands that the instructor has counted. */
  hands: readonly number[];
  readonly #now: () => number;
  readonly #votes: Map<NodeId, number>;
  readonly #reporters = new Set<NodeId>();
  #closedAt: number;
  #right: number | undefined;

  constructor({ id, question, votes = [], hands = [], isClosed = false, right }: SavedPoll, now: () => number) {
    this.id = id;
    this.question = question;
    this.hands = hands;
    this.#now = now;
    this.#votes = new Map(votes);
    this.#closedAt = isClosed ? -Infinity : Infinity;
    this.#right = right;
  }

  get isOpen(): boolean {
    return this.#closedAt === Infinity;
  }

  get view(): PollView {
    const { number, text, answers } = this.question;
    const votes = [...this.#votes.values()];
    const counts = answers.map((_, index) => votes.filter((vote) => vote === index).length);
    const hands = answers.map((_, index) => this.hands[index] ?? 0);
    return { id: this.id, number, text, answers, counts, hands, isOpen: this.isOpen, right: this.#right };
  }

  get saved(): SavedPoll {
    const { id, question, hands } = this;
    return { id, question, hands, votes: [...this.#votes], isClosed: !this.isOpen, right: this.#right };
  }

  /** The size of the class for this poll: the members who are present, and any others who have voted. */
  countEligible(present: readonly NodeId[]): number {
    return new Set([...present, ...this.#votes.keys()]).size;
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
    const isInTime = this.#now() <= this.#closedAt + GRACE_MS && this.#right === undefined;
    if (vote >= 0 && isInTime) this.#votes.set(id, vote);
  }
}
