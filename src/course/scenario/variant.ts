import type { Decay, CreateNode, Message } from '../../gossip/types.ts';
import { STORE_STEP } from '../content/course-steps.ts';
import { kindOf, labelOf, type Step } from '../content/step.ts';
import { SeededRandom } from '../../host/node/random.ts';
import { DEFAULTS } from '../../sim/scenario.ts';
import { MAX_MEMBERS_WITH_RUNTIME } from '../../sim/members/member-host.ts';

/** What code without further tasks plays, whatever is asked for. */
const REQUIRED: Decay = 'feedback-counter';

/** Does the run of a step ask for a variant that is a further task? */
export function asksForVariant(step: Step, decay: Decay): boolean {
  return step.settings.includes('decay') && decay !== REQUIRED;
}

/** The title of a run. It names the variant where it is a further task, and what is played in its place where that is not written. */
export function runTitle(step: Step, decay: Decay, written: boolean): string {
  const { title } = step;
  if (!asksForVariant(step, decay)) return title;
  return written ? `${title}, ${decay}` : `${title}, ${REQUIRED} (no ${decay} yet)`;
}

/** The same as a sentence, for those who see no title. */
export function unwrittenNote(decay: Decay): string {
  return `This code does not implement ${decay} yet (a bonus task in step 04). Running ${REQUIRED} instead.`;
}

/** Undefined if a simulation runs the step's own code. */
export function simulatedNote(step: Step, nodes: number): string | undefined {
  if (!kindOf(step).hasRuntime || nodes <= MAX_MEMBERS_WITH_RUNTIME) return undefined;
  return `With more than ${MAX_MEMBERS_WITH_RUNTIME} nodes, this simulates only step ${labelOf(STORE_STEP.number)}'s node.`;
}

export const NO_BUDGET = 'This code does not limit its deltas yet (a bonus task in step 07), so --budget has no effect.';

/** Whether a node with a budget of one answers an empty digest with several updates in one message. */
export function ignoresBudget(createNode: CreateNode<Message>): boolean {
  try {
    const node = createNode({ ...DEFAULTS, id: 0, members: [0, 1], random: new SeededRandom(1), budget: 1 });
    for (const update of RUMORS.slice(0, 3)) node.write({ ...update });
    const digest = { type: 'digest', versions: [] };
    const effects = node.handle({ type: 'message', from: 1, message: digest });
    return effects.some((each) => each.type === 'send' && Object(each.message).updates?.length > 1);
  } catch {
    // The run reports what is wrong.
    return false;
  }
}

/** That none of so many coins comes up has probability 2^−64. */
const RUMORS = Array.from({ length: 64 }, (_, writer) => ({ key: `rumor ${writer}`, value: 'a', version: 1, writer }));

/**
 * Does the code do this variant at all? The three other than `feedback-counter` are further tasks, and
 * code that knows nothing of them plays that one in their place, whatever is asked for.
 *
 * After a single unnecessary contact some rumor must have cooled: with a coin at k = 2, where a counter
 * goes on; and without an answer at k = 1, where feedback waits for one.
 */
export function isWritten(createNode: CreateNode<Message>, decay: Decay): boolean {
  if (decay === 'feedback-counter') return true;
  try {
    const k = decay.endsWith('coin') ? 2 : 1;
    const node = createNode({ ...DEFAULTS, id: 0, members: [0, 1], random: new SeededRandom(1), k, decay });
    for (const update of RUMORS) node.write({ ...update });
    node.handle({ type: 'round' });
    for (const { key, version, writer } of decay.startsWith('blind') ? [] : RUMORS) {
      const answer = { type: 'feedback', key, version, writer, news: false };
      node.handle({ type: 'message', from: 1, message: answer });
    }
    return RUMORS.some(({ key }) => !node.isHot(key));
  } catch {
    // What is wrong, the runs tell, and where.
    return true;
  }
}
