import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as v from 'valibot';
import { decode } from '../../platform/text/encoding.ts';
import { FileTrouble, nameOf } from '../../platform/fs/file-errors.ts';
import { moveFile, replaceFile } from '../../platform/fs/replace-file.ts';
import { saveEarlierActivity } from './folder-activity.ts';
import { lookAt } from './written-files.ts';
import { isNewerThan, readJson, readValue } from '../../platform/schema.ts';
import { AT_THE_START, State, STATE_VERSION, type Progress } from './state-format.ts';
import { COURSE_STEPS, FIRST_STEP } from '../../course/content/course-steps.ts';

/** Where the workshop keeps what it remembers. Relative to the root; git ignores the folder. */
export const STATE_FILE = '.workshop/state.json';

/** The learner has chosen a command for the editor; `auto` takes an earlier choice back. */
export function choosingEditor(progress: Progress, editor: string | undefined): Progress {
  if (editor === undefined) return progress;
  return { ...progress, openEditor: true, missingEditor: undefined, editor: editor === 'auto' ? undefined : editor };
}

/** The remembered progress. `notice` is a sentence for the learner when something was wrong with it. */
export interface Loaded {
  readonly progress: Progress;
  /** False when there was nothing to remember. */
  readonly found: boolean;
  readonly notice?: string;
  /** False when the file must be left alone. */
  readonly writable: boolean;
}

/** Reads the progress in `file`. A file that makes no sense is told about, put aside, and replaced. */
export function loadProgress(file: string): Loaded {
  let text: string;
  try {
    text = decode(readFileSync(file));
  } catch (error) {
    const fresh = { progress: AT_THE_START, found: false, writable: true };
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return fresh;
    return { ...fresh, notice: `${nameOf(file)} cannot be read; starting without it.` };
  }
  const stored = readJson(v.unknown(), text);
  if (isNewerThan(STATE_VERSION, stored)) {
    const notice = `${nameOf(file)} was written by a newer version of the workshop; it was left unchanged, and this session's progress will not be saved.`;
    return { progress: AT_THE_START, found: false, writable: false, notice };
  }
  const progress = readValue(State, stored);
  if (progress !== undefined) return { progress, found: true, writable: true };
  return { progress: AT_THE_START, found: false, writable: true, notice: putAside(file) };
}

/** Writes the progress so that a crash leaves the old file or the new one. Answers with a notice if it cannot. */
export function saveProgress(file: string, progress: Progress): string | undefined {
  const unsaved = saveEarlierActivity(file);
  if (unsaved !== undefined) return unsaved;
  try {
    replaceFile(file, `${JSON.stringify({ version: STATE_VERSION, ...progress }, null, 2)}\n`);
    return undefined;
  } catch (error) {
    if (!(error instanceof FileTrouble)) throw error;
    return `${error.message}; your progress will not be saved.`;
  }
}

/** Remembers that the learner is at another step. Answers false where nothing can be remembered. */
export function moveTo(file: string, step: number): boolean {
  const { progress, writable } = loadProgress(file);
  return writable && saveProgress(file, { ...progress, current: step }) === undefined;
}

/** A command's positional arguments, or else the current step. Without saved progress, that is the last one begun. */
export function orCurrentStep(root: string, positionals: readonly string[]): readonly string[] {
  if (positionals.length > 0) return positionals;
  const { progress, found } = loadProgress(join(root, STATE_FILE));
  if (found) return [String(progress.current)];
  const files = lookAt(root, 'steps');
  const lastBegun = COURSE_STEPS.findLast((_, index) => ['own', 'reference'].includes(files[index]!.file));
  return [String((lastBegun ?? FIRST_STEP).number)];
}

function putAside(file: string): string {
  const aside = `${file}.unreadable`;
  try {
    moveFile(file, aside);
    return `${nameOf(file)} was invalid and has been moved to ${nameOf(aside)}; your progress will be rebuilt from your code.`;
  } catch {
    return `${nameOf(file)} is invalid; your progress will be rebuilt from your code.`;
  }
}
