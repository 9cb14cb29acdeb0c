import { decisions, trials as recordings } from 'virtual:course';
import { el } from '../../../canvas/dom.ts';
import { trialRows } from '../../../canvas/views.ts';
import { ruleOf, Trials } from '../../../../src/course/claims/decision.ts';
import { labelOf } from '../../../../src/course/content/step.ts';
import { notReleased } from '../model/code.ts';

/**
 * A lesson's decision, for an audience that has not read the lesson: its question, the reference solution's runs for
 * every value, and the answer. It shows the step's first decision, unless the attribute `decision` has another
 * one's ID.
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
    const terms = el('span', { class: 'source' }, decision.terms);
    this.prepend(el('p', { class: 'situation' }, decision.prompt, ' ', terms));
    this.#results.append(table, el('p', { class: 'source' }, ruleOf(decision)));
    const { default: recorded } = await loadRecording();
    if ('fault' in recorded) throw new Error(recorded.fault);
    decision.options.forEach(({ value }, index) => trials.replace(value, recorded.figures[index]!));
    table.replaceChildren(...trialRows(trials, decision.options));
    const { phrase } = decision.options.find(({ value }) => value === decision.answer)!;
    this.#conclusion.append(el('b', {}, `The answer is ${phrase}.`), ` ${decision.lesson}`);
  }
}
