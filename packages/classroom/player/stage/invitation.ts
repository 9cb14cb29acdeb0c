/** Shows how to join the room: in full in a `data-invitation` element, and in small on exercises and polls. */
import type { RevealApi } from 'reveal.js';
import { button, el, setText } from '../../../canvas/dom.ts';
import type { View } from '../../room/projector-view.ts';
import { ANONYMOUS } from '../../room/view-types.ts';
import { ENTRIES, inMenu } from '../../../../src/course/content/menu-entries.ts';
import { indexOfStep, isInCourse } from '../../../../src/course/content/course-steps.ts';

/** A phone that scans the code at once has connected by then. */
const ISOLATED_AFTER_MS = 45_000;
const WAITING = 'No other device has connected yet. Try the QR code on a phone.';
const ISOLATED =
  'No other device has connected. If the QR code fails on this Wi-Fi, it isolates its clients, or a firewall is ' +
  'in the way. Carry on: every step works without the room.';
const NO_NETWORK = 'Other devices cannot reach this machine. Carry on: every step works without the room.';

export class Invitation {
  readonly #deck: RevealApi;
  readonly #hideName: (id: number) => void;
  readonly #names = el('p', { class: 'names' });
  /** The members in the order in which they appeared. */
  readonly #arrivals = new Set<number>();
  readonly #shown = new WeakMap<Element, string>();
  #invitedAt: number | undefined;

  constructor(deck: RevealApi, hideName: (id: number) => void) {
    this.#deck = deck;
    this.#hideName = hideName;
  }

  show(view: View | undefined, qr: string): void {
    const slide = this.#deck.getCurrentSlide();
    for (const { id } of view?.dots ?? []) this.#arrivals.add(id);
    const place = slide.querySelector('[data-invitation]');
    if (place !== null) this.#invite(place, view, qr);
    if (slide.matches('.exercise')) this.remind(slide, view?.dots.length === 0 ? undefined : view);
  }

  /** Redraws only on a change, so that a click is never lost. */
  #hasChanged(element: Element, content: unknown): boolean {
    const before = this.#shown.get(element);
    this.#shown.set(element, JSON.stringify(content));
    return this.#shown.get(element) !== before;
  }

  #invite(place: Element, view: View | undefined, qr: string): void {
    if (view?.code === undefined) return place.replaceChildren();
    if (this.#hasChanged(place, [view.code, qr, view.hasEdition]) || !place.hasChildNodes()) {
      const image = el('img', { src: `data:image/svg+xml,${encodeURIComponent(qr)}`, alt: 'QR code for phones' });
      const offer = view.hasEdition === true ? 'No Node.js? Open' : 'To vote in a browser, open';
      const inWatchMode = ['Then press ', el('code', {}, '?'), ` and choose “${ENTRIES.join}”.`];
      place.replaceChildren(
        el('p', {}, ...inWatchMode, el('br'), `${offer} `, el('code', {}, view.browser ?? '')),
        el('p', {}, 'Either way, type this code:'),
        el('code', { class: 'code' }, view.code),
        this.#names,
        el('figure', {}, image, el('figcaption', {}, 'Phones can vote')),
      );
    }
    this.#invitedAt ??= Date.now();
    this.#showNames(view, Date.now() - this.#invitedAt >= ISOLATED_AFTER_MS);
  }

  /** The latest come first, so that in a large class everyone still sees their own name arrive. */
  #showNames({ dots, reach }: View, isOverdue: boolean): void {
    const names = this.#names;
    const members = [...this.#arrivals].toReversed().flatMap((id) => dots.find((dot) => dot.id === id) ?? []);
    const problem = reach === 'no network' ? NO_NETWORK : isOverdue ? ISOLATED : WAITING;
    const warning = reach === 'reached' ? [] : [problem];
    if (!this.#hasChanged(names, [members.map(({ id, name }) => [id, name]), warning])) return;
    const buttons = members
      .filter(({ name }) => name !== ANONYMOUS)
      .map(({ id, name }) => {
        const control = button(name, () => this.#hideName(id));
        control.title = 'Hide this name';
        return control;
      });
    const rest = el('span');
    const count = members.length > 0 || warning.length === 0 ? [el('b', {}, `${members.length} joined`)] : [];
    names.replaceChildren(...warning.map((text) => el('em', {}, text)), ...count, ...buttons, rest);
    for (;;) {
      setText(rest, buttons.length < members.length ? `and ${members.length - buttons.length} more` : '');
      if (names.scrollHeight <= names.clientHeight || buttons.length === 0) break;
      buttons.pop()!.remove();
    }
  }

  /** Tells latecomers how to join. Pass undefined to remove the line. */
  remind(slide: Element, view: View | undefined): void {
    const step = Number(/Step\s(\d+)/.exec(slide.querySelector('.eyebrow')?.textContent ?? '')?.[1]);
    const positions = view?.positions ?? [];
    const finished = positions.filter((position) => position > indexOfStep(step)).length;
    const isCounted = slide.matches('.exercise') && isInCourse(step) && positions.length > 0;
    const count = isCounted ? `${finished} of ${positions.length} finished` : '';
    const ways =
      view?.code === undefined
        ? ''
        : `To join, ${inMenu(ENTRIES.join)}, or open ${view.browser}. The code is ${view.code}`;
    if (!this.#hasChanged(slide, [count, ways])) return;
    for (const old of slide.querySelectorAll('.finished, .latecomers')) old.remove();
    if (count !== '') slide.querySelector('.eyebrow')!.append(el('span', { class: 'finished' }, ` · ${count}`));
    if (ways !== '') slide.append(el('p', { class: 'latecomers' }, ways));
  }
}
