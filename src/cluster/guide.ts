/** The sentence below a live cluster: what has just happened, and what to try next. */
import type { NodeId, Update } from '../gossip/types.ts';
import { isDown, lastStored, liveNodes, opinionOf, valueIn } from '../recording/reading.ts';
import type { Frame, Recording } from '../recording/recording.ts';
import { compareUpdates } from '../recording/values.ts';
import { plural } from '../platform/text/line.ts';
import type { Deed } from './script.ts';
import { updatesText, updateText, valueText } from '../host/node/notation.ts';
import { listText } from '../platform/text/list.ts';

/** Correct code converges well within this many rounds. */
const OVERDUE_ROUNDS = 40;
/** By then, the sides of a partition have usually declared each other dead. */
const SPLIT_ROUNDS = 15;
const TURN_ROUNDS = 4;
/** The picture has a symbol for each of these, so they are reused. */
const VALUES = ['a', 'b', 'c', 'd', 'e', 'f', 'g'];

type Write = Extract<Deed, { do: 'write' }>;

/** What is on the screen. The guide reads the same round as the picture, so it never runs ahead of it. */
export interface Situation {
  readonly recording: Recording;
  readonly frame: Frame;
  readonly selected: NodeId;
}

/** Leads through a crash, a restart, a write, one that dies with its node, and conflicting writes.
 * The learner may press any key at any time. */
export class Guide {
  /** The question that the picture should answer. */
  view: 'beliefs' | 'values' = 'beliefs';
  /** One side of the partition, while there is one. */
  partitioned: readonly NodeId[] | undefined;
  readonly #isInWatchMode: boolean;
  readonly #decided: readonly string[];
  readonly #writes: Write[] = [];
  /** The latest write on each side of the latest partition, the older one first. */
  #rivals: Write[] = [];
  #latest: Deed | undefined;
  #hasIsolated = false;

  /** `decided` has the settings that the learner chose, in words. */
  constructor(isInWatchMode: boolean, decided: readonly string[] = []) {
    this.#isInWatchMode = isInWatchMode;
    this.#decided = decided;
  }

  /** The node whose fate the sentence follows. */
  get subject(): NodeId | undefined {
    return this.#latest !== undefined && 'id' in this.#latest ? this.#latest.id : undefined;
  }

