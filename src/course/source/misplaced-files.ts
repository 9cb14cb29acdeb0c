/** Finds files that were saved under a slightly different name, or in the wrong folder. */
import { basename, join, dirname } from 'node:path';
import { statSync, existsSync, readdirSync } from 'node:fs';
import { isFile } from './imported-files.ts';
import { filesIn, readText } from '../content/material.ts';
import { nearMiss, plainName } from './misnamed-steps.ts';
import { ALL_STEPS, fileOf, type Step } from '../content/steps.ts';

/** What lies in place of the file of a step: `push.ts.txt`, `Push.ts`, or the file itself in another folder. */
export function insteadOf(folder: string, step: Step): string | undefined {
  // A slip of the mouse in the editor's tree of files moves one.
  const elsewhere = [
    step.file,
    ...ALL_STEPS.filter((each) => each !== step).map((each) => `${each.folder}/${step.file}`),
  ];
  return renamedIn(folder, step) ?? elsewhere.find((name) => isFile(join(folder, name)));
}

export function renamedIn(folder: string, step: Step): string | undefined {
  return filesIn(folder, '.')
    .filter((name) => plainName(name) === plainName(step.folder) && statSync(join(folder, name)).isDirectory())
    .flatMap((name) => filesIn(folder, name).map((file) => [name, file]))
    .find(([, file]) => nearMiss([file!.replace(/\.rtf$/i, '')]) === fileOf(step))
    ?.join('/');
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

/** Says so if a file is not there, but one with another letter case or ending is. */
export function tellNearFile(file: string, noun: 'file' | 'folder' = 'file'): string | undefined {
  const near = existsSync(file) ? undefined : nearPath(file);
  return near === undefined ? undefined : `no such ${noun}, but ${near} exists`;
}

function nearPath(path: string): string | undefined {
  if (existsSync(path)) return path;
  const folder = dirname(path) === path ? undefined : nearPath(dirname(path));
  if (folder === undefined) return undefined;
  const names = namesIn(folder);
  const meant = plainName(basename(path));
  const found =
    names.find((name) => plainName(name) === meant) ?? names.find((name) => stemOf(plainName(name)) === stemOf(meant));
  return found === undefined ? undefined : join(folder, found);
}

function stemOf(name: string): string {
  return name.replace(/(?<=.)\.\w+(\.rtf)?$/, '');
}

function namesIn(folder: string): string[] {
  try {
    return readdirSync(folder);
  } catch {
    return [];
  }
}
