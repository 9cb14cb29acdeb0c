/** The state of the full-screen viewer, and what new recordings do to it. Its keys are in viewer-keys.ts. */
import type { NodeId } from '../../gossip/types.ts';
import type { NodeHistory } from '../../recording/events/history.ts';
import type { Recording } from '../../recording/recording.ts';
import type { Scenario } from '../../sim/scenario.ts';
import {
  currentEvent,
  keepPlace,
  openRun,
  refuse,
  withHistory,
  type Navigation,
} from '../../playback/events/navigation.ts';
import type { EventPage } from '../events/page.ts';
import type { WhyPage } from '../../view/explain-belief.ts';
import type { Order } from '../../view/order.ts';
import { topicOf } from '../../view/topics/topics.ts';
import { ENDINGS } from '../../view/topics/words.ts';
import { advance, isAtEnd, openPlayer, seek, withPace, withRecording, type Player } from '../../playback/player.ts';

export interface Viewer extends Omit<Opening, 'round' | 'hasMotion'> {
  readonly player: Player;
  /** The digits of a node's ID that have been typed so far. */
  readonly typed: string;
  /** The order of the timeline's columns. */
  readonly order: Order;
  /** The timeline and the chart, or the list of messages, replace the network. */
  readonly timeline: boolean;
  readonly messages: boolean;
  readonly notice?: string | undefined;
  /** Another run of the same code that is being recorded. */
  readonly wanted?: Wanted | undefined;
  /** The pages that replace the picture. */
  readonly help?: number | undefined;
  readonly why?: WhyPage | undefined;
  readonly events?: EventPage | undefined;
  /** The histories recorded so far, kept while the picture is shown. */
  readonly inspected?: Navigation | undefined;
  /** The code has changed since this run was recorded. The text says why there is no new run yet. */
  readonly outdated?: string | undefined;
  readonly over: boolean;
  /** It is over because of Ctrl-C. */
  readonly interrupted: boolean;
}

export interface Opening {
  /** Open paused at this round. */
  readonly round?: number | undefined;
  /** The selected node. */
  readonly mark?: NodeId | undefined;
  /** The peer whose belief "why" starts with. */
  readonly about?: NodeId | undefined;
  readonly canRerun: boolean;
  readonly canInspect?: boolean;
  /** The viewer was opened from a screen that it returns to. */
  readonly within?: boolean;
  readonly hasMotion?: boolean;
}

export interface Wanted {
  readonly scenario: Scenario;
  /** It differs from its first round on. Otherwise, the rounds so far stay the same. */
  readonly restart: boolean;
  readonly said: string;
}

export interface Inspected {
  readonly film: Recording;
  readonly history: NodeHistory;
}

export type Action =
  | { readonly type: 'tick'; readonly milliseconds: number }
  /** More of the run that the viewer opened with has been recorded. */
  | { readonly type: 'grown'; readonly recording: Recording }
  | { readonly type: 'outdated'; readonly reason: string }
  /** New code is ready to run. */
  | { readonly type: 'saved'; readonly notice: string }
  | { readonly type: 'closed' }
  /** A wanted run has been recorded, or could not be. Another one may be wanted by now. */
  | { readonly type: 'film'; readonly of: Wanted; readonly film: Recording }
  | { readonly type: 'refused'; readonly of: Wanted; readonly sentence: string }
  /** A node's events have been recorded in a repeat of `of`, or could not be. */
  | { readonly type: 'inspected'; readonly of: Recording; readonly result: Inspected | string };

export function openViewer(recording: Recording, { round, hasMotion, ...opening }: Opening): Viewer {
  const player = openPlayer(recording, { hasMotion });
  return withFittingPace({
    ...opening,
    player: round === undefined ? player : seek(player, round),
    typed: '',
    wanted: undefined,
    order: topicOf(recording).order,
    timeline: false,
    messages: false,
    over: false,
    interrupted: false,
  });
}

/** A learner who selects a node or lists the messages is studying every round, not following the story. */
export function withFittingPace(viewer: Viewer): Viewer {
  const pace = viewer.mark === undefined && !viewer.messages ? 'story' : 'steady';
  return { ...viewer, player: withPace(viewer.player, pace) };
}

