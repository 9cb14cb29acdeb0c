/** Progress reports go straight to the instructor over HTTP. Gossip would copy them to every classmate. */
import { request } from 'node:http';
import { parseStatus } from '../../../course/content/step-status.ts';
import { sealWith } from '../../../wire/encryption.ts';
import { fieldsIn, plainName, whyNoName } from '../badge.ts';
import type { Route } from '../web.ts';
import type { ProgressBoard, ProgressReport } from './board.ts';

export const REPORT_PATH = '/progress';
export const REPORT_INTERVAL = 2_000;
const TIMEOUT = 5_000;
const LABEL = 'progress board';

/** Resolves to whether the report was accepted. It never rejects: the next report replaces a lost one. */
export function sendReport(host: string, port: number, secret: string, report: ProgressReport): Promise<boolean> {
  const encrypted = sealWith(secret, LABEL).seal(Buffer.from(JSON.stringify(report)));
  const options = { host, port, family: 4, path: REPORT_PATH, method: 'POST', signal: AbortSignal.timeout(TIMEOUT) };
  return new Promise((resolve) => {
    request({ ...options, agent: false }, (response) => resolve(response.resume().statusCode === 204))
      .on('socket', (socket) => socket.unref())
      .on('error', () => resolve(false))
      .end(Buffer.from(encrypted).toString('base64'));
  });
}

/** Accepts reports from anyone who knows the room's secret. It is write-only. */
export function reportRoute(board: ProgressBoard, secret: string): Route {
  const seal = sealWith(secret, LABEL);
  return {
    take(_query, body) {
      const decrypted = seal.open(Buffer.from(body, 'base64'));
      if (typeof decrypted === 'string') return false;
      const { learner, name, help, status } = fieldsIn(Buffer.from(decrypted).toString());
      if (typeof learner !== 'string' || typeof name !== 'string' || whyNoName(name) !== undefined) return false;
      board.receive({ learner, name: plainName(name), help: help === true, status: parseStatus(status) });
      return true;
    },
  };
}
