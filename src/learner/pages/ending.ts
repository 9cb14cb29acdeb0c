/** The summary after the core course, and the learner's cluster at the end of the whole one. */
import { concludeFinale, FINALE } from '../../course/content/finale.ts';
import { APPLICATIONS_STEP, labelOf } from '../../course/content/steps.ts';
import { finishOf, summaryAfter, type Offer } from '../model/finish.ts';
import type { Action, Block, OpenPage } from './page.ts';

export const FURTHER_READING = {
  kind: 'reading',
  documents: [
    { label: 'How real systems converge', path: 'docs/real-systems.md' },
    { label: 'Next steps', path: 'docs/next-steps.md' },
  ],
} as const satisfies Block;

export const summaryPage: OpenPage = (host) => {
  const { title, ideas, limit, offers } = summaryAfter(host.step, host.standings(), host.takeaways());
  const [first, ...others] = offers;
  const fix: Action = { ...offerAction(first!, 'Fix that in'), name: 'fix it', isPrimary: true };
  return {
    name: 'summary',
    title,
    blocks: () => [
      { kind: 'list', items: ideas },
      { kind: 'text', text: limit, tone: 'warning' },
      { kind: 'offers', actions: [fix, ...others.map((offer) => offerAction(offer, 'Try'))] },
      { ...FURTHER_READING, isExtra: true },
    ],
  };
};

export const finishPage: OpenPage = (host) => ({
  name: 'experiment',
  title: finishOf(host.standings()).title,
  leadsOn: true,
  blocks: () => [
    { kind: 'text', text: FINALE.setting, isExtra: true },
    {
      kind: 'run',
      args: FINALE.run.split(' '),
      async conclude(recording) {
        const baseline = await host.record(FINALE.baseline.split(' '));
        return { result: concludeFinale(recording, baseline.recording) };
      },
    },
  ],
});

export function offerAction({ step, goal, topic }: Offer, verb: string): Action {
  let key = step === APPLICATIONS_STEP ? 'a' : String(step.number);
  if (step.optional !== true) key = 'n';
  return { name: topic, label: `${verb} step ${labelOf(step.number)}: ${goal}`, key, run: step };
}
