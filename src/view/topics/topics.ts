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

/** The rumor view tracks a single value, so a scenario that writes several uses the values view instead. */
export function topicFor(usual: TopicName, scenario: Scenario): Topic {
  return TOPICS[usual === 'rumor' && writesSeveralValues(scenario) ? 'values' : usual];
}

export function writesSeveralValues({ writes }: Scenario): boolean {
  return new Set(writes.map(({ value }) => value)).size > 1;
}

export function topicOf({ topic }: Film): Topic {
  return TOPICS[topic as TopicName];
}
