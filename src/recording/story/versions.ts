/** The story of writes whose nodes assign the versions: which version each gets, and which of them are lost. */
import { valueText } from '../../host/node/notation.ts';
import { listText } from '../../platform/text/list.ts';
import type { Write } from '../../sim/scenario.ts';
import { clockOf } from '../../sim/versions.ts';
import { valueIn, writesOf } from '../reading.ts';
import type { Recording } from '../recording.ts';
import { END_OF_ROUND, moment, type Moment } from './moment.ts';

const MAX_WRITES = 6;

export function versionMoments(recording: Recording): Moment[] {
  const writes = writesOf(recording).filter(({ round }) => round < recording.frames.length);
  return writes.slice(0, MAX_WRITES).map((write) => {
    const { round, node, value, version } = write;
    const action = `Node ${node} writes ${valueText(value, recording.values)} as version ${version}`;
    const sentence = `${action}, ${describeSource(recording, write)}.${describeRival(recording, write)}`;
    return moment({ round, at: END_OF_ROUND }, sentence, [node]);
  });
}

function describeSource({ scenario }: Recording, { node, round, version }: Write): string {
  const clock = clockOf(scenario.fastClock, node, round);
  if (scenario.versions !== 'counter' && version === clock) {
    return clock > round ? 'the time on its fast clock' : 'the time on its clock';
  }
  return version === 1 ? 'because it holds no earlier one' : 'one above the version that it holds';
}

/** Names the earlier write that this one cannot replace, if a node still holds it. */
function describeRival(recording: Recording, write: Write): string {
  const { frames, values } = recording;
  const rival = writesOf(recording).findLast(
    ({ round, value, version }) =>
      round < write.round &&
      version >= write.version &&
      frames[write.round]!.cells.some((cell) => values[valueIn(cell)] === value),
  );
  if (rival === undefined) return '';
  return ` But node ${rival.node}'s earlier ${valueText(rival.value, values)} has version ${rival.version}.`;
}

/** A write is lost if no live node holds it just before the next write, or at the end. */
export function describeLostWrites(recording: Recording): string {
  const { frames, values } = recording;
  const writes = writesOf(recording);
  const lost = writes.filter(({ round, value }) => {
    const next = writes.find((later) => later.round > round)?.round ?? frames.length;
    return (frames[next - 1]!.holders[values.indexOf(value)] ?? 0) === 0;
  });
  if (lost.length === 0) return 'No write was lost.';
  const names = listText(lost.map(({ value }) => valueText(value, values)));
  return lost.length === 1 ? `The write of ${names} was lost.` : `The writes of ${names} were lost.`;
}
