import { dependenciesOf, standardScenario, type Step } from '../../course/content/steps.ts';
import type { RunRequest } from '../../course/scenario/wanted-run.ts';
import type { Recording, Frame } from '../../recording/recording.ts';

/** The metric that a step improves, measured with the previous step's code and with its own. */
export interface StepComparison {
  readonly what: string;
  readonly before: number;
  readonly now: number;
}

interface Metric {
  readonly what: string;
  of(last: Frame, film: Recording): number;
}

const METRICS: Readonly<Record<NonNullable<Step['improves']>, Metric>> = {
  values: { what: 'distinct values at the end', of: ({ holders }) => holders.filter((count) => count > 0).length },
  messages: { what: 'messages in 100 rounds', of: ({ total }) => total.sent + total.others },
  awareness: {
    what: 'nodes aware of the failure',
    of: ({ opinions }) => Math.max(0, ...opinions.map(({ dead }) => dead)),
  },
  accused: { what: 'live nodes declared dead', of: ({ everFalselyDead }) => everFalselyDead },
  falsePositives: { what: 'false positives at the end', of: ({ falsePositives }) => falsePositives },
};

/** A request to run this step's scenario on the previous step's code, if the step has a metric to compare. */
export function runBefore(step: Step, code: string): RunRequest | undefined {
  const previous = dependenciesOf(step).at(-1);
  if (step.improves === undefined || previous === undefined) return undefined;
  return { step: previous.number, code, scenario: standardScenario(step), trace: false, whole: true };
}

/** Undefined if the metric is unchanged. */
export function compareRecordings(step: Step, before: Recording, now: Recording): StepComparison | undefined {
  const { what, of } = METRICS[step.improves!];
  const [was, is] = [before, now].map((film) => of(film.frames.at(-1)!, film));
  return was === is ? undefined : { what, before: was!, now: is! };
}
