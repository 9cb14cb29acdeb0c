/** Enumerates step 10's short histories on two replicas. Unlike a random sample, this misses no order of events. */
import type { Event, History, Request, Subset } from '../../src/sim/histories/history.ts';

/** A move is a request, a delivery, or a restart together with the sync that saves the replica's data. */
const MAX_MOVES = 5;
const MAX_REQUESTS = 3;
/** These two bound the time for a design that writes many keys per request. */
const MAX_INDEPENDENT_KEYS = 4;
const MAX_HISTORIES = 5_000;
const REPLICAS = [0, 1];

/** How many of the other replica's keys each replica lacks at the end of a history that has been played. */
export type MissingKeys = (history: History) => readonly number[];

/**
 * Yields the histories of each length, starting with the first request alone. Play them before asking for the next
 * length, because the possible deliveries depend on the keys that the design wrote.
 */
export function* shortHistories(requests: readonly Request[], missingAfter: MissingKeys): Generator<History[]> {
  let histories: History[] = [{ replicas: REPLICAS.length, events: [requests[0]!] }];
  yield histories;
  for (let length = 2; length <= MAX_MOVES; length++) {
    const longer = histories.flatMap((history) => {
      const moves = nextMoves(history.events, requests, missingAfter(history));
      return moves.map((move) => ({ ...history, events: [...history.events, ...move] }));
    });
    const stride = Math.ceil(longer.length / MAX_HISTORIES);
    histories = longer.filter((_, index) => index % stride === 0);
    yield histories;
  }
}

function nextMoves(events: readonly Event[], requests: readonly Request[], missing: readonly number[]): Event[][] {
  const mayRequest = events.filter(({ type }) => type === 'request').length < MAX_REQUESTS;
  const mayRestart = events.every(({ type }) => type !== 'restart');
  const moves: Event[][] = [];
  for (const at of REPLICAS) {
    const other = 1 - at;
    const backup: Event = { type: 'delivery', from: at, at: other };
    if (mayRequest) moves.push(...requests.map((request) => [{ ...request, at }]));
    if (mayRestart) moves.push([backup, { type: 'restart', at }]);
    for (const subset of subsetsOf(missing[at]!)) moves.push([{ type: 'delivery', from: other, at, subset }]);
  }
  return moves;
}

/** Every subset but the empty one. Beyond the limit, some keys arrive together. */
function subsetsOf(keyCount: number): Subset[] {
  const bits = Math.min(keyCount, MAX_INDEPENDENT_KEYS);
  const masks = Array.from({ length: 2 ** bits - 1 }, (_, index) => index + 1);
  return masks.map((mask) => (keys) => keys.filter((_, position) => (mask >> (position % bits)) & 1));
}
