import type { NodeId } from '../../../src/gossip/types.ts';
import { ROUND } from '../../../src/host/node/round.ts';
import type { Arrow, Note, Row, Sequence } from '../../../src/view/sequence/diagram.ts';
import { updateText, messageLabel } from '../../../src/host/node/notation.ts';
import type { NodeHistory } from '../../../src/recording/events/history.ts';
import type { FailingRun } from './find-counterexample.ts';
import type { Snapshot } from './node-snapshot.ts';
import { changesIn, omissions, describeTimer } from './diagram-notes.ts';
import { SUSPICION_TIMER } from './invariants/suspicion.ts';
import { pendingProbe, NOTIFY_SEQ } from './invariants/probe-history.ts';
import type { TraceEntry } from './shrink-trace.ts';
import type { Violation } from './breadth-first-search.ts';
import { causedBy, type Transition } from './cluster-state.ts';
import { classifyTodo, type Failure } from '../../../src/host/failure/failure.ts';

/** A sequence diagram of a failing run, and the violation that it ends in. */
export interface Counterexample {
  readonly story: Sequence;
  readonly node: NodeId;
  readonly actual: string;
  /** Absent if the code failed outright, for example by throwing. */
  readonly expected?: string;
  /** The violated invariant, as the lessons word it. */
  readonly invariant?: string;
  readonly failure?: Failure;
  /** Each node's events. The node that violated the invariant comes last. */
  readonly histories: readonly NodeHistory[];
}

/** The result is plain data, so that it can be sent between processes. */
export function toCounterexample(
  { trace, violation }: FailingRun,
  histories: readonly NodeHistory[] = [],
): Counterexample {
  const { actual, expected, description: invariant } = violation;
  return {
    story: diagramOf(trace, violation),
    node: trace.at(-1)!.transition.node,
    actual,
    expected,
    invariant,
    histories,
    failure: classifyTodo(actual),
  };
}

/** Converts a trace to diagram rows. The last entry is the violation. */
function diagramOf(trace: readonly TraceEntry[], violation: Violation): Sequence {
  const rows = trace.flatMap((entry, i) =>
    rowsOf(entry, i, trace, violation).map((row): Row => ({ round: Math.floor(entry.transition.at / ROUND), ...row })),
  );
  const nodes = new Set(rows.flatMap((row) => ('node' in row ? [row.node] : [row.from, row.to])));
  return { nodes: [...nodes].sort((a, b) => a - b), rows };
}

function rowsOf(entry: TraceEntry, i: number, trace: readonly TraceEntry[], violation: Violation): (Arrow | Note)[] {
  const { transition, snapshot } = entry;
  const isLast = i === trace.length - 1;
  if (snapshot === undefined) return faultNotes(transition);
  const changes = changesIn(snapshot);
  const note = (text: string): Note => ({ node: transition.node, text: `* ${text}` });
  return [
    ...eventRows(i, trace, changes.length > 0 || isLast),
    ...changes.map(note),
    ...(isLast && violation.isAboutMessages === false ? [] : outgoingArrows(snapshot, i, trace)),
    ...(isLast && violation.isAboutMessages !== undefined
      ? omissions(snapshot, violation.isAboutMessages).map(note)
      : []),
    ...(isLast ? [{ node: transition.node, text: '!! this is wrong', style: 'bad' } as const] : []),
  ];
}

function faultNotes({ node, fate }: Transition): Note[] {
  if (fate === 'crash') return [{ node, text: '# crashes', style: 'dead', ends: true }];
  return fate === 'slow' ? [{ node, text: '# is slow from now on', style: 'dead' }] : [];
}

/** The rows for the event itself. A round or timer gets a row only if it is relevant. */
function eventRows(i: number, trace: readonly TraceEntry[], isRelevant: boolean): (Arrow | Note)[] {
  const { transition, snapshot } = trace[i]!;
  const { node, event } = transition;
  const unresponsive = pendingProbe(snapshot!.before)?.target;
  const delivery = arrival(i, trace);
  switch (event.type) {
    case 'message':
      return [
        {
          from: event.from,
          to: node,
          text: delivery.prefix + messageLabel(event.message),
          fate: delivery.fate,
        },
      ];
    case 'write':
      return [{ node, text: `* writes ${updateText(event.update)}` }];
    case 'timer':
      return isRelevant ? [{ node, text: `* ${describeTimer(event.id, snapshot!)}` }] : [];
    default:
      return isRelevant
        ? [{ node, text: unresponsive === undefined ? '* its round begins' : `* no ack from ${unresponsive}` }]
        : [];
  }
}