export function update(viewer: Viewer, action: Action): Viewer {
  const { player, wanted, outdated } = viewer;
  switch (action.type) {
    case 'tick':
      return isMoving(viewer) ? { ...viewer, player: advance(player, action.milliseconds) } : viewer;
    case 'grown':
      if (player.recording.isGrowing !== true) return viewer;
      return { ...viewer, player: withRecording(player, action.recording) };
    case 'outdated':
      return { ...viewer, outdated: action.reason, wanted: undefined };
    case 'saved':
      return { ...viewer, wanted: { scenario: scenarioOf(viewer), restart: false, said: action.notice } };
    case 'closed':
      return { ...viewer, over: true };
    case 'film':
      if (action.of !== wanted) return viewer;
      return (outdated === undefined ? showRerun : showNewCode)(viewer, action.of, action.film);
    case 'refused':
      if (action.of !== wanted) return viewer;
      return { ...viewer, wanted: undefined, notice: action.sentence, outdated: outdated && action.sentence };
    case 'inspected':
      return action.of === player.recording && outdated === undefined ? receiveHistory(viewer, action.result) : viewer;
  }
}

/** While one change is being recorded, the next one builds on it. */
export function scenarioOf({ wanted, player }: Viewer): Scenario {
  return (wanted ?? player.recording).scenario;
}

/** The run waits while it is hidden or about to be replaced. */
export function isMoving({ player, outdated, wanted, help, why }: Viewer): boolean {
  return player.isPlaying && [outdated, wanted, help, why].every((each) => each === undefined);
}

export function statusOf({ player, wanted }: Viewer): string {
  if (wanted !== undefined) return 'RECORDING';
  if (player.isPlaying) return 'PLAYING';
  if (!isAtEnd(player)) return 'PAUSED';
  const { fault, ending } = player.recording;
  if (fault !== undefined) return 'STOPPED';
  return ending === undefined ? 'END' : `END: ${ENDINGS[ending].short}`;
}

function showRerun(viewer: Viewer, { restart, said }: Wanted, recording: Recording): Viewer {
  // A learner who has paused wants to compare this round. One who has seen the end wants to watch another run.
  const startsOver = restart && (viewer.player.isPlaying || isAtEnd(viewer.player));
  const player = startsOver ? openPlayer(recording, viewer.player) : continuedIn(recording, viewer.player);
  const notice = player.isPlaying ? said : `${said} (space to resume)`;
  return {
    ...viewer,
    player,
    wanted: undefined,
    inspected: undefined,
    why: undefined,
    notice: said === '' ? undefined : notice,
  };
}

/** Keeps the round, the node and the open page. A run that was watched to its end shows its new end. */
function showNewCode(viewer: Viewer, { said }: Wanted, recording: Recording): Viewer {
  const { fault } = recording;
  // Auto-save writes half-typed code, which must not cost the learner their place.
  if (fault !== undefined && fault.round <= 1) return { ...viewer, wanted: undefined, outdated: fault.sentence };
  const player = continuedIn(recording, viewer.player, isAtEnd(viewer.player) ? Infinity : viewer.player.round);
  const notice = said === '' ? undefined : said;
  const next = { ...viewer, player, notice, wanted: undefined, outdated: undefined, inspected: undefined };
  if (viewer.events === undefined) return next;
  const navigation = keepPlace(viewer.events.navigation, openRun({ node: viewer.mark!, round: player.round }));
  return { ...next, events: { ...viewer.events, cursor: undefined, navigation: { ...navigation, notice } } };
}

function continuedIn(recording: Recording, player: Player, round = player.round): Player {
  const next = seek(withRecording(player, recording), round);
  return { ...next, isPlaying: player.isPlaying && !isAtEnd(next) };
}

function receiveHistory(viewer: Viewer, result: Inspected | string): Viewer {
  const { events, player } = viewer;
  if (events === undefined) return viewer;
  const { navigation } = events;
  if (typeof result === 'string') {
    if (navigation.at === undefined) return { ...viewer, events: undefined, notice: result };
    return { ...viewer, events: { ...events, navigation: refuse(navigation, result) } };
  }
  if (isSameRun(player.recording, result.film)) {
    return { ...viewer, events: { ...events, navigation: withHistory(navigation, result.history) } };
  }
  // The code was saved meanwhile. The picture and the events must show the same run.
  const round = currentEvent(navigation)?.round ?? player.round;
  const fresh = withHistory(openRun({ node: result.history.node, round }), result.history);
  return {
    ...viewer,
    player: continuedIn({ ...result.film, title: player.recording.title }, player),
    events: { ...events, navigation: { ...fresh, notice: 'the code has changed, so this is a new run' } },
  };
}

function isSameRun(a: Recording, b: Recording): boolean {
  const traffic = ({ frames }: Recording): string =>
    frames.map(({ now, knowing }) => `${now.sent} ${now.others} ${knowing}`).join();
  return traffic(a) === traffic(b);
}
