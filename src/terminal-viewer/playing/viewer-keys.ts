/** The keys of the full-screen viewer. */
import { isCutIn, isDownIn, roundAfterEnd, stepLoss, toggleCut, toggleNode, type Change } from '../../sim/changes.ts';
import type { Scenario } from '../../sim/scenario.ts';
import { bindingFor, DIGITS, type Binding } from '../../terminal/bindings.ts';
import type { Size } from '../../platform/text/line.ts';
import { currentEvent, goTo, openRun } from '../../playback/events/navigation.ts';
import { pressInEvents, type EventPage } from '../events/page.ts';
import { pressInWhy } from '../../view/explain-belief.ts';
import { pressInHelp } from '../panels/help.ts';
import { ORDERS } from '../../view/order.ts';
import { PAUSE, SPEED, STEP, type PlaybackKey } from './playback-keys.ts';
import { isAtEnd, seek } from '../../playback/player.ts';
import { scenarioOf, withFittingPace, type Viewer } from './viewer.ts';
import { SHARED_KEYS } from '../../terminal/shared-keys.ts';

type ViewerKey = Binding<Viewer, Viewer, Viewer>;

const canRerun = (viewer: Viewer): boolean => viewer.canRerun;

/** In menu order. */
export const VIEWER_KEYS: readonly ViewerKey[] = [
  onPlayer(PAUSE),
  { ...onPlayer(STEP), label: () => 'step' },
  {
    keys: ['tab'],
    aliases: ['shift-tab'],
    help: 'select the next node',
    label: () => 'node',
    run: (viewer, key) => moveSelection(viewer, key === 'tab' ? 1 : -1),
  },
  {
    keys: ['up', 'down'],
    help: 'skip ten nodes',
    run: (viewer, key) => moveSelection(viewer, key === 'down' ? 10 : -10),
  },
  { keys: DIGITS, help: 'select a node by ID', run: typeDigit },
  { keys: ['escape'], help: 'clear the selection', run: (viewer) => ({ ...viewer, mark: undefined }) },
  {
    ...SHARED_KEYS.events,
    isAvailable: ({ canInspect }) => canInspect === true,
    label: ({ mark }) => (mark === undefined ? undefined : 'events'),
    run: onSelected(openEvents),
  },
  {
    ...SHARED_KEYS.crash,
    isAvailable: canRerun,
    label: (viewer) => (isSelectedDown(viewer) ? undefined : 'kill'),
    run: onSelected((viewer) => setDown(viewer, true)),
  },
  {
    ...SHARED_KEYS.restart,
    isAvailable: canRerun,
    label: (viewer) => (isSelectedDown(viewer) ? 'restart' : undefined),
    run: onSelected((viewer) => setDown(viewer, false)),
  },
  {
    keys: ['y'],
    help: 'trace how it found out',
    label: ({ mark }) => (mark === undefined ? undefined : 'why'),
    run: onSelected((viewer) => ({ ...viewer, why: { about: viewer.about, scroll: 0 }, about: undefined })),
  },
  {
    ...SHARED_KEYS.layout,
    label: ({ timeline }) => (timeline ? 'network' : 'timeline'),
    run: (viewer) => ({ ...viewer, timeline: !viewer.timeline, messages: false }),
  },
  { keys: ['s'], help: 'rerun with the next seed', isAvailable: canRerun, label: () => 'next seed', run: nextSeed },
  {
    keys: ['m'],
    help: 'list the messages',
    label: ({ messages }) => (messages ? 'back' : 'messages'),
    run: (viewer) => ({ ...viewer, messages: !viewer.messages }),
  },
  {
    ...SHARED_KEYS.partition,
    isAvailable: canRerun,
    label: ({ player: { recording, round } }) => (isCutIn(recording.scenario, round + 1) ? 'heal' : 'partition'),
    run: (viewer) => change(viewer, toggleCut),
  },
  {
    ...SHARED_KEYS.loss,
    isAvailable: canRerun,
    label: () => 'loss up/down',
    run: (viewer, key) => change(viewer, (scenario, round) => stepLoss(scenario, key === 'd', round)),
  },
  { keys: ['o'], help: 'reorder the timeline', label: () => 'order', run: nextOrder },
  onPlayer({
    keys: ['home', 'end'],
    help: 'first or last round',
    run: (player, key) => seek(player, key === 'home' ? 0 : Infinity),
  }),
  { ...onPlayer(SPEED), label: () => 'speed' },
  {
    keys: ['?'],
    help: 'show the keys',
    label: () => 'help',
    run: (viewer) => ({ ...viewer, help: 0 }),
  },
  {
    keys: ['q'],
    help: 'quit or go back',
    label: ({ within }) => (within === true ? 'back' : 'quit'),
    run: (viewer) => ({ ...viewer, over: true }),
  },
];

