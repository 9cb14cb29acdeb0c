import { existsSync, readFileSync, statSync } from 'node:fs';
import { basename, dirname, join, relative, resolve } from 'node:path';
import { transformSync, type Location, type TransformFailure } from 'esbuild';
import { filesBelow } from '../../platform/fs/copy-folder.ts';
import { encodingOf } from '../../platform/fs/decode.ts';
import { helpersOf, isFile } from './imported-files.ts';
import { filesIn, readText } from '../content/material.ts';
import { nearMiss, plainName } from './misnamed-steps.ts';
import { ROOT } from '../../platform/fs/root.ts';
import { slashed } from '../../platform/fs/slashed.ts';
import { fileOf, STEPS, type Step } from '../content/steps.ts';
import { CONFLICT } from '../../platform/fs/merge-conflicts.js';

/** Windows PowerShell and some editors save text in UTF-16. Node and Vite do not read that. */
export function isUtf16(file: string): boolean {
  return encodingOf(readFileSync(file)).startsWith('utf-16');
}

/** These go on after the name of a file. */
export const UTF16 =
  'is encoded as UTF-16 and cannot be run: save it as UTF-8 (node rumor update converts files in steps/)';
export const DAMAGED =
  "is corrupted, possibly by a power failure: restore it from your editor's history, or run node rumor reset";
export { CONFLICT };

/** One of git's marks. People often delete only some of them. */
export const MARK = /^([<=>|])\1{6}( |$)/m;

/** The same sentence, with the line of the first mark. */
export function conflictIn(text: string): string {
  return `${CONFLICT}, starting at line ${text.split('\n').findIndex((line) => MARK.test(line)) + 1}`;
}

/** Why the file cannot be run, as far as a look at it tells. */
export function whyUnreadable(file: string): string | undefined {
  if (!statSync(file).isFile()) return 'is not a regular file';
  if (isUtf16(file)) return UTF16;
  // As Node reads it: what is not UTF-8 becomes U+FFFD.
  const text = readFileSync(file, 'utf8');
  if (isDamaged(text)) return DAMAGED;
  if (text.startsWith('{\\rtf')) return 'is saved as rich text (RTF): save it as plain text';
  const mixed = text.split('\n').findIndex((line) => line.includes('\0')) + 1;
  if (mixed > 0) return `has UTF-16 text on line ${mixed}, probably from >> in PowerShell: delete and retype it`;
  // In comments and strings, marks and odd characters do no harm.
  const stop = MARK.test(text) || /(?!^\uFEFF)[\p{Cf}\uFFFD]/u.test(text) ? syntaxErrorIn(text) : undefined;
  if (stop === undefined) return undefined;
  if (hasConflict(text) || MARK.test(stop.lineText)) return conflictIn(text);
  const rest = Buffer.from(stop.lineText).subarray(stop.column).toString();
  if (/^\w*\uFFFD/.test(rest)) return `has invalid UTF-8 on line ${stop.line}: save the file as UTF-8`;
  if (!/^\p{Cf}/u.test(rest)) return undefined;
  return `has an invisible character on line ${stop.line}, probably pasted from a chat: retype the line`;
}

function syntaxErrorIn(text: string): Location | undefined {
  try {
    transformSync(text, { loader: 'ts', logLevel: 'silent', tsconfigRaw: {} });
    return undefined;
  } catch (error) {
    return (error as TransformFailure).errors?.[0]?.location ?? undefined;
  }
}

export function isDamaged(text: string): boolean {
  return text.includes('\0\0');
}

export function hasConflict(text: string): boolean {
  return /^(<{7}|>{7}) /m.test(text);
}

/** One mark in code that parses is only a comment or a string. */
export function hasConflictInCode(text: string): boolean {
  return /^<{7} [^]*^>{7} /m.test(text) || (MARK.test(text) && syntaxErrorIn(text) !== undefined);
}

/** What lies in place of the file of a step: `push.ts.txt`, `Push.ts`, or the file itself in another folder. */
export function insteadOf(folder: string, step: Step): string | undefined {
  // A slip of the mouse in the editor's tree of files moves one.
  const elsewhere = [step.file, ...STEPS.filter((each) => each !== step).map((each) => `${each.folder}/${step.file}`)];
  return renamedIn(folder, step) ?? elsewhere.find((name) => isFile(join(folder, name)));
}

