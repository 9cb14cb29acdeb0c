/** One attempt at an incident: its evidence, the learner's diagnosis, and the remedies that they have tried. */
import type { NodeId } from '../../gossip/types.ts';
import type { Scenario } from '../../sim/scenario.ts';
import { UsageError } from '../../platform/refusal.ts';
import { isMet, type Reading } from '../claims/claims.ts';
import type { Figure } from '../claims/measures.ts';
import type { Incident, IncidentRun, Remedy } from '../content/incidents.ts';
import { compareDashboards } from './dashboard.ts';
import { HEADINGS, hintPage, type IncidentPage } from './pages.ts';
import type { IncidentProgress, IncidentStorage, RemedyFigures, Stage } from './progress.ts';
import { fillIn, type Evidence, type Table } from './tables.ts';
import { remedyStart } from './timing.ts';
import { swapFor, withSwap, type Swap } from './variants.ts';

/** A run to simulate, and what to read from it. */
export interface Query {
  /** The arguments of `play`. */
  readonly run: readonly string[];
  readonly conditions: readonly Reading[];
  readonly hasEvidence?: boolean | undefined;
  readonly omitsLog?: boolean | undefined;
  readonly swap?: Swap | undefined;
  /** Applies a remedy to another node than the culprit. */
  readonly target?: { readonly node: NodeId; readonly symptom: readonly string[] } | undefined;
}

export interface Observation {
  readonly scenario: Scenario;
  readonly figures: readonly Figure[];
  readonly evidence?: Evidence | undefined;
}

/** Rejects if the code fails. Undefined if a student edition has neither the reference nor this run's results. */
export type Observe = (query: Query, isReference: boolean) => Promise<Observation | undefined>;

export interface Verdict extends IncidentPage {
  readonly isRight: boolean;
  readonly paragraphs: readonly string[];
}

export interface RemedyResult extends Observation {
  readonly remedy: Remedy;
  readonly title: string;
  readonly page: IncidentPage;
}

/** A remedy with these words in its title acts on the node that the learner names. */
const TARGET = 'the faulty node';
const AVOIDS_SYMPTOM = 'Your code avoids this symptom, so this incident uses the reference solution.';
const ONLY_FIRST_VARIANT = 'Other variants need your own step 07, so this is variant 1.';
export const NOT_PUBLISHED = 'This run needs your own step 07, because its solution is not released.';

function verdict(isRight: boolean, paragraphs: readonly string[], praise: string = HEADINGS.right): Verdict {
  return { isRight, title: isRight ? praise : HEADINGS.wrong, tone: isRight ? 'good' : 'bad', paragraphs };
}

function actsOnNode({ title }: Remedy): boolean {
  return title.includes(TARGET);
}

/** The figures to compare come first, then those of the run's claims, and then the costs. */
export function queryFor(incident: Incident, { run, conditions }: IncidentRun): Query {
  const compared = incident.comparison.map(({ reading }) => reading);
  const costs = incident.costs.map(({ reading }) => reading);
  return { run, conditions: [...compared, ...conditions, ...costs], hasEvidence: true, omitsLog: run !== incident.run };
}

/** A run's figure for each column of the comparison. A stored run may lack a cost that was added later. */
function cellsOf({ comparison, costs }: Incident, run: IncidentRun, figures: readonly Figure[] = []): string[] {
  const firstCost = comparison.length + run.conditions.length;
  const indexes = [...comparison.keys(), ...costs.map((_, index) => firstCost + index)];
  return indexes.map((index) => String(figures[index] ?? '?'));
}

function labelsOf({ comparison, costs }: Incident): string[] {
  return [...comparison, ...costs].map(({ label }) => label);
}

function meetsClaims({ comparison }: Incident, { conditions }: IncidentRun, { figures }: Observation): boolean {
  return conditions.every((condition, index) => isMet(condition, figures[comparison.length + index]!));
}

interface Attempt {
  /** With the variant's nodes in its text. */
  readonly incident: Incident;
  readonly variant: number;
  readonly swap: Swap | undefined;
  readonly isReference: boolean;
  readonly symptom: Observation;
  /** Why this is not the attempt that was asked for. */
  readonly notes: readonly string[];
}

