/** What a room keeps across a restart, so that its addresses, its keys and its node ID stay the same. */
import { join } from 'node:path';
import * as v from 'valibot';
import { makeSecret } from '../../../src/cluster/invitation.ts';
import { drawFirst } from '../../../src/cluster/numbering.ts';
import { readIfThere } from '../../../src/platform/fs/files.ts';
import { replaceFile } from '../../../src/platform/fs/replace-file.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';
import { isRunning } from '../../../src/platform/process/is-running.ts';
import { PORT } from './invitation.ts';
import { ifValid, listOf, readJson, type Shape } from '../../../src/platform/schema.ts';
import { ROOM_FILE } from '../../../src/update/import/saved-room.ts';

const VERSION = 1;
/** A room opened later than this is a new class, and gets a new secret. */
const RESUME_WITHIN_MS = 12 * 3_600_000;

const Session = v.object({
  secret: v.string(),
  port: v.number(),
  nodeId: v.number(),
  /** Learners know the secret, so the instructor's keys cannot be derived from it. */
  projectorKey: v.string(),
  boardKey: v.string(),
  /** 0 until the board has listened once. */
  boardPort: v.number(),
  /** The members and names that the instructor has hidden. */
  hidden: ifValid(listOf(v.union([v.number(), v.string()]))),
  /** The room's process, its projector view and its progress board, for the deck. */
  pid: ifValid(v.number()),
  page: ifValid(v.string()),
  boardPage: ifValid(v.string()),
});
export type Session = Shape<typeof Session>;
const SavedSession = v.object({ ...Session.entries, version: v.literal(VERSION), savedAt: v.number() });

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
  const isRecent = saved !== undefined && (isAnyAge || Date.now() - saved.savedAt < RESUME_WITHIN_MS);
  const isResumed = given.secret === undefined ? isRecent : given.secret === saved?.secret;
  // A built deck has the projector's key in its address, and must learn that another secret has begun a new class.
  const keys = isRecent ? { projectorKey: saved.projectorKey } : {};
  const session = isResumed ? saved! : { ...fresh, ...keys };
  return { session: { ...session, port: given.port ?? session.port }, isResumed };
}

/** The instructor's ports and keys stay the same, so that their open tabs follow the room into the new class. */
export function forNewClass(session: Session, secret = makeSecret()): Session {
  return { ...session, secret, nodeId: drawFirst(), hidden: undefined };
}

function readSession(root: string): Shape<typeof SavedSession> | undefined {
  return readJson(SavedSession, readIfThere(join(root, ROOM_FILE)));
}

export function saveSession(session: Session, root = ROOT): void {
  try {
    replaceFile(join(root, ROOM_FILE), JSON.stringify({ ...session, version: VERSION, savedAt: Date.now() }));
  } catch {
    // The room also works from a read-only folder; only its addresses then change on a restart.
  }
}

/** The address of the projector view or of the board, if a room is open in this copy. */
export function addressOfOpenRoom(which: 'page' | 'boardPage', root = ROOT): string | undefined {
  const { pid, [which]: page } = readSession(root) ?? {};
  return pid !== undefined && isRunning(pid) ? page : undefined;
}
