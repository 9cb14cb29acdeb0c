import { button, el } from '../../../canvas/dom.ts';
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

  /** `guess` is the device's last vote, which another tab may have cast. */
  show(news: News, guess: string | undefined): void {
    const key = JSON.stringify([news.question, news.headline, news.lines ?? []]);
    if (key !== this.#shown) this.#draw(news);
    this.#shown = key;
    this.#markVote(guess);
  }

  #markVote(guess: string | undefined): void {
    for (const each of this.element.querySelectorAll<HTMLElement>('[data-guess]')) {
      each.setAttribute('aria-pressed', String(each.dataset['guess'] === guess));
    }
  }

  #draw({ question, headline, lines = [] }: News): void {
    const title = headline === undefined ? [] : [el('b', { class: 'headline' }, headline)];
    const parts = [...title, ...lines].flatMap((part) => [part, ' ']);
    const content = question === undefined ? el('div', { class: 'news' }, ...parts) : this.#poll(question);
    if (this.#canHide && content.hasChildNodes()) {
      const label = question === undefined ? 'Show the message' : 'Show the poll';
      const show = button(label, () => this.#replaceWith(content), 'folded');
      content.append(button('Hide', () => this.#replaceWith(show), 'link'));
    }
    this.element.replaceChildren(content);
  }

  #replaceWith(content: HTMLElement): void {
    const hadFocus = this.element.contains(document.activeElement);
    this.element.replaceChildren(content);
    if (hadFocus) this.element.querySelector('button')!.focus();
  }

  #poll(question: Question): HTMLElement {
    const answers = question.answers.map((answer, index) => {
      const guess = guessFor(question, index);
      const control = button(answer, () => {
        this.#onGuess(guess);
        this.#markVote(guess);
      });
      control.dataset['guess'] = guess;
      return control;
    });
    return el(
      'div',
      { class: 'row poll', role: 'group', 'aria-label': 'Poll' },
      el('b', {}, question.text),
      ...answers,
    );
  }
}
