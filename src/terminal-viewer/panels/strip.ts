/** A run in one row: every node, and the outcome so far. */
import { isDown, latestHolders, liveNodes, opinionOf, sharesOf } from '../../recording/reading.ts';
import type { Recording } from '../../recording/recording.ts';
import { contextOf, rolesAfter } from '../../recording/views/scene.ts';
import type { Context } from '../../recording/views/view.ts';
import { join, line, widthOf, type Line } from '../../platform/text/line.ts';
import { symbolOf } from '../../view/glyphs.ts';
import { membersIn } from '../../recording/views/members.ts';

export interface StripOptions {
  readonly columns: number;
  readonly unicode: boolean;
  readonly note?: string | undefined;
  /** Replaces the outcome so far. */
  readonly verdict?: string | undefined;
}

/** In a narrow window, the nodes give way to the words. */
export function drawStrip(recording: Recording, round: number, options: StripOptions): Line {
  const { columns, unicode, note, verdict } = options;
  const context = contextOf(recording, recording.frames[round]!);
  const nodes = rolesAfter(context).map((role) => symbolOf(role, unicode));
  const outcome = recording.fault?.round === round ? `fails in round ${round}` : outcomeSoFar(context);
  const words = join(line(` ${verdict ?? outcome}`, 'bold'), line(note === undefined ? '' : ` (${note})`, 'dim'));
  return 2 + nodes.length + widthOf(words) > columns ? join(line(' '), words) : join(line('  '), nodes, words);
}

function outcomeSoFar(context: Context): string {
  const { recording, frame, subject } = context;
  const live = liveNodes(recording, frame);
  switch (recording.view) {
    case 'calls':
      return `picked ${frame.called.length - sharesOf(frame).never} of ${frame.called.length}`;
    case 'rumor':
      return `reached ${latestHolders(frame)} of ${live}`;
    case 'values':
      return `${Math.max(0, ...frame.holders)} of ${live} agree`;
    case 'beliefs': {
      if (subject === undefined) return `${frame.everFalselyDead} falsely dead so far`;
      const { dead } = opinionOf(recording, frame, subject);
      return isDown(frame, subject) ? `crash seen by ${dead}` : `node ${subject} seen dead by ${dead}`;
    }
    case 'members':
      return `${live} running, ${Math.round(membersIn(frame).listed)} listed`;
    default:
      return `${rolesAfter(context).filter((role) => role === 'right').length} of ${live} nodes are correct`;
  }
}
