/** Writes the feedback files so that an upload delivers this assignment's feedback and nothing else. */
import { existsSync, mkdirSync, readdirSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import { isFile } from '../../../src/course/source/imported-files.ts';
import { fileTrouble } from '../../../src/platform/fs/file-errors.ts';
import { readIfThere } from '../../../src/platform/fs/files.ts';
import { JUNK_FILES } from '../../../src/platform/fs/junk.ts';
import { moveFile, replaceFile } from '../../../src/platform/fs/replace-file.ts';
import { writeWithBackup } from '../../../src/platform/fs/write-with-backup.ts';
import { zip } from '../../../src/platform/fs/zip-writer.ts';
import { plural } from '../../../src/platform/text/line.ts';
import { printableName } from '../../../src/platform/text/printable.ts';
import type { FillResult } from '../gradebook/fill-gradebook.ts';
import { FEEDBACK_TITLE, stepsIn, type FeedbackFile } from './feedback.ts';

export const ZIP = /\.zip$/i;
/** Earlier releases kept backups among the feedback files, under names that Moodle delivers. */
const OLD_BACKUP = /-before-\d+\.txt$/;
const FEEDBACK_NAME = /[-_]feedback(-\d+)?(-before-\d+)?\.txt$/;
const MAX_LISTED_FILES = 5;

/** Writes a zip or a folder, and returns what to tell the instructor. Deletes nothing, and moves only feedback. */
export function writeFeedback(path: string, files: readonly FeedbackFile[]): string[] {
  const summary = `${path}: wrote ${plural(files.length, 'feedback file')}.`;
  if (ZIP.test(path)) {
    const backup = writeWithBackup(path, Buffer.concat([...zip(files)]));
    return backup === undefined ? [summary] : [summary, `The previous feedback was saved as ${backup}.`];
  }
  try {
    return [summary, ...writeFolder(path, files)];
  } catch (error) {
    throw fileTrouble(error, path) ?? error;
  }
}

/** Feedback on the same steps stays, so that late work can be added to a folder. */
function writeFolder(folder: string, files: readonly FeedbackFile[]): string[] {
  const { earlier, foreign } = readFolder(folder);
  const lines: string[] = [];
  const texts = new Map<string, string>();
  const taken = new Set(foreign.map(collisionKey));
  const reserved = new Set(files.map(({ name }) => collisionKey(name)));
  for (const file of files) {
    let name = file.name;
    if (taken.has(collisionKey(name))) {
      for (let count = 2; taken.has(collisionKey(name)) || reserved.has(collisionKey(name)); count++) {
        name = file.name.replace(/(-\d+)?\.txt$/, `-${count}.txt`);
      }
      reserved.add(collisionKey(name));
      lines.push(`${file.name} is taken by a file that grade did not write, so the feedback is in ${name}.`);
    }
    texts.set(name, Buffer.from(file.bytes).toString());
  }

  const assignment = [...texts.values()].map(stepsIn).find(Boolean);
  const outdated: string[] = [];
  const sameSteps: string[] = [];
  for (const [name, text] of earlier) {
    if (text === texts.get(name)) continue;
    if (reserved.has(collisionKey(name)) || OLD_BACKUP.test(name) || stepsIn(text) !== assignment) outdated.push(name);
    else sameSteps.push(name);
  }
  if (outdated.length > 0) {
    const backup = makeBackupFolder(folder);
    for (const name of outdated) moveFile(join(folder, name), join(backup, name));
    lines.push(`Moved ${plural(outdated.length, 'file')} of an earlier run to ${relative('.', backup)}.`);
  }
  for (const [name, text] of texts) replaceFile(join(folder, name), text);
  if (sameSteps.length > 0) lines.push(`Kept from an earlier run on the same steps: ${listFiles(sameSteps)}`);
  if (foreign.length > 0)
    lines.push(`Warning: ${folder} also has other files, left as they are: ${listFiles(foreign)}`);
  return lines;
}

/** Separates the feedback of earlier runs, by name, from the files that someone else put there. */
function readFolder(folder: string): { earlier: Map<string, string>; foreign: string[] } {
  const earlier = new Map<string, string>();
  const foreign: string[] = [];
  const present = existsSync(folder) ? readdirSync(folder).sort() : [];
  for (const name of present.filter((each) => !each.startsWith('.') && !JUNK_FILES.test(each))) {
    const file = join(folder, name);
    const text = FEEDBACK_NAME.test(name) && isFile(file) ? (readIfThere(file) ?? '') : '';
    if (text.startsWith(FEEDBACK_TITLE)) earlier.set(name, text);
    else foreign.push(name);
  }
  return { earlier, foreign };
}

/** Two names collide if Moodle delivers them as the same file, or if they differ only in letter case. */
function collisionKey(name: string): string {
  return /_\d+_assignsubmission_file_.*/.exec(name)?.[0] ?? name.normalize().toLowerCase();
}

/** It goes beside the feedback folder, because Moodle also delivers the files in subfolders. */
function makeBackupFolder(folder: string): string {
  let count = 1;
  while (existsSync(`${resolve(folder)}-before-${count}`)) count++;
  const backup = `${resolve(folder)}-before-${count}`;
  mkdirSync(backup);
  return backup;
}

function listFiles(names: readonly string[]): string {
  const more = names.length > MAX_LISTED_FILES ? [`and ${names.length - MAX_LISTED_FILES} more`] : [];
  return [...names.slice(0, MAX_LISTED_FILES).map(printableName), ...more].join('; ');
}

/** Names each student whose feedback an upload would not deliver. */
export function describeUndelivered(files: readonly FeedbackFile[], gradebook?: FillResult): string[] {
  const isMoodle = gradebook?.isMoodle === true || files.some(({ result }) => result.system === 'moodle');
  if (!isMoodle) return ['The files are not named for an LMS upload, so send each student theirs.'];
  const hasComment = ({ result }: FeedbackFile): boolean =>
    gradebook?.feedbackColumn !== undefined && gradebook.rows.get(result)?.grade !== undefined;
  const lines: string[] = [];
  for (const file of files) {
    const student = file.result.name;
    if (file.hasMoodleId) {
      if (gradebook?.feedbackColumn === undefined || hasComment(file)) continue;
      lines.push(`${student} has no comment in the gradebook, and gets feedback only if you upload the files.`);
    } else if (hasComment(file)) {
      lines.push(`${student} gets only the comment in the gradebook: Moodle cannot deliver ${file.name}.`);
    } else {
      lines.push(`${student} will get no feedback from Moodle, for lack of a participant ID. Send them ${file.name}.`);
    }
  }
  return lines;
}
