/** Only the classroom writes this file. It is carried over unchanged, even into a copy without that package. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as v from 'valibot';
import { readIfThere } from '../../platform/fs/files.ts';
import { replaceFile } from '../../platform/fs/replace-file.ts';
import { readJson } from '../../platform/schema.ts';

export const ROOM_FILE = '.workshop/room.json';

/** Takes over the room of an older copy, unless this copy has opened one since. Returns whether it did. */
export function importRoom(root: string, from: string): boolean {
  const isNewer = timeOfSave(from) > timeOfSave(root);
  if (isNewer) replaceFile(join(root, ROOM_FILE), readFileSync(join(from, ROOM_FILE)));
  return isNewer;
}

function timeOfSave(root: string): number {
  return readJson(v.object({ savedAt: v.number() }), readIfThere(join(root, ROOM_FILE)))?.savedAt ?? 0;
}
