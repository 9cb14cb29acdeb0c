import type { CreateNode, Message, NodeId, Update } from '../../gossip/types.ts';
import type { TraceEvent } from '../../host/node/trace.ts';
import { DEFAULT_KEY, type Scenario } from '../../sim/scenario.ts';
import { simulate } from '../../sim/simulate.ts';
import { readSettings, scenarioOf } from './settings.ts';
import type { Cue, NodeLabel, Row } from '../../recording/walkthrough.ts';

/** The fields that the steps add to their messages. */
interface StepMessage extends Message {
  readonly news?: boolean;
  readonly target?: NodeId;
  readonly versions?: readonly Pick<Update, 'version'>[];
  readonly wanted?: readonly string[];
}

type Writes = Scenario['writes'];

const CUE = /^round (\d+), ([\w-]+) (?:(\d+) to|at) (\d+)(?: \(([\w, ]+)\))?: (.+)$/;
/** Events that the simulator records as a result of the event before them. */
const CONSEQUENCES: readonly TraceEvent['type'][] = ['learned', 'cooled', 'believes', 'sent', 'lost', 'doubled'];

/** The first walkthrough in a section of the deck. */
export function walkthroughIn(markdown: string): { scenario: Scenario; cues: Cue[] } | undefined {
  const [, attributes, script] = /<gossip-walkthrough( [^>]*)>([^<]*)</.exec(markdown) ?? [];
  if (attributes === undefined || script === undefined) return undefined;
  const settings = readSettings({
    getAttribute: (name) => new RegExp(` ${name}="([^"]*)"`).exec(attributes)?.[1] ?? null,
  });
  return { scenario: scenarioOf(settings), cues: parseScript(script) };
}

/** Parses lines such as `round 1, push 0 to 2 (handle): Caption` and `round 2, read at 3: Caption`. */
export function parseScript(script: string): Cue[] {
  const lines = script
    .split('\n')
    .map((line) => line.trim())
    .filter(Boolean);
  return lines.map((line) => {
    const [, round, event, from, node, gaps, caption] = CUE.exec(line) ?? [];
    if (event === undefined || caption === undefined) {
      throw new Error(`Cannot read “${line}”. Expected a line like “round 1, push 0 to 2: Caption”.`);
    }
    const sender = from === undefined ? undefined : Number(from);
    return {
      round: Number(round),
      event,
      from: sender,
      node: Number(node),
      caption,
      gaps: gaps?.match(/\w+/g) ?? undefined,
    };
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
    return rowAt(trace, position, cue, scenario.writes);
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

function rowAt(trace: readonly TraceEvent[], position: number, cue: Cue, writes: Writes): Row {
  const event = trace[position]!;
  const next = trace.findIndex(({ type }, index) => index > position && !CONSEQUENCES.includes(type));
  const past = next === -1 ? trace : trace.slice(0, next);
  const row = { ...cue, label: cue.event, lost: false, state: undefined };
  if (cue.event === 'read') return { ...row, state: storedValue(past, cue.node, DEFAULT_KEY, writes) };
  if (event.type === 'lost') return { ...row, label: messageLabel(event.message, writes), lost: true };
  if (event.type === 'believes' || event.type === 'cooled') {
    return { ...row, label: '', state: stateChange(event, writes) };
  }

  const ownEvents = past.slice(position).filter((each) => 'node' in each && each.node === cue.node);
  const changed = ownEvents.flatMap((each) => stateChange(each, writes) ?? []).at(-1);
  if (event.type !== 'delivered') return { ...row, state: changed };
  const key = event.message.updates?.[0]?.key;
  const unchanged = key === undefined ? undefined : storedValue(past, cue.node, key, writes);
  return { ...row, label: messageLabel(event.message, writes), state: changed ?? unchanged };
}

function stateChange(event: TraceEvent, writes: Writes): NodeLabel | undefined {
  if (event.type === 'learned') return heldUpdate(event.update, 'updated', writes);
  if (event.type === 'cooled') return { text: 'cooled', kind: 'cooled' };
  if (event.type === 'believes') return { text: `${event.peer} ${event.belief}`, kind: event.belief };
  return undefined;
}

function storedValue(past: readonly TraceEvent[], node: NodeId, key: string, writes: Writes): NodeLabel {
  let held: Update | undefined;
  for (const event of past) {
    if (event.type === 'restarted' && event.node === node) held = undefined;
    if (event.type === 'learned' && event.node === node && event.update.key === key) held = event.update;
  }
  return held === undefined ? { text: 'empty', kind: 'plain' } : heldUpdate(held, 'plain', writes);
}

function heldUpdate(update: Update, kind: NodeLabel['kind'], writes: Writes): NodeLabel {
  const index = writes.findIndex(({ key, value }) => key === update.key && value === update.value);
  return { text: updateLabel(update, writes), kind, value: index === -1 ? undefined : index };
}

/** Names the writer only where it decides: when another node wrote the same version. */
function updateLabel({ key, value, version, writer }: Update, writes: Writes): string {
  const isTie = writes.some((write) => write.key === key && write.version === version && write.node !== writer);
  return `${value === '' ? 'deleted' : value} v${version}${isTie ? ` by ${writer}` : ''}`;
}

function messageLabel(message: StepMessage, writes: Writes): string {
  const { type, updates = [], versions = [], wanted = [], news, target } = message;
  // Step 01 has no messages of its own. Its picks are sent as empty ones.
  if (type === 'call') return 'pick';
  const contents = [
    ...updates.map((update) => updateLabel(update, writes)),
    ...versions.map(({ version }) => `v${version}`),
    ...wanted.map((key) => `want ${key}`),
  ];
  if (news !== undefined) contents.push(news ? 'new' : 'known');
  if (target !== undefined) contents.push(`node ${target}`);
  return contents.length === 0 ? type : `${type}: ${contents.join(', ')}`;
}
