/** The story of a run: its few key moments, and how it ended. */
import { latestPartitionSide, splitsIntoGroups } from '../reading.ts';
import type { Frame, Recording, ViewName } from '../recording.ts';
import {
  clientsEnding,
  describeFlood,
  explainFalseDeaths,
  membershipEnding,
  picksEnding,
  replicasEnding,
  rumorEnding,
  valuesEnding,
} from './endings.ts';
import { factsOf } from './facts.ts';
import { faultMoments } from './faults.ts';
import { concludeGain, type Conclusion } from './gain.ts';
import { membershipMoments, membershipSymptoms } from './membership.ts';
import { counted, type Moment } from './moment.ts';
import { pickMoments } from './picks.ts';
import { cartChanges, firstWrite, likes, pageVisits } from './requests.ts';
import { rumorMoments } from './spread.ts';
import { majorities, valueMoments } from './values.ts';
import { hasRollout } from '../../sim/members/rollout.ts';
import { rolloutMoments } from './rollout.ts';
import { serverEnding, serverMoments } from './server.ts';
import { memberMoments, membersEnding } from './members.ts';

export interface Story {
  /** In time order. */
  readonly moments: readonly Moment[];
  /** Undefined while the run is being recorded. */
  readonly ending: string | undefined;
  /** What the ending leaves to explain. */
  readonly detail: string | undefined;
  /** Whether the moments show the mechanism, and not only faults or symptoms. */
  readonly isExplained: boolean;
}

type FindMoments = (recording: Recording) => readonly (Moment | undefined)[];

interface Narrator {
  /** Absent for a protocol whose messages we cannot read. */
  readonly moments?: FindMoments;
  /** What its clients ask for, in place of `moments`. */
  readonly requests?: FindMoments;
  /** The moments of a run that hides its causes. */
  readonly symptoms?: FindMoments;
  readonly ending: (recording: Recording, last: Frame) => string;
}

const NARRATORS: Readonly<Record<ViewName, Narrator>> = {
  calls: { moments: pickMoments, ending: picksEnding },
  rumor: { moments: rumorMoments, ending: rumorEnding },
  values: { moments: valueMoments, symptoms: majorities, ending: valuesEnding },
  beliefs: { moments: membershipMoments, symptoms: membershipSymptoms, ending: membershipEnding },
  members: { moments: memberMoments, ending: membersEnding },
  replicas: { requests: firstWrite, ending: replicasEnding },
  counter: { requests: likes, ending: clientsEnding },
  cart: { requests: cartChanges, ending: clientsEnding },
  profile: { requests: pageVisits, ending: clientsEnding },
};

/** A server and a deploy have a story of their own, in the view that shows them. */
function narratorOf({ view, scenario }: Recording): Narrator {
  if (view === 'rumor' && scenario.server > 0) return { moments: serverMoments, ending: serverEnding };
  if (view === 'beliefs' && hasRollout(scenario)) return { ...NARRATORS.beliefs, moments: rolloutMoments };
  return NARRATORS[view];
}

const STORIES = new WeakMap<Recording, Story>();

export function storyOf(recording: Recording): Story {
  if (!STORIES.has(recording)) {
    const isExplained = NARRATORS[recording.view].moments !== undefined && recording.hidesCauses !== true;
    const { sentence: ending, detail } = endingOf(recording) ?? {};
    STORIES.set(recording, { moments: momentsOf(recording), ending, detail, isExplained });
  }
  return STORIES.get(recording)!;
}

/** What the nodes' symbols cannot show between the key moments, as of the end of `round`. It may be empty. */
export function runningTotal(recording: Recording, round: number): string {
  const { view, frames, hidesCauses } = recording;
  const { falsePositives, everFalselyDead } = frames[round]!;
  if (view !== 'beliefs' || hidesCauses === true || everFalselyDead === 0) return '';
  if (!splitsIntoGroups(recording)) {
    return (
      `So far, ${counted(everFalselyDead, 'live node has', 'live nodes have')} been wrongly declared dead. ` +
      'Such a mistake is called a false positive.'
    );
  }
  if (falsePositives === 0) return 'No node considers a live peer dead anymore.';
  return `In ${counted(falsePositives, 'case')}, a node considers a live peer dead. Each is a false positive.`;
}

function momentsOf(recording: Recording): Moment[] {
  const { requests, moments = requests, symptoms } = narratorOf(recording);
  const found =
    recording.hidesCauses === true
      ? (symptoms?.(recording) ?? [])
      : [...faultMoments(recording), ...(moments?.(recording) ?? [])];
  // The round in which the code failed is incomplete.
  const end = recording.fault?.round ?? Infinity;
  const complete = found.filter((each) => each !== undefined).filter(({ round }) => round > 0 && round < end);
  const distinct = new Map(complete.map((each) => [`${each.round} ${each.sentence}`, each]));
  return [...distinct.values()].sort((a, b) => a.round - b.round || a.at - b.at);
}

function endingOf(recording: Recording): Conclusion | undefined {
  const { view, frames, fault, isGrowing } = recording;
  if (isGrowing === true) return undefined;
  const { moments, ending } = narratorOf(recording);
  const flood = moments === undefined ? undefined : describeFlood(recording);
  if (fault !== undefined) return { sentence: flood ?? `The run stops early, in round ${fault.round}.` };
  const sentence = ending(recording, frames.at(-1)!);
  if (flood !== undefined) return { sentence: flood, detail: sentence };
  // No refutation can cross a partition or a one-way link, so its fate explains nothing there.
  const isCut = latestPartitionSide(recording, Infinity) !== undefined || hasRollout(recording.scenario);
  const hasCauses = view === 'beliefs' && recording.hidesCauses !== true && !isCut;
  return (
    concludeGain(recording) ?? { sentence, detail: hasCauses ? explainFalseDeaths(factsOf(recording)) : undefined }
  );
}
