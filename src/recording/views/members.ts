/** Who belongs to the cluster, whether every member knows that, and what the member lists cost. */
import type { NodeId } from '../../gossip/types.ts';
import { memberOfKey } from '../../host/node/membership.ts';
import { recentCost, type MemberCounts, type Presence } from '../../sim/members/census.ts';
import { isDown } from '../reading.ts';
import { BELIEF_CODES, WATCHED_KEY, type Flight, type Frame, type Recording } from '../recording.ts';
import { bright, faint, isSync, SYNC } from './messages.ts';
import { describeHolders } from './values.ts';
import { allTraffic, type Category, type Context, type MessageLook, type View } from './view.ts';

export const PRESENCE: Readonly<Record<Presence, Category>> = {
  member: { label: 'member', role: 'empty', meaning: 'has been a member from the start' },
  joining: { label: 'joining', role: 'joining', meaning: 'is new, and not every member lists it', isRare: true },
  joined: { label: 'joined', role: 'joined', meaning: 'is new, and every member lists it', isRare: true },
  left: { label: 'left', role: 'left', meaning: 'has announced that it is leaving, and stopped', isRare: true },
  crashed: { label: 'crashed', role: 'down', meaning: 'has crashed', isRare: true },
  remembered: {
    label: 'left, still listed',
    role: 'remembered',
    meaning: 'has left, but members still list it and sync with it',
    isRare: true,
  },
  shunned: { label: 'falsely dead', role: 'dead', meaning: 'is running, but a peer declared it dead', isRare: true },
  absent: { label: 'unlisted', role: 'absent', meaning: 'has not started, or is forgotten', isRare: true },
};

export const MEMBERS_VIEW: View = {
  messages: 'all',
  detail: 'causes',
  legend: ({ recording }) => presencesIn(recording).map((presence) => PRESENCE[presence]),
  classify:
    ({ frame }) =>
    (_state, node) =>
      PRESENCE[membersIn(frame).presence[node]!].role,
  describeMessages: (flights, context) => {
    const describe = (flight: Flight): MessageLook | undefined => describeChange(flight, context);
    if (flights.some(describe)) return describe;
    return (flight) => flight.probe && faint({ label: 'routine probe', role: 'message' }, flight);
  },
  keyCount: ({ frame }) => ({
    label: 'members that the average node lists, running or gone',
    count: Math.round(membersIn(frame).listed),
  }),
  chart({ frames }) {
    const counts = (name: 'listed' | 'running'): number[] => frames.map((frame) => Math.round(membersIn(frame)[name]));
    return {
      series: [
        { label: 'listed', role: 'remembered', counts: counts('listed') },
        { label: 'running', role: 'joined', counts: counts('running') },
      ],
    };
  },
  counts(recording, frame) {
    const { running, listedGone } = membersIn(frame);
    const { bytes, wasted } = costIn(recording, frame);
    return [
      `${running} running`,
      `${Math.round(listedGone)} gone but listed`,
      `${bytes} bytes per node and round`,
      `${wasted}% of syncs wasted`,
    ];
  },
  summary(recording, last) {
    const { missing, running } = membersIn(last);
    const known = running === 0 ? 'No node is running' : 'Every running node knows every other';
    return [
      MEMBERS_VIEW.counts(recording, last).join(', '),
      missing === 0 ? known : `Live peers that are unknown or seen dead: ${missing}`,
      allTraffic(recording, last).join(', '),
      ...(recording.scenario.writes.length === 0
        ? []
        : [`For "${recording.key}", ${describeHolders(recording, last)}`]),
    ];
  },
};

/** Every frame of a run whose membership changes has these counts. */
export function membersIn({ members }: Frame): MemberCounts {
  return members!;
}

export function costIn({ frames }: Recording, { round }: Frame): ReturnType<typeof recentCost> {
  return recentCost(frames.slice(1, round + 1).map(membersIn));
}

/** The states that occur in a run, in the legend's order. */
export function presencesIn({ frames }: Recording): Presence[] {
  const states = Object.keys(PRESENCE) as Presence[];
  return states.filter((state) => frames.some(({ members }) => members?.presence.includes(state)));
}

/** Says in a few words why a node is down. */
export function describeAbsence({ members }: Frame, node: NodeId): string {
  return PRESENCE[members?.presence[node] ?? 'crashed'].label;
}

/** The subject is a join, the news of an arrival or a departure, and each sync that goes to a member that is gone. */
function describeChange(flight: Flight, { recording, frame }: Context): MessageLook | undefined {
  const wasJoining = (node: NodeId | undefined): boolean =>
    [frame, recording.frames[frame.round - 1]].some((each) => each?.members!.presence[node ?? -1] === 'joining');
  if (isSync(flight)) {
    if (wasJoining(flight.from) || wasJoining(flight.to)) return bright(SYNC, flight);
    if (isDown(frame, flight.to)) return bright({ label: 'wasted sync', role: 'sync' }, flight);
  }
  if (flight.news.some(({ about, belief }) => about !== WATCHED_KEY && belief === BELIEF_CODES.dead)) {
    return bright({ label: 'news of death', role: 'aware' }, flight);
  }
  const isIntroduction = flight.message.updates?.some(({ key }) => wasJoining(memberOfKey(key))) === true;
  if (flight.outcome === 'news' && isIntroduction) return bright({ label: 'news of a join', role: 'joining' }, flight);
  const isUnanswered =
    flight.probe?.origin === flight.from && flight.message.type === 'ping' && flight.loss === 'crash';
  return isUnanswered ? bright({ label: 'ping', role: 'probe' }, flight) : undefined;
}
