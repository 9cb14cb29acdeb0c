/** The runs of a decision as marks, which appear as the runs finish. */
import {
  isGoal,
  SEEDS,
  Trials,
  unitOf,
  type Decision,
  type GoalRow,
  type Option,
} from '../../../src/course/claims/decision.ts';
import type { Figure } from '../../../src/course/claims/measures.ts';
import { el } from './controls.ts';

export type MeasureTrial = (value: string, seed: number, signal: AbortSignal) => Promise<readonly Figure[]>;

export class TrialsView {
  readonly trials: Trials;
  /** One row for each value that has been tried. */
  readonly history = el('table', { class: 'trial-history' });
  readonly #measure: MeasureTrial;
  #running = new AbortController();
  #lastRun: Promise<unknown> = Promise.resolve();

  constructor(decision: Decision, measure: MeasureTrial) {
    this.trials = new Trials(decision);
    this.#measure = measure;
  }

  /** Runs the value's remaining seeds. Resolves to false if it was stopped first, and rejects if a run fails. */
  async run(value: string): Promise<boolean> {
    this.stop();
    const { signal } = this.#running;
    this.#draw();
    // Otherwise, dragging a slider would queue up one run for each value that it passes.
    await this.#lastRun.catch(() => undefined);
    if (signal.aborted) return false;
    try {
      for (const seed of this.trials.pendingSeeds(value)) {
        const run = this.#measure(value, seed, signal);
        this.#lastRun = run;
        const figures = await run;
        if (signal.aborted) break;
        this.trials.add(value, figures);
        this.#draw();
      }
    } catch (error) {
      if (!signal.aborted) throw error;
    }
    return !signal.aborted;
  }

  stop(): void {
    this.#running.abort();
    this.#running = new AbortController();
  }

  #draw(): void {
    this.history.replaceChildren(...trialRows(this.trials, this.trials.tried));
  }
}

/** The headings, and a row for each of `options`. */
export function trialRows(trials: Trials, options: readonly Option[]): HTMLElement[] {
  const cellsOf = (row: GoalRow): HTMLElement[] => [
    el(
      'td',
      {},
      renderMarks(row.marks),
      el(
        'b',
        { class: isGoal(row.goal) ? classOf(row.isMet) : '' },
        row.isMet === undefined ? '' : `${row.count}/${SEEDS.length}`,
      ),
    ),
    el('td', { class: 'average' }, el('b', {}, row.marks.length === 0 ? '' : row.average)),
  ];
  const headings = trials.decision.goals.flatMap((goal) => [
    el('th', { scope: 'col' }, isGoal(goal) ? goal.label : `${goal.label} (not a goal)`),
    el('th', { scope: 'col', class: 'average' }, `avg. ${unitOf(goal)}`),
  ]);
  const rows = options.map(({ value, label }) =>
    el(
      'tr',
      trials.verdict(value)?.isRight === true ? { class: 'winner' } : {},
      el('th', { scope: 'row' }, label),
      ...trials.rows(value).flatMap(cellsOf),
    ),
  );
  return [el('tr', {}, el('td'), ...headings), ...rows];
}

/** The count beside them says the same to a screen reader. */
export function renderMarks(marks: readonly boolean[]): HTMLElement {
  const items = SEEDS.map((_, index) => el('i', { class: classOf(marks[index]) }));
  return el('span', { class: 'marks', 'aria-hidden': 'true' }, ...items);
}

function classOf(isMet: boolean | undefined): string {
  if (isMet === undefined) return 'pending';
  return isMet ? 'met' : 'missed';
}
