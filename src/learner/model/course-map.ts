/** Everything that a learner can open, in the order of the course. Both editions show it as their list of steps. */
import type { Decision } from '../../course/claims/decision.ts';
import { COURSE_STEPS, dependenciesOf, indexOfStep, OFFERS, stepAt } from '../../course/content/course-steps.ts';
import type { Step } from '../../course/content/step.ts';
import { capitalized } from '../../platform/text/sentence.ts';
import { findingsOf, type Finding } from './findings.ts';
import type { Activity } from './record/activity.ts';
import { isDiagnosed } from './record/incident-activity.ts';
import { isFinished, type Standing, type Written } from './standing.ts';

export interface ListedIncident {
  readonly id: string;
  readonly number: number;
  readonly title: string;
}

export type Destination =
  | { readonly kind: 'step'; readonly step: Step }
  | { readonly kind: 'decision'; readonly decision: Decision }
  | { readonly kind: 'incident'; readonly incident: ListedIncident }
  | { readonly kind: 'findings' }
  | { readonly kind: 'library' };

/** Those that both editions show as a page of `src/learner/pages`. */
export type PageDestination = Exclude<Destination, { kind: 'step' | 'incident' }>;

export interface MapRow {
  /** What to type for it in the terminal. A step's is its number. */
  readonly code: string;
  readonly title: string;
  /** How far the learner has come, or what they chose. */
  readonly note: string;
  /** It belongs to the step above it. */
  readonly isNested?: boolean;
  readonly to: Destination;
}

/** `standings` and `files` have one entry for each step. */
export interface Whereabouts {
  standings(): readonly Standing[];
  files(): readonly Written[];
  decisions(): readonly Decision[];
  incidents(): readonly ListedIncident[];
  activity(): Activity;
  /** Set in a copy that has no exporter for the library. */
  readonly lacksLibrary?: boolean;
}

const FINDINGS: MapRow = { code: 'f', title: 'Your findings', note: '', to: { kind: 'findings' } };
const LIBRARY: MapRow = { code: 'e', title: 'Export your library', note: '', to: { kind: 'library' } };

export function courseMap(learner: Whereabouts): MapRow[] {
  const [standings, files, activity] = [learner.standings(), learner.files(), learner.activity()];
  const findings = findingsOf(learner.decisions(), activity, files);

  function rowsOf(step: Step, index: number): MapRow[] {
    const title = step.optional === true ? `${step.title} (optional)` : step.title;
    const standing = describeStanding(standings[index]!, files[index]?.file ?? 'missing');
    const awaited = dependenciesOf(step).find(({ number }) => standings[indexOfStep(number)] === 'open');
    const note = standing === 'not done' && awaited !== undefined ? `needs step ${awaited.number}` : standing;
    const own = findings.filter((finding) => finding.step === step.number);
    return [{ code: String(step.number), title, note, to: { kind: 'step', step } }, ...own.map(decisionRow)];
  }

  function decisionRow(finding: Finding): MapRow {
    const code = `d${findings.indexOf(finding) + 1}`;
    const to = destinationOf(finding, standings);
    return { code, title: capitalized(finding.decision.title), note: finding.outcome, isNested: true, to };
  }

  function incidentRow(incident: ListedIncident): MapRow {
    const note = isDiagnosed(activity, incident.id) ? 'diagnosed' : '';
    const title = `Incident ${incident.number}: ${incident.title}`;
    return { code: `i${incident.number}`, title, note, to: { kind: 'incident', incident } };
  }

  return [
    ...COURSE_STEPS.flatMap((step, index) => (step.optional === true ? [] : rowsOf(step, index))),
    ...(OFFERS.incidents ? learner.incidents().map(incidentRow) : []),
    ...(findings.length > 0 ? [FINDINGS] : []),
    ...(offersLibrary(learner) ? [LIBRARY] : []),
    ...COURSE_STEPS.flatMap((step, index) => (step.optional === true ? rowsOf(step, index) : [])),
  ];
}

export function offersLibrary({ lacksLibrary }: Whereabouts): boolean {
  return OFFERS.library && lacksLibrary !== true;
}

/** A decision runs its step's code, so until that passes, it leads to the step. */
export function destinationOf({ step, decision }: Finding, standings: readonly Standing[]): Destination {
  return isFinished(standings[indexOfStep(step)]!)
    ? { kind: 'decision', decision }
    : { kind: 'step', step: stepAt(step) };
}

/** No step is left blank, which would look as if work had been lost. */
function describeStanding(standing: Standing, file: Written['file']): string {
  if (standing === 'unknown') return 'not tested';
  if (standing !== 'open') return standing;
  if (file === 'starter') return 'not started';
  return file === 'missing' ? 'missing' : 'not done';
}
