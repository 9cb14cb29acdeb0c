import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readText } from '../../../../src/course/content/material.ts';
import { replaceFile } from '../../../../src/platform/fs/replace-file.ts';
import { importRoom, ROOM_FILE } from '../../../../src/update/import/saved-room.ts';
import { temporaryFolder } from '../../support/code-folder.ts';

const roomAt = (savedAt: number) => JSON.stringify({ version: 1, secret: 's', savedAt });

function copyAt(savedAt: number) {
  const root = temporaryFolder();
  replaceFile(join(root, ROOM_FILE), roomAt(savedAt));
  return root;
}

test('an upgrade keeps the room that was saved last, unchanged', () => {
  const root = temporaryFolder();
  expect([temporaryFolder(), copyAt(2), copyAt(1)].map((from) => importRoom(root, from))).toEqual([false, true, false]);
  expect(readText(root, ROOM_FILE)).toBe(roomAt(2));
});
