import { watchTests } from '../../course/content/test-files.ts';
import { watchRepository } from '../../update/git/repository-state.ts';
import type { WatchSession } from '../session/session.ts';

/** Responds to a pull in another terminal: reruns changed tests, and says if the pull has put work aside. */
export function followCourse(root: string, session: WatchSession): void {
  watchTests(root, () => session.host.runTests());
  if (session.state.code !== 'steps') return;
  let shown: string | undefined;
  const check = watchRepository(root, (problem) => {
    if (problem !== undefined || session.view.notice === shown) session.notify(problem?.message);
    shown = problem?.message;
  });
  // A save or a key clears the notice, but the next result is just as misleading.
  session.subscribe(({ type }) => {
    const problem = type === 'tested' ? check() : undefined;
    if (problem !== undefined && problem.kind !== 'behind') session.notify(problem.message);
  });
}
