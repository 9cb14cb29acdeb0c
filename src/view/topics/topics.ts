import type { Scenario } from '../../sim/scenario.ts';
import type { Film } from '../film/film.ts';
import { BELIEFS } from './beliefs.ts';
import { CALLS } from './calls.ts';
import { RUMOR } from './rumor.ts';
import type { Topic } from './topic.ts';
import { VALUES } from './values.ts';
import { REPLICAS } from './replicas.ts';

/** All that a film can be about. A new topic is a file beside this one, and a row here. */
const TOPICS = {
  calls: CALLS,
  rumor: RUMOR,
  values: VALUES,
  beliefs: BELIEFS,
  replicas: REPLICAS,
} satisfies Record<string, Topic>;

export type TopicName = keyof typeof TOPICS;

export function topicNamed(name: TopicName): Topic {
  return TOPICS[name];
}

/** A scenario that writes several values is about data, which the rumor and membership views cannot show. */
export function topicFor(usual: TopicName, scenario: Scenario): Topic {
  const isAboutData = (usual === 'rumor' || usual === 'beliefs') && writesSeveralValues(scenario);
  return TOPICS[isAboutData ? 'values' : usual];
}

export function writesSeveralValues({ writes }: Scenario): boolean {
  return new Set(writes.map(({ value }) => value)).size > 1;
}

export function topicOf({ topic }: Film): Topic {
  return TOPICS[topic as TopicName];
}
