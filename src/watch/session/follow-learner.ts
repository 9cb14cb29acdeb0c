import { indexOfStep, nextStep } from '../../course/content/course-steps.ts';
import type { Step } from '../../course/content/step.ts';
import type { Session } from './page.ts';
import { hasResult, isPassing, stepOf } from './state.ts';

/**
 * Responds to a save of other steps' files, after the current step's tests have restarted. Saving the next step moves
 * there as soon as the current one is known to pass. `wasPassing` is the test result from just before the save.
 */
export function followLearner(session: Session, saved: readonly Step[], wasPassing: boolean): void {
  const current = stepOf(session.state);
  const [other, ...more] = saved.filter((step) => step !== current);
  // Several files at once are an update or a git command, and a file that is the starter again was reset.
  if (
    other === undefined ||
    more.length > 0 ||
    session.state.saved.files[indexOfStep(other.number)]?.file === 'starter'
  )
    return;
  const move = (): void => {
    session.notify(undefined);
    // The file is already open, and opening it again would move the cursor.
    session.host.goTo(other, { opensEditor: false });
  };
  const isNext = other === nextStep(current);
  if (isNext && wasPassing && !saved.includes(current)) return move();
  const directions = 'Press l to open another step.';
  session.notify(`You saved step ${other.number}, but this is step ${current.number}. ${directions}`);
  if (!isNext) return;
  session.when(hasResult, () => {
    if (isPassing(session.state) && session.prompt === undefined) move();
  });
}
