/** The findings in a submission, for the instructor and the student's feedback. They are self-reported text. */
import { isDecision } from '../../../src/course/claims/decision.ts';
import { experimentsOf } from '../../../src/course/content/experiments.ts';
import { ALL_STEPS } from '../../../src/course/content/course-steps.ts';
import type { Step } from '../../../src/course/content/step.ts';
import { onOneLine, type Submission } from '../submissions/take-in.ts';
import { findingsOf } from '../../../src/learner/model/findings.ts';
import { readSentActivity } from '../../../src/learner/model/record/activity-file.ts';
import { codeIdOf } from '../../../src/learner/model/record/code-id.ts';

const MAX_LINE_LENGTH = 400;

/** Returns a function that gives one line for each decision of `steps` that a learner has made. */
export function findingsReader(root: string, steps: readonly Step[]): (submission: Submission) => string[] {
  const decisions = steps.flatMap((step) => experimentsOf(root, step).filter(isDecision));
  return ({ activity, files }) => {
    const byPath = Object.fromEntries([...files].map(([name, source]) => [`steps/${name}`, source]));
    const code = ALL_STEPS.map((step) => ({ codeId: (): string => codeIdOf(step, byPath) }));
    return findingsOf(decisions, readSentActivity(activity).activity, code)
      .filter(({ choice }) => choice !== undefined)
      .map(({ setting, outcome, points }) => [
        `${setting}: ${outcome}.`,
        ...points.map(({ label, text }) => `${label}: ${text}`),
      ])
      .map((sentences) => onOneLine(sentences.join(' ')).slice(0, MAX_LINE_LENGTH));
  };
}
