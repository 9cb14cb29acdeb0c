import type { NodeId } from '../../../src/gossip/types.ts';
import { machineClock } from '../../../src/wire/transport.ts';
import type { NameOf } from './acts/act.ts';
import { ACTS, type ActName } from './acts/acts.ts';
import { PROJECTOR_NAME, sanitizeName } from './badge.ts';
import { BULLETIN_INTERVAL_MS, encodeMessage, type RoomMessage } from './bulletin.ts';
import { ClassActivity } from './class-activity.ts';
import { ClassController } from './class-controller.ts';
import { STILL_RUNNING } from './confirmation.ts';
import type { Demonstration } from './demonstration.ts';
import { Dots } from './member-dots.ts';
import { MAX_RUMOR_LENGTH, RUMOR_KEY } from './notice.ts';
import type { Poll, SavedPoll } from './poll.ts';
import type { Invitation, View } from './projector-view.ts';
import type { SimulatedMember } from './simulated-class.ts';
import type { SlideState } from './slide-state.ts';
import { startParticipant, type RunningParticipant, type StartParticipantOptions } from './start-participant.ts';
import type { Dot, Picture } from './view-types.ts';

const IDLE = 'Each dot is one of you. The projector is a node too, so it shows only what it learns through gossip.';
const CHOOSE_FIRST = 'Select a node first.';
const BUSY = 'This machine is overloaded, so live nodes may appear dead.';
const HINT_DURATION_MS = 4_000;
const DEFAULT_RUMOR = 'The coffee has been decaf all day.';

export interface Projector extends Pick<ClassController, 'showSlide' | 'act' | 'press'> {
  readonly participant: RunningParticipant;
  view(): View;
  /** Every poll so far, and the live members under their own names, even if those are hidden. */
  results(): { readonly polls: readonly Poll[]; readonly members: readonly Dot[] };
  /** Continues a class with its polls. It has no effect if that class is the current one. */
  openClass(id: number, polls: readonly SavedPoll[]): void;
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

/** Starts the instructor's node. It learns through gossip like any member, and announces polls and demonstrations. */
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
  let announced = '';
  let closed: SimulatedMember | undefined;
  let words = DEFAULT_RUMOR;
  let noSelectionAt = -Infinity;
  let isBusy = false;

  let classId = 0;
  let { activity, controller } = prepareClass([]);
  const participant = startParticipant({ ...setup, clock, badge: { name: PROJECTOR_NAME }, onMessage: receive });
  const { node, wired, id: self } = participant;
  const dots = new Dots(node, hidden);
  const nameOf: NameOf = (id) => dots.nameOf(id);

  function prepareClass(polls: readonly SavedPoll[]): { activity: ClassActivity; controller: ClassController } {
    const now = (): number => clock.now();
    const firstNumber = Math.floor(Date.now() / 1_000) % 100_000;
    const prepared = new ClassActivity({ now, polls, firstNumber, nextRun: () => ++lastVersion, start });
    return { activity: prepared, controller: new ClassController(prepared, now) };
  }

  function receive(from: NodeId, message: RoomMessage): void {
    if (message.type === 'report') activity.poll?.vote(from, message.guess);
    activity.demonstration?.receive(from, message);
  }

  /** Brings the poll and the demonstration up to date, and returns the members. */
  function refresh(): Dot[] {
    const { poll, demonstration } = activity;
    const members = dots.at(clock.now(), demonstration?.startedAt);
    for (const { id } of members) poll?.voteByBadge(id, dots.badgeOf(id)?.guess);
    poll?.withdrawVotes((id) => dots.hasLeft(id));
    demonstration?.update({ dots: members, selected: dots.selected });
    const { status, outcome } = demonstration ?? {};
    if (status === undefined || status.shouldReopen === true || outcome !== undefined) {
      closed?.laptop.open();
      closed = undefined;
    }
    return members;
  }

  function sendBulletins(): void {
    for (const { id } of refresh()) {
      const bulletin = activity.bulletinFor(id);
      if (bulletin !== undefined) wired.send(id, encodeMessage({ type: 'bulletin', ...bulletin }));
    }
    const own = activity.bulletinFor(self);
    if (own !== undefined) receive(self, { type: 'report', ...participant.follow(own) });
  }

  /** Members hear of a new question at once, and of anything else within a second. */
  function publishChange(): void {
    const question = JSON.stringify(activity.question) ?? '';
    if (question !== announced) sendBulletins();
    announced = question;
  }

  function tick(): void {
    controller.expire();
    sendBulletins();
    wired.after(BULLETIN_INTERVAL_MS, tick);
  }

  /** Returns undefined if there is no simulated member, or if a real one is selected. */
  function pickSimulatedMember(ids: readonly NodeId[]): SimulatedMember | undefined {
    const living = simulated.filter(({ id }) => ids.includes(id) && id === (dots.selected ?? id));
    return living[wired.random.int(Math.max(1, living.length))];
  }

