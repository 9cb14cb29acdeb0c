import { ALL_STEPS, STEPS, type Step } from './steps.ts';
import { UsageError } from '../../platform/refusal.ts';

/** The step that `text` names: `3`, `03` or `03-merge`. */
export function pickStep(text: string | undefined, steps: readonly Step[] = STEPS): Step {
  const allowed = `a step from 1 to ${steps.at(-1)!.number}`;
  if (text === undefined) throw new UsageError(`missing step number; expected ${allowed}`);
  const step = ALL_STEPS.find(({ number, folder }) => text === folder || (/^\d{1,2}$/.test(text) && Number(text) === number));
  if (step === undefined) throw new UsageError(`there is no step ${JSON.stringify(text)}; expected ${allowed}`);
  if (!steps.includes(step)) throw new UsageError(`this command does not support step ${step.number}; expected ${allowed}`);
  return step;
}

/** The only positional argument is a step. */
export function onlyStep(positionals: readonly string[], steps: readonly Step[] = STEPS): Step {
  if (positionals.length > 1) throw new UsageError(`expected only one step, but also got ${positionals.slice(1).join(' ')}`);
  return pickStep(positionals[0], steps);
}
