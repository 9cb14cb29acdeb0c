import type { NodeId } from '../../gossip/types.ts';
import type { Recording } from '../../recording/recording.ts';
import { processIo } from '../../terminal/io.ts';
import { line, textOf, type Line } from '../../platform/text/line.ts';
import { opensViewer, playFilm, type PlayOptions, type Inspect, type Played, type Rerun } from '../../terminal-viewer/playing/show.ts';
import { openRun, type Destination } from '../../playback/events/navigation.ts';
import { showEvents, type RecordedEvents } from '../../terminal-viewer/events/show.ts';
import type { Inspected } from '../../terminal-viewer/playing/viewer.ts';
import type { Spot } from '../../course/scenario/replay.ts';
import { neverTellBusy, tellBusy } from '../../terminal/progress.ts';
import { hangUpWithParents } from '../../terminal/signals.ts';
import type { RunRequest } from '../../course/scenario/wanted-run.ts';
import { checkSize } from '../../course/scenario/size-limits.ts';
import { stepAt } from '../../course/content/course-steps.ts';
import { record, type RecordedRun } from './record.ts';
import { keepRecorderWarm } from './recorder-process.ts';
import { classifyMissingName } from '../../host/failure/failure.ts';
import { adviceOnMissing } from '../../course/source/lost-import.ts';
import { tellPrinted } from '../../platform/text/printable.ts';
import type { FollowSaves } from '../../terminal-viewer/playing/follow-saves.ts';
import { firstFailure, type StepOutcome } from '../tests/outcome.ts';
import { WORKSHOP } from '../../course/source/files-on-disk.ts';

/** How to show a run. */
export interface ShowOptions extends Pick<PlayOptions, 'followGrowth'> {
  readonly plain: boolean;
  /** On a terminal, stay until the reader quits, and take keys. */
  readonly keys?: boolean;
  /** The viewer was opened from something to which it goes back. */
  readonly within?: boolean;
  /** Open paused at this round. */
  readonly round?: number | undefined;
  /** A node to mark. */
  readonly node?: NodeId | undefined;
  /** The peer whose belief is traced. */
  readonly about?: NodeId | undefined;
  readonly follow?: FollowSaves<string> | undefined;
  /** Gets the run that was last on screen, which the viewer's keys may have changed. */
  readonly onClose?: (shown: Recording) => void;
}

export interface RecordAndShowOptions extends ShowOptions {
  readonly title?: string;
  /** The caller needs the whole run, even if the learner leaves the viewer before it has been recorded. */
  readonly needsResult?: boolean;
  /** May throw, to refuse the finished recording. */
  readonly check?: (run: RecordedRun) => void;
}

/** Records a run and shows it. The viewer opens as soon as the first rounds are there. */
export async function recordAndShow(request: RunRequest, options: RecordAndShowOptions): Promise<RecordedRun> {
  const titled = (recording: Recording): Recording => ({ ...recording, title: options.title ?? recording.title });
  const left = new AbortController();
  let latest: Recording | undefined;
  let viewing: Promise<void> | undefined;
  let grow: ((recording: Recording | undefined) => void) | undefined;
  const open = async (film: Recording): Promise<void> => {
    const played = await showRun({ film, printed: '' }, request, { ...options, followGrowth: (listener) => (grow = listener) });
    if (options.needsResult !== true || played?.interrupted === true) left.abort();
  };
  const onGrowth = (soFar: Recording): void => {
    latest = soFar;
    if (viewing === undefined) viewing = open(titled(soFar));
    else grow?.(titled(soFar));
  };
  const streams = options.round === undefined && opensViewer(processIo(), options);
  let run: RecordedRun;
  try {
    run = await record(request, tellBusy, left.signal, streams ? onGrowth : undefined);
    options.check?.(run);
  } catch (error) {
    if (left.signal.aborted) return { printed: '', film: options.needsResult === true ? undefined : latest };
    grow?.(undefined);
    throw error;
  }
  const film = run.film && titled(run.film);
  if (viewing === undefined) {
    await showRun({ ...run, film }, request, options);
  } else {
    grow?.(film);
    await viewing;
    tellAbout(run, film !== undefined);
  }
  return run;
}

