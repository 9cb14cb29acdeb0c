/** Progress reports go straight to the instructor over HTTP. Gossip would copy them to every classmate. */
import { randomUUID } from 'node:crypto';
import * as v from 'valibot';
import { StepStatus } from '../../../../src/course/content/step-status.ts';
import { Name } from '../badge.ts';
import { endpoint } from '../channel/endpoint.ts';
import type { Route } from '../web-server.ts';
import type { ProgressBoard } from './board.ts';
import { Decided } from './decided.ts';
import { ifValid } from '../../../../src/platform/schema.ts';

export const REPORT_INTERVAL = 2_000;
const MAX_PER_LEARNER_PER_SECOND = 5;
const MAX_PER_SECOND = 1_000;
/** Longer than the checksum that identifies a learner. */
const MAX_ID_LENGTH = 100;

const LaptopReport = v.object({
  learner: v.pipe(v.string(), v.maxLength(MAX_ID_LENGTH)),
  name: Name,
  help: v.fallback(v.boolean(), false),
  status: ifValid(StepStatus),
  decided: Decided,
});

export interface ReportReceipt {
  /** Changes when the room restarts, which tells the laptop to join again. */
  readonly instance: string;
  readonly isHelpCleared: boolean;
}

/** Limits the rate of reports, per learner and in total. Rejected reports do not use up the shared allowance. */
export function reportLimiter(now: () => number = () => performance.now()): (learner: string) => boolean {
  const counts = new Map<string, number>();
  let second = -1;
  let total = 0;
  return (learner) => {
    if (Math.floor(now() / 1_000) !== second) {
      second = Math.floor(now() / 1_000);
      counts.clear();
      total = 0;
    }
    const count = counts.get(learner) ?? 0;
    if (count >= MAX_PER_LEARNER_PER_SECOND || total >= MAX_PER_SECOND) return false;
    counts.set(learner, count + 1);
    total++;
    return true;
  };
}

/** Accepts reports from anyone who knows the room's secret. It is write-only. */
export function reportRoute(board: ProgressBoard, secret: string): Route {
  const instance = randomUUID();
  const allows = reportLimiter();
  return endpoint('progress', secret, LaptopReport, (report): ReportReceipt | undefined => {
    if (!allows(report.learner)) return undefined;
    board.receive(report);
    return { instance, isHelpCleared: board.isHelpCleared(report.learner) };
  });
}
