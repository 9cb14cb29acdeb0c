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
    { mistake: 'Takes the first of the others', is: 'It picks the same few peers every time.', shows: '' },
    { mistake: 'Takes the id 0 for nobody', is: 'It never picks one particular node.', shows: '--nodes 4' },
    { mistake: 'Draws `fanout` times', is: 'It sometimes picks one peer too few.', shows: '--nodes 4 --rounds 100' },
    {
      mistake: 'Sorts the others',
      is: 'It can pick any peer, but is biased toward some.',
      shows: '--rounds 200',
    },
  ],
  2: [
    {
      mistake: 'Passes news on while',
      is: 'It forwards a rumor immediately instead of in the next round.',
      shows: '--fanout 3',
    },
    { mistake: 'Asks for a peer more', is: 'It pushes to more peers than the fanout allows.', shows: '' },
    { mistake: 'Tells a rumor five times', is: 'It pushes a rumor five times, then stops.', shows: '--nodes 200' },
    { mistake: 'Stops telling when', is: 'It stops pushing a rumor once it hears it again.', shows: '--nodes 200' },
  ],
  3: [
    { mistake: 'Always says yes', is: 'The last update to arrive wins, regardless of version.', shows: '' },
    { mistake: 'Compares the versions with `>`,', is: 'In a tie, the first value received wins.', shows: '' },
    { mistake: 'Lets the smaller writer win', is: 'In a tie, the lower writer ID wins.', shows: '' },
    {
      mistake: 'Lets a greater writer win',
      is: 'The higher writer ID wins, regardless of version.',
      shows: '--write 20=a@1 --write 0=b@4',
    },
  ],
  4: [
    { mistake: 'Calls a rumor news for as long', is: 'Its rumors never cool.', shows: '' },
    {
      mistake: 'Needs one contact too many',
      is: 'It cools a rumor one redundant push too late.',
      shows: '--nodes 1000 --k 1',
    },
    {
      mistake: 'Judges by what it knew before',
      is: 'It tells the second sender in a round that its push was redundant.',
      shows: '--nodes 1000 --k 1',
    },
    {
      mistake: 'Never sets the counter back',
      is: 'It counts all redundant pushes instead of consecutive ones.',
      shows: '--nodes 1000 --k 2',
    },
  ],
  5: [
    { mistake: 'The timer is set under one id', is: 'It never sends indirect probes.', shows: '--loss 0.05' },
    { mistake: 'A peer that has died since', is: 'It keeps probing peers that it has declared dead.', shows: '' },
    {
      mistake: 'An ack counts only if',
      is: 'It sends indirect probes but ignores the acks that the proxies relay.',
      shows: '--loss 0.05',
    },
    {
      mistake: 'Any ack ends the probe',
      is: 'It mistakes a late ack for the reply to its current probe.',
      shows: '--slow 17@5:600',
    },
  ],
  6: [
    { mistake: 'The timer kills, denied', is: 'It declares a suspect dead even after the suspect refutes.', shows: '' },
    {
      mistake: 'The accused is not pinged',
      is: 'It suspects peers without notifying them.',
      shows: '--kill 17@5',
    },
    {
      mistake: 'A suspect is not called any more',
      is: 'It stops gossiping to suspected peers.',
      shows: '--loss 0.1',
    },
    {
      mistake: 'Only the accuser sets a timer',
      is: 'It starts a suspicion timer only for suspicions that it raised itself.',
      shows: '--kill 17@5 --restart 17@15',
    },
  ],
  7: [
    { mistake: 'Compares only with those', is: 'It syncs only with peers that it considers alive.', shows: '' },
    { mistake: 'Answers a delta that asks', is: 'It replies to a delta even when nothing was requested.', shows: '' },
    {
      mistake: 'Walks through the digest only',
      is: "It never sends keys that are missing from the peer's digest.",
      shows: '',
    },
    {
      mistake: 'Compares in every round',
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