/** Shows what `request` recorded, as the terminal allows, and says why it ended early if it did. */
export async function showRun(recording: RecordedRun, request: RunRequest, options: ShowOptions): Promise<Played | undefined> {
  const film = filmWorthShowing(recording);
  const { plain, keys = false, within = false, round, node, about, follow, followGrowth } = options;
  const viewing = new AbortController();
  const rerunIn: Rerun = (scenario) => rerun({ ...request, scenario }, viewing.signal);
  const inspect: Inspect = (scenario, inspection) => inspectRun({ ...request, scenario, inspect: inspection }, viewing.signal);
  // A late notice from the finished recording would land in the picture.
  if (keys) neverTellBusy();
  if (keys && !within) void hangUpWithParents();
  if (keys && process.stdout.isTTY && process.stdin.isTTY) keepRecorderWarm(viewing.signal);
  const played = film && (await playFilm(film, processIo(), { plain, keys, within, round, mark: node, about, rerun: rerunIn, inspect, follow, followGrowth }));
  // A run that fails in its first round has no picture, but it has events.
  if (film === undefined && recording.fault?.node !== undefined && node !== undefined && round !== undefined) {
    const { navigation, run } = await eventsOfRun(request, { node, round }, viewing.signal);
    await showEvents(navigation, processIo(), { plain, run });
  }
  viewing.abort();
  if (played !== undefined) options.onClose?.(played.film);
  tellAbout(recording, film !== undefined);
  return played;
}

/** A run that fails in its first round has nothing in it but the failure. */
export function filmWorthShowing({ film, fault }: RecordedRun): Recording | undefined {
  const worthIt = film !== undefined && film.frames.length > 1 && (fault === undefined || fault.round > 1);
  return worthIt ? film : undefined;
}

/** Whether a run has nothing but an error to show, after a test result that has already named a cause. */
export function repeatsFailure(run: RecordedRun, outcome: StepOutcome): boolean {
  if (outcome.trouble !== undefined) return run.fault?.round === 0;
  return run.fault !== undefined && filmWorthShowing(run) === undefined && firstFailure(outcome) !== undefined;
}

/** What a picture does not say. On standard error: standard output may hold a trace. */
export function tellAbout({ film, fault, note, printed }: RecordedRun, shown: boolean): void {
  const lines: Line[] = tellPrinted(printed);
  if (note !== undefined) lines.push(line(note));
  if (fault !== undefined && !shown) lines.push(line(`Nothing to show: ${fault.sentence}`));
  if (fault === undefined && film?.frames.length === 1) lines.push(line('Nothing to show: nothing happens in this run. Does the scenario include a write?'));
  if (fault?.place !== undefined) lines.push(line(`  at ${fault.place}`));
  const advice = adviceOnMissing(WORKSHOP, fault && classifyMissingName(fault.sentence), fault?.place?.replace(/:\d+$/, ''));
  lines.push(...advice.map((each) => line(`  ${each}`)));
  if (lines.length > 0) process.stderr.write(`${lines.map(textOf).join('\n')}\n`);
}

/** The events of a failing run at `spot`. By default, that is where the code failed or the run ended. */
export async function eventsOfRun(request: RunRequest, spot: Spot, signal: AbortSignal): Promise<RecordedEvents> {
  const round = spot.round ?? Infinity;
  const node = spot.node ?? (await record(request, undefined, signal)).fault?.node ?? 0;
  const recordNode = async (destination: Destination) =>
    (await inspectRun({ ...request, inspect: { node: destination.node, round: spot.round } }, signal)).history;
  return { navigation: openRun({ node, round, isLast: true }), run: { nodes: request.scenario.nodes, record: recordNode } };
}

async function inspectRun(request: RunRequest, signal: AbortSignal): Promise<Inspected> {
  const { film, fault } = await record(request, undefined, signal);
  if (film?.history === undefined) throw new Error(fault?.sentence ?? 'the run produced no output');
  return { film, history: film.history };
}

/** The run that a key of the viewer asks for. It has the same limits as one from the command line. */
export async function rerun(request: RunRequest, signal: AbortSignal): Promise<Recording> {
  checkSize(stepAt(request.step), request.scenario);
  const { film, fault } = await record(request, undefined, signal);
  if (film === undefined) throw new Error(fault?.sentence ?? 'the run produced no output');
  return film;
}
