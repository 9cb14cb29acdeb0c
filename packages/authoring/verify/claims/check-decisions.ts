/** Checks that a lesson's answer to a decision meets the goals, and that the values on both sides of it do not. */
import { describeTally, isDecision, Trials } from '../../../../src/course/claims/decision.ts';
import { experimentsOf } from '../../../../src/course/content/experiments.ts';
import type { Step } from '../../../../src/course/content/step.ts';
import { measureRuns, trialRuns } from '../../../../src/runner/claims/measure-runs.ts';
import type { Finding } from '../finding.ts';

export async function checkDecisions(root: string, step: Step, code: string): Promise<Finding[]> {
  const problems: string[] = [];
  for (const decision of experimentsOf(root, step).filter(isDecision)) {
    const trials = new Trials(decision);
    const winner = decision.options.findIndex(({ value }) => value === decision.answer);
    for (const { value, label } of decision.options.filter((_, index) => Math.abs(index - winner) <= 1)) {
      const runs = trialRuns(decision, value);
      for (const each of await measureRuns(code, runs)) if ('figures' in each) trials.add(value, each.figures);
      const shouldWin = value === decision.answer;
      if (trials.verdict(value)?.isRight === shouldWin) continue;
      const results = trials.rows(value).map(describeTally);
      problems.push(`has a decision in which ${label} should ${shouldWin ? 'win' : 'lose'}: ${results.join(' ')}`);
    }
  }
  return problems.map((problem) => ({ where: `steps/${step.folder}/README.md`, problem }));
}
