import { days } from 'virtual:course';
import { el } from '../../../canvas/dom.ts';
import { renderDays } from '../../../canvas/views.ts';
import { BAD_DAY, compareDays, DAY_METHOD, type DayRow } from '../../../../src/course/claims/bad-day.ts';
import { phrasesOf } from '../../../../src/course/claims/tuning.ts';
import { STORE_STEP } from '../../../../src/course/content/course-steps.ts';
import { labelOf } from '../../../../src/course/content/step.ts';
import { listText } from '../../../../src/platform/text/list.ts';
import { notReleased } from '../model/code.ts';

/** The course's ending, with each decision's answer, on the reference solution. */
export class GossipBadDay extends HTMLElement {
  #finished: Promise<void> | undefined;
  readonly #conclusion = el('div', { class: 'conclusion fragment' });

  /** Reveal counts fragments at startup, so they must exist before the results. */
  connectedCallback(): void {
    if (this.#finished === undefined) this.replaceChildren(this.#conclusion);
  }

  load(): Promise<void> {
    this.#finished ??= this.#render().catch((error: Error) => {
      this.replaceChildren(el('p', { class: 'source', role: 'alert' }, `No results. ${error.message}`));
    });
    return this.#finished;
  }

  async #render(): Promise<void> {
    if (days === undefined) throw notReleased(`the solution for step ${labelOf(STORE_STEP.number)}`);
    const { default: recorded } = await days();
    if ('fault' in recorded) throw new Error(recorded.fault);
    const [untuned, tuned] = recorded.clusters.map((cluster, index) => ({
      label: index === 0 ? 'Untuned' : 'Tuned',
      cluster,
      runs: recorded.figures[index]!,
    })) as [DayRow, DayRow];
    const changes = phrasesOf(tuned.cluster).filter((phrase) => !phrasesOf(untuned.cluster).includes(phrase));
    const tuning = changes.length === 0 ? '' : ` Tuned means ${listText(changes)}.`;
    const method = `${BAD_DAY} The ${tuned.cluster.nodes} nodes run the reference solution.${tuning} ${DAY_METHOD}`;
    this.prepend(el('p', { class: 'source' }, method), renderDays([untuned, tuned], tuned));
    const { gain, cost } = compareDays(tuned, untuned);
    this.#conclusion.append(el('p', {}, el('b', {}, 'Gain: '), gain), el('p', {}, el('b', {}, 'Cost: '), cost));
  }
}
