import { resolve } from 'node:path';
import { FIRST_STEP } from '../../../src/course/content/course-steps.ts';
import { ENTRIES, inMenu } from '../../../src/course/content/menu-entries.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';
import type { StepOutcome } from '../../../src/runner/tests/outcome.ts';
import type { Session, WatchExtension } from '../../../src/watch/session/page.ts';
import { isUntouched, stepOf } from '../../../src/watch/session/state.ts';
import { classEntries } from './join-class.ts';
import { MembershipKeeper } from './membership.ts';
import { RoomOverlay } from './room-overlay.ts';
import { StatusWriter } from './status-file.ts';

/** Lets a learner join a class from watch mode, report their progress to it, vote and ask for help. */
export function createExtension(root = ROOT): WatchExtension {
  let keeper: MembershipKeeper;
  let overlay: RoomOverlay;
  return {
    start(session) {
      keeper = new MembershipKeeper(root, resolve(root, session.state.code));
      overlay = new RoomOverlay(root, session);
      const name = keeper.membership?.name;
      if (name !== undefined && session.notice === undefined) {
        session.notify(`Rejoining the class as ${name}. To leave, ${inMenu(ENTRIES.leave)}.`);
      }
      keeper.start();
      overlay.start();
      if (session.host.keepsProgress) reportResults(root, session);
    },
    entries({ state }) {
      // A class joins at the very start, and a low window shows only the first few entries.
      const isJoining = stepOf(state) === FIRST_STEP && isUntouched(state) && overlay.room === undefined;
      const entries = classEntries(keeper, overlay);
      return isJoining ? { first: entries } : { last: entries };
    },
  };
}

/** Writes each result only after the work that the same event has started. */
function reportResults(root: string, session: Session): void {
  const writer = new StatusWriter(root);
  let reported: StepOutcome | undefined;
  function report(): void {
    const { isRunning, outcome } = session.state.tests;
    if (isRunning || outcome === reported) return;
    reported = outcome;
    writer.write(session.state);
  }
  session.subscribe(({ type }) => {
    if (type === 'tested') setImmediate(report);
  });
}
