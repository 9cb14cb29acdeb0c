import { createHash } from 'node:crypto';
import { hostname } from 'node:os';
import type { RoomConnection, JoinOptions } from '../room/join-room.ts';
import { REPORT_INTERVAL, type ReportReceipt } from '../room/board/reporting.ts';
import { Caller } from '../room/channel/caller.ts';
import { originOf } from '../room/invitation.ts';
import { allDecisions } from '../../../src/course/content/experiments.ts';
import { madeDecisions } from '../../../src/learner/model/findings.ts';
import { activityIn } from '../../../src/learner/progress/folder-activity.ts';
import { solvedSteps } from '../../../src/learner/progress/catch-up-history.ts';
import { readRoomLink, writeRoomLink } from '../watch/help-request.ts';
import { writeRoomFile } from '../watch/news-file.ts';
import { readStatus } from '../watch/status-file.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';
import { SHARING_NOTICE } from '../room/board/sharing-notice.ts';

export const WHAT_IS_SHARED = [
  'Leave this running, and keep working with npm start in another terminal. Press ! there to ask for help.',
  ...SHARING_NOTICE,
];

type ReportResult = 'accepted' | 'refused' | 'unreachable';

interface Sharing extends Pick<JoinOptions, 'name' | 'code' | 'secret' | 'projector'> {
  readonly attending: RoomConnection;
  say(sentence: string): void;
}

interface SharedProgress {
  toggleHelp(): void;
  stop(): void;
}

/** Identifies the learner on the board, across restarts. */
function learnerId(code: string, name: string): string {
  return createHash('sha256').update([hostname(), code, name].join('\0')).digest('hex');
}

/** Forwards watch mode's status and help requests to the instructor's board. */
export function shareProgress({ name, code, secret, projector, attending, say }: Sharing): SharedProgress {
  const learner = learnerId(code, name);
  const room = new Caller(originOf(projector), 'progress', secret);
  const decisions = allDecisions(ROOT);
  const activity = activityIn(ROOT);
  let announced = '';
  let instance: string | undefined;
  let wantsHelp = false;
  let lastResult: ReportResult | undefined;

  function tellWatchMode(): void {
    writeRoomLink({ root: ROOT, pid: process.pid, code, wantsHelp });
  }

  function setHelp(help: boolean, sentence: string): void {
    wantsHelp = help;
    tellWatchMode();
    attending.updateBadge({ help });
    say(sentence);
    report();
  }

  function toggleHelp(): void {
    if (wantsHelp) setHelp(false, 'Help request canceled.');
    else setHelp(true, 'You asked the instructor for help. Press h again to cancel.');
  }

  function onAccepted({ instance: current, isHelpCleared }: ReportReceipt): void {
    if (instance !== undefined && instance !== current) attending.rejoin();
    instance = current;
    if (isHelpCleared && wantsHelp) setHelp(false, 'The instructor cleared your help request.');
  }

  function report(): void {
    const decided = madeDecisions(decisions, activity.read());
    const progress = { learner, name, help: wantsHelp, status: readStatus(ROOT, code), decided };
    // The next report replaces a lost one.
    void room.call<ReportReceipt>(progress).then((answer) => {
      if (typeof answer === 'string') return noteResult(answer === 'refused' ? answer : 'unreachable');
      onAccepted(answer);
      noteResult('accepted');
    });
  }

  function noteResult(result: ReportResult): void {
    if (result !== lastResult) writeRoomFile({ root: ROOT, pid: process.pid }, 'connection', { result });
    lastResult = result;
  }

  function share(): void {
    const link = readRoomLink(ROOT, code);
    if (link === undefined) tellWatchMode();
    if (link?.pid === process.pid && link.wantsHelp !== wantsHelp) toggleHelp();
    else report();
    const steps = solvedSteps(ROOT, code);
    if (steps.join() !== announced) attending.updateBadge({ solved: steps });
    announced = steps.join();
  }

  tellWatchMode();
  share();
  const timer = setInterval(share, REPORT_INTERVAL);
  return { toggleHelp, stop: () => clearInterval(timer) };
}
