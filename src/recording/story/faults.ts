/** The moments at which the scenario's faults begin and end. */
import type { NodeId } from '../../gossip/types.ts';
import { ROUND } from '../../host/node/round.ts';
import { percent } from '../../platform/text/brief.ts';
import { isPartition } from '../../sim/changes.ts';
import { isNodeFailure, isJoinOrLeave, takesDown, type LinkFault, type NodeFailure } from '../../sim/scenario.ts';
import { splitIn } from '../camps.ts';
import { isDown, opinionOf, partitionSide, isAboutMembers } from '../reading.ts';
import type { Recording } from '../recording.ts';
import { counted, moment, nameNodes, type Moment } from './moment.ts';
import { capitalized } from '../../platform/text/sentence.ts';

/** Further faults of the same kind are repeats. */
const MAX_PER_KIND = 3;
const MAX_LISTED = 3;

export function faultMoments(recording: Recording): Moment[] {
  const { scenario, frames } = recording;
  const begun = scenario.faults.filter(({ at }) => at < frames.length).sort((a, b) => a.at - b.at);
  const links = begun.filter((fault) => fault.type === 'link');
  const failures = begun.filter(isNodeFailure).filter((fault) => tookEffect(recording, fault));
  return [
    ...links.slice(0, MAX_PER_KIND).flatMap((fault) => linkMoments(recording, fault)),
    ...(['crash', 'leave', 'recover', 'restart', 'join'] as const).flatMap((type) => {
      const faults = failures.filter((fault) => fault.type === type);
      const rounds = [...new Set(faults.map(({ at }) => at))].slice(0, faults.some(isJoinOrLeave) ? 1 : MAX_PER_KIND);
      return rounds.map((round) => {
        const nodes = [...new Set(faults.filter(({ at }) => at === round).map(({ node }) => node))];
        return moment({ round, at: 0 }, describeFailure(recording, type, round, nodes), nodes);
      });
    }),
  ];
}

function tookEffect({ frames }: Recording, fault: NodeFailure): boolean {
  const { type, node, at } = fault;
  if (isDown(frames[at]!, node) !== takesDown(fault)) return false;
  return type === 'restart' || isDown(frames[at - 1]!, node) !== takesDown(fault);
}

function describeFailure(recording: Recording, type: NodeFailure['type'], round: number, nodes: NodeId[]): string {
  const subject = capitalized(nameNodes(nodes));
  const isOne = nodes.length === 1;
  if (type === 'join') return `${subject} ${isOne ? 'starts' : 'start'}, without knowing any member.`;
  if (type === 'leave') return `${subject} ${isOne ? 'leaves' : 'leave'} the cluster.`;
  if (type === 'restart') return `${subject} ${isOne ? 'restarts' : 'restart'} with empty state.`;
  if (type === 'recover') return `${subject} ${isOne ? 'comes back with its' : 'come back with their'} old state.`;
  const opinions = nodes.map((node) => opinionOf(recording, recording.frames[round - 1]!, node));
  const isUnnoticed = isAboutMembers(recording.view) && opinions.every(({ suspect, dead }) => suspect + dead === 0);
  return `${subject} ${isOne ? 'crashes' : 'crash'}.${isUnnoticed ? ' No other node knows that yet.' : ''}`;
}

function linkMoments(recording: Recording, fault: LinkFault): Moment[] {
  const { at, until = Infinity, from, to } = fault;
  const nodes = [from, to].flatMap((group) => (group !== 'all' && group.length === 1 ? group : []));
  const start = moment({ round: at, at: 0 }, describeLinkFault(fault, recording.scenario.nodes), nodes);
  if (until >= recording.frames.length) return [start];
  return [start, moment({ round: until, at: 0 }, describeRepair(recording, fault, until), nodes)];
}

function describeLinkFault(fault: LinkFault, nodes: number): string {
  const { from, to, loss, latency, oneWay } = fault;
  if (isPartition(fault, nodes)) {
    const side = [from, to].find((group) => group !== 'all')!;
    if (side.length === 1) return `A partition cuts node ${side[0]} off from the others.`;
    return (
      'A partition splits the network: ' +
      `${side.length} nodes cannot reach the other ${counted(nodes - side.length, 'node')}.`
    );
  }
  if (isPartition({ ...fault, oneWay: false }, nodes)) {
    return `A one-way partition begins: ${nameGroup(from)} cannot reach ${nameGroup(to)}.`;
  }
  if (latency === undefined || loss === 1)
    return `The network now drops ${percent(loss ?? 0)} of messages${pathOf(fault)}.`;
  if (from !== 'all' && from.length === 1 && to === 'all' && oneWay !== true) {
    return (
      `Node ${from[0]} becomes slow: its messages now take ${latency} ms each way. ` +
      `A round lasts ${ROUND.toLocaleString('en')} ms.`
    );
  }
  return `Messages${pathOf(fault)} now take ${latency} ms.`;
}

function describeRepair(recording: Recording, fault: LinkFault, round: number): string {
  const { scenario, frames, view } = recording;
  if (!isPartition({ ...fault, oneWay: false }, scenario.nodes)) return `The network fault${pathOf(fault)} ends.`;
  if (partitionSide(recording, round) !== undefined) return 'One partition ends, but the network is still split.';
  const { falselyDead } = frames[round - 1]!;
  if (!isAboutMembers(view) || falselyDead === 0) return 'The partition heals, so messages can cross again.';
  const split = splitIn(recording, frames[round - 1]!);
  if (split === undefined) return 'The partition heals, but some nodes still consider live peers dead.';
  return `The partition heals, but each side still considers ${split.isComplete ? '' : 'most of '}the other dead.`;
}

function pathOf({ from, to, oneWay }: LinkFault): string {
  if (from === 'all' && to === 'all') return '';
  const [source, target] = [from, to].map(nameGroup);
  return oneWay === true ? ` from ${source} to ${target}` : ` between ${source} and ${target}`;
}

/** Two groups often have the same size, so a count would not tell them apart. */
function nameGroup(group: LinkFault['from']): string {
  if (group === 'all') return 'the rest';
  const ids = [...new Set(group)].sort((a, b) => a - b);
  if (ids.length <= MAX_LISTED) return nameNodes(ids);
  const [first, last] = [ids[0]!, ids.at(-1)!];
  return last - first + 1 === ids.length ? `nodes ${first} to ${last}` : `node ${first} and ${ids.length - 1} others`;
}
