/** Tells the viewer and the event view about saves, while one of them has the terminal. */
import type { FollowSaves, LiveView } from '../../terminal-viewer/playing/follow-saves.ts';
import type { Session } from '../session/page.ts';
import { isPassing, shownFailure, type WatchState } from '../session/state.ts';

const RERUNNING = 'Running your new code …';

/**
 * Marks `view` as outdated after each save, and calls `onResult` once the tests have finished and `isReady` holds.
 * Code that does not load leaves the view open, because auto-save writes half-typed lines.
 */
export function followResults(
  session: Session,
  view: LiveView<never>,
  onResult: () => void,
  isReady: (state: WatchState) => boolean = () => true,
): () => void {
  let isWaiting = false;
  return session.subscribe(({ type }) => {
    if (type === 'entered') return view.close();
    if (type === 'testing') {
      isWaiting = true;
      return view.markOutdated(RERUNNING);
    }
    const { isRunning, outcome } = session.state.tests;
    if (!isWaiting || isRunning) return;
    if (outcome?.trouble !== undefined) {
      isWaiting = false;
      view.markOutdated(`The new code cannot run (q for details): ${outcome.trouble.message.split('\n')[0]}`);
    } else if (isReady(session.state)) {
      isWaiting = false;
      onResult();
    }
  });
}

/** The viewer repeats its run, and reports the test result that it hides. */
export function followInViewer(session: Session): FollowSaves<string> {
  return (view) => followResults(session, view, () => view.refresh(describeResult(session.state)));
}

function describeResult(state: WatchState): string {
  if (isPassing(state)) return "This is your new code. The step's tests pass! Press q to go back.";
  return shownFailure(state) === undefined
    ? 'This is your new code.'
    : 'This is your new code. A test fails; press q to see it.';
}
