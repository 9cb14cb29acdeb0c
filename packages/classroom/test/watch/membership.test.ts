import { EventEmitter } from 'node:events';
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { writeRoomLink } from '../../watch/help-request.ts';
import { MembershipKeeper } from '../../watch/membership.ts';
import { temporaryFolder } from '../../../../test/unit/support/code-folder.ts';
import { entry, openSession, RED, tested, type Setup } from '../../../../test/unit/watch/fake-session.ts';
import { ENTRIES } from '../../../../src/course/content/menu-entries.ts';
import { createExtension } from '../../watch/extension.ts';

const ANN = { address: '10.0.0.1', secret: 'a-b', name: '-Ann' };

function openKeeper(root = temporaryFolder()) {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const code = join(root, 'steps');
  mkdirSync(code, { recursive: true });
  const child = Object.assign(new EventEmitter(), { pid: -1, connected: true, disconnect: vi.fn() });
  const start = vi.fn(() => child);
  const keeper = new MembershipKeeper(root, code, start as never);
  keeper.start();
  return { root, code, keeper, start, child };
}

test('nothing joins unasked, and a membership outlasts a restart but not the night', () => {
  const first = openKeeper();
  vi.advanceTimersByTime(5_000);
  expect(first.start).not.toHaveBeenCalled();
  first.keeper.join(ANN);
  const { code, start, child } = openKeeper(first.root);
  vi.advanceTimersByTime(5_000);
  expect(start.mock.calls).toEqual([[['room', '10.0.0.1', 'a-b', '--name=-Ann', `--code=${code}`], 'ignore']]);
  vi.setSystemTime(Date.now() + 12 * 3_600_000);
  vi.advanceTimersByTime(1_000);
  expect(child.disconnect).toHaveBeenCalledOnce();
});

test('a process that dies is restarted after a pause, until the learner leaves', () => {
  const { keeper, start, child } = openKeeper();
  keeper.join(ANN);
  vi.advanceTimersByTime(1_000);
  child.emit('exit');
  vi.advanceTimersByTime(5_000);
  expect(start).toHaveBeenCalledTimes(1);
  vi.advanceTimersByTime(6_000);
  keeper.leave();
  vi.advanceTimersByTime(30_000);
  expect([start.mock.calls.length, child.disconnect.mock.calls.length]).toEqual([2, 1]);
});

test('a folder that another terminal has in the room does not join twice', () => {
  const { root, code, keeper, start } = openKeeper();
  writeRoomLink({ root, code, pid: process.pid, wantsHelp: false });
  keeper.join(ANN);
  vi.advanceTimersByTime(5_000);
  expect(start).not.toHaveBeenCalled();
});

function openWatchMode(root: string, setup: Setup = {}) {
  const extension = createExtension(root);
  const watch = openSession({ ...setup, extensions: [extension] });
  extension.start!(watch.session);
  return watch.after(tested(RED));
}

test('the menu asks for a code, and once joined, leaves only after y', () => {
  const { root, keeper } = openKeeper();
  const watch = openWatchMode(root).after(entry(ENTRIES.join));
  expect(watch.host.takeTerminal).toHaveBeenCalledOnce();
  keeper.join(ANN);
  expect(openWatchMode(root).words()).toContain('Rejoining the class as -Ann');
  expect(watch.after(entry(ENTRIES.leave)).words()).toContain('You are in the class as -Ann');
  watch.after('n');
  expect(keeper.membership).toEqual(ANN);
  watch.after(entry(ENTRIES.leave), 'y');
  expect(keeper.membership).toBeUndefined();
});

test("a newcomer's menu starts with joining a class, and nobody outside a room is offered help", () => {
  const { root } = openKeeper();
  expect(openWatchMode(root, { files: ['starter'] }).entries()[0]).toBe(ENTRIES.join);
  const begun = openWatchMode(root);
  expect(begun.entries().indexOf(ENTRIES.join)).toBeGreaterThan(0);
  expect(begun.screen()).not.toContain('ask instructor');
});
