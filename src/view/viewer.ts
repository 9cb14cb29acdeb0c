import type { NodeId } from '../gossip/types.ts';
import type { Scenario } from '../sim/scenario.ts';
import type { Recording } from '../recording/recording.ts';
import { ORDERS, type Order } from './order.ts';
import { topicOf } from './topics/topics.ts';
import { isDownIn, isCutIn, stepLoss, toggleCut, toggleNode, type Change } from '../sim/changes.ts';
import type { NodeHistory } from '../recording/events/history.ts';
import { currentEvent, goTo as goToEvent, keepPlace, openRun, refuse, withHistory, type Navigation } from './events/navigation.ts';
import { pressInEvents, type EventPage } from './events/page.ts';
import { pressInWhy, type WhyPage } from './explain-belief.ts';
import { ENDINGS } from './words.ts';
import type { Size } from '../terminal/line.ts';

/** Rounds a second. */
const SPEEDS = [0.5, 1, 2, 4, 8, 16];

/** Everything the viewer shows depends on this. */
export interface Viewer {
  readonly film: Recording;
  /** An index in `film.frames`. */
  readonly position: number;
  /** While it plays, how far the next round has come, from 0 to 1. */
  readonly phase: number;
  readonly playing: boolean;
  /** Rounds a second. */
  readonly speed: number;
  /** The node that is pointed out. */
  readonly mark: NodeId | undefined;
  /** The digits typed so far of the number of a node. */
  readonly typed: string;
  /** How the columns of the raster are put in order. */
  readonly order: Order;
  /** The timeline and the chart are shown in place of the network. */
  readonly timeline: boolean;
  /** Every message is listed, in place of the raster. */
  readonly messages: boolean;
  /** A sentence about what happened last. */
  readonly notice: string | undefined;
  /** Another run of the same code that is being recorded. */
  readonly wanted: Wanted | undefined;
  readonly canRerun: boolean;
  /** The page of help that is shown in place of the picture. */
  readonly help: number | undefined;
  /** What has led the node that is pointed out to its belief is shown in place of the picture. */
  readonly why: WhyPage | undefined;
  /** The peer whose belief "why" starts with. */
  readonly about: NodeId | undefined;
  readonly canInspect: boolean;
  /** The selected node's events are shown in place of the picture. */
  readonly events: EventPage | undefined;
  /** The histories recorded so far, kept while the picture is shown. */
  readonly inspected: Navigation | undefined;
  /** The code has changed since this run was recorded. The text says why there is no new run yet. */
  readonly outdated?: string | undefined;
  readonly over: boolean;
  /** It is over because of Ctrl-C. */
  readonly interrupted: boolean;
  /** There is something to go back to. */
  readonly within: boolean;
}

export interface Wanted {
  readonly scenario: Scenario;
  /** Is it another run from its first round on? Otherwise the past is the same. */
  readonly restart: boolean;
  readonly said: string;
}

/** What can happen to a viewer. A key is its name (`left`) or, for one that has no name, its character. */
export type Action =
  | { readonly type: 'key'; readonly key: string; readonly size?: Size }
  | { readonly type: 'tick' }
  | { readonly type: 'moved'; readonly phase: number }
  | { readonly type: 'outdated'; readonly reason: string }
  /** New code is ready to run. */
  | { readonly type: 'saved'; readonly notice: string }
  | { readonly type: 'closed' }
  /** What was wanted has been recorded, or could not be. Something else may be wanted by now. */
  | { readonly type: 'film'; readonly of: Wanted; readonly film: Recording }
  | { readonly type: 'refused'; readonly of: Wanted; readonly sentence: string }
  /** A node's events have been recorded in a repeat of `of`, or could not be. */
  | { readonly type: 'inspected'; readonly of: Recording; readonly result: Inspected | string };

export interface Inspected {
  readonly film: Recording;
  readonly history: NodeHistory;
}

export interface Opening {
  /** Open paused at this round. */
  readonly round?: number | undefined;
  readonly mark?: NodeId | undefined;
  /** Can the run be played again in another world? */
  readonly canRerun: boolean;
  readonly canInspect?: boolean;
  readonly about?: NodeId | undefined;
  /** Is there something to which the reader goes back? */
  readonly within?: boolean;
}

export function openViewer(film: Recording, { round, mark, about, canRerun, canInspect = false, within: opened = false }: Opening): Viewer {
  const position = within(film, round ?? 0);
  return {
    film,
    position,
    phase: 0,
    playing: round === undefined,
    speed: 1,
    mark,
    typed: '',
    order: topicOf(film).order,
    timeline: false,
    messages: false,
    notice: undefined,
    wanted: undefined,
    canRerun,
    help: undefined,
    why: undefined,
    about,
    canInspect,
    events: undefined,
    inspected: undefined,
    over: false,
    interrupted: false,
    within: opened,
  };
}

