import type { NodeId } from '../../gossip/types.ts';
import { machineClock } from '../../wire/transport.ts';
import type { InitialState, ActStatus, Snapshot } from './acts/act.ts';
import { ACTS, type ActName } from './acts/acts.ts';
import { closeLid, type SimulatedMember } from './simulated-class.ts';
import { badgeOf, PROJECTOR_NAME } from './badge.ts';
import { Dots } from './member-dots.ts';
import type { RumorReceipt } from './participant.ts';
import { FAULT_DELAY_MS, FAULT_DURATION_MS, NOTICE_KEY, separates, RUMOR_KEY, type Notice } from './notice.ts';
import { startParticipant, type RunningParticipant, type StartParticipantOptions } from './start-participant.ts';
import type { View } from './projector-view.ts';
import type { Hop } from './view-types.ts';

const IDLE = 'Each dot is one of you. The projector is a node too, so it shows only what it learns through gossip.';
const CHOOSE_FIRST = 'Select a node first: click it or use the arrow keys.';
const BUSY = 'This machine is overloaded, so live nodes may appear dead.';
const HINT_DURATION_MS = 4_000;
const LETTERS = ['a', 'b', 'c'] as const;

export interface Projector {
  readonly participant: RunningParticipant;
  view(): View;
  /** The first call asks the demonstration's question, and the second starts it. Pass undefined to stop. */
  act(name: ActName | undefined): void;
  /** Selects the dot that keyboard commands apply to. `moveSelection` moves the selection to a neighbor. */
  select(id: NodeId | undefined): void;
  moveSelection(by: 1 | -1): void;
  /** Toggles whether the selected dot's name is hidden. */
  toggleName(): void;
  /** Shows a warning that this machine is too busy for failure detection to be reliable. */
  warnOverloaded(): void;
}

export interface ProjectorOptions extends Omit<StartParticipantOptions, 'badge' | 'onNotice' | 'onHeard'> {
  /** The simulated members. The caller may add to this array later. */
  readonly simulated: readonly SimulatedMember[];
  /** Called for every view, because this machine may move to another network. */
  readonly invitations: () => Pick<View, 'join' | 'phone' | 'workshop'>;
  readonly totals?: () => View['totals'];
}

/** The current demonstration. `begun` is absent while the class is still guessing. */
interface ActiveAct {
  readonly act: ActName;
  readonly question: number;
  readonly begun?: {
    readonly at: number;
    readonly guesses: View['guesses'];
    readonly getStatus: (snapshot: Snapshot) => ActStatus;
  };
}