function renamedIn(folder: string, step: Step): string | undefined {
  return filesIn(folder, '.')
    .filter((name) => plainName(name) === plainName(step.folder) && statSync(join(folder, name)).isDirectory())
    .flatMap((name) => filesIn(folder, name).map((file) => [name, file]))
    .find(([, file]) => nearMiss([file!.replace(/\.rtf$/i, '')]) === fileOf(step))
    ?.join('/');
}

/** Says so if the file of a step is missing, and one with nearly its name is there. */
export function misnamedIn(folder: string, step: Step): string | undefined {
  const instead = existsSync(join(folder, fileOf(step))) ? undefined : insteadOf(folder, step);
  if (instead === undefined) return undefined;
  const advice = renamedIn(folder, step) === undefined ? 'move it back' : 'rename it';
  return `${fileOf(step)} is missing, but ${instead} exists: ${advice}`;
}

/**
 * A file beside that of a step, with another letter case or ending, in which more gaps are written. "Save as" in
 * Notepad makes one, and then the work goes on in a file that nothing reads.
 */
export function workBeside(folder: string, step: Step): string | undefined {
  const textOf = (name: string): string => readText(folder, `${step.folder}/${name}`);
  const todosIn = (name: string): number => textOf(name).split('TODO step').length;
  const alike = new RegExp(`^${basename(step.file, '.ts')}(\\.ts)?\\.(txt|[mc]?[jt]sx?)$`, 'i');
  if (!isFile(join(folder, fileOf(step)))) return undefined;
  return filesIn(folder, step.folder)
    .filter((name) => alike.test(name) && isFile(join(folder, step.folder, name)))
    .find((name) => /^export /m.test(textOf(name)) && todosIn(name) < todosIn(step.file));
}

/** Says so if there is such a file, and what to do. */
export function tellWorkBeside(folder: string, step: Step): string | undefined {
  const other = workBeside(folder, step);
  const advice = `if it is your work, rename it to ${step.file}; otherwise move it out of the folder`;
  return other && `${step.folder}/${other} has more gaps filled in than ${step.file}: ${advice}`;
}

/** Why a step cannot import a file of the learner's own. It goes on after the name of the step's file. */
export function unreadableHelper(folder: string, step: Step): string | undefined {
  const reasons = helpersOf(folder, step).map((file) => {
    const name = basename(file);
    if (existsSync(file)) {
      const why = whyUnreadable(file);
      return why && `imports ${name}, which ${why}`;
    }
    const plain = (path: string): string => path.split('/').map(plainName).join('/');
    const meant = slashed(relative(folder, file));
    const instead = filesBelow(folder).find((each) => plain(each) === plain(meant));
    if (instead === undefined) return undefined;
    const [typed, there] = dirname(instead) === dirname(meant) ? [name, basename(instead)] : [meant, instead];
    return `imports ${typed}, but the file is named ${there}`;
  });
  return reasons.find(Boolean);
}

/** Names the file of a step if it cannot be run, and says why. */
export function stepUnreadable(folder: string, step: Step): string | undefined {
  const file = join(folder, fileOf(step));
  if (!existsSync(file)) return misnamedIn(folder, step);
  const why = whyUnreadable(file) ?? unreadableHelper(folder, step);
  return why && `${fileOf(step)} ${why}`;
}

/** The first file up to a step that cannot be run, and why. */
export function firstUnreadable(folder: string, { number }: Step): string | undefined {
  return STEPS.slice(0, number)
    .map((step) => stepUnreadable(folder, step))
    .find(Boolean);
}

/** Says so if an import failed because the file of a step is gone. */
export function missingStep(folder: string, error: unknown): string | undefined {
  const step = STEPS.find((each) => String(error).includes(each.file) && !existsSync(join(folder, fileOf(each))));
  if (step === undefined) return undefined;
  const advice = resolve(folder) === join(ROOT, 'steps') ? `: run node rumor reset ${step.number} to restore it` : '';
  return `${fileOf(step)} is missing${advice}`;
}
