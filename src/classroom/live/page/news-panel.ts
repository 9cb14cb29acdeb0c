import { button, el } from '../../../canvas/draw/controls.ts';
import { guessFor, type News, type Question } from '../notice.ts';

/** A learner's poll and their part in a demonstration, on a phone or in the browser edition. */
export class NewsPanel {
  readonly element = el('div', { 'aria-live': 'polite' });
  readonly #onGuess: (guess: string) => void;
  readonly #canHide: boolean;
  #shown = '';

  constructor(onGuess: (guess: string) => void, { canHide = false } = {}) {
    this.#onGuess = onGuess;
    this.#canHide = canHide;
    // A click here leaves the focus in the editor.
    this.element.onmousedown = (event) => event.preventDefault();
  }

  show({ question, headline, lines = [] }: News): void {
    const key = JSON.stringify([question, headline, lines]);
    if (key === this.#shown) return;
    this.#shown = key;
    const title = headline === undefined ? [] : [el('b', { class: 'headline' }, headline)];
    const parts = [...title, ...lines].flatMap((part) => [part, ' ']);
    const content = question === undefined ? el('div', { class: 'news' }, ...parts) : this.#poll(question);
    if (this.#canHide && content.hasChildNodes()) content.append(button('Hide', () => content.remove(), 'link'));
    this.element.replaceChildren(content);
  }

  #poll(question: Question): HTMLElement {
    const answers: HTMLElement[] = question.answers.map((answer, chosen) =>
      button(answer, () => {
        this.#onGuess(guessFor(question, chosen));
        for (const [index, each] of answers.entries()) each.setAttribute('aria-pressed', String(index === chosen));
      }),
    );
    return el(
      'div',
      { class: 'row poll', role: 'group', 'aria-label': 'Poll' },
      el('b', {}, question.text),
      ...answers,
    );
  }
}
