import { appendFileSync, cpSync, utimesSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { joinWithOwnCode } from '../../room/join-room.ts';
import type { MemberConfig, MemberReport } from '../../room/member-messages.ts';
import type { SpawnOptions } from '../../../../src/cluster/member-process.ts';
import { ROOT } from '../../../../test/unit/support/cli.ts';
import { temporaryFolder } from '../../../../test/unit/support/code-folder.ts';

type FakeProcess = SpawnOptions<MemberReport> & { config?: MemberConfig; isKilled?: boolean };

const EXIT = { kind: 'exited', exit: 'code 1' } as const;

/** Joins as a learner who has written steps 01 and 02. The test plays the part of the node's process. */
function joinRoom() {
  vi.useFakeTimers({ toFake: ['setInterval'] });
  onTestFinished(() => void vi.useRealTimers());
  const code = temporaryFolder();
  for (const step of ['01-peer-selection', '02-push']) {
    cpSync(join(ROOT, 'solutions', step), join(code, step), { recursive: true });
  }
  const processes: FakeProcess[] = [];
  const said: string[] = [];
  const [onNews, onPeerCounts] = [vi.fn(), vi.fn()];
  const options = { name: 'Ann', code, onNews, onPeerCounts, isOwnWork: () => true };
  joinWithOwnCode({ ...options, onChanged: (text: string) => said.push(text) } as never, (_, handlers) => {
    const fake: FakeProcess = { ...handlers };
    processes.push(fake);
    return { send: (command: object) => Object.assign(fake, command), kill: () => (fake.isKilled = true) } as never;
  });
  return { processes, said, onNews, onPeerCounts, pushFile: join(code, '02-push/push.ts') };
}

test('a step that throws is replaced with the reference until its file is saved again', () => {
  const { processes, said, pushFile } = joinRoom();
  processes[0]!.onReport({ type: 'fault', sentence: 'no peer', stack: 'at handle (/room/02-push/push.ts:12:3)' });
  processes[0]!.onExit(EXIT, '');
  expect(said).toEqual([
    expect.stringMatching(/^Switched to the reference solution for step 02: no peer \(line 12 of .*02-push\/push.ts\)/),
  ]);
  vi.advanceTimersByTime(4_000);
  utimesSync(pushFile, 1, 1);
  // An editor may still be saving, so the node waits for a second check that finds the same file.
  vi.advanceTimersByTime(2_000);
  expect(processes).toHaveLength(2);
  vi.advanceTimersByTime(2_000);
  processes[1]!.onExit(EXIT, '');
  expect(said.slice(1)).toEqual(['Your node restarted with your code for 1 2.']);
  expect(processes.map(({ config }) => config!.hasOwnPush)).toEqual([true, false, true]);
  expect(processes[1]!.isKilled).toBe(true);
});

test('without a stack, the last step is replaced first, and the node stops when none is left', () => {
  const { processes, said } = joinRoom();
  for (const index of [0, 1, 2]) processes[index]!.onExit(EXIT, '');
  expect(said).toEqual([
    'Switched to the reference solution for step 02: its process exited (code 1).',
    'Switched to the reference solution for step 01: its process exited (code 1).',
    'Your node has stopped: its process exited (code 1).',
  ]);
});

test('a step that cannot be loaded is blamed before any in the stack', () => {
  const { processes, said, pushFile } = joinRoom();
  appendFileSync(pushFile, '<<<<<<< HEAD\n');
  processes[0]!.onExit({ kind: 'blocked', stack: 'at /room/01-peer-selection/select-peers.ts:3:1' }, '');
  expect(said).toEqual([expect.stringMatching(/step 02: .*merge conflict/)]);
});

test("the node's news and its counts of peers each reach their own listener", () => {
  const { processes, onNews, onPeerCounts } = joinRoom();
  const counts = { type: 'beliefs', others: 3, suspect: 1, dead: 0, isWallGone: false } as const;
  processes[0]!.onReport({ type: 'news', news: { headline: 'psst' } });
  processes[0]!.onReport(counts);
  expect([onNews.mock.calls, onPeerCounts.mock.calls]).toEqual([[[{ headline: 'psst' }]], [[counts]]]);
});
