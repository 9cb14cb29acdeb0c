/** The playground's buttons and sliders. */
import { percent } from '../../../../src/platform/text/brief.ts';
import { button, el, setText } from '../../drawing/controls.ts';
import { revealedControls, usableControls, type Control } from '../dares.ts';
import {
  DOWN_THE_MIDDLE,
  INITIAL_STATE,
  MAX_FANOUT,
  MAX_LOSS,
  type Action,
  type PlaygroundState,
  type Tool,
} from '../state.ts';

export class Controls {
  readonly element = el('div', { class: 'inputs' });
  /** The view puts these two buttons in the network's corners. */
  readonly pause: HTMLElement;
  readonly reset: HTMLElement;
  readonly #offered: readonly Control[] | undefined;
  readonly #parts: Readonly<Record<Control, HTMLElement>>;
  readonly #tools: Readonly<Record<Tool, HTMLElement>>;
  readonly #toolGroup = el('div', { class: 'tools', role: 'group', 'aria-label': 'What a tap on a node does' });
  readonly #showAll: HTMLElement;
  readonly #repair = el('input', { type: 'checkbox', role: 'switch' });
  readonly #fanout = el('input', { type: 'range', min: '1', max: String(MAX_FANOUT) });
  readonly #loss = el('input', { type: 'range', min: '0', max: String(100 * MAX_LOSS), step: '10' });
  #state = INITIAL_STATE;
  #draggedFanout: number | undefined;

  /** Without `offered`, each dare brings its controls. */
  constructor(act: (action: Action) => void, offered: readonly Control[] | undefined) {
    const toggleCut = (): void => act(this.#state.cut ? { type: 'heal' } : { type: 'cut', line: DOWN_THE_MIDDLE });
    const toolButton = (tool: Tool, label: string): HTMLElement => button(label, () => act({ type: 'tool', tool }));
    this.#offered = offered;
    this.#tools = {
      tell: toolButton('tell', 'Tell'),
      crash: toolButton('crash', 'Crash'),
      look: toolButton('look', 'Look'),
    };
    this.#parts = {
      crash: this.#tools.crash,
      look: this.#tools.look,
      cut: button('Cut', toggleCut, 'cut'),
      repair: el('label', { class: 'switch' }, this.#repair, 'Repair'),
      fanout: el('label', { class: 'slider' }, 'Fanout', this.#fanout, el('b', { 'aria-hidden': 'true' })),
      loss: el('label', { class: 'slider' }, 'Loss', this.#loss, el('b', { 'aria-hidden': 'true' })),
    };
    const showAll = (): void => {
      const hadFocus = this.#showAll.matches(':focus-visible');
      act({ type: 'show all' });
      if (hadFocus) this.#tools.tell.focus();
      // On a phone, they begin below the window's edge.
      this.element.closest('.playground')!.scrollIntoView({ block: 'nearest' });
    };
    this.#showAll = button('Show all controls', showAll, 'quiet');
    const { cut, repair, fanout, loss } = this.#parts;
    this.#toolGroup.append(...Object.values(this.#tools));
    this.element.append(this.#toolGroup, cut, repair, fanout, loss, this.#showAll);
    this.pause = button('Pause', () => act({ type: 'pause', isOn: !this.#state.isPaused }), 'pause quiet');
    this.reset = button('Reset', () => act({ type: 'reset' }), 'reset quiet');
    this.#repair.onchange = () => act({ type: 'repair', isOn: this.#repair.checked });
    // Each fanout restarts the nodes and earns a row, so the values that a drag passes must not count.
    this.#fanout.oninput = () => {
      this.#draggedFanout = this.#fanout.valueAsNumber;
      this.show(this.#state);
    };
    this.#fanout.onchange = () => {
      this.#draggedFanout = undefined;
      act({ type: 'fanout', value: this.#fanout.valueAsNumber });
    };
    // A drag that returns to its start ends without a change.
    this.#fanout.onblur = this.#fanout.onpointerup = () => {
      if (this.#draggedFanout === this.#state.fanout) this.#draggedFanout = undefined;
    };
    this.#loss.oninput = () => act({ type: 'loss', value: this.#loss.valueAsNumber / 100 });
  }

  get canCut(): boolean {
    return this.#parts.cut.hidden === false;
  }

  show(state: PlaygroundState): void {
    this.#state = state;
    const usable = usableControls(state);
    const shown = this.#offered?.filter((control) => usable.includes(control)) ?? revealedControls(state);
    for (const [name, part] of Object.entries(this.#parts)) part.hidden = !shown.includes(name as Control);
    for (const [name, tool] of Object.entries(this.#tools)) tool.ariaPressed = String(name === state.tool);
    this.#toolGroup.hidden = !shown.includes('crash') && !shown.includes('look');
    this.#showAll.hidden = this.#offered !== undefined || shown.length === usable.length;
    this.reset.hidden = !state.isTouched && state.failure === undefined;
    setText(this.#parts.cut, state.cut === undefined ? 'Cut' : 'Heal');
    setText(this.pause, state.isPaused ? 'Resume' : 'Pause');
    this.#repair.checked = state.hasRepair;
    const fanout = this.#draggedFanout ?? state.fanout;
    showSlider(this.#fanout, fanout, String(fanout));
    showSlider(this.#loss, Math.round(100 * state.loss), percent(state.loss));
  }
}

function showSlider(slider: HTMLInputElement, value: number, text: string): void {
  if (slider.valueAsNumber !== value) slider.valueAsNumber = value;
  slider.setAttribute('aria-valuetext', text);
  setText(slider.nextElementSibling as HTMLElement, text);
}