/** The state after an action. */
export function advance(viewer: Viewer, action: Action): Viewer {
  switch (action.type) {
    case 'key':
      return press({ ...(keepsMoving(action.key) ? viewer : settle(viewer)), notice: undefined, typed: isDigit(action.key) ? viewer.typed : '' }, action.key, action.size);
    case 'tick':
      return tick(viewer);
    case 'moved':
      return isMoving(viewer) ? { ...viewer, phase: action.phase } : viewer;
    case 'outdated':
      return { ...settle(viewer), outdated: action.reason, wanted: undefined };
    case 'saved':
      return { ...viewer, wanted: { scenario: (viewer.wanted ?? viewer.film).scenario, restart: false, said: action.notice } };
    case 'closed':
      return { ...viewer, over: true };
    case 'film':
      if (action.of !== viewer.wanted) return viewer;
      return (viewer.outdated === undefined ? show : showNewCode)(viewer, action.of, action.film);
    case 'refused':
      if (action.of !== viewer.wanted) return viewer;
      return { ...viewer, wanted: undefined, notice: action.sentence, outdated: viewer.outdated && action.sentence };
    case 'inspected':
      return action.of === viewer.film && viewer.outdated === undefined ? receiveHistory(viewer, action.result) : viewer;
  }
}

/** Keeps the round, the node and the open page. A run that was watched to its end shows its new end. */
function showNewCode(viewer: Viewer, { said }: Wanted, film: Recording): Viewer {
  // Auto-save writes half-typed code, which must not cost the learner their place.
  if (film.fault !== undefined && film.fault.round <= 1) return { ...viewer, wanted: undefined, outdated: film.fault.sentence };
  const position = within(film, viewer.position === lastOf(viewer) ? Infinity : viewer.position);
  const notice = said === '' ? undefined : said;
  const next = { ...viewer, film, position, notice, wanted: undefined, outdated: undefined, inspected: undefined };
  if (viewer.events === undefined) return next;
  const navigation = keepPlace(viewer.events.navigation, openRun({ node: viewer.mark!, round: position }));
  return { ...next, events: { ...viewer.events, cursor: undefined, navigation: { ...navigation, notice } } };
}

function receiveHistory(viewer: Viewer, result: Inspected | string): Viewer {
  const { events, film } = viewer;
  if (events === undefined) return viewer;
  const { navigation } = events;
  if (typeof result === 'string') {
    if (navigation.at === undefined) return { ...viewer, events: undefined, notice: result };
    return { ...viewer, events: { ...events, navigation: refuse(navigation, result) } };
  }
  if (isSameRun(film, result.film)) return { ...viewer, events: { ...events, navigation: withHistory(navigation, result.history) } };
  // The code was saved meanwhile. The picture and the events must show the same run.
  const round = currentEvent(navigation)?.round ?? viewer.position;
  const fresh = withHistory(openRun({ node: result.history.node, round }), result.history);
  const notice = 'the code has changed, so this is a new run';
  const position = within(result.film, viewer.position);
  return { ...viewer, film: { ...result.film, title: film.title }, position, events: { ...events, navigation: { ...fresh, notice } } };
}

function isSameRun(a: Recording, b: Recording): boolean {
  const traffic = ({ frames }: Recording): string => frames.map(({ now, knowing }) => `${now.sent} ${now.others} ${knowing}`).join();
  return traffic(a) === traffic(b);
}

function openEvents(viewer: Viewer): Viewer {
  const { film, mark: node, position, inspected } = viewer;
  if (!viewer.canInspect) return { ...viewer, notice: 'this run has no events to show' };
  if (node === undefined) return { ...viewer, notice: askForNode('e') };
  if (viewer.wanted !== undefined) return viewer;
  const destination = { node, round: position, isLast: film.fault?.node === node && position === lastOf(viewer) };
  const navigation = inspected === undefined ? openRun(destination) : goToEvent({ ...inspected, trail: [] }, destination);
  return { ...viewer, playing: false, events: { navigation, nodes: film.scenario.nodes } };
}

/** The picture returns at the node and round that the events had reached. */
function pressInEventPage(viewer: Viewer, page: EventPage, key: string): Viewer {
  const events = pressInEvents(page, key);
  if (events !== undefined) return { ...viewer, events };
  const { navigation } = page;
  const position = within(viewer.film, currentEvent(navigation)?.round ?? viewer.position);
  return { ...viewer, events, inspected: navigation, position, mark: navigation.at?.history.node ?? viewer.mark };
}

