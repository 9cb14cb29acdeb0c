import { button, el, setText } from '../../src/canvas/draw/controls.ts';
import type { Shared } from './windows.ts';

interface Votes {
  /** The answer that each vote was for, in counting order. */
  readonly raised: readonly number[];
  /** A version counter, so that a stale echo from the other window cannot overwrite newer votes. */
  readonly changes: number;
}

/** Counts a show of hands for each answer. The counts stay visible while the simulation runs. */
export class Tally implements Shared {
  readonly #counts: readonly HTMLElement[];
  #votes: Votes = { raised: [], changes: 0 };
  /** Called when a vote is added or undone in this window. */
  onUse: (tally: Tally) => void = () => {};

  /** Turns each item of the slide's answer list into a button. */
  constructor(answers: Element) {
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
    const max = Math.max(...this.#counts.map((_, i) => this.#countFor(i)));
    this.#counts.forEach((count, i) => {
      setText(count, max === 0 ? '' : String(this.#countFor(i)));
      count.parentElement!.style.setProperty('--share', String(max === 0 ? 0 : this.#countFor(i) / max));
    });
  }

  givesWayTo(): boolean {
    return this.#votes.changes === 0;
  }

  /** Adds a vote. */
  raise(answer: number): void {
    if (answer < this.#counts.length) this.#setVotes([...this.#votes.raised, answer]);
  }

  /** Undoes the last vote. */
  takeBack(): void {
    this.#setVotes(this.#votes.raised.slice(0, -1));
  }

  #countFor(answer: number): number {
    return this.#votes.raised.filter((each) => each === answer).length;
  }

  #setVotes(raised: readonly number[]): void {
    this.adopt({ raised, changes: this.#votes.changes + 1 });
    this.onUse(this);
  }
}
