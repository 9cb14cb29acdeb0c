import type { Recording, ViewName } from '../../recording/recording.ts';
import { BELIEFS } from './beliefs.ts';
import { CALLS } from './calls.ts';
import { RUMOR } from './rumor.ts';
import type { Topic } from './topic.ts';
import { VALUES } from './values.ts';
import { REPLICAS } from './replicas.ts';
import { CLIENTS } from './clients.ts';
import { MEMBERS } from './members.ts';

const TOPICS: Readonly<Record<ViewName, Topic>> = {
  calls: CALLS,
  rumor: RUMOR,
  values: VALUES,
  beliefs: BELIEFS,
  members: MEMBERS,
  replicas: REPLICAS,
  counter: CLIENTS,
  cart: CLIENTS,
  profile: CLIENTS,
};

export function topicOf({ view }: Recording): Topic {
  return TOPICS[view];
}
