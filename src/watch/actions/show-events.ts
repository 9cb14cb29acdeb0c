/** Opens the events that led to a failure. They are recorded only when the learner asks for them. */
import { hasFailureCard } from '../../course/content/step.ts';
import { argumentsOf } from '../../course/scenario/replay.ts';
import { runForArguments } from '../../course/scenario/command-line.ts';
import { eventsOfRun } from '../../runner/recording/show-run.ts';
import { hasEvents, historiesIn, replayOfFailure } from '../../runner/tests/failed-input.ts';
import { ownFailures, type OwnTest } from '../../runner/tests/own-tests.ts';
import { openFailure, withHistory } from '../../playback/events/navigation.ts';
import { showEvents, type EventUpdate, type RecordedEvents } from '../../terminal-viewer/events/show.ts';
import type { FollowSaves } from '../../terminal-viewer/playing/follow-saves.ts';
import { followResults } from './live-views.ts';
import type { Session, Shortcut } from '../session/page.ts';
import { showFailingHistory } from '../pages/replicas.ts';
import {
  isPassing,
  phaseIn,
  shownFailure,
  shownOwnFailure,
  stepOf,
  type WatchState,
  type Counterexample,
} from '../session/state.ts';
import { failingEventIn, type FailingEvent } from '../../recording/events/failing-event.ts';
import { SHARED_KEYS } from '../../terminal/shared-keys.ts';

interface FailureEvents extends RecordedEvents {
  readonly title: string;
}

/** Where the events come from, at first and after each save. */
interface FailureSource {
  /** Resolves with nothing if the current code has no such failure. */
  readonly record: (signal: AbortSignal) => Promise<FailureEvents | undefined>;
  /** For a source that needs more than the step's test result. */
  readonly isReady?: (state: WatchState) => boolean;
}

const NO_EVENTS = 'There are no events to show here. To see those of a run, press v, select a node, and press e.';
const NOT_FROM_THE_TEST = 'This test has no nodes, so these events are from a counterexample.';

export const eventsShortcut: Shortcut = {
  ...SHARED_KEYS.events,
  label: (state) => (canShowEvents(state) ? 'events' : undefined),
  run(session) {
    const { state } = session;
    if (!canShowEvents(state)) return session.notify(NO_EVENTS);
    const own = shownOwnFailure(state);
    if (hasOwnEvents(own)) return showOwnEvents(session, own!);
    const failure = shownFailure(state);
    const picture = failure?.input?.picture;
    if (picture !== undefined && 'frames' in picture) return showFailingHistory(session, picture.frames);
    if (failure !== undefined && hasEvents(failure)) open(session, { record: (signal) => recordTest(session, signal) });
    else showCounterexampleEvents(session, state.findings.counterexample!, failure && NOT_FROM_THE_TEST);
  },
};

export function showOwnEvents(session: Session, test: OwnTest): void {
  if (!hasOwnEvents(test)) return session.notify('This test has no events to show.');
  open(session, {
    isReady: ({ findings }) => findings.ownTests !== undefined,
    async record(signal) {
      const { state } = session;
      const failure = ownFailures(state.findings.ownTests).find(({ id }) => id === test.id);
      if (failure?.run === undefined) return undefined;
      const { title, run } = failure;
      const expected = `by your test: ${title}`;
      if (run.histories !== undefined) return { title, navigation: openFailure(run.histories, expected) };
      return run.replay === undefined
        ? undefined
        : { title, ...(await recordReplay(state, run.replay, expected, signal)) };
    },
  });
}

export function showCounterexampleEvents(session: Session, first: Counterexample, notice?: string): void {
  const start = session.state;
  async function current(signal: AbortSignal): Promise<Counterexample | undefined> {
    const { state } = session;
    if (state.saved === start.saved && !start.tests.isRunning) return first;
    // A pass must not wait for a search that will probably find nothing.
    if (isPassing(state) && !isPassing(start)) return undefined;
    return findCounterexample(session, 'full', signal);
  }
  open(session, {
    async record(signal) {
      const found = await current(signal);
      return (
        found && { title: 'a counterexample', navigation: { ...openFailure(found.histories, found.expected), notice } }
      );
    },
  });
}

