/** Moves through recorded events. The terminal and the browser edition share this state and only present it. */
import type { NodeId } from '../../gossip/types.ts';
import {
  indexOfChange,
  indexOfFailure,
  indexOfJump,
  indexOfRound,
  lastIndexBy,
  type Jump,
  type NodeEvent,
  type NodeHistory,
} from '../../recording/events/history.ts';
import { matchingIndexes, type Filter } from './filter.ts';

/** A node's first event in a round, or with `isLast`, the one that explains a failure by the end of that round. */
interface RoundOfNode {
  readonly node: NodeId;
  readonly round: number;
  readonly isLast?: boolean;
  /** Passes over this many of the round's events, to keep the learner's place when the code has changed. */
  readonly skip?: number | undefined;
}

export type Destination = RoundOfNode | Jump;

interface Position {
  readonly history: NodeHistory;
  readonly index: number;
}

export interface Navigation {
  readonly histories: readonly NodeHistory[];
  /** Undefined until the first history has been recorded. */
  readonly at?: Position | undefined;
  /** Where each followed link started. */
  readonly trail: readonly Position[];
  /** Waits for its node's history. The front end records it, and calls `withHistory`. */
  readonly pending?: Destination | undefined;
  /** Whether other nodes can be recorded on demand. */
  readonly canRecord: boolean;
  readonly filter?: Filter | undefined;
  /** What the failing test expected. */
  readonly expected?: string | undefined;
  /** Why the last move was impossible. */
  readonly notice?: string | undefined;
}

export function openRun(destination: Destination): Navigation {
  return { histories: [], trail: [], pending: destination, canRecord: true };
}

/** Opens a failing test or a counterexample at the event that it is about. The node that failed comes last. */
export function openFailure(histories: readonly NodeHistory[], expected?: string): Navigation {
  const history = histories.at(-1)!;
  return { histories, at: { history, index: focusOf(history) }, trail: [], canRecord: false, expected };
}

function focusOf({ focus, events }: NodeHistory): number {
  return focus ?? events.length - 1;
}

/** Carries the learner's place and filter over to `fresh`, a recording of the same run or test with newer code. */
export function keepPlace(old: Navigation, fresh: Navigation): Navigation {
  const filtered = { ...fresh, filter: old.filter };
  // After two quick saves, the place from before the first is still waiting for its recording.
  if (old.at === undefined) return { ...filtered, pending: fresh.pending && (old.pending ?? fresh.pending) };
  const { history, index } = old.at;
  // A learner who is looking at the failure wants to see it wherever it is now.
  if (!old.canRecord && history === old.histories.at(-1) && index === focusOf(history)) return filtered;
  if (!fresh.canRecord && !fresh.histories.some(({ node }) => node === history.node)) return filtered;
  const { round } = history.events[index]!;
  return goTo(filtered, { node: history.node, round, skip: index - indexOfRound(history, round) });
}

/** Sets or clears the filter, and moves to the latest matching event so far, or else to the first. */
export function narrow(navigation: Navigation, filter: Filter | undefined): Navigation {
  const { at } = navigation;
  if (at === undefined) return navigation;
  const matching = matchingIndexes(at.history, filter);
  const index = matching.findLast((each) => each <= at.index) ?? matching[0] ?? at.index;
  return moveTo({ ...navigation, filter }, at.history, index);
}

/** The events to list. They include the current one, because a link may lead to one that the filter leaves out. */
export function listedIndexes({ at, filter }: Navigation): number[] {
  if (at === undefined) return [];
  return [...new Set([...matchingIndexes(at.history, filter), at.index])].sort((a, b) => a - b);
}

export function currentEvent({ at }: Navigation): NodeEvent | undefined {
  return at?.history.events[at.index];
}

export function goTo(navigation: Navigation, destination: Destination): Navigation {
  const { histories, at, trail, canRecord } = navigation;
  // A test may create several nodes with the same ID.
  const history = [at?.history, ...histories].find((each) => each?.node === destination.node);
  if (history === undefined) {
    return canRecord ? { ...navigation, pending: destination, notice: undefined } : notFound(navigation);
  }
  if ('round' in destination) {
    const { round, isLast, skip = 0 } = destination;
    const last = lastIndexBy(history.events, round);
    return moveTo(
      navigation,
      history,
      isLast ? indexOfFailure(history, round) : Math.min(last, indexOfRound(history, round) + skip),
    );
  }
  const index = indexOfJump(history, destination);
  if (index === -1) return notFound(navigation);
  return { ...moveTo(navigation, history, index), trail: at ? [...trail, at] : trail };
}

function notFound(navigation: Navigation): Navigation {
  return refuse(navigation, 'the other end of that message was not recorded');
}

export function refuse(navigation: Navigation, notice: string): Navigation {
  return { ...navigation, pending: undefined, notice };
}

export function withHistory(navigation: Navigation, history: NodeHistory): Navigation {
  const added = { ...navigation, histories: [...navigation.histories, history] };
  if (navigation.pending === undefined) return added;
  const moved = goTo(added, navigation.pending);
  return { ...moved, notice: moved.notice ?? navigation.notice };
}

export function moveTo(navigation: Navigation, history: NodeHistory, index: number): Navigation {
  const at = { history, index: Math.min(history.events.length - 1, Math.max(0, index)) };
  return { ...navigation, at, pending: undefined, notice: undefined };
}

export function step(navigation: Navigation, by: number): Navigation {
  const { at } = navigation;
  if (at === undefined) return navigation;
  const listed = listedIndexes(navigation);
  const place = Math.max(0, Math.min(listed.length - 1, listed.indexOf(at.index) + by));
  return moveTo(navigation, at.history, listed[place]!);
}

/** Moves to the next or previous event that changed any field, or the one at `path`. */
export function stepToChange(navigation: Navigation, direction: 1 | -1, path?: string): Navigation {
  const { at } = navigation;
  if (at === undefined) return navigation;
  const listed = new Set(listedIndexes(navigation));
  let index = indexOfChange(at.history, at.index, direction, path);
  while (index !== -1 && !listed.has(index)) index = indexOfChange(at.history, index, direction, path);
  if (index !== -1) return moveTo(navigation, at.history, index);
  return refuse(navigation, `no ${direction === 1 ? 'later' : 'earlier'} event changes ${path ?? 'a field'}`);
}

/** Moves to the event that gave a field its current value, which may be the current event. */
export function goToLastChange(navigation: Navigation, path: string): Navigation {
  const { at } = navigation;
  return at === undefined
    ? navigation
    : moveTo(navigation, at.history, indexOfChange(at.history, at.index + 1, -1, path));
}

export function stepRound(navigation: Navigation, direction: 1 | -1): Navigation {
  const { at } = navigation;
  if (at === undefined) return navigation;
  const { history, index } = at;
  const { round } = history.events[index]!;
  const target = direction === 1 ? history.events.find((event) => event.round > round) : history.events[index - 1];
  return target === undefined ? navigation : moveTo(navigation, history, indexOfRound(history, target.round));
}

/** Returns to where the last followed link started. */
export function goBack(navigation: Navigation): Navigation {
  const { trail } = navigation;
  const last = trail.at(-1);
  return last === undefined
    ? navigation
    : { ...moveTo(navigation, last.history, last.index), trail: trail.slice(0, -1) };
}

/** Cycles through the nodes of a failure. */
export function stepHistory(navigation: Navigation, direction: 1 | -1): Navigation {
  const { histories, at } = navigation;
  if (at === undefined) return navigation;
  const next = histories.at((histories.indexOf(at.history) + direction) % histories.length)!;
  return moveTo(navigation, next, focusOf(next));
}
