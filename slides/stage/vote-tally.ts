import { button, el, setText } from '../../src/canvas/draw/controls.ts';
import type { SlidePollView } from '../../src/classroom/live/projector-view.ts';
import type { Shared } from './windows.ts';

interface Votes {
  /** The answer that each vote was for, in counting order. */
  readonly raised: readonly number[];
  /** The speaker has revealed a poll. */
  readonly isRevealed?: boolean;
  /** A version counter, so that a stale echo from the other window cannot overwrite newer votes. */
  readonly changes: number;
}

/** Counts the raised hands and a room's votes for each answer. The counts stay visible while the simulation runs. */
export class Tally implements Shared {
  readonly question: { readonly text: string; readonly answers: readonly string[] };
  readonly #list: Element;
  readonly #status = el('p', { class: 'eyebrow voted' });
  readonly #counts: readonly HTMLElement[];
  /** The room's votes, by answer. Undefined without a poll. */
  #polled: readonly number[] | undefined;
  #votes: Votes = { raised: [], changes: 0 };
  #hasRunBegun = false;
  /** Called when a vote is added or undone in this window. */
  onUse: (tally: Tally) => void = () => {};

  /** Turns each item of the slide's answer list into a button. */
  constructor(answers: Element) {
    const textOf = (element: Element): string => element.textContent.trim();
    const asked = answers.closest('section')!.querySelectorAll('.before, h2');
    this.question = { text: [...asked].map(textOf).join(' '), answers: [...answers.children].map(textOf) };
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
    if (votes.changes < this.#votes.changes) return;
    this.#votes = votes;
    this.#draw();
  }

  get isPoll(): boolean {
    return this.#polled !== undefined;
  }

  get isRevealed(): boolean {
    return this.#hasRunBegun || this.#votes.isRevealed === true;
  }

  get hasHiddenVotes(): boolean {
    return this.isPoll && !this.isRevealed && this.#totals().some((count) => count > 0);
  }

  showPoll({ counts }: SlidePollView): void {
    // A room that has restarted knows none of the votes that were revealed.
    if (!this.isRevealed || counts.some((count) => count > 0)) this.#polled = counts;
    this.#draw();
  }

  /** The room has closed, so the slide is back to raised hands. */
  losePoll(): void {
    if (!this.isRevealed) this.#polled = undefined;
    this.#draw();
  }

  setRevealed(isRevealed: boolean): void {
    this.#change({ isRevealed });
  }

  /** The run gives the answer away, so it closes the poll too. */
  followRun(hasBegun: boolean): void {
    this.#hasRunBegun = hasBegun;
    this.#draw();
  }

  givesWayTo(): boolean {
    return this.#votes.changes === 0;
  }

  /** Adds a vote. */
  raise(answer: number): void {
    if (answer < this.#counts.length) this.#change({ raised: [...this.#votes.raised, answer] });
  }

  /** Undoes the last vote. */
  takeBack(): void {
    this.#change({ raised: this.#votes.raised.slice(0, -1) });
  }

  #totals(): number[] {
    const { raised } = this.#votes;
    return this.#counts.map((_, i) => raised.filter((each) => each === i).length + (this.#polled?.[i] ?? 0));
  }

  #draw(): void {
    const totals = this.#totals();
    const isHidden = this.isPoll && !this.isRevealed;
    const max = isHidden ? 0 : Math.max(...totals);
    this.#counts.forEach((count, i) => {
      setText(count, max === 0 ? '' : String(totals[i]));
      count.parentElement!.style.setProperty('--share', String(max === 0 ? 0 : totals[i]! / max));
    });
    const voted = `Votes: ${totals.reduce((sum, count) => sum + count, 0)}`;
    setText(
      this.#status,
      isHidden ? `Press 1, 2 or 3 in watch mode, tap an answer, or raise your hand. ${voted}` : voted,
    );
    this.#list.classList.toggle('polled', this.isPoll);
    this.#list.classList.toggle('unrevealed', this.hasHiddenVotes);
    if (!this.isPoll) this.#status.remove();
    else if (!this.#status.isConnected) this.#list.after(this.#status);
  }

  #change(changes: Partial<Votes>): void {
    this.adopt({ ...this.#votes, ...changes, changes: this.#votes.changes + 1 });
    this.onUse(this);
  }
}