export async function findCounterexample(
  { state, host }: Session,
  depth: 'quick' | 'full',
  signal: AbortSignal,
): Promise<Counterexample | undefined> {
  return host.extensions.find((each) => each.findCounterexample)?.findCounterexample?.(state, depth, signal);
}

export function hasFailingEvent(state: WatchState): boolean {
  const phase = phaseIn(state);
  return phase.kind === 'failing' && phase.evidence === 'event' && hasFailureCard(stepOf(state));
}

/** The event on which `e` opens. A test brings its own, and a simulation is repeated for it. */
export async function recordFailingEvent(session: Session, signal: AbortSignal): Promise<FailingEvent | undefined> {
  const failure = shownFailure(session.state)!;
  if (replayOfFailure(failure) === undefined) return failure.input?.event;
  const recorded = await recordTest(session, signal);
  if (recorded === undefined) return undefined;
  const { navigation, run } = recorded;
  const { at } = navigation.pending && run ? withHistory(navigation, await run.record(navigation.pending)) : navigation;
  return at && failingEventIn({ ...at.history, isSummary: true }, at.index);
}

function hasOwnEvents(test: OwnTest | undefined): boolean {
  return (test?.run?.histories ?? test?.run?.replay) !== undefined;
}

function canShowEvents(state: WatchState): boolean {
  if (hasOwnEvents(shownOwnFailure(state))) return true;
  const failure = shownFailure(state);
  if (failure?.input?.picture !== undefined) return true;
  return state.findings.counterexample !== undefined || (failure !== undefined && hasEvents(failure));
}

async function recordTest({ state, host }: Session, signal: AbortSignal): Promise<FailureEvents | undefined> {
  const failure = shownFailure(state);
  if (failure === undefined || !hasEvents(failure)) return undefined;
  const { title } = failure;
  const replay = replayOfFailure(failure);
  if (replay !== undefined)
    return { title, ...(await recordReplay(state, replay, failure.explanation?.expected, signal)) };
  const histories = historiesIn(await host.inspectTest(failure.input!.inspect!, signal));
  return histories.length === 0
    ? undefined
    : { title, navigation: openFailure(histories, failure.explanation?.expected) };
}

async function recordReplay(
  { code }: WatchState,
  replay: string,
  expected: string | undefined,
  signal: AbortSignal,
): Promise<RecordedEvents> {
  const { request, spot } = runForArguments(argumentsOf(replay), code);
  const { navigation, run } = await eventsOfRun(request, spot, signal);
  return { navigation: { ...navigation, expected }, run };
}

function open(session: Session, source: FailureSource): void {
  const { host } = session;
  session.request({
    wait: { name: 'Opening the events', text: 'Recording the events …' },
    run: async (signal) => (source.isReady?.(session.state) === false ? 'not ready' : source.record(signal)),
    onDone(events) {
      if (events === 'not ready') return session.notify('Your tests are still running. Try again.');
      if (events === undefined) return session.notify('The test did not fail in the same way again.');
      const options = { plain: host.plain, run: events.run, follow: followFailure(session, source, events.title) };
      host.takeTerminal((io) => showEvents(events.navigation, io, options));
    },
  });
}

/** Once there is no failure to show, the view closes, which reveals the test result. */
function followFailure(session: Session, source: FailureSource, firstTitle: string): FollowSaves<EventUpdate> {
  let title = firstTitle;
  return (view) => {
    async function refresh(signal: AbortSignal): Promise<void> {
      const events = await source.record(signal).catch((error: unknown) => {
        // Watch mode reports the error on its own screen.
        if (!signal.aborted) view.close();
        throw error;
      });
      if (signal.aborted) return;
      if (events === undefined) return view.close();
      const isSameFailure = events.title === title;
      title = events.title;
      const notice = `${isSameFailure ? 'Your new code still fails' : 'Now another test fails'}: ${title}`;
      view.refresh({ run: events.run, navigation: { ...events.navigation, notice }, isSameFailure });
    }
    // This work belongs to the event view, so it must outlast the page behind that.
    return followResults(session, view, () => session.host.request(refresh), source.isReady);
  };
}
