/** Progress reports go straight to the instructor over HTTP. Gossip would copy them to every classmate. */
import { request } from 'node:http';
import { parseStatus } from '../../../course/content/step-status.ts';
import { sealWith } from '../../../wire/encryption.ts';
import { parseFields, sanitizeName, validateName } from '../badge.ts';
import { INSTANCE_HEADER, type Route } from '../web-server.ts';
import type { ProgressBoard, ProgressReport } from './board.ts';

export const REPORT_PATH = '/progress';
export const REPORT_INTERVAL = 2_000;
export const MAX_REPORT_BYTES = 4_096;
const MAX_PER_LEARNER_PER_SECOND = 5;
const MAX_PER_SECOND = 1_000;
const TIMEOUT = 5_000;
const LABEL = 'progress board';
/** A header, because earlier releases accept only a reply without a body. */
const HELP_CLEARED_HEADER = 'x-help-cleared';

export type ReportResult = 'accepted' | 'refused' | 'unreachable';

/** It never rejects: the next report replaces a lost one. */
export function sendReport(
  host: string,
  port: number,
  secret: string,
  report: ProgressReport,
  onAccepted?: (instance: string, isHelpCleared: boolean) => void,
): Promise<ReportResult> {
  const encrypted = sealWith(secret, LABEL).seal(Buffer.from(JSON.stringify(report)));
  const options = { host, port, family: 4, path: REPORT_PATH, method: 'POST', signal: AbortSignal.timeout(TIMEOUT) };
  return new Promise((resolve) => {
    request({ ...options, agent: false }, (response) => {
      const isAccepted = response.resume().statusCode === 204;
      const { headers } = response;
      if (isAccepted) onAccepted?.(String(headers[INSTANCE_HEADER]), headers[HELP_CLEARED_HEADER] === 'true');
      resolve(isAccepted ? 'accepted' : 'refused');
    })
      .on('socket', (socket) => socket.unref())
      .on('error', () => resolve('unreachable'))
      .end(Buffer.from(encrypted).toString('base64'));
  });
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
  const seal = sealWith(secret, LABEL);
  const allows = reportLimiter();
  return {
    maxBytes: MAX_REPORT_BYTES,
    post(_query, body) {
      const decrypted = seal.open(Buffer.from(body, 'base64'));
      if (typeof decrypted === 'string') return false;
      const { learner, name, help, status } = parseFields(Buffer.from(decrypted).toString());
      if (typeof learner !== 'string' || typeof name !== 'string' || validateName(name) !== undefined) return false;
      if (!allows(learner)) return { status: 429 };
      board.receive({ learner, name: sanitizeName(name), help: help === true, status: parseStatus(status) });
      return { status: 204, headers: { [HELP_CLEARED_HEADER]: String(board.isHelpCleared(learner)) } };
    },
  };
}
