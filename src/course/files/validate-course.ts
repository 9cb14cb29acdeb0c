import { stepProblems } from '../content/step-problems.ts';
import { ALL_STEPS, COURSE_STEPS, dependenciesOf } from '../content/course-steps.ts';
import { declarationFileOf, fileOf, type Step } from '../content/step.ts';
import { readerOf, testSources } from '../content/test-files.ts';
import { solutionHelpers } from '../source/imported-files.ts';
import { UsageError } from '../../platform/refusal.ts';
import { readCourse } from './course-file.ts';
import { checksumOf } from './release-files.ts';
import { releaseFiles } from '../source/file-lists.ts';
import { refuseEarlierDeclarations } from './earlier-declarations.ts';

/** Throws the course's first problem. Commands call this before they publish, pack or grade anything. */
export function validateCourse(root: string): void {
  refuseEarlierDeclarations(root);
  const [first] = stepProblems(root, ALL_STEPS);
  if (first !== undefined) throw new UsageError(`${first.where}: ${first.problem}`);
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
  return COURSE_STEPS.filter((step) => {
    const solutions = [...dependenciesOf(step), step].map((each) => `solutions/${fileOf(each)}`);
    const names = [...solutions, ...testSources(read, step).keys(), declarationFileOf(step)];
    return names.some((name) => checksumOf(root, name) !== shipped.get(name));
  });
}