  function start(demonstration: Demonstration): void {
    const { act: name, run } = demonstration;
    const members = refresh().filter(({ id, belief }) => belief !== 'dead' || demonstration.hasReported(id));
    const ids = members.map(({ id }) => id);
    const fault = ACTS[name].fault?.(ids.length > 1 ? ids : [...ids, self].sort((a, b) => a - b));
    closed = name === 'lid' ? pickSimulatedMember(ids) : undefined;
    closed?.laptop.close();
    demonstration.begin({ dots: members, projector: self, fault, closed: closed?.id, nameOf });
    sendBulletins();
    const { rumorAt } = ACTS[name];
    if (rumorAt === undefined) return;
    wired.after(rumorAt, () => {
      const isRunning = activity.demonstration === demonstration && demonstration.outcome === undefined;
      if (isRunning) node.write({ key: RUMOR_KEY, value: words, version: run, writer: self });
    });
  }

  /** A demonstration draws exactly the members that its captions count. */
  function livePicture(members: readonly Dot[]): Picture {
    const { status, outcome, fault } = activity.demonstration ?? {};
    const beliefs = new Map(members.map(({ id, belief }) => [id, belief]));
    const ids = (status?.members ?? [...beliefs.keys()]).toSorted((a, b) => a - b);
    const marks = ids.map((id) => ({
      id,
      state: outcome?.stateOf?.(id) ?? status?.stateOf?.(id) ?? beliefs.get(id) ?? 'dead',
    }));
    const isSplit = fault !== undefined && 'cut' in fault;
    const half = isSplit ? marks.filter(({ id }) => id < fault.cut).length : Math.ceil(marks.length / 2);
    return { columns: [marks.slice(0, half), marks.slice(half)], isSplit };
  }

  function currentHint(): string | undefined {
    if (controller.isConfirmingEnd) return STILL_RUNNING;
    return dots.selected === undefined && clock.now() < noSelectionAt + HINT_DURATION_MS ? CHOOSE_FIRST : undefined;
  }

  function view(): View {
    const members = refresh();
    const { demonstration, position, replays } = activity;
    const { status, outcome } = demonstration ?? {};
    const present = members.filter(({ belief }) => belief !== 'dead').map(({ id }) => id);
    const poll = activity.poll && { ...activity.poll.view, eligible: activity.poll.countEligible(present) };
    const frame = outcome?.replay[position - 1];
    const picture = frame ?? livePicture(members);
    const rehearsal = simulated.length > 0 ? `Rehearsal: ${simulated.length} simulated nodes. ` : '';
    const chosen = dots.selected;
    const part = chosen === undefined ? '' : demonstration?.partOf(chosen).join(' ');
    return {
      ...invitations(),
      classId,
      dots: members,
      say: (frame ?? outcome ?? status)?.say ?? poll?.text ?? IDLE,
      left: outcome === undefined ? status?.left : undefined,
      picture,
      names: Object.fromEntries(picture.columns.flat().map(({ id }) => [id, nameOf(id)])),
      replay: outcome && { position, length: outcome.replay.length },
      replays,
      chosen,
      part: part ? `On ${nameOf(chosen!)}'s screen: ${part}` : undefined,
      act: demonstration?.act,
      hasStarted: status !== undefined,
      ...progress(),
      poll,
      lastAct: controller.lastAct,
      hint: currentHint(),
      note: (rehearsal + (isBusy ? BUSY : '')).trim(),
    };
  }

  tick();
  return {
    participant,
    view,
    results() {
      const live = refresh().filter(({ belief }) => belief === 'alive');
      return {
        polls: activity.polls,
        members: live.flatMap((dot) => {
          const name = dots.badgeOf(dot.id)?.name;
          return name === undefined ? [] : [{ ...dot, name }];
        }),
      };
    },
    openClass(id, polls) {
      if (id === classId) return;
      classId = id;
      ({ activity, controller } = prepareClass(polls));
    },
    showSlide(slide: SlideState) {
      // A tab that stayed open still holds the previous class's votes, until it has seen this room's view.
      if (slide.classId !== classId) return false;
      const isLeading = controller.showSlide(slide);
      publishChange();
      return isLeading;
    },
    act(name: ActName | undefined) {
      controller.act(name);
      publishChange();
    },
    press(by, name) {
      controller.press(by, name);
      publishChange();
    },
    setRumor(text) {
      words = sanitizeName(text.slice(0, MAX_RUMOR_LENGTH)) || DEFAULT_RUMOR;
    },
    select: (id) => dots.select(id),
    moveSelection: (by) => dots.moveSelection(by, refresh()),
    warnOverloaded: () => void (isBusy = true),
    toggleName() {
      if (!dots.toggleName()) noSelectionAt = clock.now();
      onHidden?.([...dots.hidden]);
      if (activity.demonstration?.outcome !== undefined) activity.demonstration.conclude();
    },
  };
}
