/** What a room keeps across a restart, so that its addresses, its keys and its node ID stay the same. */
import { join } from 'node:path';
import { makeSecret } from '../../cluster/invitation.ts';
import { drawFirst } from '../../cluster/numbering.ts';
import { readIfThere } from '../../platform/fs/files.ts';
import { replaceFile } from '../../platform/fs/replace-file.ts';
import { ROOT } from '../../platform/fs/root.ts';
import { isRunning } from '../../platform/process/is-running.ts';
import { parseFields } from './badge.ts';
import { PORT } from './invitation.ts';

const SESSION_NAME = '.workshop/room.json';
const VERSION = 1;
/** A room opened later than this is a new class, and gets a new secret. */
const RESUME_WITHIN_MS = 12 * 3_600_000;

export interface Session {
  readonly secret: string;
  readonly port: number;
  readonly nodeId: number;
  /** Learners know the secret, so the instructor's keys cannot be derived from it. */
  readonly projectorKey: string;
  readonly boardKey: string;
  /** 0 until the board has listened once. */
  readonly boardPort: number;
  /** The members and names that the instructor has hidden. */
  readonly hidden?: readonly (number | string)[];
  /** The room's process, its projector view and its progress board, for the deck. */
  readonly pid?: number;
  readonly page?: string;
  readonly boardPage?: string;
}

/** Continues the last session if it has the given secret, or if no secret is given and it is recent enough. */
export function resumeSession(
  given: Partial<Pick<Session, 'secret' | 'port'>>,
  { isAnyAge = false, root = ROOT } = {},
): { session: Session; isResumed: boolean } {
  const saved = readSession(root);
  const fresh: Session = {
    secret: given.secret ?? makeSecret(),
    port: PORT,
    nodeId: drawFirst(),
    projectorKey: makeSecret(),
    boardKey: makeSecret(),
    boardPort: 0,
  };
  const isValid =
    saved.version === VERSION && Object.entries(fresh).every(([key, value]) => typeof saved[key] === typeof value);
  const isRecent = isAnyAge || Date.now() - Number(saved.savedAt) < RESUME_WITHIN_MS;
  const isSame = given.secret === undefined ? isRecent : given.secret === saved.secret;
  const isResumed = isValid && isSame;
  const last = saved as unknown as Session;
  // A built deck has the projector's key in its address, and must learn that another secret has begun a new class.
  const keys = isValid && isRecent ? { projectorKey: last.projectorKey } : {};
  const session = isResumed ? last : { ...fresh, ...keys };
  const hidden = Array.isArray(session.hidden) ? session.hidden : undefined;
  return { session: { ...session, port: given.port ?? session.port, hidden }, isResumed };
}

/** The instructor's ports and keys stay the same, so that their open tabs follow the room into the new class. */
export function forNewClass(session: Session, secret = makeSecret()): Session {
  return { ...session, secret, nodeId: drawFirst(), hidden: undefined };
}

function readSession(root: string): Record<string, unknown> {
  return parseFields(readIfThere(join(root, SESSION_NAME)) ?? '');
}

export function saveSession(session: Session, root = ROOT): void {
  try {
    replaceFile(join(root, SESSION_NAME), JSON.stringify({ ...session, version: VERSION, savedAt: Date.now() }));
  } catch {
    // The room also works from a read-only folder; only its addresses then change on a restart.
  }
}

/** The address of the projector view or of the board, if a room is open in this copy. */
export function addressOfOpenRoom(which: 'page' | 'boardPage', root = ROOT): string | undefined {
  const { pid, [which]: page } = readSession(root);
  return typeof pid === 'number' && typeof page === 'string' && isRunning(pid) ? page : undefined;
}

/** Takes over the room of an older copy, unless this copy has opened one since. Returns whether it did. */
export function importSession(root: string, from: string): boolean {
  const [old = '', here = ''] = [from, root].map((folder) => readIfThere(join(folder, SESSION_NAME)));
  const isNewer = Number(parseFields(old).savedAt) > Number(parseFields(here).savedAt ?? 0);
  if (isNewer) replaceFile(join(root, SESSION_NAME), old);
  return isNewer;
}
