import { SEEDS } from '../../src/course/claims/decision.ts';
import { decisionsOf } from '../../src/course/content/experiments.ts';
import { DecisionPage } from '../../src/learner/model/decision.ts';
import { activityIn } from '../../src/learner/progress/folder-activity.ts';
import { lookAt } from '../../src/learner/progress/written-files.ts';
import { ROOT } from '../../src/platform/fs/root.ts';
import type { Workshop } from './workshop.ts';

/** Stores step 02's decision as made, with invented runs. */
export async function decideFanout({ root }: Workshop): Promise<void> {
  const decision = decisionsOf(ROOT)[2]!;
  const page = new DecisionPage(decision);
  page.useCode(lookAt(root, 'steps')[1]!.codeId());
  page.select(decision.options.findIndex(({ value }) => value === decision.answer));
  const measure = async (_: string, __: unknown, onRun: (figures: number[]) => void) =>
    SEEDS.forEach(() => onRun(decision.goals.map(() => 1)));
  await page.run({ measure, explain: async () => '' }, new AbortController().signal, () => {});
  activityIn(root).add(page.takeChange(activityIn(root).read()));
}
