import { createHash } from 'node:crypto';
import { hostname } from 'node:os';
import type { Attending, AttendSetup } from '../../classroom/live/attend.ts';
import { REPORT_INTERVAL, sendReport } from '../../classroom/live/board/reporting.ts';
import { PAGES } from '../../classroom/live/invitation.ts';
import { solvedSteps } from '../../learner/progress/catch-up-history.ts';
import { readStatus } from '../../learner/watch/status-file.ts';
import { ROOT } from '../../platform/fs/root.ts';

export const WHAT_IS_SHARED = [
  'Leave this running, and keep working with npm start in another terminal.',
  'Only the instructor sees your step, gap, number of passing tests, first failing test, and time since you last ' +
    'made progress.',
  'The class gets your name, guesses, help requests and solved steps. Your code is never shared.',
];

interface Sharing extends Pick<AttendSetup, 'name' | 'code' | 'secret' | 'wall'> {
  readonly attending: Attending;
  wantsHelp(): boolean;
}

/** Forwards watch mode's status to the instructor's board until the returned function is called. */
export function shareProgress({ name, code, secret, wall, attending, wantsHelp }: Sharing): () => void {
  const learner = createHash('sha256').update([hostname(), code, name].join('\0')).digest('hex');
  let announced = '';
  const timer = setInterval(() => {
    const report = { learner, name, help: wantsHelp(), status: readStatus(ROOT, code) };
    void sendReport(wall.host, wall.port + PAGES, secret, report);
    const steps = solvedSteps(ROOT, code).join('');
    if (steps !== announced) attending.wear({ steps });
    announced = steps;
  }, REPORT_INTERVAL);
  return () => clearInterval(timer);
}
