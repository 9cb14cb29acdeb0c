/** Replays a counterexample once more, and records each node's events. */
import type { CreateNode, Effect, Message, NodeId } from '../../../src/gossip/types.ts';
import { filterOutput } from '../../../src/host/node/output.ts';
import { ROUND } from '../../../src/host/node/round.ts';
import type { Happening, TraceEvent } from '../../../src/host/node/trace.ts';
import { EventRecorder, notePrinted } from '../../../src/recording/events/event-recorder.ts';
import type { NodeHistory } from '../../../src/recording/events/history.ts';
import type { StepMessage } from '../../../src/host/node/notation.ts';
import type { FailingRun, Guard } from './find-counterexample.ts';
import { ScriptedRandom } from './scripted-random.ts';

interface InFlight {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly message: StepMessage;
  /** The event that delivers it, as the search names it. */
  readonly name: string;
}

/** The node that violated the invariant comes last. */
export function recordEvents(createNode: CreateNode<StepMessage>, run: FailingRun, guard: Guard): NodeHistory[] {
  const clock = { now: 0 };
  const recorders = run.config.members.map((id) => new EventRecorder(id, { now: () => clock.now }));
  const stopFiltering = filterOutput((text) => {
    notePrinted(text);
    return '';
  });
  try {
    guard(() => replay(createNode, run, recorders, clock));
  } catch {
    // The violation may be an error or an infinite loop. The last event shows it.
  } finally {
    stopFiltering();
  }
  const last = run.trace.at(-1)!.transition.node;
  return recorders.map(({ history }) => history).sort((a, b) => Number(a.node === last) - Number(b.node === last));
}

function replay(
  createNode: CreateNode<StepMessage>,
  { trace, config }: FailingRun,
  recorders: readonly EventRecorder[],
  clock: { now: number },
): void {
  const randoms = config.members.map((id) => new ScriptedRandom(id));
  const nodes = recorders.map((recorder, id) =>
    recorder.create(() => createNode({ ...config, id, members: [...config.members], random: randoms[id]! })),
  );
  const inFlight: InFlight[] = [];

  function tell(happening: Happening): void {
    const event = { ...happening, at: clock.now, round: Math.floor(clock.now / ROUND) } as TraceEvent;
    for (const { listen } of recorders) listen(event);
  }

  function send(from: NodeId, effect: Effect<StepMessage>): void {
    if (effect.type !== 'send') return;
    const { to } = effect;
    const name = JSON.stringify({ type: 'message', from, message: effect.message });
    const isDoubled = trace.some(
      ({ transition: each }) => each.fate === 'twice' && each.node === to && each.name === name,
    );
    for (const type of isDoubled ? (['sent', 'doubled'] as const) : (['sent'] as const)) {
      const message = structuredClone(effect.message);
      inFlight.push({ from, to, message, name });
      tell({ type, from, to, message });
    }
  }

  function take(to: NodeId, name: string): { from: NodeId; to: NodeId; message: Message } | undefined {
    const index = inFlight.findIndex((each) => each.to === to && each.name === name);
    return index === -1 ? undefined : inFlight.splice(index, 1)[0];
  }

  for (const { transition, snapshot } of trace) {
    const { node: id, fate, event, name } = transition;
    clock.now = transition.at;
    if (fate === 'crash') tell({ type: 'crashed', node: id });
    const arrival = fate === 'happened' || fate === 'lost' || fate === 'down' ? take(id, name) : undefined;
    if (arrival && fate !== 'happened') tell({ ...arrival, type: 'lost', reason: fate === 'lost' ? 'loss' : 'crash' });
    if (snapshot === undefined || event.type === 'began') continue;
    randoms[id]!.setScript(snapshot.draws);
    if (event.type === 'write') {
      nodes[id]!.write({ ...event.update });
      continue;
    }
    if (arrival) tell({ ...arrival, type: 'delivered', news: 0 });
    const input = event.type === 'message' && arrival ? { ...event, message: arrival.message } : structuredClone(event);
    for (const effect of nodes[id]!.handle(input)) send(id, effect);
  }
}

/** What the nodes printed in the counterexample, in order of time. */
export function printedIn(histories: readonly NodeHistory[]): string {
  return histories
    .flatMap(({ node, events }) => events.map((event) => ({ node, ...event })))
    .sort((a, b) => a.round - b.round || a.offset - b.offset)
    .flatMap(({ node, round, details }) =>
      details.filter(({ kind }) => kind === 'printed').map(({ text }) => `node ${node}, round ${round}: ${text}\n`),
    )
    .join('');
}
