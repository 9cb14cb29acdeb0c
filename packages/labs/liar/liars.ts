import type { Step } from '../../../src/course/content/step.ts';

/** A node with one hidden bug, which the learner identifies from its behavior in the `liar` game. */
export interface Liar {
  /** The start of the mistake's heading in `test/mistakes`. */
  readonly mistake: string;
  /** Applies to no other liar in the step. A test of exactly this sentence, in `liar-catchers.ts`, catches it. */
  readonly description: string;
  /** The simulation flags that make the bug visible. */
  readonly revealingFlags: string;
}

/** Four per step, from easy to hard. The other three serve as the wrong answers. */
const LIARS: Readonly<Record<number, readonly Liar[]>> = {
  1: [
    {
      mistake: 'Always picks the first peers',
      description: 'It picks the same few peers every time.',
      revealingFlags: '',
    },
    {
      mistake: 'Treats ID 0 as falsy',
      description: 'It never picks one particular node.',
      revealingFlags: '--nodes 4',
    },
    {
      mistake: 'Draws `fanout` times',
      description: 'It sometimes picks too few peers.',
      revealingFlags: '--nodes 4 --rounds 100',
    },
    {
      mistake: 'Sorts the peers with a random comparator',
      description: 'It can pick any peer, but is biased toward some.',
      revealingFlags: '--rounds 200',
    },
  ],
  2: [
    {
      mistake: 'Forwards updates immediately on receipt',
      description: 'It forwards a rumor immediately instead of in the next round.',
      revealingFlags: '--fanout 3',
    },
    {
      mistake: 'Selects one extra peer, then filters itself out',
      description: 'It pushes to more peers than the fanout allows.',
      revealingFlags: '',
    },
    {
      mistake: 'Pushes a rumor only five times',
      description: 'It pushes for five rounds, then stops.',
      revealingFlags: '--nodes 200',
    },
    {
      mistake: 'Stops pushing a rumor after receiving a duplicate',
      description: 'It stops pushing a rumor once it hears it again.',
      revealingFlags: '--nodes 200',
    },
  ],
  3: [
    {
      mistake: 'Always returns true, so the last arrival wins',
      description: 'The last update to arrive wins, regardless of version.',
      revealingFlags: '',
    },
    {
      mistake: 'Compares only versions with `>`, so the first arrival wins a tie',
      description: 'In a tie, the first value received wins.',
      revealingFlags: '',
    },
    {
      mistake: 'Lets the lower writer ID win a tie',
      description: 'In a tie, the lower writer ID wins.',
      revealingFlags: '',
    },
    {
      mistake: 'Lets a higher writer ID beat a higher version',
      description: 'An older version replaces a newer one, but only if its writer ID is higher.',
      revealingFlags: '--write 20=a@1 --write 0=b@4',
    },
  ],
  4: [
    {
      mistake: 'Reports a rumor as news while it is hot',
      description: 'It replies "news" to every push of a rumor that it is still spreading.',
      revealingFlags: '',
    },
    {
      mistake: 'Cools a rumor one push too late',
      description: 'It cools a rumor one redundant push too late.',
      revealingFlags: '--nodes 1000 --k 1',
    },
    {
      mistake: 'Decides what is news per push instead of per round',
      description: 'It tells the second sender in a round that its push was redundant.',
      revealingFlags: '--nodes 1000 --k 1',
    },
    {
      mistake: 'Never resets the counter',
      description: 'It counts all redundant pushes instead of consecutive ones.',
      revealingFlags: '--nodes 1000 --k 2',
    },
  ],
  5: [
    {
      mistake: 'Sets one timer ID and checks for another',
      description: 'It never sends indirect probes.',
      revealingFlags: '--loss 0.05',
    },
    {
      mistake: 'Probes a peer that has died since the shuffle',
      description: 'After hearing that a peer is dead, it still probes that peer in the current pass.',
      revealingFlags: '',
    },
    {
      mistake: 'Ignores acks relayed by a proxy',
      description: 'It sends indirect probes but ignores the acks that the proxies relay.',
      revealingFlags: '--loss 0.05',
    },
    {
      mistake: 'Accepts an ack with any sequence number',
      description: 'It mistakes a late ack for the reply to its current probe.',
      revealingFlags: '--slow 17@5:600',
    },
  ],
  6: [
    {
      mistake: 'Declares a suspect dead despite a refutation',
      description: 'It declares a suspect dead even after the suspect refutes.',
      revealingFlags: '',
    },
    {
      mistake: 'Does not ping the suspect immediately',
      description: 'It does not ping a peer right away when it starts to suspect it.',
      revealingFlags: '--kill 17@5',
    },
    {
      mistake: 'Stops contacting suspects',
      description: 'It stops gossiping to suspected peers.',
      revealingFlags: '--loss 0.1',
    },
    {
      mistake: 'Sets a timer only for its own suspicions',
      description: 'It starts a suspicion timer only for suspicions that it raised itself.',
      revealingFlags: '--kill 17@5 --restart 17@15',
    },
  ],
  7: [
    {
      mistake: 'Syncs only with peers it considers alive',
      description: 'It never starts a sync with a peer that it considers dead.',
      revealingFlags: '',
    },
    {
      mistake: 'Replies to a delta that requests nothing',
      description: 'It replies to a delta even when nothing was requested.',
      revealingFlags: '',
    },
    {
      mistake: 'Compares only the keys in the digest',
      description: 'Its reply to a digest leaves out the keys that the digest does not list.',
      revealingFlags: '',
    },
    {
      mistake: 'Syncs in every round',
      description: 'It syncs more often than configured.',
      revealingFlags: '--kill 17@5 --revive 17@15',
    },
  ],
};

export function liarsOf({ number }: Step): readonly Liar[] {
  return LIARS[number] ?? [];
}

/** The letter of each liar, in the order above. Worksheets quote them, so rewording a description must not move one. */
const LETTERS: Readonly<Record<number, string>> = {
  1: 'cbda',
  2: 'acbd',
  3: 'dbca',
  4: 'cadb',
  5: 'cadb',
  6: 'abdc',
  7: 'abdc',
};

/** A step's multiple-choice answers. */
export function choicesOf(step: Step): { readonly letter: string; readonly liar: Liar }[] {
  const choices = liarsOf(step).map((liar, index) => ({ letter: LETTERS[step.number]![index]!, liar }));
  return choices.sort((one, other) => one.letter.localeCompare(other.letter));
}
