/** Finds files that were saved under a slightly different name, or in the wrong folder. */
import { basename, join, dirname } from 'node:path';
import { statSync, existsSync, readdirSync } from 'node:fs';
import { isFile } from './imported-files.ts';
import { filesIn, readText } from '../content/material.ts';
import { nearMiss, plainName } from './misnamed-steps.ts';
import { liveTodos } from '../content/gap-state.ts';
import { ALL_STEPS } from '../content/course-steps.ts';
import { fileOf, type Step } from '../content/step.ts';

/** Finds a step file that was renamed (`push.ts.txt`, `Push.ts`) or moved to another folder. */
export function insteadOf(folder: string, step: Step): string | undefined {
  // It is easy to drag a file by accident in an editor's file tree.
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
 * Finds a copy of a step file, with different case or extension, that has more gaps filled in. Notepad's "Save as"
 * creates one, and the learner then keeps editing a file that is never loaded.
 */
export function findStrayCopy(folder: string, step: Step): string | undefined {
  const textOf = (name: string): string => readText(folder, `${step.folder}/${name}`);
  const todosIn = (name: string): number => liveTodos(textOf(name)).length;
  const similarName = new RegExp(`^${basename(step.file, '.ts')}(\\.ts)?\\.(txt|[mc]?[jt]sx?)$`, 'i');
  if (!isFile(join(folder, fileOf(step)))) return undefined;
  return filesIn(folder, step.folder)
    .filter((name) => name !== step.file && similarName.test(name) && isFile(join(folder, step.folder, name)))
    .find((name) => /^export /m.test(textOf(name)) && todosIn(name) < todosIn(step.file));
}

export function describeStrayCopy(folder: string, step: Step): string | undefined {
  const other = findStrayCopy(folder, step);
  const advice = `if it is your work, rename it to ${step.file}; otherwise move it out of the folder`;
  return other && `${step.folder}/${other} has more gaps filled in than ${step.file}: ${advice}`;
}

/** Returns a message if a file is missing, but one with different case or extension exists. */
export function suggestSimilarFile(file: string, noun: 'file' | 'folder' = 'file'): string | undefined {
  const near = existsSync(file) ? undefined : nearPath(file);
  return near === undefined ? undefined : `no such ${noun}, but ${near} exists`;
}

function nearPath(path: string): string | undefined {
  if (existsSync(path)) return path;
  const folder = dirname(path) === path ? undefined : nearPath(dirname(path));
  if (folder === undefined) return undefined;
  const names = namesIn(folder);
  const wanted = plainName(basename(path));
  const found =
    names.find((name) => plainName(name) === wanted) ??
    names.find((name) => stemOf(plainName(name)) === stemOf(wanted));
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
