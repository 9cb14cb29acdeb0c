import type { SceneMessage } from '../../../src/recording/views/view.ts';
import { el, setText } from './controls.ts';
import { lookOf, type Look, type Looks, type Shape } from './looks.ts';
import { VERMILLION } from './palette.ts';
import type { Line } from './curves.ts';

const SHAPES: Readonly<Record<Shape, string>> = {
  ring: '<circle cx="9" cy="9" r="6.5" fill="none" stroke-width="2"/>',
  disc: '<circle cx="9" cy="9" r="7.5"/>',
  square: '<rect x="2" y="2" width="14" height="14"/>',
  diamond: '<path d="M9 0 18 9 9 18 0 9Z"/>',
  triangle: '<path d="M9 1 17 16 1 16Z"/>',
  outline: '<rect x="3" y="3" width="12" height="12" fill="none" stroke-width="2"/>',
  speck: '<circle cx="9" cy="9" r="2"/>',
  dot: '<circle cx="9" cy="9" r="4.5"/>',
  cross: '<path d="M3 3 15 15M15 3 3 15" fill="none" stroke-width="3.5"/>',
};

const LOST: Look = { word: 'lost', shape: 'dot', color: VERMILLION };
const LOST_ICON = '<path d="M0 9H4M7 9H11M15 2V16" fill="none" stroke-width="3"/>';

/** What the signs mean, how many there are of each, and what was sent. */
export class Legend {
  readonly list = el('ul', { class: 'legend' });
  #shown = '';
  #numbers: HTMLElement[] = [];
  readonly #featured: string | undefined;

  /** States whose label starts with `featured`, or whose role it names, get the class `featured`, and are listed even if no node is in them. */
  constructor(featured?: string) {
    this.#featured = featured;
  }

  /** Of the chart's `curves`, it lists those that have risen, and that no state's entry explains. */
  show({ all, rare }: Looks, looks: readonly Look[], sent: readonly SceneMessage[] = [], curves: readonly Line[] = []): void {
    const isFeatured = ({ word, role }: Look): boolean =>
      this.#featured !== undefined && (word.startsWith(this.#featured) || role === this.#featured ||
        (this.#featured === 'falsely dead' && String(role).startsWith('dead')));
    const listed = all.filter((look) => !rare.includes(look) || looks.includes(look) || isFeatured(look));
    const messages = messageLooks(sent);
    const isListed = ({ name, color }: Line): boolean => listed.some((look) => look.word === name && look.color === color);
    const lines = curves.filter((line) => !isListed(line) && line.shares.some((share) => share > 0));
    const shown = JSON.stringify([listed, messages, lines.map(({ name, color }) => [name, color])]);
    if (shown !== this.#shown) {
      const made = listed.map(legendLine);
      listed.forEach((look, i) => made[i]!.item.classList.toggle('featured', isFeatured(look)));
      this.#numbers = made.map(({ count }) => count);
      this.list.replaceChildren(...[...made, ...messages.map(legendLine)].map(({ item }) => item), ...lines.map(curveItem));
    }
    this.#shown = shown;
    countsOf(listed, looks).forEach((count, i) => setText(this.#numbers[i]!, String(count)));
  }
}

/** One entry for each kind of message. */
function messageLooks(messages: readonly SceneMessage[]): Look[] {
  const kinds = new Map(messages.map((message) => [message.label, message]));
  const sorted = [...kinds.values()].sort((a, b) => Number(a.isFaint) - Number(b.isFaint));
  const looks = sorted.map((message): Look => ({ ...lookOf(message), shape: 'dot' }));
  return messages.some(({ flight }) => flight.outcome === 'lost') ? [...looks, LOST] : looks;
}

export function curveItem({ name, color, dash }: Pick<Line, 'name' | 'color' | 'dash'>): HTMLElement {
  const stroke = el('i', { style: `border-top: 2px ${dash.length === 0 ? 'solid' : 'dashed'} ${color}` });
  return el('li', { class: 'curve' }, stroke, name);
}

/** How many nodes have each of these looks. */
export function countsOf(listed: readonly Look[], looks: readonly Look[]): number[] {
  const counts = new Map<Look, number>();
  for (const look of looks) counts.set(look, (counts.get(look) ?? 0) + 1);
  return listed.map((look) => counts.get(look) ?? 0);
}

/** One line of the legend: shape, word, and a place for the count. */
function legendLine(look: Look): { item: HTMLLIElement; count: HTMLElement } {
  const { shape, color, word } = look;
  const count = el('b');
  const item = el('li', shape === 'dot' ? { class: 'traffic' } : {});
  item.innerHTML = `<svg viewBox="0 0 18 18" aria-hidden="true" fill="${color}" stroke="${color}" stroke-width="0">${look === LOST ? LOST_ICON : SHAPES[shape]}</svg>`;
  item.append(word, count);
  return { item, count };
}