/** While another run is recorded, this one's future is not worth showing; under the help, nobody would see it. */
export function isMoving({ playing, outdated, wanted, help, why }: Viewer): boolean {
  return playing && outdated === undefined && wanted === undefined && help === undefined && why === undefined;
}

/** The keys that change how a round is shown. Every other key acts on the round that is in flight, once it has ended. */
function keepsMoving(key: string): boolean {
  return isDigit(key) || ['+', '=', '-', '_', 'tab', 'shift-tab', 'down', 'up', 'escape', 't', 'm', 'o'].includes(key);
}

function settle(viewer: Viewer): Viewer {
  return viewer.phase === 0 ? viewer : { ...viewer, position: within(viewer.film, viewer.position + 1), phase: 0 };
}

function tick(viewer: Viewer): Viewer {
  if (!isMoving(viewer)) return viewer;
  const position = viewer.position + 1;
  if (position > lastOf(viewer)) return { ...viewer, phase: 0, playing: false };
  return { ...viewer, position, phase: 0, playing: position < lastOf(viewer) };
}

function show(viewer: Viewer, wanted: Wanted, film: Recording): Viewer {
  // Who has paused wants to compare this round; who has seen the run to its end, to see another.
  const anew = wanted.restart && (viewer.playing || viewer.position === lastOf(viewer));
  const position = anew ? 0 : within(film, viewer.position);
  const playing = (anew || viewer.playing) && position < film.frames.length - 1;
  const notice = playing ? wanted.said : `${wanted.said} (space to resume)`;
  return { ...viewer, film, position, playing, wanted: undefined, inspected: undefined, why: undefined, notice: wanted.said === '' ? undefined : notice };
}

function press(viewer: Viewer, key: string, size?: Size): Viewer {
  if (viewer.help !== undefined) return leaf(viewer, viewer.help, key);
  const isLeaving = key === 'ctrl-c' || key === 'ctrl-d';
  if (viewer.events !== undefined && !isLeaving) return pressInEventPage(viewer, viewer.events, key);
  if (viewer.why !== undefined && !isLeaving) return { ...viewer, why: pressInWhy(viewer.film, viewer.position, viewer.mark!, viewer.why, key, size) };
  if (isDigit(key)) return type(viewer, key);
  switch (key) {
    case 'space':
      return viewer.playing ? { ...viewer, playing: false } : { ...viewer, playing: true, position: viewer.position === lastOf(viewer) ? 0 : viewer.position };
    case 'left':
      return goTo(viewer, viewer.position - 1);
    case 'right':
      return goTo(viewer, viewer.position + 1);
    case 'home':
      return goTo(viewer, 0);
    case 'end':
      return goTo(viewer, lastOf(viewer));
    case '+':
    case '=':
      return { ...viewer, speed: SPEEDS.find((speed) => speed > viewer.speed) ?? viewer.speed };
    case '-':
    case '_':
      return { ...viewer, speed: SPEEDS.findLast((speed) => speed < viewer.speed) ?? viewer.speed };
    case 'tab':
    case 'shift-tab':
    case 'down':
    case 'up':
      return { ...viewer, mark: nextMark(viewer, key) };
    case 'escape':
      return { ...viewer, mark: undefined };
    case 'w':
      return viewer.mark === undefined ? { ...viewer, notice: askForNode('w') } : { ...viewer, why: { about: viewer.about, scroll: 0 }, about: undefined };
    case 'e':
      return openEvents(viewer);
    case 't':
      return { ...viewer, timeline: !viewer.timeline, messages: false };
    case 'm':
      return { ...viewer, messages: !viewer.messages };
    case 'o':
      return { ...viewer, order: ORDERS[(ORDERS.indexOf(viewer.order) + 1) % ORDERS.length]!, timeline: true, messages: false };
    case '?':
    case 'h':
      return { ...viewer, help: 0 };
    case 'q':
    case 'ctrl-d':
      return { ...viewer, over: true };
    case 'ctrl-c':
      return { ...viewer, over: true, interrupted: true };
    default:
      return changeWorld(viewer, key);
  }
}

/** In the help, some keys turn the page, and all others go back to the picture. */
function leaf(viewer: Viewer, page: number, key: string): Viewer {
  switch (key) {
    case 'right':
    case 'down':
    case 'space':
    case 'tab':
      return { ...viewer, help: page + 1 };
    case 'left':
    case 'up':
    case 'shift-tab':
      return { ...viewer, help: page - 1 };
    case 'ctrl-c':
      return { ...viewer, over: true, interrupted: true };
    case 'ctrl-d':
      return { ...viewer, over: true };
    default:
      return { ...viewer, help: undefined };
  }
}

const STEPS = { tab: 1, 'shift-tab': -1, down: 10, up: -10 } as const;

