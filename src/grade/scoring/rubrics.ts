/**
 * What earns points in each step. Editing an existing rubric changes grades in courses that are under way.
 *
 * A criterion covers the test with that title, and every test titled `criterion: detail`. It is met when they all pass.
 * A test that no criterion covers is feedback only.
 */
export interface Rubric {
  /** The criteria that share the step's points equally. */
  readonly scored: readonly string[];
  /** Criteria met even by code that does nothing. They earn nothing, and missing one cancels a scored one. */
  readonly baseline?: readonly string[];
}

export function covers(criterion: string, title: string): boolean {
  return title === criterion || title.startsWith(`${criterion}: `);
}

/** The criteria that no submission could meet, because their tests were renamed or removed. */
export function untestedCriteria({ scored, baseline = [] }: Rubric, titles: readonly string[]): string[] {
  return [...scored, ...baseline].filter((criterion) => !titles.some((title) => covers(criterion, title)));
}

/** By step folder. */
export const RUBRICS: Readonly<Record<string, Rubric>> = {
  '01-peer-selection': {
    scored: [
      'returns as many peers as the fanout asks for',
      'uses only the randomness it is given',
      'can pick every peer',
      'picks from every part of a large cluster',
      'keeps no state between calls',
      'returns all other members when the fanout is at least the cluster size',
      'is unbiased: every peer and every pair of peers is equally likely',
    ],
    baseline: [
      'returns only IDs from the member list',
      'never returns self',
      'never returns a peer twice, even when random numbers repeat',
      'does not modify the member list',
      'returns an empty array when there are no peers or the fanout is 0',
      'returns a new array each time',
    ],
  },
  '02-push': {
    scored: [
      'sends one message to each chosen peer, with all the updates in it',
      'sends to `fanout` distinct peers, never to itself',
      'pushes what a client wrote',
      'picks peers and pushes again in every round',
      'stores incoming updates right away',
      'keeps pushing after receiving a duplicate',
      'stores every update in a message, and pushes all it knows',
      'lets the given merge function decide what to store',
      'handles a random mix of messages, writes and rounds',
      'follows changes to the member list',
      'eventually reaches every node, even with 50% message loss',
    ],
    baseline: [
      'forwards updates unchanged',
      'sends nothing when there are no updates',
      'gives every message its own copies',
      'returns a new array and new copies in each round',
      'sends nothing while it handles a message',
      'does not change its inputs',
      'ignores timers',
    ],
  },
  '03-merge': {
    scored: [
      'prefers any update to none',
      'prefers the higher version, regardless of writer',
      'compares versions as numbers: 10 is greater than 9',
      'breaks ties the same way in either argument order',
      'says an update is not newer than itself',
      'compares version and writer, never the value',
      'stores a newer update and returns it',
      'returns exactly the new updates, in arrival order',
      'keeps the newest of several updates in one array, in any order',
      'all replicas converge after two concurrent writes',
    ],
    baseline: [
      'does not modify any update or the incoming array',
      'ignores stale and duplicate updates',
      'commutative: the order in which messages arrive does not matter',
      'associative: how updates are grouped does not matter',
      'idempotent: receiving an update again changes nothing',
    ],
  },
  '04-rumor-decay': {
    scored: [
      'pushes a rumor every round while it is hot',
      'sends all hot rumors in one message to each peer',
      'replies news: true when an update is new',
      'replies news: false when it has known the rumor for a round',
      'replies news: true to every sender in the round it learns a rumor',
      'replies to each update in a push, with the same key, version and writer',
      'cools a rumor after exactly k redundant pushes in a row',
      'resets the counter after a useful push',
      'keeps a cooled update, and replies news: false to it',
      'ignores feedback for a rumor that is not hot',
      'cools each rumor independently',
      'handles a random mix of pushes, feedback and rounds',
      'matches the residue and traffic in the 1987 paper',
    ],
  },
  '05-failure-detection': {
    scored: [
      'pings one other node when a round begins (round-robin)',
      'pings one other node when a round begins (random)',
      'gives every ping its own sequence number',
      'probes every peer once before probing any twice',
      'reshuffles after each pass',
      'keeps its probe order when a peer dies, and skips that peer',
      "with probeOrder 'random', can ping any peer in any round, even twice in a row",
      'answers a ping with an ack that has the same seq and origin',
      'still probes a peer that has pinged it',
      'pings the target of a ping-req',
      'forwards an ack to its origin',
      'starts an indirect probe after the timeout, and not before',
      'sends ping-reqs to up to `proxies` peers, never to the target',
      'ignores the timer of an earlier ping',
      'picks proxies at random',
      'gives a peer until the next round to answer',
      'spreads the same membership update, whichever node detects the failure',
      'accepts an ack from any node until the round is over',
      'keeps its probe order after it declares a node dead',
      'ignores an ack for an earlier ping',
      "does not count another node's ack as its own",
      'handles a random mix of pings, acks, timers and deaths',
    ],
    baseline: [
      'sends nothing when no peer is alive (round-robin)',
      'sends nothing when no peer is alive (random)',
      'never modifies a message it received or sent',
      'keeps responsive peers in `this.alive`',
      'one broken link causes no false positives',
    ],
  },
  '06-suspicion': {
    scored: [
      'builds updates whose versions increase with incarnation and state',
      'lets your merge decide which of two membership updates wins',
      'gives a suspect `suspicionTimeout` to refute',
      'contacts every peer that is not dead',
      'refutes a suspicion with a higher incarnation',
      'does not keep setting timers for a dead node',
      'piggybacks the latest update about the target on every ping',
      'piggybacks the latest update about itself on every ack',
      'suspects an unresponsive peer instead of declaring it dead',
      "spreads a suspicion with the suspect's latest incarnation",
      'pings the suspect again right away, piggybacking the suspicion',
      'declares a suspect dead when the timeout expires, and not before',
      'does not let an old timer end a new suspicion',
      'handles a random mix of membership updates, pings and timeouts',
      'ignores membership updates that are inconsistent or cannot be refuted',
      'a slow node refutes suspicions in a small cluster',
    ],
  },
  '07-anti-entropy': {
    scored: [
      'puts every known key in the digest, without values',
      'sends a digest to one other node every `repairEvery` rounds',
      'eventually syncs with every peer, and never with itself',
      'also syncs with peers it considers dead',
      'syncs with members it learned about through gossip',
      'answers a digest with its newer updates, and requests the ones it lacks',
      'stores the updates in a delta, and sends the wanted ones',
      'applies the membership updates in a delta',
      'handles a random mix of digests, deltas and rounds',
      'converges after a partition heals',
    ],
    baseline: [
      'sends no digest when it is alone',
      'sends nothing when the replicas already match',
      'ends a sync after three messages',
    ],
  },
  '08-cluster': {
    scored: [
      'decodes every kind of message',
      'decodes only the given bytes, not the buffer around them',
      'decode(encode(m)) is m, and decode never throws, for any m and any bytes',
      'runs one round after another',
      'waits a random 900 to 1,100 ms between rounds',
      "encodes and sends the node's messages",
      'passes each message and sender to the node',
      'passes each timer to the node when it is due, with the right ID',
      "sends the node's messages when a timer fires",
      'sets every timer the node asks for, after any kind of event',
      'announces itself when it joins',
      'sends its digest to a seed node immediately',
      'tries one seed node per round until it gets a reply',
      'stops retrying after a reply',
      'builds a new digest for each attempt',
      'declares itself dead on leaving, in its current incarnation',
      'notifies three live peers when it leaves',
      'a cluster forms when nodes join one by one, with no false suspicions',
      'a cluster forms and spreads a write when all nodes join at once, with 10% message loss',
      'joins even if one seed node does not exist, one is itself, and one starts late',
      'all nodes see a killed node as dead, and as alive again after a restart',
      'a node that leaves gracefully is never suspected',
    ],
    baseline: [
      'rejects messages that are almost valid',
      'rejects truncated messages and invalid UTF-8',
      'sends nothing when there are no seed nodes',
      'stays silent after it has left, even if timers are still set',
    ],
  },
  '09-own-protocol': { scored: ['level 1', 'level 2', 'level 3', 'level 4', 'level 5'] },
  '10-applications': { scored: ['counter', 'cart', 'profile'] },
};
