/** `room` leaves its news and the state of its connection in local files, and watch mode leaves the learner's vote. */
import { join } from 'node:path';
import * as v from 'valibot';
import { readIfThere } from '../../../src/platform/fs/files.ts';
import { replaceFile } from '../../../src/platform/fs/replace-file.ts';
import type { RoomLink } from './help-request.ts';
import { listOf, readJson, type Shape } from '../../../src/platform/schema.ts';

const FILES = {
  news: v.object({
    question: v.optional(v.object({ number: v.number(), text: v.string(), answers: listOf(v.string()) })),
    /** The index of the learner's answer. */
    vote: v.optional(v.number()),
    headline: v.optional(v.string()),
    lines: v.optional(listOf(v.string())),
  }),
  /** What became of the last progress report. */
  connection: v.object({ result: v.picklist(['accepted', 'refused', 'unreachable']) }),
  /** The timestamp distinguishes a repeated vote from the previous one. */
  vote: v.object({ question: v.number(), answer: v.number(), at: v.number() }),
};
type Files = { [Name in keyof typeof FILES]: Shape<(typeof FILES)[Name]> };
export type RoomNews = Files['news'];

type Owner = Pick<RoomLink, 'root' | 'pid'>;

function pathOf(root: string, name: keyof Files): string {
  return join(root, '.workshop', `room-${name}.json`);
}

/** Returns undefined if the file belongs to another run of `room`. */
export function readRoomFile<Name extends keyof Files>({ root, pid }: Owner, name: Name): Files[Name] | undefined {
  const file = v.object({ pid: v.literal(pid), content: FILES[name as keyof Files] });
  return readJson(file, readIfThere(pathOf(root, name)))?.content as Files[Name] | undefined;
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
