import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { ACTS } from '../../../src/room/acts/acts.ts';
import { followNews } from '../../../src/watch/room/banner.ts';
import { readRoomFile, writeRoomFile, type RoomNews } from '../../../src/watch/room/news-file.ts';
import { removeFolder } from '../../../src/platform/fs/remove.js';
import { openSession, RED, tested } from './fake-session.ts';

function openInRoom(news: RoomNews) {
  const room = { root: mkdtempSync(join(tmpdir(), 'banner-')), pid: 1, code: 'steps', wantsHelp: false };
  vi.useFakeTimers();
  onTestFinished(() => {
    vi.useRealTimers();
    removeFolder(room.root);
  });
  const watch = openSession().resize(81, 10).after(tested(RED), { type: 'room', room });
  const before = watch.screen();
  followNews(watch.session);
  writeRoomFile(room, 'news', news);
  vi.advanceTimersByTime(1_000);
  return { watch, room, before };
}

test.each(Object.entries(ACTS))(
  'the poll of %s fits a small window, takes a vote, and can be hidden',
  (_, { question, answers }) => {
    const { watch, room, before } = openInRoom({ question: { number: 7, text: question, answers } });
    for (const text of [question, ...answers]) expect(watch.words()).toContain(text);
    watch.after('2');
    expect(readRoomFile(room, 'vote')).toMatchObject({ question: 7, answer: 1 });
    expect(watch.after('escape').screen()).toBe(before);
  },
);

test('a rumor stays text, outlasts an autosave, and gives way to a later save', () => {
  const { watch } = openInRoom({ headline: 'psst\u001b[2J' });
  expect(watch.save().screen()).toContain('psst?[2J');
  vi.advanceTimersByTime(20_000);
  expect(watch.save().screen()).not.toContain('psst');
});

test("a digit votes while the banner shows a poll, and is the page's again once that is hidden", () => {
  const { watch, room } = openInRoom({ question: { number: 7, text: 'Which?', answers: ['a', 'b', 'c'] } });
  const run = vi.fn();
  watch.session.show({ content: () => [], bindings: [{ keys: ['2'], help: 'blame node 2', run }] });
  watch.after('2');
  expect([readRoomFile(room, 'vote')?.answer, run.mock.calls.length]).toEqual([1, 0]);
  watch.after('escape', '2');
  expect(run).toHaveBeenCalledOnce();
});
