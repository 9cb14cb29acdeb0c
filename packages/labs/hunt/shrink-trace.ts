import type { Snapshot } from './node-snapshot.ts';
import type { Failure, ReplayCache } from './breadth-first-search.ts';
import { causedBy, type Transition, type ClusterState } from './cluster-state.ts';

/** A transition and, if the node handled an event, its snapshot afterward. */
export interface TraceEntry {
  readonly transition: Transition;
  readonly snapshot?: Snapshot;
}

/** Removes every event that is not needed to reproduce the same violation. */
export function shrinkTrace(failure: Failure, cache: ReplayCache): TraceEntry[] {
  let trace = traceOf(failure.cluster);
  for (let size = trace.length >> 1; size > 0; size >>= 1) {
    // Work backward, because fewer events depend on the later ones.
    for (let end = trace.length - 1; end > 0; end = Math.min(end - 1, trace.length - 1)) {
      const start = Math.max(0, end - size);
      // Keep injected faults. Nodes cannot observe them, but they explain to the reader why a reply is missing.
      const candidate = trace.filter(({ snapshot }, i) => i < start || i >= end || snapshot === undefined);
      if (candidate.length < trace.length) trace = replay(candidate, failure, cache) ?? trace;
    }
  }
  return trace.filter(({ transition }) => isRelevant(transition, trace));
}

/** A crash or slowdown is shown only if the trace has a message to that node, or the slow node itself acts. */
function isRelevant({ fate, node }: Transition, trace: readonly TraceEntry[]): boolean {
  if (fate !== 'crash' && fate !== 'slow') return true;
  return trace.some(
    ({ snapshot }) =>
      snapshot !== undefined &&
      (snapshot.node === node ? fate === 'slow' : causedBy(snapshot).some(({ to }) => to === node)),
  );
}

/** Every transition that led to a state, in order. */
export function traceOf(last: ClusterState): TraceEntry[] {
  const trace: TraceEntry[] = [];
  for (let cluster: ClusterState | undefined = last; cluster?.transition !== undefined; cluster = cluster.from) {
    const { transition } = cluster;
    trace.push(
      transition.fate === 'happened' ? { transition, snapshot: cluster.snapshots[transition.node]! } : { transition },
    );
  }
  return trace.reverse();
}

/** Replays a shortened trace. Returns undefined if it is impossible, or does not end in the same violation. */
function replay(
  trace: readonly TraceEntry[],
  { snapshot: failed, violation }: Failure,
  cache: ReplayCache,
): TraceEntry[] | undefined {
  const current = [...cache.initialSnapshots];
  const inFlight = new Map<string, number>();
  const count = (to: number, name: string, by: number): number => {
    const now = (inFlight.get(`${to} ${name}`) ?? 0) + by;
    inFlight.set(`${to} ${name}`, now);
    return now;
  };
  const replayed: TraceEntry[] = [];
  for (const { transition, snapshot } of trace) {
    const { node, event, name, fate } = transition;
    const isCaused = event.type === 'message' || event.type === 'timer';
    const isPending = !isCaused || count(node, name, 0) > 0;
    if (snapshot === undefined) {
      // A message that was never sent cannot be lost.
      if (!isPending) continue;
      if (isCaused) count(node, name, fate === 'twice' ? 1 : fate === 'late' ? 0 : -1);
      replayed.push({ transition });
      continue;
    }
    if (!isPending) return undefined;
    if (isCaused) count(node, name, -1);
    const checked = cache.after(current[node]!, transition, snapshot.draws);
    current[node] = checked.snapshot;
    replayed.push({ transition, snapshot: checked.snapshot });
    if (checked.violation !== undefined) {
      const isSameViolation =
        node === failed.node &&
        checked.violation.actual === violation.actual &&
        checked.violation.expected === violation.expected;
      return isSameViolation && transition === trace.at(-1)!.transition ? replayed : undefined;
    }
    for (const { to, name: caused } of causedBy(checked.snapshot)) count(to, caused, 1);
  }
  return undefined;
}