/** Half arrows for sent messages that are lost or arrive later, and for all messages sent by the failing event. */
function outgoingArrows(snapshot: Snapshot, i: number, trace: readonly TraceEntry[]): Arrow[] {
  // An event with no visible effect is still needed for the failure, or shrinking would have removed it.
  const seemsIdle = snapshot.event.type === 'round' && changesIn(snapshot).length === 0 && !hasConsequence(i, trace);
  const showsAll = (seemsIdle && snapshot.node === trace.at(-1)!.transition.node) || i === trace.length - 1;
  return causedBy(snapshot).flatMap(({ to, event, name }): Arrow[] => {
    if (event.type !== 'message') return [];
    const { message } = event;
    const arrow = { from: snapshot.node, to, text: messageLabel(message) };
    const isProbe = message.seq !== undefined && message.seq !== NOTIFY_SEQ;
    const end = trace.findIndex(
      ({ transition }, j) =>
        transition.node === to &&
        transition.name === name &&
        FINAL_FATES.has(transition.fate) &&
        sendIndex(j, trace) === i,
    );
    const fate = trace[end]?.transition.fate;
    if (fate === 'happened') return isDelayed(end, trace) ? [{ ...arrow, fate: 'leaves' }] : [];
    if (fate !== undefined) return isProbe || fate === 'lost' ? [{ ...arrow, fate: 'lost' }] : [];
    const isRelevant = showsAll || (isProbe && message.type === 'ping' && actsAgain(i, trace));
    return isRelevant ? [{ ...arrow, fate: 'leaves' }] : [];
  });
}

function hasConsequence(i: number, trace: readonly TraceEntry[]): boolean {
  return trace.some((_, j) => sendIndex(j, trace) === i);
}

/** The fates after which a message is no longer in flight. */
const FINAL_FATES: ReadonlySet<Transition['fate']> = new Set(['happened', 'lost', 'down']);

/** Whether the node later handles a round or a ping timer. If so, the diagram must show which peer it pinged. */
function actsAgain(i: number, trace: readonly TraceEntry[]): boolean {
  const own = trace.slice(i + 1).filter(({ snapshot }) => snapshot?.node === trace[i]!.transition.node);
  return own.some(({ transition: { event } }) =>
    event.type === 'timer' ? !SUSPICION_TIMER.test(event.id) : event.type === 'round',
  );
}

interface Arrival {
  readonly fate: 'arrives' | 'comes';
  readonly prefix: string;
}

function arrival(i: number, trace: readonly TraceEntry[]): Arrival {
  const { transition } = trace[i]!;
  const before = trace
    .slice(0, i)
    .filter((entry) => entry.transition.node === transition.node && entry.transition.name === transition.name);
  const isDuplicate =
    before.some((entry) => entry.transition.fate === 'twice') && before.some(({ snapshot }) => snapshot !== undefined);
  const old = isOldAck(trace[i]!) ? 'old ' : '';
  return { fate: isDelayed(i, trace) ? 'comes' : 'arrives', prefix: isDuplicate ? 'again: ' : old };
}

/** Whether this acks a different ping from the one that the node is waiting for. */
function isOldAck({ transition: { event, node }, snapshot }: TraceEntry): boolean {
  if (event.type !== 'message' || event.message.type !== 'ack' || event.message.origin !== node) return false;
  const pending = pendingProbe(snapshot?.before);
  return pending !== undefined && ![pending.seq, NOTIFY_SEQ].includes(event.message.seq!);
}

/** The index of the entry that sent entry `i`'s message, or -1. */
function sendIndex(i: number, trace: readonly TraceEntry[]): number {
  const { transition } = trace[i]!;
  const sends = ({ snapshot }: TraceEntry): boolean =>
    snapshot !== undefined &&
    causedBy(snapshot).some(({ to, name }) => to === transition.node && name === transition.name);
  return trace.slice(0, i).findLastIndex(sends);
}

/**
 * Whether a round started or the sender's state changed while the message was in flight. A single arrow would then
 * wrongly suggest that it was sent afterward.
 */
function isDelayed(i: number, trace: readonly TraceEntry[]): boolean {
  const sent = sendIndex(i, trace);
  if (sent === -1) return false;
  const { at, node } = trace[sent]!.transition;
  if (Math.floor(at / ROUND) < Math.floor(trace[i]!.transition.at / ROUND)) return true;
  return trace.slice(sent + 1, i).some(({ snapshot }) => snapshot?.node === node && changesIn(snapshot).length > 0);
}