/** Starts the instructor's node. It learns through gossip like any member, and announces the demonstrations. */
export function openProjector({
  simulated,
  invitations,
  totals = () => [],
  clock = machineClock,
  ...setup
}: ProjectorOptions): Projector {
  const startTime = Date.now();
  let lastVersion = startTime;
  // Start from the time, because badges may still hold guesses from before a restart.
  let questionNumber = Math.floor(startTime / 1_000) % 100_000;
  let current: ActiveAct | undefined;
  let rumor = { version: 0, at: 0, heard: new Map<NodeId, number>() };
  let hops: Hop[] = [];
  let cut: { readonly cut: NodeId } | undefined;
  let hintShownAt = -Infinity;
  let isBusy = false;

  const onHeard = (from: NodeId, { version, ago, via }: RumorReceipt): void => {
    if (rumor.version !== version || rumor.heard.has(from)) return;
    rumor.heard.set(from, Math.max(0, clock.now() - rumor.at - ago) / 1_000);
    if (via !== undefined) hops.push({ from: via === setup.id ? 'projector' : via, to: from });
  };
  const participant = startParticipant({ ...setup, clock, badge: { name: PROJECTOR_NAME }, onHeard });
  const { node, id: self } = participant;
  const dots = new Dots(node);
  const announce = (notice: Notice): void =>
    node.write({ key: NOTICE_KEY, value: JSON.stringify(notice), version: ++lastVersion, writer: self });

  const countGuesses = ({ act, question }: ActiveAct): View['guesses'] => {
    const guesses = dots.at(clock.now()).map(({ id }) => badgeOf(id, (key) => node.read(key))?.guess);
    return ACTS[act].answers.map((answer, i) => [
      answer,
      guesses.filter((each) => each === `${question}${LETTERS[i]}`).length,
    ]);
  };
  /** The line stays for as long as the partition lasts, even if another demonstration starts. */
  const schedulePartitionLine = (next: typeof cut): void => {
    clock.after(FAULT_DELAY_MS, () => (cut = next));
    clock.after(FAULT_DELAY_MS + FAULT_DURATION_MS, () => void (cut === next && (cut = undefined)));
  };
  /** Otherwise a node that restarts after an edit would find the old notice and replay the fault. */
  const withdrawAfterFault = (version: number): void => {
    clock.after(FAULT_DELAY_MS + FAULT_DURATION_MS, () => {
      if (lastVersion === version) announce({});
    });
  };

  const pickSimulatedMember = (members: View['dots']): NodeId | undefined => {
    const living = members.filter(({ id, belief }) => belief === 'alive' && simulated.some((each) => each.id === id));
    return living[participant.world.random.int(Math.max(1, living.length))]?.id;
  };
  const begin = (active: ActiveAct): ActiveAct => {
    const { act } = active;
    const at = clock.now();
    const members = dots.at(at);
    const ids = members.map(({ id }) => id);
    const fault = ACTS[act].fault?.(ids);
    if (fault !== undefined && 'cut' in fault) schedulePartitionLine(fault);
    const initial: InitialState = {
      dots: members,
      farSide: ids.filter((id) => separates(fault, id, self)),
      closed: act === 'lid' ? closeLid(simulated, dots.selected ?? pickSimulatedMember(members)) : undefined,
    };
    announce(fault === undefined ? {} : { fault });
    if (fault !== undefined) withdrawAfterFault(lastVersion);
    if (act === 'rumor') {
      rumor = { version: ++lastVersion, at, heard: new Map() };
      hops = [];
      node.write({ key: RUMOR_KEY, value: 'psst', version: rumor.version, writer: self });
    }
    return { ...active, begun: { at, guesses: countGuesses(active), getStatus: ACTS[act].begin(initial) } };
  };
  const statusAt = (at: number, members: View['dots']): ActStatus => {
    if (current === undefined) return { say: IDLE };
    if (current.begun === undefined) return { say: ACTS[current.act].question };
    return current.begun.getStatus({ at: at - current.begun.at, dots: members, heard: rumor.heard });
  };
  return {
    participant,
    view() {
      const at = clock.now();
      const members = dots.at(at, current?.begun?.at);
      return {
        ...{
          ...invitations(),
          ...statusAt(at, members),
          dots: members,
          cut: cut?.cut,
          chosen: dots.selected,
          act: current?.act,
        },
        hops: current?.act === 'rumor' && current.begun !== undefined ? [...hops] : undefined,
        totals: totals(),
        asked: current?.begun && ACTS[current.act].question.split('. ').at(-1),
        guesses: current && (current.begun?.guesses ?? countGuesses(current)),
        hint: at < hintShownAt + HINT_DURATION_MS ? CHOOSE_FIRST : undefined,
        note: (
          (simulated.length > 0 ? `Rehearsal: ${simulated.length} simulated nodes. ` : '') + (isBusy ? BUSY : '')
        ).trim(),
      };
    },
    act(name) {
      if (name === undefined) {
        current = undefined;
        return announce({});
      }
      if (current?.act === name && current.begun === undefined) return void (current = begin(current));
      current = { act: name, question: ++questionNumber };
      announce({ question: { number: questionNumber, text: ACTS[name].question, answers: ACTS[name].answers } });
    },
    select(id) {
      dots.select(id);
      hintShownAt = -Infinity;
    },
    moveSelection(by) {
      dots.moveSelection(by, dots.at(clock.now(), current?.begun?.at));
      hintShownAt = -Infinity;
    },
    warnOverloaded: () => void (isBusy = true),
    toggleName: () => void (hintShownAt = dots.toggleName() ? -Infinity : clock.now()),
  };
}
