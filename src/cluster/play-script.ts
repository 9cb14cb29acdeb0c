import type { NodeId } from '../gossip/types.ts';
import { percent } from '../platform/text/brief.ts';
import type { Cluster } from './cluster.ts';
import type { Deed } from './script.ts';

export interface PlayedRound {
  readonly round: number;
  /** What was done at its start, in words. */
  readonly done: readonly string[];
}

/** Lets `rounds` rounds pass, does what the script says at the start of each, and calls back at the end of each. */
export async function playScript(cluster: Cluster, deeds: readonly Deed[], rounds: number, round: number, onRound: (played: PlayedRound) => Promise<void>): Promise<void> {
  if (mayPartForGood(deeds)) await untilAllHaveMet(cluster, round);
  const start = performance.now();
  for (let number = 1; number <= rounds; number++) {
    cluster.nextRound();
    const done = deeds.filter((deed) => deed.round === number).map((deed) => {
      const trouble = cluster.perform(deed);
      return trouble === undefined ? tell(deed) : `"${tell(deed)}" is skipped: ${trouble}`;
    });
    // Rounds begin at multiples of their length: one that came late does not push the others.
    const wait = start + number * round - performance.now();
    await new Promise((next) => setTimeout(next, Math.max(0, wait)));
    await onRound({ round: number, done });
  }
}

/** In so many rounds, members with right code have met. */
const ROUNDS_TO_MEET = 20;

/** All join through member 0. If it goes before they have met, no code can bring them together. */
function mayPartForGood(deeds: readonly Deed[]): boolean {
  const seedGoes = deeds.some((deed) => (deed.do === 'kill' || deed.do === 'leave') && deed.id === 0);
  return seedGoes && deeds.some((deed) => deed.do !== 'write' && deed.round <= ROUNDS_TO_MEET / 2);
}

async function untilAllHaveMet(cluster: Cluster, round: number): Promise<void> {
  for (let waited = 0; waited < ROUNDS_TO_MEET; waited++) {
    if ((await cluster.look(round)).errors.length === 0) return;
    await new Promise((next) => setTimeout(next, round));
  }
}

function tell(deed: Deed): string {
  const who = (id: NodeId): string => `member ${id}`;
  switch (deed.do) {
    case 'write':
      return `${who(deed.id)} writes ${JSON.stringify(deed.value)}`;
    case 'cut':
      return `members ${deed.first} to ${deed.last} are partitioned from the rest`;
    case 'heal':
      return 'the partition heals';
    case 'loss':
      return deed.share === 0 ? 'packet loss stops' : `packet loss is now ${percent(deed.share, 1)}`;
    case 'kill':
      return `${who(deed.id)} is killed`;
    case 'stop':
      return `${who(deed.id)} is paused`;
    case 'go':
      return `${who(deed.id)} resumes`;
    case 'start':
      return `${who(deed.id)} is started`;
    case 'leave':
      return `${who(deed.id)} leaves`;
  }
}
