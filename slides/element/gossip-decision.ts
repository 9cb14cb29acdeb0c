import { decisions } from 'virtual:course';
import { el } from '../../src/browser-viewer/controls.ts';
import '../../src/browser-viewer/trials.css';
import { TrialsView } from '../../src/browser-viewer/trials.ts';
import { measureTrial } from '../../src/playback/trial.ts';
import { ruleOf } from '../../src/course/claims/decision.ts';
import { loadNode } from '../model/code.ts';

/**
 * The debrief of a lesson's decision: the runs of every value, on the reference solution. It shows the step's first
 * decision, unless the attribute `decision` has another one's ID.
 */
export class GossipDecision extends HTMLElement {
  #finished: Promise<void> | undefined;
  readonly #results = el('div', { class: 'results fragment custom' });
  readonly #conclusion = el('p', { class: 'conclusion fragment' });

  /** Reveal counts fragments at startup, so they must exist before the runs. */
  connectedCallback(): void {
    if (this.#finished === undefined) this.replaceChildren(this.#results, this.#conclusion);
  }

  /** The runs take seconds, so they start only when the slide is shown or printed. */
  run(): Promise<void> {
    this.#finished ??= this.#render().catch((error: Error) => {
      this.replaceChildren(el('p', { class: 'source', role: 'alert' }, `No results. ${error.message}`));
    });
    return this.#finished;
  }

  async #render(): Promise<void> {
    const step = Number(this.getAttribute('step'));
    const id = this.getAttribute('decision');
    const decision = decisions[step]?.find((each) => id === null || each.id === id);
    if (decision === undefined) throw new Error(`Lesson ${step} has no decision${id === null ? '' : ` "${id}"`}.`);
    const createNode = await loadNode({ step, chooser: 'step', mistake: undefined }, 'solutions');
    const view = new TrialsView(decision, (value, seed) => measureTrial(decision, value, seed, createNode));
    this.prepend(el('p', { class: 'source' }, `${decision.setup} ${ruleOf(decision)}`));
    this.#results.append(view.history);
    for (const { value } of decision.options) await view.run(value);
    this.#conclusion.append(decision.lesson);
  }
}
