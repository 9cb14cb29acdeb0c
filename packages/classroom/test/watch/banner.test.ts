import { expect, onTestFinished, test, vi } from 'vitest';
import { ACTS } from '../../room/acts/acts.ts';
import { readRoomFile, writeRoomFile, type RoomNews } from '../../watch/news-file.ts';
import { openSession, RED, tested, type Setup } from '../../../../test/unit/watch/fake-session.ts';
import { createExtension } from '../../watch/extension.ts';
import { readRoomLink, writeRoomLink } from '../../watch/help-request.ts';
import { temporaryFolder } from '../../../../test/unit/support/code-folder.ts';
import { describeChanges } from '../../../../src/watch/screen/plain-form.ts';
import { textOf } from '../../../../src/platform/text/line.ts';

function openInRoom(news: RoomNews, setup: Setup = {}) {
  const root = temporaryFolder();
  const room = { root, pid: process.pid, code: root, wantsHelp: false };
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const extension = createExtension(root);
  const watch = openSession({ ...setup, code: root, extensions: [extension] }).resize(81, 10);
  extension.start!(watch.session);
  writeRoomLink(room);
  vi.advanceTimersByTime(1_000);
  const before = watch.after(tested(RED)).screen();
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

test('a learner in a room can ask for help, and take that back', () => {
  const { watch, room } = openInRoom({});
  const wantsHelp = () => readRoomLink(room.root, room.code)?.wantsHelp;
  expect(watch.screen()).toContain('! ask instructor');
  expect(readRoomLink(room.root, 'solutions')).toBeUndefined();
  expect(watch.after('!').words()).toContain('You asked for help');
  expect(wantsHelp()).toBe(true);
  expect(watch.after('!').words()).toContain('Help request canceled');
  expect(wantsHelp()).toBe(false);
});

test('plain mode prints a banner once', () => {
  const { watch } = openInRoom({ headline: 'Break until noon' }, { plain: true });
  const { view } = watch.session;
  const printedAfter = (before: typeof view) => describeChanges(before, view).map(textOf);
  expect(printedAfter({ ...view, overlay: undefined })).toEqual([' Break until noon']);
  expect(printedAfter(view)).toEqual([]);
});
