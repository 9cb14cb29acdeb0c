import { button, el, setText } from '../../src/canvas/draw/controls.ts';
import type { Shared } from './windows.ts';

interface Hands {
  /** Which answers hands went up for, in the order in which they were counted. */
  readonly raised: readonly number[];
  /** How often this was changed. What another window repeats is older than what was counted meanwhile. */
  readonly changes: number;
}

/** How many hands went up for each answer of a question. They stay there while the picture answers. */
export class Tally implements Shared {
  readonly #counts: readonly HTMLElement[];
  #hands: Hands = { raised: [], changes: 0 };
  /** Is told when a hand was counted here, or taken back. */
  onUse: (tally: Tally) => void = () => {};

  /** `answers` is the list of them on the slide. Each becomes a button. */
  constructor(answers: Element) {
    this.#counts = [...answers.children].map((answer, i) => {
      const count = el('b');
      const words = el('span');
      words.append(...answer.childNodes);
      const counter = button('', () => this.raise(i));
      counter.append(words, count);
      answer.append(counter);
      return count;
    });
  }

  get state(): Hands {
    return this.#hands;
  }

  adopt(hands: Hands): void {
    if (hands.changes < this.#hands.changes) return;
    this.#hands = hands;
    const most = Math.max(...this.#counts.map((_, i) => this.#of(i)));
    this.#counts.forEach((count, i) => {
      setText(count, most === 0 ? '' : String(this.#of(i)));
      count.parentElement!.style.setProperty('--share', String(most === 0 ? 0 : this.#of(i) / most));
    });
  }

  givesWayTo(): boolean {
    return this.#hands.changes === 0;
  }

  /** One hand more for an answer. */
  raise(answer: number): void {
    if (answer < this.#counts.length) this.#become([...this.#hands.raised, answer]);
  }

  /** The last hand was a mistake. */
  takeBack(): void {
    this.#become(this.#hands.raised.slice(0, -1));
  }

  #of(answer: number): number {
    return this.#hands.raised.filter((each) => each === answer).length;
  }

  #become(raised: readonly number[]): void {
    this.adopt({ raised, changes: this.#hands.changes + 1 });
    this.onUse(this);
  }
}
