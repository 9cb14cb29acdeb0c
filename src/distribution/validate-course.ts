import { stepProblems } from '../course/content/step-problems.ts';
import { ALL_STEPS, dependenciesOf, fileOf, isSameName, type Step } from '../course/content/steps.ts';
import { readerOf, testSources } from '../course/content/test-files.ts';
import { solutionHelpers } from '../course/source/imported-files.ts';
import { UsageError } from '../platform/refusal.ts';
import { readCourse } from './course.ts';
import { checksumOf } from './release-files.ts';
import { releaseFiles } from '../course/source/file-lists.ts';
import { RUBRICS } from '../grade/scoring/rubrics.ts';

/** Throws the course's first problem. Commands call this before they publish, pack or grade anything. */
export function validateCourse(root: string): void {
  const [first] = stepProblems(root, ALL_STEPS);
  if (first !== undefined) throw new UsageError(`${first.where}: ${first.problem}`);
  // A step without a rubric is graded by its tests, so one left under the old number would change the points.
  for (const { folder } of ALL_STEPS.filter((step) => RUBRICS[step.folder] === undefined)) {
    const former = Object.keys(RUBRICS).find((key) => isSameName(key, folder));
    if (former === undefined || ALL_STEPS.some((step) => step.folder === former)) continue;
    throw new UsageError(`src/grade/scoring/rubrics.ts: ${former} is now ${folder}. Rename its rubric`);
  }
  readCourse(root);
}

/** A starter has the same imports as its solution, so the edition needs a version of each helper in `steps/`. */
export function validateHelpers(root: string, published: readonly string[]): void {
  const missing = solutionHelpers(root, ALL_STEPS).find((name) => !published.includes(`steps/${name}`));
  if (missing === undefined) return;
  const fix = `Put their version in steps/${missing}, run git add, and do not exclude it`;
  throw new UsageError(`solutions/${missing}: a starter imports this helper, but students would not get it. ${fix}`);
}

/** The steps whose tests, solutions or rubric the instructor has changed. The others are known to be gradable. */
export function editedSteps(root: string): Step[] {
  const shipped = releaseFiles(root);
  const read = readerOf(root);
  return ALL_STEPS.filter((step) => {
    const solutions = [...dependenciesOf(step), step].map((each) => `solutions/${fileOf(each)}`);
    const names = [...solutions, ...testSources(read, step).keys(), 'src/grade/scoring/rubrics.ts'];
    return names.some((name) => checksumOf(root, name) !== shipped.get(name));
  });
}
