import { ROOT } from '../../../src/platform/fs/root.ts';
import type { WatchExtension } from '../../../src/watch/session/page.ts';
import { watchRepository } from '../git/repository-state.ts';

/** Says if a pull in another terminal has put work aside, or has not been merged. */
export const extension: WatchExtension = {
  start(session) {
    if (session.state.code !== 'steps') return;
    let shown: string | undefined;
    const check = watchRepository(ROOT, (problem) => {
      if (problem !== undefined || session.notice === shown) session.notify(problem?.message);
      shown = problem?.message;
    });
    // A save or a key clears the notice, but the next result is just as misleading.
    session.subscribe(({ type }) => {
      const problem = type === 'tested' ? check() : undefined;
      if (problem !== undefined && problem.kind !== 'behind') session.notify(problem.message);
    });
  },
};
