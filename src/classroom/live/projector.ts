import type { NodeId } from '../../gossip/types.ts';
import { machineClock } from '../../wire/transport.ts';
import type { NameOf } from './acts/act.ts';
import { ACTS, type ActName } from './acts/acts.ts';
import { PROJECTOR_NAME, sanitizeName } from './badge.ts';
import { BULLETIN_INTERVAL_MS, encodeMessage, type Bulletin } from './bulletin.ts';
import { Demonstration } from './demonstration.ts';
import { Dots } from './member-dots.ts';
import { FAULT_END_MS, MAX_RUMOR_LENGTH, NOTICE_KEY, RUMOR_KEY, type Notice } from './notice.ts';
import type { Invitation, View } from './projector-view.ts';
import type { SimulatedMember } from './simulated-class.ts';
import { SlidePolls } from './slide-polls.ts';
import { startParticipant, type RunningParticipant, type StartParticipantOptions } from './start-participant.ts';
import type { Dot, Picture } from './view-types.ts';

const IDLE = 'Each dot is one of you. The projector is a node too, so it shows only what it learns through gossip.';
const CHOOSE_FIRST = 'Select a node first.';
const STILL_RUNNING = 'The demonstration is still running. Press again to end it early.';
const BUSY = 'This machine is overloaded, so live nodes may appear dead.';
const HINT_DURATION_MS = 4_000;
/** Keeps a double click from ending a demonstration. */
const MIN_CONFIRM_MS = 700;
const DEFAULT_RUMOR = 'The coffee has been decaf all day.';

export interface Projector {
  readonly participant: RunningParticipant;
  readonly nameOf: NameOf;
  readonly polls: SlidePolls;
  view(): View;
  /** The first call asks the demonstration's question, and the second starts it. Pass undefined to stop. */
  act(name: ActName | undefined): void;
  /**
   * A clicker's press. It leads through the poll, run and replay of `name`, or else of the next demonstration. Once a
   * replay has ended, a press backward reopens it.
   */
  press(by: 1 | -1, name?: ActName): void;
  /** Sets the words of later rumors. An empty string restores the default. */
  setRumor(words: string): void;
  /** Selects the dot that keyboard commands apply to. `moveSelection` moves the selection to a neighbor. */
  select(id: NodeId | undefined): void;
  moveSelection(by: 1 | -1): void;
  /** Toggles whether the selected dot's name is hidden. */
  toggleName(): void;
  /** Shows a warning that this machine is too busy for failure detection to be reliable. */
  warnOverloaded(): void;
}

export interface ProjectorOptions extends Omit<StartParticipantOptions, 'badge' | 'onMessage'> {
  /** The simulated members. The caller may add to this array later. */
  readonly simulated: readonly SimulatedMember[];
  /** Called for every view, because this machine may move to another network. */
  readonly invitations: () => Invitation;
  readonly progress?: () => Pick<View, 'totals' | 'positions'>;
  /** The members and names that were hidden before a restart. */
  readonly hidden?: readonly (NodeId | string)[] | undefined;
  readonly onHidden?: (hidden: readonly (NodeId | string)[]) => void;
}

