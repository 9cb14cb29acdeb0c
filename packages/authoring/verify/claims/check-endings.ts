/** Checks that the run after a pass ends on the step's improvement, and is a typical run. */
import { featuredScenario } from '../../../../src/course/content/step-runs.ts';
import type { Step } from '../../../../src/course/content/step.ts';
import { concludeGain } from '../../../../src/recording/story/gain.ts';
import { record } from '../../../../src/runner/recording/record.ts';
import type { Finding } from '../finding.ts';

/** Records `seeds` runs of the code in a folder. Only the first has to be typical, because learners see that one. */
export async function checkEndings(step: Step, code: string, seeds: number): Promise<Finding[]> {
  if (step.improves === undefined) return [];
  const featured = featuredScenario(step);
  const problems: string[] = [];
  for (let seed = featured.seed; seed < featured.seed + seeds; seed++) {
    const scenario = { ...featured, seed };
    const { film: recording, fault } = await record({ step: step.number, code, scenario, trace: false });
    const conclusion = recording && concludeGain(recording);
    if (fault !== undefined) {
      problems.push(`the run with seed ${seed} fails: ${fault.sentence}`);
    } else if (conclusion === undefined) {
      problems.push(`the run with seed ${seed} does not show the improvement in ${step.improves}`);
    } else if (seed === featured.seed && conclusion.isUnusual === true) {
      problems.push(`the run with seed ${seed} is not typical, so set another featuredSeed: ${conclusion.sentence}`);
    }
  }
  return problems.map((problem) => ({ where: `solutions/${step.folder}`, problem }));
}
