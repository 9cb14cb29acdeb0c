import { decisions, trials as recordings } from 'virtual:course';
import { el } from '../../../canvas/dom.ts';
import { trialRows } from '../../../canvas/views.ts';
import { ruleOf, Trials } from '../../../../src/course/claims/decision.ts';
import { labelOf } from '../../../../src/course/content/step.ts';
import { notReleased } from '../model/code.ts';

/**
 * The debrief of a lesson's decision: the runs of every value, on the reference solution. It shows the step's first
 * decision, unless the attribute `decision` has another one's ID.
 */
export class GossipDecision extends HTMLElement {
  #finished: Promise<void> | undefined;
  readonly #results = el('div', { class: 'results fragment custom' });
  readonly #conclusion = el('p', { class: 'conclusion fragment' });

  /** Reveal counts fragments at startup, so they must exist before the results. */
  connectedCallback(): void {
    if (this.#finished === undefined) this.replaceChildren(this.#results, this.#conclusion);
  }

  /** A built deck has the results. The server needs seconds for them, unless they are cached. */
  load(): Promise<void> {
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
    const loadRecording = recordings[step]?.[decisions[step]!.indexOf(decision)];
    if (loadRecording === undefined) throw notReleased(`the solution for step ${labelOf(step)}`);
    const trials = new Trials(decision);
    const table = el('table', { class: 'trial-history' }, ...trialRows(trials, decision.options));
    this.prepend(el('p', { class: 'source' }, `${decision.setup} ${ruleOf(decision)}`));
    this.#results.append(table);
    const { default: recorded } = await loadRecording();
    if ('fault' in recorded) throw new Error(recorded.fault);
    decision.options.forEach(({ value }, index) => trials.replace(value, recorded.figures[index]!));
    table.replaceChildren(...trialRows(trials, decision.options));
    this.#conclusion.append(decision.lesson);
  }
}
