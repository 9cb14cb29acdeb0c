import type { NodeId } from '../../../src/gossip/types.ts';
import type { ActName } from './acts/acts.ts';
import type { Bulletin } from './bulletin.ts';
import { Demonstration } from './demonstration.ts';
import type { Question } from './notice.ts';
import { Poll, type SavedPoll } from './poll.ts';
import type { Asked, Cue } from './slide-state.ts';

/** After a poll has ended, a few more bulletins take it off the learners' screens. */
const CLEARING_MS = 3_000;

export interface ActivityOptions {
  readonly now: () => number;
  /** The polls from before a restart. */
  readonly polls: readonly SavedPoll[];
  /** Members may still hold votes for the questions of an earlier class, so numbering does not start at 1. */
  readonly firstNumber: number;
  readonly nextRun: () => number;
  readonly start: (demonstration: Demonstration) => void;
}

interface Ended {
  readonly poll: Poll;
  readonly demonstration: Demonstration | undefined;
  readonly at: number;
}

/** What the class is doing: at most one poll, and the demonstration that answers it. Only `follow` changes that. */
export class ClassActivity {
  /** By ID. A slide that is shown again still has its votes. */
  readonly #polls: Map<string, Poll>;
  /** The demonstrations that have ended with a replay, by the ID of their poll. */
  readonly #replays = new Map<string, Demonstration>();
  readonly #options: ActivityOptions;
  /** It differs after a restart, or members would take the first bulletins for late ones. */
  readonly #pollRun: number;
  #poll: Poll | undefined;
  #demonstration: Demonstration | undefined;
  #position = 0;
  #ended: Ended | undefined;

  constructor(options: ActivityOptions) {
    this.#options = options;
    this.#polls = new Map(options.polls.map((saved) => [saved.id, new Poll(saved, options.now)]));
    this.#pollRun = options.nextRun();
  }

  get poll(): Poll | undefined {
    return this.#poll;
  }

  get polls(): Poll[] {
    return [...this.#polls.values()];
  }

  get demonstration(): Demonstration | undefined {
    return this.#demonstration;
  }

  /** The frame of the replay. */
  get position(): number {
    return this.#position;
  }

  /** The number of frames of each replay. */
  get replays(): Record<string, number> {
    return Object.fromEntries([...this.#replays].map(([id, { outcome }]) => [id, outcome!.replay.length]));
  }

  /** What devices are being asked. */
  get question(): Question | undefined {
    return this.#poll?.isOpen === true ? this.#poll.question : undefined;
  }

  get isRunning(): boolean {
    return this.#demonstration?.startedAt !== undefined && this.#demonstration.outcome === undefined;
  }

  follow(cue: Cue): void {
    const { question, act, request, position = 0 } = cue;
    const id = cue.id ?? act;
    if (question === undefined || id === undefined) return this.#select(undefined, undefined);
    const known = this.#polls.get(id);
    const isNew = known === undefined || request === 'reset' || !isRewording(known.question, question);
    const poll = isNew ? this.#ask(id, question) : known;
    poll.question = { number: poll.question.number, ...question };
    const demonstration = act && this.#demonstrationFor(act, poll, cue);
    this.#select(poll, demonstration);
    poll.hands = cue.hands ?? poll.hands;
    if (cue.right !== undefined) poll.settle(cue.right);
    else if (cue.isClosed === true) poll.close();
    else poll.reopen();
    if (demonstration === undefined) return;
    if (request === 'start' && demonstration.startedAt === undefined) this.#options.start(demonstration);
    if (request === 'conclude' && demonstration.outcome === undefined) demonstration.conclude();
    this.#position = Math.min(position, demonstration.outcome?.replay.length ?? 0);
  }

  /** Undefined if members need no bulletin. */
  bulletinFor(id: NodeId): Bulletin | undefined {
    const sentAt = this.#options.now();
    if (this.#poll !== undefined) {
      return { ...this.#partOf(id, this.#poll, this.#demonstration), sentAt, question: this.question };
    }
    if (this.#ended === undefined || sentAt >= this.#ended.at + CLEARING_MS) return undefined;
    const { poll, demonstration } = this.#ended;
    const { run, lines } = this.#partOf(id, poll, demonstration);
    // A result stays on the learner's screen for a while, but nothing that was cut short does.
    const hasResult = poll.view.right !== undefined || demonstration?.outcome !== undefined;
    return hasResult ? { run, sentAt, lines } : { run: 0, sentAt, lines: [] };
  }

  #partOf(id: NodeId, poll: Poll, demonstration: Demonstration | undefined): Omit<Bulletin, 'sentAt'> {
    const part = demonstration?.bulletinFor(id) ?? { run: this.#pollRun, lines: [] };
    const awaitsAnswer = demonstration?.startedAt === undefined;
    return { ...part, lines: [...part.lines, ...poll.linesFor(id, awaitsAnswer)] };
  }

  #demonstrationFor(act: ActName, poll: Poll, { position }: Cue): Demonstration {
    const prepare = (): Demonstration => new Demonstration(act, this.#options.nextRun(), poll, this.#options.now);
    const current = this.#demonstration?.poll === poll ? this.#demonstration : undefined;
    if (current?.startedAt !== undefined) return position === undefined ? prepare() : current;
    const replay = position === undefined ? undefined : this.#replays.get(poll.id);
    return replay ?? current ?? prepare();
  }

  /** Replaces the slide's poll and its replay. */
  #ask(id: string, asked: Asked): Poll {
    const { now, firstNumber } = this.#options;
    const number = Math.max(firstNumber, ...this.polls.map(({ question }) => question.number + 1));
    const poll = new Poll({ id, question: { number, ...asked } }, now);
    this.#select(undefined, undefined);
    this.#replays.delete(id);
    this.#polls.set(id, poll);
    return poll;
  }

  /** Ends whatever else the class was doing. */
  #select(poll: Poll | undefined, demonstration: Demonstration | undefined): void {
    const previous = this.#demonstration;
    if (poll === this.#poll && demonstration === previous) return;
    if (previous?.outcome !== undefined && previous.outcome.replay.length > 0) {
      this.#replays.set(previous.poll.id, previous);
    }
    this.#ended = this.#poll && { poll: this.#poll, demonstration: previous, at: this.#options.now() };
    this.#poll = poll;
    this.#demonstration = demonstration;
    this.#position = 0;
    // A name may have been hidden since the replay was last shown.
    if (demonstration?.outcome !== undefined) demonstration.conclude();
  }
}

/** Votes still apply to a question that was edited, unless its answers have moved or nothing of it is left. */
function isRewording(before: Asked, after: Asked): boolean {
  const kept = after.answers.filter((answer) => before.answers.includes(answer));
  const hasMoved = kept.some((answer) => before.answers.indexOf(answer) !== after.answers.indexOf(answer));
  return !hasMoved && (before.text === after.text || kept.length > 0);
}
