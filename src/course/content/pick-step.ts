import { UsageError } from '../../platform/refusal.ts';
import { ALL_STEPS, STEPS } from './course-steps.ts';
import { formatStepRanges, type Step } from './step.ts';

/** The step that `text` names: `3`, `03` or `03-merge`. */
export function pickStep(text: string | undefined, steps: readonly Step[] = STEPS): Step {
  const allowed = describeChoice(steps);
  if (text === undefined) throw new UsageError(`missing step number; expected ${allowed}`);
  const step = ALL_STEPS.find(({ number, folder }) => text === folder || (/^\d{1,2}$/.test(text) && Number(text) === number));
  if (step === undefined) throw new UsageError(`there is no step ${JSON.stringify(text)}; expected ${allowed}`);
  if (steps.includes(step)) return step;
  const reason = step.isLeftOut === true ? `step ${step.number} is not part of this course` : `this command does not support step ${step.number}`;
  throw new UsageError(`${reason}; expected ${allowed}`);
}

/** The only positional argument is a step. */
export function onlyStep(positionals: readonly string[], steps: readonly Step[] = STEPS): Step {
  if (positionals.length > 1) throw new UsageError(`expected only one step, but also got ${positionals.slice(1).join(' ')}`);
  return pickStep(positionals[0], steps);
}

/** `1 to 8`, or `1-4, 11` if the numbers are not consecutive. */
export function describeNumbers(steps: readonly Step[]): string {
  const ranges = formatStepRanges(steps.toSorted((a, b) => a.number - b.number));
  return ranges.includes(',') ? ranges.replaceAll(',', ', ') : ranges.replace('-', ' to ');
}

function describeChoice(steps: readonly Step[]): string {
  const numbers = describeNumbers(steps);
  return numbers.includes(' to ') ? `a step from ${numbers}` : `${steps.length > 1 ? 'one of the steps' : 'step'} ${numbers}`;
}