/** The next node in the order of their numbers, or the one ten further on, which is often a row. */
function nextMark({ film, mark }: Viewer, key: keyof typeof STEPS): NodeId {
  const { nodes } = film.scenario;
  if (mark === undefined) return key === 'shift-tab' || key === 'up' ? nodes - 1 : 0;
  const step = STEPS[key];
  const next = mark + step;
  if (Math.abs(step) === 1) return (next + nodes) % nodes;
  return next < 0 || next >= nodes ? mark : next;
}

/** Digits make a number. After as many as the greatest number has, the next one begins another. */
function type(viewer: Viewer, digit: string): Viewer {
  const { nodes } = viewer.film.scenario;
  const typed = viewer.typed.length < String(nodes - 1).length ? viewer.typed + digit : digit;
  if (Number(typed) < nodes) return { ...viewer, typed, mark: Number(typed) };
  return { ...viewer, typed: '', mark: undefined, notice: `there is no node ${typed}; IDs are 0 to ${nodes - 1}` };
}

const WORLD_KEYS = new Set(['n', 'k', 'c', 'l', 'L']);

/** While one change is being recorded, the next one is made on top of it. */
function changeWorld(viewer: Viewer, key: string): Viewer {
  if (!WORLD_KEYS.has(key)) return viewer;
  if (!viewer.canRerun) return { ...viewer, notice: 'this run cannot be changed here' };
  const { film, mark, wanted } = viewer;
  const scenario = wanted?.scenario ?? film.scenario;
  const round = film.frames[viewer.position]!.round + 1;
  switch (key) {
    case 'n':
      return { ...viewer, wanted: { scenario: { ...scenario, seed: scenario.seed + 1 }, restart: true, said: viewer.playing ? '' : `seed ${scenario.seed + 1}` } };
    case 'k':
      if (mark === undefined) return { ...viewer, notice: askForNode('k') };
      return want(viewer, toggleNode(scenario, mark, round));
    case 'c':
      return want(viewer, toggleCut(scenario, round));
    default:
      return want(viewer, stepLoss(scenario, key === 'L', round));
  }
}

function askForNode(key: string): string {
  return `select a node with tab or type its ID, then press ${key}`;
}

function want(viewer: Viewer, { scenario, said }: Change): Viewer {
  if (scenario === (viewer.wanted ?? viewer.film).scenario) return { ...viewer, notice: said };
  return { ...viewer, wanted: { scenario, restart: viewer.wanted?.restart ?? false, said } };
}

function goTo(viewer: Viewer, position: number): Viewer {
  return { ...viewer, playing: false, position: within(viewer.film, position) };
}

function lastOf({ film }: Viewer): number {
  return film.frames.length - 1;
}

function within(film: Recording, position: number): number {
  return Math.min(film.frames.length - 1, Math.max(0, position));
}

function isDigit(key: string): boolean {
  return /^[0-9]$/.test(key);
}

/** One word for what the viewer is doing. */
export function statusOf(viewer: Viewer): string {
  if (viewer.wanted !== undefined) return 'RECORDING';
  if (viewer.playing) return 'PLAYING';
  if (viewer.position !== lastOf(viewer)) return 'PAUSED';
  const { fault, ending } = viewer.film;
  if (fault !== undefined) return 'STOPPED';
  return ending === undefined ? 'END' : `END: ${ENDINGS[ending].short}`;
}

export function speedOf({ speed }: Viewer): string {
  return `${speed} round${speed === 1 ? '' : 's'}/s`;
}

/** What the keys do now, for the last rows of the screen. */
export function keysOf(viewer: Viewer): string[] {
  const { film, mark, timeline, messages, playing, position, canRerun, within: opened } = viewer;
  const round = film.frames[position]!.round + 1;
  const world = [
    'n next seed',
    mark !== undefined && isDownIn(film.scenario, mark, round) ? 'k revive' : 'k kill',
    isCutIn(film.scenario, round) ? 'c heal' : 'c partition',
    'l/L loss down/up',
  ];
  return [
    `space ${playing ? 'pause' : 'play'}`,
    'left/right step',
    'tab node',
    // Who has pointed out a node has something in mind for it.
    ...(mark === undefined ? [] : [...(viewer.canInspect ? ['e events'] : []), ...(canRerun ? [world[1]!] : []), 'w why']),
    timeline ? 't network' : 't timeline',
    ...(canRerun ? world.slice(0, mark === undefined ? 2 : 1) : []),
    messages ? 'm back' : 'm messages',
    ...(canRerun ? world.slice(2) : []),
    'o order',
    'home/end',
    '+/- speed',
    `? help  ${opened ? 'q back' : 'q quit'}`,
  ];
}
