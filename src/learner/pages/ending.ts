/** The summary after the core course, and the learner's cluster and library at the end of the whole one. */
import { OFFERS, REQUIRED_STEPS } from '../../course/content/course-steps.ts';
import { labelOf } from '../../course/content/step.ts';
import { finishOf, ideasUpTo, summaryAfter, type Offer } from '../model/finish.ts';
import type { Action, Block, OpenPage } from './page.ts';
import { badDayPage } from './bad-day.ts';
import { findingsOf, type Finding } from '../model/findings.ts';

const FURTHER_READING = {
  kind: 'reading',
  documents: [
    { label: 'How real systems converge', path: 'docs/real-systems.md' },
    { label: 'Next steps', path: 'docs/next-steps.md' },
  ],
} as const satisfies Block;

export const summaryPage: OpenPage = (host) => {
  const { title, ideas, limit, next } = summaryAfter(host.step, host.takeaways());
  return {
    name: 'summary',
    title,
    blocks: () => [
      { kind: 'list', items: ideas },
      { kind: 'text', text: limit, tone: 'warning' },
      { kind: 'offers', actions: [{ ...offerAction(next, 'Fix that in'), isPrimary: true }] },
      { ...FURTHER_READING, isExtra: true },
    ],
  };
};

/** Ends a course that stops before the protocol is complete. */
const recapPage: OpenPage = (host) => {
  const { title, offers } = finishOf(host.standings());
  const findings: Action = { label: 'See your findings', isPrimary: true, run: { kind: 'findings' } };
  const actions = [
    ...(host.decisions().length > 0 ? [findings] : []),
    ...offers.map((each) => offerAction(each, 'Try')),
  ];
  return {
    name: 'summary',
    title,
    blocks: () => [
      { kind: 'list', items: ideasUpTo(REQUIRED_STEPS.at(-1)!, host.takeaways()) },
      { kind: 'offers', actions },
      { ...FURTHER_READING, isExtra: true },
    ],
  };
};

export const finishPage: OpenPage = OFFERS.finale ? badDayPage : recapPage;

export const libraryPage: OpenPage = (host) => {
  const { offers } = finishOf(host.standings());
  return {
    name: 'library',
    title: 'Your library',
    blocks: () => [
      { kind: 'text', text: 'Steps 01 to 08 together are a gossip library for your own programs.' },
      { kind: 'text', text: describeSettings(findingsOf(host.decisions(), host.activity(), host.files())) },
      { kind: 'export' },
      { kind: 'offers', actions: offers.map((offer) => offerAction(offer, 'Try')) },
      { ...FURTHER_READING, isExtra: true },
    ],
  };
};

function describeSettings(findings: readonly Finding[]): string {
  return findings.some(({ choice }) => choice !== undefined)
    ? 'It comes with the settings that you decided, in one file.'
    : 'You have not decided a setting yet, so it uses its defaults.';
}

export function offerAction({ step, goal }: Offer, verb: string): Action {
  return { label: `${verb} step ${labelOf(step.number)}: ${goal}`, run: { kind: 'step', step } };
}
