/** The playground's buttons and sliders. */
import { percent } from '../../../platform/text/brief.ts';
import { button, el, setText } from '../controls.ts';
import {
  DOWN_THE_MIDDLE,
  INITIAL_STATE,
  MAX_FANOUT,
  MAX_LOSS,
  type Action,
  type PlaygroundState,
} from '../../playground/state.ts';

export const CONTROLS = ['tools', 'cut', 'repair', 'fanout', 'loss'] as const;
export type Control = (typeof CONTROLS)[number];

export class Controls {
  /** What a tap on a node does. */
  tool: 'tell' | 'crash' = 'tell';
  readonly element = el('div', { class: 'inputs' });
  /** The view puts these two buttons in the network's corners. */
  readonly pause: HTMLElement;
  readonly reset: HTMLElement;
  readonly #parts: Readonly<Record<Control, HTMLElement>>;
  readonly #tools = { tell: this.#toolButton('tell', 'Tell'), crash: this.#toolButton('crash', 'Crash') };
  readonly #repair = el('input', { type: 'checkbox', role: 'switch' });
  readonly #fanout = el('input', { type: 'range', min: '1', max: String(MAX_FANOUT) });
  readonly #loss = el('input', { type: 'range', min: '0', max: String(100 * MAX_LOSS), step: '10' });
  #state = INITIAL_STATE;

  constructor(act: (action: Action) => void) {
    const toggleCut = (): void => act(this.#state.cut ? { type: 'heal' } : { type: 'cut', line: DOWN_THE_MIDDLE });
    const tools = el('div', { class: 'tools', role: 'group', 'aria-label': 'What a tap on a node does' });
    tools.append(...Object.values(this.#tools));
    this.#parts = {
      tools,
      cut: button('Cut', toggleCut),
      repair: el('label', { class: 'switch' }, this.#repair, 'Repair'),
      fanout: el('label', { class: 'slider' }, 'Fanout', this.#fanout, el('b', { 'aria-hidden': 'true' })),
      loss: el('label', { class: 'slider' }, 'Loss', this.#loss, el('b', { 'aria-hidden': 'true' })),
    };
    this.pause = button('Pause', () => act({ type: 'pause', isOn: !this.#state.isPaused }), 'pause');
    this.reset = button('Reset', () => act({ type: 'reset' }), 'reset');
    this.#repair.onchange = () => act({ type: 'repair', isOn: this.#repair.checked });
    this.#fanout.oninput = () => act({ type: 'fanout', value: this.#fanout.valueAsNumber });
    this.#loss.oninput = () => act({ type: 'loss', value: this.#loss.valueAsNumber / 100 });
    this.#choose('tell');
  }

  get canCut(): boolean {
    return this.element.contains(this.#parts.cut);
  }

  offer(controls: readonly Control[]): void {
    this.element.replaceChildren(...controls.map((name) => this.#parts[name]));
  }

  show(state: PlaygroundState): void {
    this.#state = state;
    setText(this.#parts.cut, state.cut === undefined ? 'Cut' : 'Heal');
    setText(this.pause, state.isPaused ? 'Resume' : 'Pause');
    this.#repair.checked = state.hasRepair;
    showSlider(this.#fanout, state.fanout, String(state.fanout));
    showSlider(this.#loss, Math.round(100 * state.loss), percent(state.loss));
  }

  #toolButton(tool: Controls['tool'], label: string): HTMLElement {
    return button(label, () => this.#choose(tool));
  }

  #choose(tool: Controls['tool']): void {
    this.tool = tool;
    for (const [name, control] of Object.entries(this.#tools))
      control.setAttribute('aria-pressed', String(name === tool));
  }
}

function showSlider(slider: HTMLInputElement, value: number, text: string): void {
  if (slider.valueAsNumber !== value) slider.valueAsNumber = value;
  slider.setAttribute('aria-valuetext', text);
  setText(slider.nextElementSibling as HTMLElement, text);
}
