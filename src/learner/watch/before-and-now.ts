import { dependenciesOf, standardScenario, type Step } from '../../course/content/steps.ts';
import type { RunRequest } from '../../course/scenario/wanted-run.ts';
import type { Film, Frame } from '../../view/film/film.ts';

/** The number in which a step shows, with the code of the step before and with its own. */
export interface BeforeAndNow {
  readonly what: string;
  readonly before: number;
  readonly now: number;
}

interface Shown {
  readonly what: string;
  of(last: Frame, film: Film): number;
}

/** What each step changes in its own run. */
const SHOWN: Readonly<Record<NonNullable<Step['improves']>, Shown>> = {
  values: { what: 'distinct values at the end', of: ({ holders }) => holders.filter((count) => count > 0).length },
  messages: { what: 'messages in 100 rounds', of: ({ total }) => total.sent },
  awareness: {
    what: 'nodes aware of the failure',
    of: ({ opinions }) => Math.max(0, ...opinions.map(({ dead }) => dead)),
  },
  accused: { what: 'live nodes declared dead', of: ({ wronged }) => wronged },
  falsePositives: { what: 'false positives at the end', of: ({ wrongPairs }) => wrongPairs },
};

/** The run of `step` through the code of the step before, where the two are worth comparing. */
export function runBefore(step: Step, code: string): RunRequest | undefined {
  const previous = dependenciesOf(step).at(-1);
  if (step.improves === undefined || previous === undefined) return undefined;
  return { step: previous.number, code, scenario: standardScenario(step), trace: false, whole: true };
}

/** Undefined where the step before did as well. */
export function compareFilms(step: Step, before: Film, now: Film): BeforeAndNow | undefined {
  const { what, of } = SHOWN[step.improves!];
  const [was, is] = [before, now].map((film) => of(film.frames.at(-1)!, film));
  return was === is ? undefined : { what, before: was!, now: is! };
}
