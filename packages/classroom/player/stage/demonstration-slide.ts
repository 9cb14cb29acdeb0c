import { el, setText } from '../../../canvas/dom.ts';
import { ACTS, type ActName } from '../../room/acts/acts.ts';
import { MAX_RUMOR_LENGTH } from '../../room/notice.ts';
import '../../room/page/class-picture.css';
import { ClassPicture } from '../../room/page/class-picture.ts';
import type { View } from '../../room/projector-view.ts';
import { splitQuestion } from '../question.ts';
import './demonstration.css';
import { Tally } from './vote-tally.ts';

interface Shown {
  readonly view?: View | undefined;
  readonly stage: string;
  readonly words?: string | undefined;
  readonly hint?: string | undefined;
}

/** Replaces a slide's instructions with its demonstration: first the question, and then the class. */
export class DemonstrationSlide {
  readonly act: ActName;
  readonly tally: Tally;
  /** Undefined if the demonstration spreads no rumor. */
  readonly wordsField: HTMLInputElement | undefined;
  readonly #slide: Element;
  readonly #element = el('div', { class: 'demonstration' });
  readonly #caption = el('p', { class: 'caption', role: 'status' });
  readonly #aside = el('p', { class: 'source' });
  readonly #picture: ClassPicture;
  #drawn = '';

  constructor(slide: Element, act: ActName, id: string, send: (command: object) => void) {
    const { question, answers, rumorAt } = ACTS[act];
    const { before, asked } = splitQuestion(question);
    const list = el('ol', { class: 'answers' }, ...answers.map((answer) => el('li', {}, answer)));
    const scene = el('div', { class: 'scene class-picture', role: 'img' });
    this.act = act;
    this.#slide = slide;
    this.#picture = new ClassPicture(scene, (id) => send({ do: 'choose', id }));
    const legend = el('div', { class: 'class-legend' }, this.#picture.legend.list, this.#aside);
    const run = el('div', { class: 'run' }, this.#caption, scene, legend);
    this.#element.append(run, el('p', { class: 'before' }, before), el('h2', {}, asked), list);
    this.tally = new Tally(list, id);
    if (rumorAt === undefined) return;
    const label = 'Type your own rumor';
    this.wordsField = el('input', { 'aria-label': label, placeholder: label, maxlength: String(MAX_RUMOR_LENGTH) });
    this.#element.append(this.wordsField);
  }

  /** Pass undefined to show the slide as it was written. */
  show(state: Shown | undefined): void {
    if (state?.view === undefined) return this.#element.remove();
    const { view, stage, words = '', hint } = state;
    const isRunning = stage === 'run' && view.act === this.act && view.hasStarted;
    if (!this.#element.isConnected) this.#slide.append(this.#element);
    this.#element.classList.toggle('running', isRunning);
    this.#element.classList.toggle('replaying', isRunning && (view.replay?.position ?? 0) > 0);
    if (this.wordsField !== undefined && this.wordsField.value !== words) this.wordsField.value = words;
    this.wordsField?.toggleAttribute('hidden', words === '' && this.tally.isRevealed);
    if (!isRunning) return;
    const left = view.left === undefined ? '' : ` ${view.left}\u00a0s\u00a0left`;
    setText(this.#caption, hint ?? view.hint ?? view.say + left);
    setText(this.#aside, view.part ?? progressOf(view));
    const drawn = JSON.stringify([view.picture, view.names, view.chosen, view.dots.map(({ help }) => help)]);
    if (drawn !== this.#drawn) this.#picture.show(view);
    this.#drawn = drawn;
  }
}

function progressOf({ replay, note }: View): string {
  if (replay === undefined || replay.length === 0) return note;
  return replay.position === 0 ? '→ Replay' : `Replay: ${replay.position} of ${replay.length}`;
}