export function press(before: Viewer, key: string, size?: Size): Viewer {
  const viewer = { ...before, notice: undefined, typed: DIGITS.includes(key) ? before.typed : '' };
  const { player, mark, help, events, why } = viewer;
  if (key === 'ctrl-c' || key === 'ctrl-d') return { ...viewer, over: true, interrupted: key === 'ctrl-c' };
  if (help !== undefined) return { ...viewer, help: pressInHelp(help, key) };
  if (events !== undefined) return pressInEventPage(viewer, events, key);
  if (why !== undefined) return { ...viewer, why: pressInWhy(player.recording, player.round, mark!, why, key, size) };
  return withFittingPace(bindingFor(VIEWER_KEYS, key, viewer)?.run(viewer, key) ?? viewer);
}

function onPlayer({ keys, aliases, help, label, run }: PlaybackKey): ViewerKey {
  return {
    keys,
    aliases,
    help,
    label: ({ player }) => label?.(player),
    run: (viewer, key) => ({ ...viewer, player: run(viewer.player, key) }),
  };
}

function onSelected(run: (viewer: Viewer) => Viewer): ViewerKey['run'] {
  return (viewer, key) =>
    viewer.mark === undefined
      ? { ...viewer, notice: `select a node with tab or type its ID, then press ${key}` }
      : run(viewer);
}

function isSelectedDown({ mark, player: { recording, round } }: Viewer): boolean {
  return mark !== undefined && isDownIn(recording.scenario, mark, round + 1);
}

function setDown(viewer: Viewer, isDown: boolean): Viewer {
  const node = viewer.mark!;
  if (isDownIn(scenarioOf(viewer), node, viewer.player.round + 1) !== isDown) {
    return change(viewer, (scenario, round) => toggleNode(scenario, node, round));
  }
  return { ...viewer, notice: isDown ? `node ${node} is down; r restarts it` : `node ${node} is up; k kills it` };
}

function moveSelection(viewer: Viewer, distance: number): Viewer {
  const { nodes } = viewer.player.recording.scenario;
  if (viewer.mark === undefined) return { ...viewer, mark: distance < 0 ? nodes - 1 : 0 };
  const mark = viewer.mark + distance;
  if (Math.abs(distance) === 1) return { ...viewer, mark: (mark + nodes) % nodes };
  return mark < 0 || mark >= nodes ? viewer : { ...viewer, mark };
}

/** After as many digits as the highest ID has, the next digit starts a new ID. */
function typeDigit(viewer: Viewer, digit: string): Viewer {
  const { nodes } = viewer.player.recording.scenario;
  const typed = viewer.typed.length < String(nodes - 1).length ? viewer.typed + digit : digit;
  if (Number(typed) < nodes) return { ...viewer, typed, mark: Number(typed) };
  return { ...viewer, typed: '', mark: undefined, notice: `there is no node ${typed}; IDs are 0 to ${nodes - 1}` };
}

function nextOrder(viewer: Viewer): Viewer {
  const order = ORDERS[(ORDERS.indexOf(viewer.order) + 1) % ORDERS.length]!;
  return { ...viewer, order, timeline: true, messages: false };
}

function nextSeed(viewer: Viewer): Viewer {
  const seed = scenarioOf(viewer).seed + 1;
  const said = viewer.player.isPlaying ? '' : `seed ${seed}`;
  return { ...viewer, wanted: { scenario: { ...scenarioOf(viewer), seed }, restart: true, said } };
}

/** A change takes effect in the next round, except that a new outage replays a run that has ended. */
function change(viewer: Viewer, apply: (scenario: Scenario, round: number) => Change): Viewer {
  const before = scenarioOf(viewer);
  const next = viewer.player.round + 1;
  const start = isAtEnd(viewer.player) ? roundAfterEnd(before, (round) => apply(before, round), next) : next;
  const { scenario, said } = apply(before, start);
  if (scenario === before) return { ...viewer, notice: said };
  return { ...viewer, wanted: { scenario, restart: start < next || viewer.wanted?.restart === true, said } };
}

function openEvents(viewer: Viewer): Viewer {
  const { mark, inspected, wanted } = viewer;
  if (wanted !== undefined) return viewer;
  const player = seek(viewer.player, viewer.player.round);
  const { fault, scenario } = player.recording;
  const destination = { node: mark!, round: player.round, isLast: fault?.node === mark && isAtEnd(player) };
  const navigation = inspected === undefined ? openRun(destination) : goTo({ ...inspected, trail: [] }, destination);
  return { ...viewer, player, events: { navigation, nodes: scenario.nodes } };
}

/** The picture returns at the node and round that the events had reached. */
function pressInEventPage(viewer: Viewer, page: EventPage, key: string): Viewer {
  const events = pressInEvents(page, key);
  if (events !== undefined) return { ...viewer, events };
  const { navigation } = page;
  const player = seek(viewer.player, currentEvent(navigation)?.round ?? viewer.player.round);
  return { ...viewer, events, inspected: navigation, player, mark: navigation.at?.history.node ?? viewer.mark };
}
