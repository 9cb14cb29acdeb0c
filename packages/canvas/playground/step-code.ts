/** Which code the editor's playground runs for a step, and how it says so. */
import { CLUSTER_STEP, STORE_STEP } from '../../../src/course/content/course-steps.ts';
import { kindOf, labelOf, type Step } from '../../../src/course/content/step.ts';
import type { Code } from './state.ts';
import { listText } from '../../../src/platform/text/list.ts';

/** `mixed` has the reference in its open gaps. `goal` and `stand-in` take the place of a step that is not started. */
export type CodeAuthor = 'learner' | 'mixed' | 'goal' | 'stand-in';

/** Steps 08 and 10 build on the nodes of step 07, and add nothing to their protocol. */
export function stepToRun(open: Step): Step {
  return open.number === CLUSTER_STEP.number || kindOf(open).hasApplications ? STORE_STEP : open;
}

export function codeOf(step: Step): Code {
  if (kindOf(step).hasLevels) return { step: step.number, features: ['merge'], ignoresFanout: true };
  return { step: step.number, features: step.features ?? [] };
}

/** `caughtUp` lists those of the running step and its dependencies that a catch-up has replaced. */
export function describeCode(open: Step, author: CodeAuthor, caughtUp: readonly number[]): string {
  const step = stepToRun(open);
  const name = `step ${labelOf(step.number)}`;
  const reason = step === open ? '' : `Step ${labelOf(open.number)} uses the nodes of ${name}. `;
  if (author === 'goal') return `${reason}The reference solution, until you start ${name}`;
  if (author === 'stand-in') return `${reason}A simpler protocol, until you start ${name}`;
  if (caughtUp.includes(step.number)) return `${reason}The reference solution for ${name}, from your catch-up`;
  const borrowed = [
    ...(author === 'mixed' ? ['its open gaps'] : []),
    ...(caughtUp.length === 0 ? [] : [stepsText(caughtUp)]),
  ];
  const own = kindOf(step).picksPeers ? `Your ${name} picks the peers for a simple push protocol` : `Your ${name}`;
  return `${reason}${own}${borrowed.length === 0 ? '' : `, with the reference in ${borrowed.join(', and in ')}`}`;
}

function stepsText(numbers: readonly number[]): string {
  const labels = numbers.map(labelOf);
  const isRange = numbers.length > 2 && numbers.at(-1)! - numbers[0]! === numbers.length - 1;
  if (isRange) return `steps ${labels[0]} to ${labels.at(-1)}`;
  return `${numbers.length === 1 ? 'step' : 'steps'} ${listText(labels)}`;
}
