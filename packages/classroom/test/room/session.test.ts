import { afterEach, expect, test, vi } from 'vitest';
import { addressOfOpenRoom, resumeSession, saveSession } from '../../room/session.ts';
import { temporaryFolder } from '../../../../test/unit/support/code-folder.ts';

const SESSION = { secret: 'old', port: 9000, nodeId: 7, projectorKey: 'wall', boardKey: 'board', boardPort: 9100 };

afterEach(() => void vi.useRealTimers());

/** A copy of the workshop whose room was last open this many hours ago. */
function savedHoursAgo(hours: number, session: object = SESSION): string {
  const root = temporaryFolder();
  vi.useFakeTimers({ toFake: ['Date'], now: 0 });
  saveSession(session as never, root);
  vi.setSystemTime(hours * 3_600_000);
  return root;
}

test.each([
  [11, {}, false, true],
  [13, {}, false, false],
  [13, {}, true, true],
  [13, { secret: 'old' }, false, true],
  [1, { secret: 'new' }, false, false],
])('after %i hours, with %j and any age allowed (%s), the room resumes: %s', (hours, given, isAnyAge, isResumed) => {
  const resumed = resumeSession(given, { root: savedHoursAgo(hours), isAnyAge });
  expect([resumed.isResumed, resumed.session.nodeId === 7]).toEqual([isResumed, isResumed]);
});

test("a new secret keeps the projector's key, but only on the same day", () => {
  const keyAfter = (hours: number) =>
    resumeSession({ secret: 'new' }, { root: savedHoursAgo(hours) }).session.projectorKey;
  expect(keyAfter(1)).toBe('wall');
  expect(keyAfter(13)).not.toBe('wall');
});

test('a damaged file is not resumed', () => {
  expect(resumeSession({}, { root: savedHoursAgo(1, { ...SESSION, port: 'nine' }) }).isResumed).toBe(false);
});

test('the deck finds the room only while its process is running', () => {
  const addressWith = (fields: object) => addressOfOpenRoom('page', savedHoursAgo(0, { ...SESSION, ...fields }));
  expect(addressWith({ pid: process.pid, page: 'http://127.0.0.1/wall' })).toBe('http://127.0.0.1/wall');
  expect(addressWith({ pid: 2 ** 30, page: 'http://127.0.0.1/wall' })).toBeUndefined();
  expect(addressWith({ pid: process.pid, page: 7 })).toBeUndefined();
});
