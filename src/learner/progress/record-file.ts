/** The file that holds the learner's activity, its last good copy, and what to say if it cannot be used. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { FileTrouble } from '../../platform/fs/file-errors.ts';
import { readIfThere } from '../../platform/fs/files.ts';
import { replaceFile } from '../../platform/fs/replace-file.ts';
import { decode } from '../../platform/text/encoding.ts';
import { printWarning } from '../../terminal/progress.ts';
import type { ReadProblem, TextStorage } from '../model/record/activity-store.ts';

export const ACTIVITY_FILE = '.workshop/record.json';
const LAST_GOOD = `${ACTIVITY_FILE}.last-good`;

let show = (notice: string): void => printWarning(`${notice}\n`);
/** A command may open the record several times. */
const shown = new Set<string>();

/** For a command that has a better place for these notices than standard error. */
export function showRecordNoticesWith(listener: (notice: string) => void): void {
  show = listener;
}

export function recordStorage(root: string): TextStorage {
  const file = join(root, ACTIVITY_FILE);
  let asideName: string | undefined;
  return {
    read: () => (existsSync(file) ? decode(readFileSync(file)) : undefined),
    write: (text) => replaceFile(file, text),
    putAside() {
      asideName = setAside(root, readFileSync(file));
    },
    isFull: (error) => error instanceof FileTrouble && ['ENOSPC', 'EDQUOT'].includes(String(error.cause)),
    backup: { read: () => readIfThere(join(root, LAST_GOOD)), write: (text) => keepCopy(join(root, LAST_GOOD), text) },
    report(problem) {
      const notice = describeReadProblem(problem, asideName);
      if (!shown.has(root + notice)) show(notice);
      shown.add(root + notice);
    },
  };
}

/** Another copy of the workshop is only read. */
export function readOnly({ read, isFull, backup }: TextStorage, report: TextStorage['report']): TextStorage {
  const ignore = (): void => {};
  return { read, isFull, report, write: ignore, putAside: ignore, backup: backup && { ...backup, write: ignore } };
}

/** Never replaces a file that was set aside earlier. Returns the name. */
function setAside(root: string, bytes: Buffer): string {
  for (let count = 1; ; count++) {
    const name = `${ACTIVITY_FILE}.unreadable${count === 1 ? '' : `-${count}`}`;
    if (!existsSync(join(root, name))) replaceFile(join(root, name), bytes);
    else if (!readFileSync(join(root, name)).equals(bytes)) continue;
    return name;
  }
}

function keepCopy(file: string, text: string): void {
  try {
    if (readIfThere(file) !== text) replaceFile(file, text);
  } catch (error) {
    // The record itself is whole.
    if (!(error instanceof FileTrouble)) throw error;
  }
}

function describeReadProblem(problem: ReadProblem, asideName: string | undefined): string {
  if (problem.kind === 'newer') {
    const cause = `${ACTIVITY_FILE} is from a newer version of the workshop`;
    return `${cause}, so your decisions and results are neither used nor saved.`;
  }
  const cause = `${ACTIVITY_FILE} ${problem.kind === 'damaged' ? 'was damaged' : 'cannot be read'}`;
  const effect = problem.isRestored
    ? 'so its last good copy is used. Your latest decisions and results may be missing.'
    : 'and it has no good copy. Your decisions, results and last passing versions may be missing.';
  return `${cause}, ${effect}${asideName === undefined ? '' : ` The damaged file is now ${asideName}.`}`;
}
