import { button, el, setText } from '../../../canvas/dom.ts';
import type { PollView } from '../../room/projector-view.ts';
import { canAsk, type Asked } from '../../room/slide-state.ts';
import type { Shared } from './windows.ts';

interface Votes {
  /** The answer that each vote was for, in counting order. Until one is counted, the room's count holds. */
  readonly raised?: readonly number[];
  /** The speaker has revealed a poll. */
  readonly isRevealed?: boolean;
  /** The voters have seen the answer, so going back does not reopen the poll. */
  readonly isSettled?: boolean;
  /** A version counter, so that a stale echo from the other window cannot overwrite newer votes. */
  readonly changes: number;
  /** When the votes were last discarded. It outranks `changes`. */
  readonly resetAt: number;
}

interface RoomStatus {
  /** The room's current poll, which may be another slide's. */
  readonly poll?: PollView | undefined;
  readonly hasClass: boolean;
  /** The run gives the answer away, so it closes the poll too. */
  readonly isRunning: boolean;
  readonly hint?: string | undefined;
}

/** Counts the raised hands and a room's votes for each answer. The counts stay visible while the simulation runs. */
export class Tally implements Shared {
  /** Identifies the poll in the room. */
  readonly id: string;
  readonly question: Asked;
  /** The index of the answer that the slide declares correct. A demonstration has none before it has run. */
  readonly right: number | undefined;
  readonly #list: Element;
  readonly #status = el('p', { class: 'eyebrow voted' });
  readonly #counts: readonly HTMLElement[];
  /** The last state of this question's poll in the room. */
  #poll: PollView | undefined;
  #room: RoomStatus = { hasClass: false, isRunning: false };
  #votes: Votes = { changes: 0, resetAt: 0 };
  /** Called when a vote is added or undone in this window. */
  onUse: (tally: Tally) => void = () => {};

  /** Turns each item of the slide's answer list into a button. */
  constructor(answers: Element, id: string) {
    const textOf = (element: Element): string => element.textContent.trim();
    const asked = answers.closest('section, .demonstration')!.querySelectorAll('.before, h2');
    const right = [...answers.children].findIndex((answer) => answer.matches('.right'));
    // `isPoll` checks that there are three.
    const labels = [...answers.children].map(textOf) as [string, string, string];
    this.id = id;
    this.question = { text: [...asked].map(textOf).join(' '), answers: labels };
    this.right = right < 0 ? undefined : right;
    this.#list = answers;
    this.#counts = [...answers.children].map((answer, i) => {
      const count = el('b');
      const label = el('span');
      label.append(...answer.childNodes);
      const counter = button('', () => this.raise(i));
      counter.append(label, count);
      answer.append(counter);
      return count;
    });
  }

  get state(): Votes {
    return this.#votes;
  }

  adopt(votes: Votes): void {
    const { resetAt, changes } = this.#votes;
    if (votes.resetAt < resetAt || (votes.resetAt === resetAt && votes.changes < changes)) return;
    if (votes.resetAt > resetAt) this.#poll = undefined;
    this.#votes = votes;
    this.#draw();
  }

  /** The hands for each answer. Undefined if none were counted here, so that a reload does not erase the room's. */
  get countedHands(): number[] | undefined {
    return this.#votes.raised && this.#hands;
  }

  get isPoll(): boolean {
    return canAsk(this.question) && (this.#room.hasClass || hasVotes(this.#poll));
  }

  get isRevealed(): boolean {
    return this.#room.isRunning || this.#votes.isRevealed === true || this.#isSettled;
  }

  get canReopen(): boolean {
    return this.isPoll && this.#votes.isRevealed === true && !this.#isSettled;
  }

  get hasVotes(): boolean {
    return this.#totals().some((count) => count > 0);
  }

  showRoom(room: RoomStatus): void {
    if (room.poll?.id === this.id) this.#poll = room.poll;
    this.#room = room;
    this.#draw();
  }

  setRevealed(isRevealed: boolean): void {
    this.#change({ isRevealed });
  }

  /** The slide has marked its answer. */
  settle(): void {
    if (this.hasVotes && this.#votes.isSettled !== true) this.#change({ isSettled: true });
  }

  /** Forgets this window's votes. Any that the room still has appear again. */
  reset(): void {
    this.#room = { ...this.#room, poll: undefined, isRunning: false };
    this.adopt({ changes: 1, resetAt: Date.now() });
    this.onUse(this);
  }

  givesWayTo(): boolean {
    return this.#votes.changes === 0;
  }

  /** Adds a vote. */
  raise(answer: number): void {
    if (answer < this.#counts.length) this.#change({ raised: [...this.#raised, answer] });
  }

  /** Undoes the last vote. */
  takeBack(): void {
    this.#change({ raised: this.#raised.slice(0, -1) });
  }

  get #isSettled(): boolean {
    return this.#votes.isSettled === true || (this.#poll?.right !== undefined && hasVotes(this.#poll));
  }

  get #raised(): readonly number[] {
    const kept = this.#poll?.hands.flatMap((count, answer) => new Array<number>(count).fill(answer));
    return this.#votes.raised ?? kept ?? [];
  }

  get #hands(): number[] {
    return this.#counts.map((_, i) => this.#raised.filter((each) => each === i).length);
  }

  #totals(): number[] {
    return this.#hands.map((count, i) => count + (this.#poll?.counts[i] ?? 0));
  }

  #draw(): void {
    const { isPoll } = this;
    const totals = this.#totals();
    const isHidden = isPoll && !this.isRevealed;
    const max = isHidden ? 0 : Math.max(...totals);
    this.#counts.forEach((count, i) => {
      setText(count, max === 0 ? '' : String(totals[i]));
      count.parentElement!.style.setProperty('--share', String(max === 0 ? 0 : totals[i]! / max));
      if (this.right === undefined) count.closest('li')!.classList.toggle('right', i === this.#poll?.right);
    });
    const voted = describeTurnout(this.#poll, this.#raised.length);
    const invitation = `Press 1, 2 or 3, tap an answer, or raise your hand. ${voted}`;
    setText(this.#status, this.#room.hint ?? (isHidden ? invitation : voted));
    this.#list.classList.toggle('polled', isPoll);
    if (!isPoll) this.#status.remove();
    else if (this.#status.parentElement === null) this.#list.after(this.#status);
  }

  #change(changes: Partial<Votes>): void {
    this.adopt({ ...this.#votes, ...changes, changes: this.#votes.changes + 1 });
    this.onUse(this);
  }
}

/** A raised hand may belong to someone without a device, so hands are not part of the fraction. */
function describeTurnout(poll: PollView | undefined, hands: number): string {
  const votes = poll?.counts.reduce((sum, count) => sum + count, 0) ?? 0;
  if (poll?.eligible === undefined) return `Votes: ${votes + hands}`;
  return `Votes: ${votes} of ${poll.eligible}${hands === 0 ? '' : `, plus ${hands} by hand`}`;
}

function hasVotes(poll: PollView | undefined): boolean {
  return poll?.counts.some((count) => count > 0) === true;
}
