/** `room` leaves its news and the state of its connection in local files, and watch mode leaves the learner's vote. */
import { join } from 'node:path';
import { readIfThere } from '../../../platform/fs/files.ts';
import { replaceFile } from '../../../platform/fs/replace-file.ts';
import type { RoomLink } from './help-request.ts';

export interface RoomNews {
  readonly question?: { readonly number: number; readonly text: string; readonly answers: readonly string[] };
  /** The index of the learner's answer. */
  readonly vote?: number;
  readonly headline?: string;
  readonly lines?: readonly string[];
}

interface Files {
  news: RoomNews;
  /** What became of the last progress report. */
  connection: { readonly result: 'accepted' | 'refused' | 'unreachable' };
  /** The timestamp distinguishes a repeated vote from the previous one. */
  vote: { readonly question: number; readonly answer: number; readonly at: number };
}

type Owner = Pick<RoomLink, 'root' | 'pid'>;

function pathOf(root: string, name: keyof Files): string {
  return join(root, '.workshop', `room-${name}.json`);
}

/** Returns undefined if the file belongs to another run of `room`. */
export function readRoomFile<Name extends keyof Files>({ root, pid }: Owner, name: Name): Files[Name] | undefined {
  try {
    const saved = JSON.parse(readIfThere(pathOf(root, name)) ?? '') as { pid: number; content: Files[Name] };
    return saved.pid === pid ? saved.content : undefined;
  } catch {
    return undefined;
  }
}

export function connectionProblem(owner: Owner): string | undefined {
  const { result } = readRoomFile(owner, 'connection') ?? {};
  if (result === 'refused') return 'The room has a new code.';
  return result === 'unreachable' ? 'The room is not responding.' : undefined;
}

/** Returns whether the file could be written. */
export function writeRoomFile<Name extends keyof Files>(
  { root, pid }: Owner,
  name: Name,
  content: Files[Name],
): boolean {
  try {
    replaceFile(pathOf(root, name), JSON.stringify({ pid, content }));
    return true;
  } catch {
    return false;
  }
}
