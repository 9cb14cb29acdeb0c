/** Simplifies a failing history. The last one for which `fails` returns true is the simplest. */
import type { Event, History } from '../../src/sim/histories/history.ts';
import { keyAt } from './history-generator.ts';

/** The searches that take quadratic time are for histories up to this long. */
const SHORT = 20;
/** A longer story is easier to read if it repeats itself. */
const VERY_SHORT = 8;
const SINGLE_KEYS = [0, -1, 1, -2].map(keyAt);

export function shrink(failing: History, fails: (history: History) => boolean): void {
  let best = failing;
  function accept(change: Partial<History>): boolean {
    const candidate = { ...best, ...change };
    if (!fails(candidate)) return false;
    best = candidate;
    return true;
  }
  function acceptFirst(candidates: Iterable<readonly Event[]>): boolean {
    for (const events of candidates) {
      if (accept({ events })) return true;
    }
    return false;
  }

  for (let previous: History | undefined; previous !== best;) {
    previous = best;
    for (const option of ['hasTimestamps', 'listsNewestFirst', 'isUnobserved'] as const) {
      if (best[option]) accept({ [option]: false });
    }
    for (let size = best.events.length >> 1; size > 0; size = size > 4 ? size >> 1 : size - 1) {
      for (let start = best.events.length - size; start >= 0; start -= size) {
        accept({ events: best.events.toSpliced(start, size) });
      }
    }
    for (let index = 1; index < best.events.length && best.events.length > VERY_SHORT; index++) {
      const [before, event] = best.events.slice(index - 1, index + 1);
      if (before?.type !== 'request' || event?.type !== 'request' || before.action !== event.action) continue;
      if (before.argument === event.argument) continue;
      accept({ events: best.events.with(index, { ...event, argument: before.argument }) });
    }
    if (previous === best) acceptFirst(simplerVariants(best.events));
  }
}

function* simplerVariants(events: readonly Event[]): Generator<readonly Event[]> {
  for (const [index, event] of events.entries()) {
    if (event.type === 'delivery' && event.subset) yield events.with(index, { ...event, subset: undefined });
  }
  yield* withFewerReplicas(events);
  if (events.length > SHORT) return;
  for (let first = events.length - 1; first >= 0; first--) {
    const shorter = events.toSpliced(first, 1);
    for (let second = first - 1; second >= 0; second--) yield shorter.toSpliced(second, 1);
    // Removing an event shifts the keys that a later delivery picks from.
    for (const [index, event] of shorter.entries()) {
      if (event.type !== 'delivery' || !event.subset) continue;
      for (const subset of SINGLE_KEYS) yield shorter.with(index, { ...event, subset });
    }
  }
}

/** Moves all events of one replica to another, which makes the deliveries between them unnecessary. */
function* withFewerReplicas(events: readonly Event[]): Generator<readonly Event[]> {
  const used = [...new Set(events.map(({ at }) => at))];
  for (const removed of used) {
    for (const kept of used.filter((node) => node !== removed)) {
      const move = (node: number): number => (node === removed ? kept : node);
      yield events.flatMap((event): Event[] => {
        const at = move(event.at);
        if (event.type !== 'delivery') return [{ ...event, at }];
        return move(event.from) === at ? [] : [{ ...event, at, from: move(event.from) }];
      });
    }
  }
}
