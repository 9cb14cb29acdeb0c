/**
 * Asking the instructor for help. While `room` runs, it keeps the request in a local file. Watch mode changes that
 * file, and `room` forwards the change.
 */
import { join, resolve } from 'node:path';
import { readIfThere } from '../../platform/fs/files.ts';
import { replaceFile } from '../../platform/fs/replace-file.ts';
import { truePath } from '../../platform/fs/true-path.js';
import { isRunning } from '../../platform/process/is-running.ts';
import type { Session, Shortcut } from './page.ts';

const HELP_FILE = '.workshop/help.json';
const POLL_INTERVAL_MS = 1_000;

export interface RoomLink {
  readonly root: string;
  /** The process of `room`. */
  readonly pid: number;
  /** The absolute path of the code that joined. */
  readonly code: string;
  readonly wantsHelp: boolean;
}

/** Returns undefined unless `room` is running on the folder `code`. */
export function readRoomLink(root: string, code: string): RoomLink | undefined {
  try {
    const saved = JSON.parse(readIfThere(join(root, HELP_FILE)) ?? '') as Omit<RoomLink, 'root'>;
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

/** Tells the session when the learner joins or leaves a room, and when a request changes elsewhere. */
export function followRoom(root: string, session: Session): void {
  setInterval(() => {
    const before = session.state.room;
    const room = readRoomLink(root, session.state.code);
    if (room?.pid === before?.pid && room?.wantsHelp === before?.wantsHelp) return;
    session.dispatch({ type: 'room', room });
    if (before?.wantsHelp === true) {
      session.notify(room === undefined ? 'You have left the room.' : 'Your help request was cleared.');
    } else if (before === undefined && session.host.plain) {
      session.notify('You are in a room. Press ! to ask the instructor for help.');
    }
  }, POLL_INTERVAL_MS).unref();
}

export const askInstructorShortcut: Shortcut = {
  key: '!',
  help: 'ask the instructor for help',
  isAvailable: ({ room }) => room !== undefined,
  label: ({ room }) => (room?.wantsHelp === true ? 'cancel request' : 'ask instructor'),
  run(session) {
    const before = session.state.room!;
    const room = { ...before, wantsHelp: !before.wantsHelp };
    if (!writeRoomLink(room)) return session.notify(`Cannot write ${HELP_FILE}. Press h in the room's terminal.`);
    session.dispatch({ type: 'room', room });
    session.notify(room.wantsHelp ? 'You asked for help. Press ! again to cancel.' : 'Help request canceled.');
  },
};