/** An incident's text is true only for code that shows its symptom, so the reference replaces any other. */
export async function investigate(
  written: Incident,
  variant: number,
  hasOwnCode: boolean,
  observe: Observe,
  notes: readonly string[] = [],
): Promise<Investigation> {
  const swap = swapFor(written, variant);
  const incident = withSwap(written, swap);
  const symptom = await observe({ ...queryFor(incident, incident), swap }, !hasOwnCode);
  if (symptom === undefined) {
    if (swap === undefined) throw new UsageError(NOT_PUBLISHED);
    return investigate(written, 1, false, observe, [...notes, ONLY_FIRST_VARIANT]);
  }
  if (hasOwnCode && !meetsClaims(incident, incident, symptom)) {
    return investigate(written, variant, false, observe, [AVOIDS_SYMPTOM]);
  }
  return new Investigation({ incident, variant, swap, isReference: !hasOwnCode, symptom, notes }, observe);
}

export class Investigation {
  readonly attempt: Attempt;
  readonly evidence: Evidence;
  /** What the learner is asked next. An incident without a diagnosis begins with its remedies. */
  stage: Stage;
  readonly #observe: Observe;
  /** The compared figures of each remedy that was tried, by its letter. */
  #tried: IncidentProgress['tried'] = {};
  #hints = 0;
  #estimated: readonly string[] = [];
  #storage: IncidentStorage | undefined;

  constructor(attempt: Attempt, observe: Observe) {
    this.attempt = attempt;
    this.evidence = attempt.symptom.evidence!;
    this.stage = attempt.incident.diagnosis === undefined ? 'remedies' : 'diagnosis';
    this.#observe = observe;
  }

  /** Continues from what is stored about this variant, and stores each further step. */
  resume(storage: IncidentStorage, startsOver = false): this {
    this.#storage = storage;
    const { incident, variant } = this.attempt;
    if (startsOver) storage.startOver(incident.id, variant, this.stage);
    this.#noteProgress();
    const { stage, hints, tried, estimated } = storage.load(incident.id, variant) ?? this.#progress;
    this.stage = stage === 'follow-up' && incident.followUp === undefined ? 'remedies' : stage;
    this.#hints = hints;
    this.#tried = Object.fromEntries(Object.entries(tried).filter((entry) => this.#isComparable(...entry)));
    this.#estimated = estimated;
    return this;
  }

