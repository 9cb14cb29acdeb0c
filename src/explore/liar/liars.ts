import type { Step } from '../../course/content/steps.ts';

/** A node with one known mistake. */
export interface Liar {
  /** How the mistake begins in `test/mistakes`. */
  readonly mistake: string;
  /** What is true of this node, and of no other of its step. */
  readonly is: string;
  /** Flags under which it shows. */
  readonly shows: string;
}

/** Four for each step, from easy to hard: so each is told apart from the three others. */
const LIARS: Readonly<Record<number, readonly Liar[]>> = {
  1: [
    { mistake: 'Always picks the first peers', is: 'It picks the same few peers every time.', shows: '' },
    { mistake: 'Treats ID 0 as falsy', is: 'It never picks one particular node.', shows: '--nodes 4' },
    { mistake: 'Draws `fanout` times', is: 'It sometimes picks one peer too few.', shows: '--nodes 4 --rounds 100' },
    {
      mistake: 'Sorts the peers with a random comparator',
      is: 'It can pick any peer, but is biased toward some.',
      shows: '--rounds 200',
    },
  ],
  2: [
    {
      mistake: 'Forwards updates immediately on receipt',
      is: 'It forwards a rumor immediately instead of in the next round.',
      shows: '--fanout 3',
    },
    {
      mistake: 'Selects one extra peer, then filters itself out',
      is: 'It pushes to more peers than the fanout allows.',
      shows: '',
    },
    {
      mistake: 'Pushes a rumor only five times',
      is: 'It pushes a rumor five times, then stops.',
      shows: '--nodes 200',
    },
    {
      mistake: 'Stops pushing a rumor after receiving a duplicate',
      is: 'It stops pushing a rumor once it hears it again.',
      shows: '--nodes 200',
    },
  ],
  3: [
    {
      mistake: 'Always returns true, so the last arrival wins',
      is: 'The last update to arrive wins, regardless of version.',
      shows: '',
    },
    {
      mistake: 'Compares only versions with `>`, so the first arrival wins a tie',
      is: 'In a tie, the first value received wins.',
      shows: '',
    },
    { mistake: 'Lets the lower writer ID win a tie', is: 'In a tie, the lower writer ID wins.', shows: '' },
    {
      mistake: 'Lets a higher writer ID beat a higher version',
      is: 'The higher writer ID wins, regardless of version.',
      shows: '--write 20=a@1 --write 0=b@4',
    },
  ],
  4: [
    { mistake: 'Reports a rumor as news while it is hot', is: 'Its rumors never cool.', shows: '' },
    {
      mistake: 'Cools a rumor one push too late',
      is: 'It cools a rumor one redundant push too late.',
      shows: '--nodes 1000 --k 1',
    },
    {
      mistake: 'Decides what is news per push instead of per round',
      is: 'It tells the second sender in a round that its push was redundant.',
      shows: '--nodes 1000 --k 1',
    },
    {
      mistake: 'Never resets the counter',
      is: 'It counts all redundant pushes instead of consecutive ones.',
      shows: '--nodes 1000 --k 2',
    },
  ],
  5: [
    {
      mistake: 'Sets one timer ID and checks for another',
      is: 'It never sends indirect probes.',
      shows: '--loss 0.05',
    },
    {
      mistake: 'Probes a peer that has died since the shuffle',
      is: 'It keeps probing peers that it has declared dead.',
      shows: '',
    },
    {
      mistake: 'Ignores acks relayed by a proxy',
      is: 'It sends indirect probes but ignores the acks that the proxies relay.',
      shows: '--loss 0.05',
    },
    {
      mistake: 'Accepts an ack with any sequence number',
      is: 'It mistakes a late ack for the reply to its current probe.',
      shows: '--slow 17@5:600',
    },
  ],
  6: [
    {
      mistake: 'Declares a suspect dead despite a refutation',
      is: 'It declares a suspect dead even after the suspect refutes.',
      shows: '',
    },
    {
      mistake: 'Does not ping the suspect immediately',
      is: 'It suspects peers without notifying them.',
      shows: '--kill 17@5',
    },
    {
      mistake: 'Stops contacting suspects',
      is: 'It stops gossiping to suspected peers.',
      shows: '--loss 0.1',
    },
    {
      mistake: 'Sets a timer only for its own suspicions',
      is: 'It starts a suspicion timer only for suspicions that it raised itself.',
      shows: '--kill 17@5 --restart 17@15',
    },
  ],
  7: [
    {
      mistake: 'Syncs only with peers it considers alive',
      is: 'It syncs only with peers that it considers alive.',
      shows: '',
    },
    {
      mistake: 'Replies to a delta that requests nothing',
      is: 'It replies to a delta even when nothing was requested.',
      shows: '',
    },
    {
      mistake: 'Compares only the keys in the digest',
      is: "It never sends keys that are missing from the peer's digest.",
      shows: '',
    },
    {
      mistake: 'Syncs in every round',
      is: 'It syncs more often than configured.',
      shows: '--kill 17@5 --revive 17@15',
    },
  ],
};

export function liarsOf({ number }: Step): readonly Liar[] {
  return LIARS[number] ?? [];
}

/** The sentences of a step by letter, in an order that says nothing about its liars. */
export function choicesOf(step: Step): { readonly letter: string; readonly liar: Liar }[] {
  const shuffled = liarsOf(step).toSorted((one, other) => (one.is < other.is ? -1 : 1));
  return shuffled.map((liar, i) => ({ letter: 'abcd'[i]!, liar }));
}
