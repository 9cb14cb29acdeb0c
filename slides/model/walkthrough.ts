import type { CreateNode, Message, NodeId, Update } from '../../src/gossip/types.ts';
import type { TraceEvent } from '../../src/host/node/trace.ts';
import { DEFAULT_KEY, type Scenario } from '../../src/sim/scenario.ts';
import { simulate } from '../../src/sim/simulate.ts';

/** One line of a walkthrough script: the trace event to show next, and its caption. */
export interface Cue {
  readonly round: number;
  /** A message type if there is a sender; otherwise `write`, `read`, `timer`, `cooled` or `believes`. */
  readonly event: string;
  readonly from: NodeId | undefined;
  /** The recipient of a message, or the node where a local event happens. */
  readonly node: NodeId;
  readonly caption: string;
}

export interface NodeLabel {
  readonly text: string;
  readonly kind: 'plain' | 'updated' | 'cooled' | 'alive' | 'suspect' | 'dead';
}

/** One row of the sequence diagram. Everything that is not in the cue comes from the trace. */
export interface Row extends Cue {
  readonly label: string;
  readonly lost: boolean;
  /** The state of `node` after the event, where the event concerns it. */
  readonly state: NodeLabel | undefined;
}

/** The fields that the steps add to their messages. */
interface StepMessage extends Message {
  readonly news?: boolean;
  readonly target?: NodeId;
  readonly versions?: readonly Pick<Update, 'version'>[];
  readonly wanted?: readonly string[];
}

const CUE = /^round (\d+), ([\w-]+) (?:(\d+) to|at) (\d+): (.+)$/;
/** Events that the simulator records as a result of the event before them. */
const CONSEQUENCES: readonly TraceEvent['type'][] = ['learned', 'cooled', 'believes', 'sent', 'lost', 'doubled'];

/** Parses lines such as `round 1, push 0 to 2: Caption` and `round 2, read at 3: Caption`. */
export function parseScript(script: string): Cue[] {
  const lines = script
    .split('\n')
    .map((line) => line.trim())
    .filter(Boolean);
  return lines.map((line) => {
    const [, round, event, from, node, caption] = CUE.exec(line) ?? [];
    if (event === undefined || caption === undefined) {
      throw new Error(`Cannot read “${line}”. Expected a line like “round 1, push 0 to 2: Caption”.`);
    }
    const sender = from === undefined ? undefined : Number(from);
    return { round: Number(round), event, from: sender, node: Number(node), caption };
  });
}

/** Runs the scenario and finds each cue in its trace, in order. Throws if the script describes a different run. */
export function traceWalkthrough(scenario: Scenario, createNode: CreateNode, cues: readonly Cue[]): Row[] {
  const trace: TraceEvent[] = [];
  simulate(scenario, createNode, (event) => trace.push(structuredClone(event)));
  let position = -1;
  return cues.map((cue, line) => {
    // A read is not an event in the trace, so it may share its position with the previous row.
    const start = cue.event === 'read' ? position : position + 1;
    position = trace.findIndex((event, index) => index >= start && matches(cue, event));
    if (position === -1 || cue.node >= scenario.nodes) {
      throw new Error(`Line ${line + 1}: this run has no matching ${cue.event} in round ${cue.round}.`);
    }
    return rowAt(trace, position, cue);
  });
}

function matches(cue: Cue, event: TraceEvent): boolean {
  if (event.round !== cue.round) return false;
  if (cue.from !== undefined) {
    if (event.type !== 'delivered' && event.type !== 'lost') return false;
    return event.message.type === cue.event && event.from === cue.from && event.to === cue.node;
  }
  if (cue.event === 'read') return true;
  const type = cue.event === 'write' ? 'wrote' : cue.event;
  return event.type === type && 'node' in event && event.node === cue.node;
}

function rowAt(trace: readonly TraceEvent[], position: number, cue: Cue): Row {
  const event = trace[position]!;
  const next = trace.findIndex(({ type }, index) => index > position && !CONSEQUENCES.includes(type));
  const past = next === -1 ? trace : trace.slice(0, next);
  const row = { ...cue, label: cue.event, lost: false, state: undefined };
  if (cue.event === 'read') return { ...row, state: storedValue(past, cue.node, DEFAULT_KEY) };
  if (event.type === 'lost') return { ...row, label: messageLabel(event.message), lost: true };
  if (event.type === 'believes' || event.type === 'cooled') return { ...row, label: '', state: stateChange(event) };

  const ownEvents = past.slice(position).filter((each) => 'node' in each && each.node === cue.node);
  const changed = ownEvents.flatMap((each) => stateChange(each) ?? []).at(-1);
  if (event.type !== 'delivered') return { ...row, state: changed };
  const key = event.message.updates?.[0]?.key;
  const unchanged = key === undefined ? undefined : storedValue(past, cue.node, key);
  return { ...row, label: messageLabel(event.message), state: changed ?? unchanged };
}

function stateChange(event: TraceEvent): NodeLabel | undefined {
  if (event.type === 'learned') return { text: updateLabel(event.update), kind: 'updated' };
  if (event.type === 'cooled') return { text: 'cooled', kind: 'cooled' };
  if (event.type === 'believes') return { text: `${event.peer} ${event.belief}`, kind: event.belief };
  return undefined;
}

function storedValue(past: readonly TraceEvent[], node: NodeId, key: string): NodeLabel {
  let text = 'empty';
  for (const event of past) {
    if (event.type === 'restarted' && event.node === node) text = 'empty';
    if (event.type === 'learned' && event.node === node && event.update.key === key) text = updateLabel(event.update);
  }
  return { text, kind: 'plain' };
}

function updateLabel({ value, version }: Update): string {
  return `${value === '' ? 'deleted' : value} v${version}`;
}

function messageLabel({ type, updates = [], versions = [], wanted = [], news, target }: StepMessage): string {
  const contents = [
    ...updates.map(updateLabel),
    ...versions.map(({ version }) => `v${version}`),
    ...wanted.map((key) => `want ${key}`),
  ];
  if (news !== undefined) contents.push(news ? 'new' : 'known');
  if (target !== undefined) contents.push(`node ${target}`);
  return contents.length === 0 ? type : `${type}: ${contents.join(', ')}`;
}
