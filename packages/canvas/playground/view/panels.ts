/** The parts of the playground beside its network: the dare, the sides of a cut, and the results. */
import { button, el, setText } from '../../drawing/controls.ts';
import { sidesOf } from '../beliefs.ts';
import { DARES } from '../dares.ts';
import { currentDare, type Action, type PlaygroundState } from '../state.ts';
import { NOTES, tableOf } from '../table.ts';

export class DarePanel {
  readonly element: HTMLElement;
  readonly #stars = el('span', { class: 'stars', role: 'img' });
  readonly #text = el('span', { role: 'status' });
  readonly #feedback = el('p', { role: 'status' });
  readonly #hint: HTMLElement;
  readonly #skip: HTMLElement;
  readonly #retry: HTMLElement;
  /** The dare whose hint the visitor has asked for. */
  #hinted: string | undefined;
  #state: PlaygroundState | undefined;

  constructor(act: (action: Action) => void) {
    const showHint = (): void => {
      this.#hinted = currentDare(this.#state!);
      const hadFocus = this.#hint.matches(':focus-visible');
      this.show(this.#state!);
      if (hadFocus) this.#skip.focus();
    };
    this.#hint = button('Hint', showHint, 'quiet');
    this.#skip = button('Skip', () => act({ type: 'skip dare' }), 'quiet');
    this.#retry = button('Try the rest', () => act({ type: 'retry dares' }), 'quiet');
    const buttons = [this.#hint, this.#skip, this.#retry];
    this.element = el(
      'div',
      { class: 'dares' },
      el('div', {}, this.#feedback, el('p', {}, this.#stars, ' ', this.#text)),
      ...buttons,
    );
  }

  show(state: PlaygroundState): void {
    const { dares, met, won } = state;
    const dare = currentDare(state);
    const count = dares.filter((each) => met.includes(each)).length;
    const isHinted = dare !== undefined && dare === this.#hinted;
    this.#state = state;
    this.element.hidden = dares.length === 0;
    this.#stars.ariaLabel = `${count} of ${dares.length} dares met.`;
    setText(this.#stars, '★'.repeat(count) + (dare === undefined ? '' : '☆'));
    const ending =
      dares.length === 1 && count === 1 ? 'You met the dare.' : `You met ${count} of ${dares.length} dares.`;
    const task = dare && `${won ? 'Next dare' : 'Dare'}: ${DARES[dare].text} ${isHinted ? DARES[dare].hint : ''}`;
    setText(this.#text, task ?? ending);
    this.#feedback.className = won === undefined ? 'miss' : 'won';
    setText(this.#feedback, describeAttempt(state));
    this.#hint.hidden = dare === undefined || isHinted;
    this.#skip.hidden = !isHinted || dares.length === 1;
    this.#retry.hidden = dare !== undefined || count === dares.length;
  }
}

function describeAttempt({ won, miss }: PlaygroundState): string {
  if (won !== undefined) return `★ You did it! ${DARES[won].praise}`;
  return miss ? `Not yet. ${miss}` : '';
}

/** They stay after a cut has healed, for as long as one side doubts the other. */
export function showSides(list: HTMLElement, state: PlaygroundState): void {
  const sides = state.code.features.includes('probes') && state.viewer === undefined ? (sidesOf(state) ?? []) : [];
  const isShown = state.cut !== undefined || sides.some(({ givenUp }) => givenUp > 0);
  const texts = sides.map(
    ({ name, givenUp }, index) =>
      [
        `The ${name} side thinks`,
        `${givenUp} of the other ${sides[1 - index]!.size} ${givenUp === 1 ? 'is' : 'are'} down`,
      ] as const,
  );
  replaceIfChanged(list, isShown ? texts : [], (shown) =>
    shown.map(([subject, belief]) => el('li', {}, `${subject} `, el('b', {}, belief))),
  );
}

export function showResults(table: HTMLElement, state: PlaygroundState): void {
  replaceIfChanged(table, tableOf(state), ({ headings, rows, comparison = '', counting }) => {
    if (rows.length === 0) return [];
    const column = (index: number): Record<string, string> => (headings[index] === NOTES ? { class: 'with' } : {});
    const head = el('tr', {}, ...headings.map((heading, i) => el('th', { ...column(i), scope: 'col' }, heading)));
    const body = rows.map(({ cells, isRunning, isCompared }) =>
      el(
        'tr',
        { class: isRunning ? 'running' : isCompared ? 'compared' : '' },
        ...cells.map((cell, i) => el('td', column(i), cell)),
      ),
    );
    const caption = el('caption', {}, `${comparison} ${counting}`.trim());
    return [caption, el('thead', {}, head), el('tbody', {}, ...body)];
  });
}

const shownData = new WeakMap<HTMLElement, string>();

function replaceIfChanged<T>(element: HTMLElement, data: T, draw: (data: T) => HTMLElement[]): void {
  const key = JSON.stringify(data);
  if (shownData.get(element) !== key) element.replaceChildren(...draw(data));
  shownData.set(element, key);
}
