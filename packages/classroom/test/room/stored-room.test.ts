/** What earlier releases really stored of a class opens whole. See test/stored/README.md. */
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { replaceFile } from '../../../../src/platform/fs/replace-file.ts';
import { SavedPolls } from '../../room/saved-polls.ts';
import { resumeSession } from '../../room/session.ts';
import { Summary } from '../../room/summary.ts';
import { MembershipKeeper } from '../../watch/membership.ts';
import { commitsOf, storedFiles, storedText, unpackInto } from '../../../../test/stored/archives.ts';
import { LEARNER, ROOM_SECRET, ROOT_PLACEHOLDER } from '../../../../test/stored/work.ts';
import { temporaryFolder } from '../../../../test/unit/support/code-folder.ts';
import { importRoom } from '../../../../src/update/import/saved-room.ts';

/** Each commit that stored this file, with its contents. */
function stored(name: string) {
  const found = commitsOf('room').flatMap((commit) => {
    const text = storedText('room', commit, `.workshop/${name}`);
    return text === undefined ? [] : [{ commit, data: JSON.parse(text) }];
  });
  if (found.length === 0) throw new Error(`no stored room has ${name}`);
  return found;
}

function unpacked(commit: string) {
  const root = temporaryFolder();
  unpackInto(root, 'room', commit);
  return root;
}

test.each(stored('room.json'))('a room from $commit keeps its code, ports and keys', ({ commit, data }) => {
  const root = temporaryFolder();
  expect(importRoom(root, unpacked(commit))).toBe(true);
  expect(resumeSession({}, { isAnyAge: true, root })).toEqual({ isResumed: true, session: data });
});

test.each(stored('summaries/class.json'))('a class from $commit resumes with its summary', ({ commit, data }) => {
  const summary = new Summary({ root: unpacked(commit), room: data.room, kind: 'class', choice: 'same' });
  const file = Object.keys(storedFiles('room', commit)).find((name) => name.endsWith('.txt'))!;
  expect([summary.startedAt, `${summary.text}\n`]).toEqual([data.startedAt, storedText('room', commit, file)]);
});

test.each(stored('class-polls.json'))('the polls from $commit return to their class', ({ commit, data }) => {
  const polls = new SavedPolls(join(unpacked(commit), '.workshop', 'class-polls.json')).load(data.classId);
  expect([polls.length, polls]).toEqual([1, data.polls]);
});

test.each(stored('joined.json'))('a learner who joined with $commit is still in the class', ({ data }) => {
  vi.useFakeTimers({ toFake: ['Date'], now: data.joinedAt });
  onTestFinished(() => void vi.useRealTimers());
  const root = temporaryFolder();
  const code = data.code.replace(ROOT_PLACEHOLDER, root);
  replaceFile(join(root, '.workshop', 'joined.json'), JSON.stringify({ ...data, code }));
  expect(new MembershipKeeper(root, code).membership).toEqual({
    address: '127.0.0.1',
    secret: ROOM_SECRET,
    name: LEARNER,
  });
});
