/** Opens the events that led to a failure. They are recorded only when the learner asks for them. */
import { argumentsOf } from '../../course/scenario/replay.ts';
import { runForArguments } from '../../course/scenario/wanted-run.ts';
import type { NodeHistory } from '../../recording/events/history.ts';
import { showRunEvents } from '../../runner/playback/show-run.ts';
import { hasEvents, historiesIn, replayOfFailure } from '../../runner/tests/failed-input.ts';
import type { OwnTest } from '../../runner/tests/own-tests.ts';
import { processIo } from '../../terminal/io.ts';
import { openFailure } from '../../view/events/navigation.ts';
import { showEvents } from '../../view/events/show.ts';
import type { Session, Shortcut } from './page.ts';
import { shownFailure, shownOwnFailure, type WatchState } from './state.ts';

const NO_EVENTS = 'There are no events to show here. To see those of a run, press v, select a node, and press e.';
const NOT_FROM_THE_TEST = 'This test has no nodes, so these events are from a counterexample.';

export const eventsShortcut: Shortcut = {
  key: 'e',
  help: "step through the failure's events",
  label: (state) => (canShowEvents(state) ? 'events' : undefined),
  run(session) {
    const { state } = session;
    if (!canShowEvents(state)) return session.notify(NO_EVENTS);
    const own = shownOwnFailure(state);
    if (hasOwnEvents(own)) return showOwnEvents(session, own!);
    const failure = shownFailure(state);
    if (failure === undefined || !hasEvents(failure)) {
      return showHistories(session, state.findings.counterexample!.histories, failure && NOT_FROM_THE_TEST);
    }
    const replay = replayOfFailure(failure);
    if (replay === undefined) return recordTest(session, failure.input!.inspect!);
    showReplayEvents(session, replay);
  },
};

export function showOwnEvents(session: Session, { run }: OwnTest): void {
  if (run?.histories !== undefined) showHistories(session, run.histories);
  else if (run?.replay !== undefined) showReplayEvents(session, run.replay);
  else session.notify('This test has no events to show.');
}

function hasOwnEvents(test: OwnTest | undefined): boolean {
  return (test?.run?.histories ?? test?.run?.replay) !== undefined;
}

function showReplayEvents({ state, host }: Session, replay: string): void {
  host.takeTerminal(async () => {
    const { request, spot } = runForArguments(argumentsOf(replay), state.code);
    return showRunEvents(request, spot, host.plain);
  });
}

function canShowEvents(state: WatchState): boolean {
  if (hasOwnEvents(shownOwnFailure(state))) return true;
  const failure = shownFailure(state);
  return state.findings.counterexample !== undefined || (failure !== undefined && hasEvents(failure));
}

export function showHistories({ host }: Session, histories: readonly NodeHistory[], notice?: string): void {
  host.takeTerminal(() => showEvents({ ...openFailure(histories), notice }, processIo(), { plain: host.plain }));
}

function recordTest(session: Session, inspect: string): void {
  session.notify('Running the test again to record its events …');
  session.host.request(async (signal) => {
    const histories = historiesIn(await session.host.inspectTest(inspect, signal));
    if (signal.aborted) return;
    session.notify(histories.length === 0 ? 'The test did not fail in the same way again.' : undefined);
    if (histories.length > 0) showHistories(session, histories);
  }, 'events');
}
