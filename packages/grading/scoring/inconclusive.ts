import { stepAt } from '../../../src/course/content/course-steps.ts';
import { fileOf, type Step } from '../../../src/course/content/step.ts';
import { currentStarter } from '../../../src/course/source/edition.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';
import { isDoneHere } from './result.ts';
import type { StepResult } from './result-format.ts';
import { describeSandboxFailure } from '../../../src/host/failure/describe.ts';
import type { Submission } from '../submissions/take-in.ts';

const HEADER = /\* Step (\d\d): (.*)/;

/** Explains why a step's failures say nothing about the learner's work. Returns undefined for genuine failures. */
export function whyInconclusive(result: StepResult, { files, garbled }: Submission): string | undefined {
  const { step, state, folder, own, reference } = result;
  if (state !== 'graded' || isDoneHere(own) || isDoneHere(reference)) return undefined;
  const otherStep = otherStepInHeader(stepAt(step), files);
  if (otherStep !== undefined) return `${folder.slice(0, 2)} seems to be the file for step ${otherStep}`;
  const failures = [reference.trouble, ...reference.tests.filter(({ further }) => !further)];
  const failure = failures.flatMap((each) => each?.failure ?? []).find((each) => each.kind !== 'todo');
  if (failure !== undefined) return `${folder.slice(0, 2)} ${describeSandboxFailure(failure)}`;
  const isGarbled = garbled?.includes(fileOf(stepAt(step)));
  return isGarbled ? `${folder.slice(0, 2)} has a syntax error outside its gaps, so it has no score` : undefined;
}

/** The file of a renumbered step has the old number in its header, but the same title. */
function otherStepInHeader(step: Step, files: ReadonlyMap<string, string>): string | undefined {
  const [, number, title] = HEADER.exec(files.get(fileOf(step))!) ?? [];
  if (number === undefined || Number(number) === step.number) return undefined;
  return title === HEADER.exec(currentStarter(ROOT, step))?.[2] ? undefined : number;
}