/** Starts the instructor's node. It learns through gossip like any member, and announces the demonstrations. */
export function openProjector({
  simulated,
  invitations,
  progress = () => ({ totals: [], positions: [] }),
  hidden = [],
  onHidden,
  clock = machineClock,
  ...setup
}: ProjectorOptions): Projector {
  const startTime = Date.now();
  let lastVersion = startTime;
  // Start from the time, because badges may still hold guesses from before a restart.
  let questionNumber = Math.floor(startTime / 1_000) % 100_000;
  let current: Demonstration | undefined;
  /** The last demonstration that was started. */
  let previous: ActName | undefined;
  let position = 0;
  /** The last replay that was closed, and its frame. */
  let shelved: { readonly demonstration: Demonstration; readonly position: number } | undefined;
  let closed: SimulatedMember | undefined;
  let words = DEFAULT_RUMOR;
  let hint: { readonly text: string; readonly at: number } | undefined;
  let isBusy = false;

  const polls = new SlidePolls(
    () => clock.now(),
    () => ++questionNumber,
  );
  const participant = startParticipant({
    ...setup,
    clock,
    badge: { name: PROJECTOR_NAME },
    onMessage: (from, message) => (current ?? polls).receive(from, message),
  });
  const { node, wired, id: self } = participant;
  const dots = new Dots(node, hidden);
  const nameOf: NameOf = (id) => dots.nameOf(id);
  const currentHint = (): string | undefined =>
    hint && clock.now() < hint.at + HINT_DURATION_MS ? hint.text : undefined;

  function announce(notice: Notice): void {
    const value = JSON.stringify({ ...notice, hasBulletins: true });
    node.write({ key: NOTICE_KEY, value, version: ++lastVersion, writer: self });
  }

  /** Brings the demonstration up to date, and returns the members. */
  function refresh(): Dot[] {
    const members = dots.at(clock.now(), current?.startedAt);
    (current?.poll ?? polls.current)?.withdrawVotes((id) => dots.hasLeft(id));
    current?.update({ dots: members, selected: dots.selected }, (id) => dots.badgeOf(id)?.guess);
    if (current?.status === undefined || current.status.shouldReopen === true || current.outcome !== undefined) {
      closed?.laptop.open();
      closed = undefined;
    }
    return members;
  }

  function sendBulletins(changes: Partial<Bulletin> = {}): void {
    if (current === undefined) return;
    for (const { id } of refresh()) {
      wired.send(id, encodeMessage({ type: 'bulletin', ...current.bulletinFor(id), ...changes }));
    }
    current.receive(self, { type: 'report', ...participant.follow({ ...current.bulletinFor(self), ...changes }) });
  }

  function tick(): void {
    const bulletin = current === undefined ? polls.bulletin() : undefined;
    if (bulletin === undefined) sendBulletins();
    else for (const { id } of refresh()) wired.send(id, encodeMessage({ type: 'bulletin', ...bulletin }));
    wired.after(BULLETIN_INTERVAL_MS, tick);
  }

  /** Returns undefined if there is no simulated member, or if a real one is selected. */
  function pickSimulatedMember(ids: readonly NodeId[]): SimulatedMember | undefined {
    const living = simulated.filter(({ id }) => ids.includes(id) && id === (dots.selected ?? id));
    return living[wired.random.int(Math.max(1, living.length))];
  }

  function begin(demonstration: Demonstration): void {
    const { act: name, run } = demonstration;
    const members = refresh().filter(({ id, belief }) => belief !== 'dead' || demonstration.hasReported(id));
    const ids = members.map(({ id }) => id);
    const fault = ACTS[name].fault?.(ids.length > 1 ? ids : [...ids, self].sort((a, b) => a - b));
    previous = name;
    closed = name === 'lid' ? pickSimulatedMember(ids) : undefined;
    closed?.laptop.close();
    demonstration.begin({ dots: members, projector: self, fault, closed: closed?.id, nameOf });
    announce({ fault });
    // Otherwise a node that restarts after an edit would find the old notice and replay the fault.
    wired.after(FAULT_END_MS, () => {
      if (fault !== undefined && current === demonstration) announce({});
    });
    const { rumorAt } = ACTS[name];
    if (rumorAt === undefined) return;
    wired.after(rumorAt, () => {
      const isRunning = current === demonstration && current.outcome === undefined;
      if (isRunning) node.write({ key: RUMOR_KEY, value: words, version: run, writer: self });
    });
  }

  function act(name: ActName | undefined): void {
    const length = current?.outcome?.replay.length;
    if (length !== undefined) shelved = { demonstration: current!, position: Math.min(position, length) };
    hint = undefined;
    position = 0;
    if (name === undefined) {
      const lines = current?.outcome === undefined ? { lines: [] } : {};
      sendBulletins({ question: undefined, fault: undefined, write: undefined, ...lines });
      current = undefined;
      announce({});
    } else if (current?.act === name && current.startedAt === undefined) {
      begin(current);
    } else {
      current = new Demonstration(name, ++lastVersion, ++questionNumber, () => clock.now());
      announce({ question: current.question });
    }
    sendBulletins();
  }

  function press(by: 1 | -1, name = current?.act): void {
    if (current === undefined || current.act !== name) {
      const names = Object.keys(ACTS) as ActName[];
      if (by > 0) act(name ?? names[(names.indexOf(previous!) + 1) % names.length]);
      else reopen(name);
    } else if (current.startedAt === undefined) {
      act(by > 0 ? name : undefined);
    } else if (current.outcome !== undefined) {
      position = Math.max(0, position + by);
      if (position > current.outcome.replay.length) act(undefined);
    } else if (currentHint() !== STILL_RUNNING) {
      hint = { text: STILL_RUNNING, at: clock.now() };
    } else if (clock.now() - hint!.at >= MIN_CONFIRM_MS) {
      if (by > 0) current.conclude();
      else act(undefined);
    }
  }

  function reopen(name: ActName | undefined): void {
    if (shelved === undefined || current !== undefined) return;
    if (name !== undefined && name !== shelved.demonstration.act) return;
    ({ demonstration: current, position } = shelved);
    // A name may have been hidden since.
    current.conclude();
  }

  function livePicture(members: readonly Dot[]): Picture {
    const marks = members.map(({ id, belief }) => ({ id, state: current?.status?.stateOf?.(id) ?? belief }));
    const fault = current?.fault;
    const isSplit = fault !== undefined && 'cut' in fault;
    const half = isSplit ? marks.filter(({ id }) => id < fault.cut).length : Math.ceil(marks.length / 2);
    return { columns: [marks.slice(0, half), marks.slice(half)], isSplit };
  }

  function view(): View {
    const members = refresh();
    const { question, status, outcome } = current ?? {};
    const frame = outcome?.replay[position - 1];
    const picture = frame ?? livePicture(members);
    const rehearsal = simulated.length > 0 ? `Rehearsal: ${simulated.length} simulated nodes. ` : '';
    const chosen = dots.selected;
    const part = chosen === undefined ? '' : current?.partOf(chosen).join(' ');
    if (outcome !== undefined && hint?.text === STILL_RUNNING) hint = undefined;
    return {
      ...invitations(),
      dots: members,
      say: (frame ?? outcome ?? status)?.say ?? question?.text ?? IDLE,
      left: outcome === undefined ? status?.left : undefined,
      picture,
      names: Object.fromEntries(picture.columns.flat().map(({ id }) => [id, nameOf(id)])),
      replay: outcome && { position, length: outcome.replay.length },
      chosen,
      part: part ? `On ${nameOf(chosen!)}'s screen: ${part}` : undefined,
      act: current?.act,
      ...progress(),
      poll: polls.view,
      lastAct: shelved?.demonstration.act,
      asked: status && question!.text.split('. ').at(-1),
      guesses: current?.guesses,
      right: outcome?.right,
      hint: currentHint(),
      note: (rehearsal + (isBusy ? BUSY : '')).trim(),
    };
  }

  tick();
  return {
    participant,
    nameOf,
    polls,
    view,
    act,
    press,
    setRumor(text) {
      words = sanitizeName(text.slice(0, MAX_RUMOR_LENGTH)) || DEFAULT_RUMOR;
    },
    select(id) {
      dots.select(id);
      hint = undefined;
    },
    moveSelection(by) {
      dots.moveSelection(by, refresh());
      hint = undefined;
    },
    warnOverloaded: () => void (isBusy = true),
    toggleName() {
      hint = dots.toggleName() ? undefined : { text: CHOOSE_FIRST, at: clock.now() };
      onHidden?.([...dots.hidden]);
      if (current?.outcome !== undefined) current.conclude();
    },
  };
}
