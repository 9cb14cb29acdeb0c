import type { Recording } from '../recording/recording.ts';
import type { SceneMessage } from '../recording/views/view.ts';
import { el, setText } from './controls.ts';
import { lookOf, type Look, type Looks, type Shape } from './looks.ts';
import { VERMILLION } from './palette.ts';
import { VIEWS } from '../recording/views/views.ts';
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
  readonly counts = el('p', { class: 'counts' });
  #shown: readonly Look[] = [];
  #numbers: HTMLElement[] = [];
  readonly #featured: string | undefined;

  /** States whose label starts with `featured`, or whose role it names, get the class `featured`, and are listed even if no node is in them. */
  constructor(featured?: string) {
    this.#featured = featured;
  }

  show({ all, rare }: Looks, looks: readonly Look[], recording?: Recording, round = 0, sent: readonly SceneMessage[] = []): void {
    const isFeatured = ({ word, role }: Look): boolean =>
      this.#featured !== undefined && (word.startsWith(this.#featured) || role === this.#featured ||
        (this.#featured === 'falsely dead' && String(role).startsWith('dead')));
    const listed = all.filter((look) => !rare.includes(look) || looks.includes(look) || isFeatured(look));
    const messages = messageLooks(sent);
    const shown = [...listed, ...messages];
    if (shown.length !== this.#shown.length || shown.some((look, i) => look.word !== this.#shown[i]!.word)) {
      const made = listed.map(legendLine);
      listed.forEach((look, i) => made[i]!.item.classList.toggle('featured', isFeatured(look)));
      this.#numbers = made.map(({ count }) => count);
      this.list.replaceChildren(...[...made, ...messages.map(legendLine)].map(({ item }) => item));
    }
    this.#shown = shown;
    countsOf(listed, looks).forEach((count, i) => setText(this.#numbers[i]!, String(count)));
    if (recording) setText(this.counts, VIEWS[recording.view].counts(recording, recording.frames[round]!).join(', '));
  }
}

/** One legend for the network and the chart, which lists only what they show now. */
export class SceneLegend {
  readonly list = el('ul', { class: 'legend' });
  #looks: readonly Look[] | undefined;
  #sent = 0;

  /** `looks` must be a new array whenever anything has changed, as `Picture.looksAt` returns it. */
  show({ all }: Looks, looks: readonly Look[], sent: readonly SceneMessage[], curves: () => readonly Line[]): void {
    if (looks === this.#looks && sent.length === this.#sent) return;
    this.#sent = sent.length;
    this.#looks = looks;
    const present = all.filter((look) => looks.includes(look));
    const nodes = countsOf(present, looks).map((total, index) => {
      const { item, count } = legendLine(present[index]!);
      setText(count, String(total));
      return item;
    });
    const messages = messageLooks(sent).map((look) => legendLine(look).item);
    for (const item of messages) item.className = 'traffic';
    const isListed = ({ name, color }: Line): boolean => present.some((look) => look.word === name && look.color === color);
    const lines = curves().filter((line) => !isListed(line) && line.shares.some((share) => share > 0));
    this.list.replaceChildren(...nodes, ...messages, ...lines.map(curveItem));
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