  /** Figures from other code, or from an earlier version of the remedy, must not be compared with this attempt's. */
  #isComparable(letter: string, { baseline, scenario }: RemedyFigures): boolean {
    const current = this.attempt.incident.remedies.find((remedy) => remedy.letter === letter)?.run.join(' ');
    return baseline === this.#baseline && (scenario ?? current) === current;
  }

  get #baseline(): string {
    const { incident, symptom } = this.attempt;
    return symptom.figures.slice(0, incident.comparison.length + incident.conditions.length).join();
  }

  get #progress(): IncidentProgress {
    const answers = { tried: this.#tried, estimated: this.#estimated };
    return { variant: this.attempt.variant, stage: this.stage, hints: this.#hints, ...answers };
  }

  #noteProgress(): void {
    this.#storage?.save(this.attempt.incident.id, this.#progress);
  }

  noteEstimate(question: { readonly name: string }): void {
    this.#estimated = [...this.#estimated, question.name];
    this.#noteProgress();
  }

  get hasEstimates(): boolean {
    return this.#estimated.length > 0;
  }

  /** The index of the first sizing question without an answer. After the last, they come around again. */
  firstOpen(questions: readonly { readonly name: string }[]): number {
    return Math.max(
      0,
      questions.findIndex(({ name }) => !this.#estimated.includes(name)),
    );
  }

  /** Each call reveals one more. */
  nextHint(): IncidentPage {
    const { hints } = this.attempt.incident;
    this.#hints = Math.min(hints.length, this.#hints + 1);
    this.#noteProgress();
    return hintPage(hints, this.#hints);
  }

  get title(): string {
    const { incident, variant } = this.attempt;
    const isVariant = variant > 1 && incident.diagnosis?.culprit !== undefined;
    return `Incident ${incident.number}: ${incident.title}${isVariant ? ` (variant ${variant})` : ''}`;
  }

  get briefing(): IncidentPage {
    return { title: this.title, paragraphs: this.attempt.incident.briefing };
  }

  get causeQuestion(): IncidentPage {
    return { title: HEADINGS.cause, choices: this.attempt.incident.diagnosis?.causes.map(({ text }) => text) };
  }

  get followUpQuestion(): IncidentPage {
    const { question = '', choices = [] } = this.attempt.incident.followUp ?? {};
    return { title: question, choices: choices.map(({ text }) => text) };
  }

  get remedies(): IncidentPage {
    return { title: HEADINGS.remedies, table: this.comparison() };
  }

  get explanation(): IncidentPage {
    return { title: HEADINGS.explanation, paragraphs: this.attempt.incident.explanation };
  }

  /** Runs a query on the same code as the symptom. */
  observe(query: Query): Promise<Observation | undefined> {
    return this.#observe(query, this.attempt.isReference);
  }

  /** `node` is undefined for "no node". The response to a wrong node says nothing about the cause. */
  async diagnose(node: NodeId | undefined, causeIndex: number): Promise<Verdict> {
    const { culprit, againstNode, againstNone, causes } = this.attempt.incident.diagnosis!;
    const fill = (text: string): string => fillIn(text, this.evidence, node);
    if (node === culprit) {
      const { isRight, response } = causes[causeIndex]!;
      const next = this.attempt.incident.followUp === undefined ? 'remedies' : 'follow-up';
      if (isRight && this.stage === 'diagnosis') this.stage = next;
      this.#noteProgress();
      return verdict(isRight, [fill(response)]);
    }
    if (node === undefined) return verdict(false, [fill(againstNone)]);
    const remedy = this.attempt.incident.remedies.find(actsOnNode);
    const control = remedy && (await this.tryRemedy(remedy, node));
    const tried = control && `A test of your answer: ${control.title}. ${control.page.paragraphs![0]}`;
    return verdict(false, [fill(againstNode), ...(tried === undefined ? [] : [tried])]);
  }

  answerFollowUp(index: number): Verdict {
    const { isRight, response } = this.attempt.incident.followUp!.choices[index]!;
    if (isRight) this.stage = 'remedies';
    this.#noteProgress();
    return verdict(isRight, [fillIn(response, this.evidence, undefined)], HEADINGS.rightFollowUp);
  }

  /** The result for another node than the culprit has only figures, because the remedy's text names the culprit. */
  async tryRemedy(remedy: Remedy, named?: NodeId): Promise<RemedyResult | undefined> {
    const { incident, swap } = this.attempt;
    const isElsewhere = actsOnNode(remedy) && named !== undefined && named !== incident.diagnosis?.culprit;
    const target = isElsewhere ? { node: named, symptom: incident.run } : undefined;
    const observation = await this.observe({ ...queryFor(incident, remedy), swap, target });
    if (observation === undefined) return undefined;
    const title = this.#titleOf(remedy, named);
    const start = remedyStart(this.attempt.symptom.scenario, observation.scenario);
    const { metrics } = observation.evidence ?? {};
    const dashboard = metrics && compareDashboards(this.evidence.metrics, metrics, start);
    const resultWith = (paragraphs: readonly string[]): RemedyResult => {
      const page = { title: `Remedy ${remedy.letter}: ${title}`, dashboard, paragraphs };
      return { ...observation, remedy, title, page };
    };
    const before = cellsOf(incident, incident, this.attempt.symptom.figures);
    const after = cellsOf(incident, remedy, observation.figures);
    const measured = labelsOf(incident).map((label, index) => {
      return `${label}: ${after[index]}, against ${before[index]} with no remedy.`;
    });
    if (isElsewhere) return resultWith([measured.join(' ')]);
    const caveat = meetsClaims(incident, remedy, observation)
      ? []
      : ['Your code responds differently to this remedy. The rest describes the reference solution.'];
    const result = resultWith([measured.join(' '), ...caveat, ...remedy.outcome].filter((text) => text !== ''));
    const origin = { baseline: this.#baseline, scenario: remedy.run.join(' ') };
    this.#tried = { ...this.#tried, [remedy.letter]: { ...origin, figures: observation.figures.map(String) } };
    this.#noteProgress();
    return result;
  }

  /** Has figures only for the remedies that were tried. */
  comparison(): Table {
    const { incident, symptom } = this.attempt;
    const rows = incident.remedies.map((remedy) => [
      `${remedy.letter}) ${this.#titleOf(remedy)}`,
      ...cellsOf(incident, remedy, this.#tried[remedy.letter]?.figures),
    ]);
    const headings = ['Remedy', ...labelsOf(incident)];
    return { headings, rows: [['None', ...cellsOf(incident, incident, symptom.figures)], ...rows] };
  }

  #titleOf({ title }: Remedy, node = this.attempt.incident.diagnosis?.culprit): string {
    return node === undefined ? title : title.replace(TARGET, `node ${node}`);
  }
}
