import type { Recording, ViewName } from '../../recording/recording.ts';
import { BELIEFS } from './beliefs.ts';
import { CALLS } from './calls.ts';
import { RUMOR } from './rumor.ts';
import type { Topic } from './topic.ts';
import { VALUES } from './values.ts';
import { REPLICAS } from './replicas.ts';
import { summaryOf } from '../../recording/views/views.ts';
import { inline } from '../../terminal/line.ts';

const TOPICS: Readonly<Record<ViewName, Topic>> = {
  calls: CALLS,
  rumor: RUMOR,
  values: VALUES,
  beliefs: BELIEFS,
  replicas: REPLICAS,
};

export function topicOf({ view }: Recording): Topic & { summary(film: Recording, last?: unknown): string } {
  return { ...TOPICS[view], summary: (film) => `end: ${inline(summaryOf(film))}` };
}