  get nextValue(): string {
    const start = VALUES.indexOf(this.#writes.at(-1)?.value ?? '') + 1;
    return [...VALUES.slice(start), ...VALUES].find((value) => this.#rivals.every((rival) => rival.value !== value))!;
  }

  /** Call this for every action that the cluster has accepted. */
  note(action: Deed): void {
    if (action.do === 'loss') return;
    this.#latest = action;
    if (action.do === 'heal') this.partitioned = undefined;
    if (action.do === 'cut') {
      this.partitioned = Array.from({ length: action.last - action.first + 1 }, (_, i) => action.first + i);
      this.#rivals = [];
      this.#hasIsolated ||= action.first === action.last;
    }
    if (action.do === 'write') {
      this.#writes.push(action);
      this.#rivals = [...this.#rivals.filter(({ id }) => this.#areApart(id, action.id)), action];
    }
    const isAboutData = action.do === 'write' || (action.do === 'heal' && this.#writes.length > 0);
    this.view = isAboutData ? 'values' : 'beliefs';
  }

  sentence(situation: Situation): string {
    const { recording, frame, selected } = situation;
    const latest = this.#latest;
    if (latest === undefined) {
      const start = `Each of these ${recording.scenario.nodes} nodes is a real process. k kills node ${selected}.`;
      return this.#isInWatchMode ? (this.#settings(frame) ?? `Step 8 is done! ${start}`) : start;
    }
    if (latest.do === 'start' && frame.round < latest.round) return joining(latest.id);
    if (liveNodes(recording, frame) === 0) return `Every node is down. Press r to restart node ${selected}.`;
    const [paused] = recording.cluster?.paused ?? [];
    if (paused !== undefined) return `Node ${paused} is paused. ${press('z', paused, situation)} to resume it.`;
    if (this.partitioned?.length === 1 && recording.scenario.nodes > 2) return this.#duringIsolation(situation);
    if (latest.do === 'kill') {
      const isWaiting = frame.round > latest.round + 1 && opinionOf(recording, frame, latest.id).dead === 0;
      return (isWaiting ? this.#settings(frame) : undefined) ?? afterKill(situation, latest.id, latest.round);
    }
    if (this.partitioned !== undefined) return this.#duringPartition(situation);
    if (latest.do === 'start' || latest.do === 'go') {
      const { dead, suspect } = opinionOf(recording, frame, latest.id);
      if (dead + suspect > 0 || frame.round <= latest.round || isDown(frame, latest.id)) return joining(latest.id);
      return `Node ${latest.id} is up, and no peer doubts it. ${this.#offerWrite(situation)}.`;
    }
    if (this.#writes.length === 0) return `The partition has healed. ${this.#offerWrite(situation)}.`;
    return this.#convergence(situation, latest);
  }

  /** The header's word for the cluster. `isCorrect` means that the members' own reports show no errors. */
  state(situation: Situation, isCorrect: boolean): string | undefined {
    const held = heldUpdates(situation);
    if (this.partitioned !== undefined) return held.length > 1 ? 'diverged' : undefined;
    if (held.length > 1) return reusesVersion(held) ? 'diverged' : 'still converging';
    return isCorrect ? 'converged' : 'membership converging';
  }

  /** A low window has room for one sentence, so the settings take turns with another while the learner waits. */
  #settings({ round }: Frame): string | undefined {
    const isTheirTurn = this.#decided.length > 0 && Math.floor(round / TURN_ROUNDS) % 2 === 1;
    return isTheirTurn ? `You chose ${listText(this.#decided)}.` : undefined;
  }

  #duringIsolation(situation: Situation): string {
    const node = this.partitioned![0]!;
    const write = this.#rivals.find(({ id }) => id === node);
    if (isDown(situation.frame, node))
      return `Node ${node} is down, and its memory is gone. Press c to heal the network.`;
    if (write === undefined) return `Node ${node} is cut off from its peers. ${this.#offerWrite(situation, [node])}.`;
    return `Only node ${node} holds ${writeText(situation, write)}. ${press('k', node, situation)} to kill it.`;
  }

  #duringPartition(situation: Situation): string {
    const [first, second] = this.#rivals;
    if (first === undefined) {
      // The side with the higher IDs writes first, so that the earlier write wins, as in step 07.
      const high = upNodes(situation).filter((node) => this.#areApart(node, 0));
      const offer = this.#offerWrite(situation, high.length > 0 ? high : undefined);
      const { frame } = situation;
      const pairs = 2 * high.length * (upNodes(situation).length - high.length);
      if (frame.falsePositives >= pairs && pairs > 0) return `Each side considers the other dead. ${offer}.`;
      if (pairs === 0 || frame.round - this.#latest!.round > SPLIT_ROUNDS)
        return `The network is partitioned into two halves. ${offer}.`;
      return 'The network is partitioned. Watch what each side comes to believe.';
    }
    if (second !== undefined) {
      const both = `${writeText(situation, first)} and ${writeText(situation, second)}`;
      return `The sides wrote ${both}. Which survives? Press c to heal.`;
    }
    const across = upNodes(situation).filter((node) => this.#areApart(node, first.id));
    if (across.length === 0) return 'No node is up on the other side. Press c to heal the partition.';
    return `${writeText(situation, first)} cannot cross. ${this.#offerWrite(situation, across)} on the other side.`;
  }

  #convergence(situation: Situation, latest: Deed): string {
    const { recording, frame } = situation;
    const write = this.#writes.at(-1)!;
    const held = heldUpdates(situation);
    const common = held.length === 1 ? held[0] : undefined;
    // Until the writer has reported its write, the nodes still seem to agree on the previous value.
    const isReported =
      updateOf(situation, write) !== undefined ||
      recording.frames.slice(write.round, frame.round + 1).some((each) => isDown(each, write.id));
    if (isReported && frame.knowing === 0) return `No live node holds a value. ${this.#offerWrite(situation)}.`;
    if (isReported && reusesVersion(held)) {
      const tie = updatesText(held.slice(0, 2));
      return `A restart reused a version: ${tie} tie forever. Press w.`;
    }
    if (common === undefined || !isReported) {
      const rounds = frame.round - latest.round;
      if (rounds >= OVERDUE_ROUNDS) return `After ${rounds} rounds, the replicas have still not converged.`;
      if (latest.do === 'write')
        return `Node ${write.id} writes ${writeText(situation, write)}. Watch it spread from process to process.`;
      return 'The network is whole again. Watch the nodes sync until they converge.';
    }
    const agreement = `All hold ${updateText(common)}`;
    const lost = this.#rivals.findLast((rival) => rival.value !== common.value);
    if (lost === undefined) {
      const canIsolate = !this.#hasIsolated && this.#rivals.length < 2 && liveNodes(recording, frame) > 2;
      const offer = canIsolate ? `i to isolate node ${situation.selected}` : 'c to partition the network';
      return `${agreement}. Press ${offer}.`;
    }
    const quit = this.#isInWatchMode ? 'Press Enter.' : 'q quits.';
    const next = this.#rivals.length < 2 ? 'c partitions.' : quit;
    const loser = updateOf(situation, lost);
    if (loser === undefined || compareUpdates(common, loser) <= 0) {
      return `${agreement}. ${writeText(situation, lost)} is lost: no live node had it. ${next}`;
    }
    const reason = common.version > loser.version ? 'version' : 'writer ID';
    return `${agreement}: higher ${reason} wins. ${updateText(loser)} is lost. ${next}`;
  }

  #offerWrite(situation: Situation, candidates = upNodes(situation)): string {
    const node = candidates.includes(situation.selected) ? situation.selected : candidates[0]!;
    return `${press('w', node, situation)} to write "${this.nextValue}"`;
  }

  #areApart(node: NodeId, peer: NodeId): boolean {
    return this.partitioned?.includes(node) !== this.partitioned?.includes(peer);
  }
}

/** The distinct updates on live nodes, the winner first. `undefined` stands for the nodes without a value. */
function heldUpdates(situation: Situation): (Update | undefined)[] {
  const { recording, frame } = situation;
  const held = upNodes(situation).map((node) =>
    valueIn(frame.cells[node]!) === -1 ? undefined : lastStored(recording, node, frame.round),
  );
  const distinct = new Map(held.map((update) => [updateText(update), update]));
  return [...distinct.values()].sort((a, b) => compareUpdates(b!, a!));
}

/** A node that restarts forgets its versions. If it uses one again, neither update can replace the other. */
function reusesVersion([first, second]: readonly (Update | undefined)[]): boolean {
  return first !== undefined && second !== undefined && compareUpdates(first, second) === 0;
}

/** The node chooses the version, so the update is unknown until the node has reported it. */
function updateOf({ recording, frame }: Situation, write: Write): Update | undefined {
  return recording.stored?.find(
    ({ node, round, update }) =>
      node === write.id && update.value === write.value && round >= write.round && round <= frame.round,
  )?.update;
}

function writeText(situation: Situation, write: Write): string {
  const update = updateOf(situation, write);
  return update === undefined ? valueText(write.value, VALUES) : updateText(update);
}

function afterKill(situation: Situation, node: NodeId, round: number): string {
  const { recording, frame } = situation;
  const detected = recording.frames
    .slice(round, frame.round + 1)
    .find((each) => opinionOf(recording, each, node).dead === liveNodes(recording, each));
  if (detected === undefined) return `Node ${node} was killed without warning. Watch its peers detect the failure.`;
  const when = detected.round === round ? 'Already' : `After ${plural(detected.round - round, 'round')}`;
  return `${when}, all peers see node ${node} dead. ${press('r', node, situation)} to restart it.`;
}

function joining(node: NodeId): string {
  return `Node ${node} is joining the cluster. Watch its peers learn that it is alive.`;
}

function upNodes({ recording, frame }: Situation): NodeId[] {
  return [...Array(recording.scenario.nodes).keys()].filter((node) => !isDown(frame, node));
}

/** Keys act on the selected node, so another one must be selected first. */
function press(key: string, node: NodeId, { selected }: Situation): string {
  return node === selected ? `Press ${key}` : `Press ${node}, then ${key},`;
}
