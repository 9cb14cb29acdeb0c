/**
 * Asking the instructor for help. While `room` runs, it keeps the request in a local file. Watch mode changes that
 * file, and `room` forwards the change.
 */
import { join, resolve } from 'node:path';
import * as v from 'valibot';
import { readIfThere } from '../../../src/platform/fs/files.ts';
import { replaceFile } from '../../../src/platform/fs/replace-file.ts';
import { truePath } from '../../../src/platform/fs/true-path.js';
import { isRunning } from '../../../src/platform/process/is-running.ts';
import { readJson, type Shape } from '../../../src/platform/schema.ts';

export const HELP_FILE = '.workshop/help.json';

const HelpFile = v.object({
  /** The process of `room`. */
  pid: v.number(),
  /** The absolute path of the code that joined. */
  code: v.string(),
  wantsHelp: v.boolean(),
});

export interface RoomLink extends Shape<typeof HelpFile> {
  readonly root: string;
}

/** Returns undefined unless `room` is running on the folder `code`. */
export function readRoomLink(root: string, code: string): RoomLink | undefined {
  const saved = readJson(HelpFile, readIfThere(join(root, HELP_FILE)));
  if (saved === undefined) return undefined;
  try {
    if (truePath(saved.code) !== truePath(resolve(root, code)) || !isRunning(saved.pid)) return undefined;
    return { ...saved, root };
  } catch {
    return undefined;
  }
}

/** Returns whether the file could be written. */
export function writeRoomLink({ root, ...saved }: RoomLink): boolean {
  try {
    replaceFile(join(root, HELP_FILE), JSON.stringify(saved));
    return true;
  } catch {
    return false;
  }
}
