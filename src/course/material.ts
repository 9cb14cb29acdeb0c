import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { decode } from './decode.ts';
import { fileOf, type Step } from './steps.ts';

/** Reads a file below `root`, with the line ends of this repository. */
export function readText(root: string, where: string): string {
  return decode(readFileSync(join(root, where)));
}

export function solutionOf(root: string, step: Step): string {
  return readText(root, `solutions/${fileOf(step)}`);
}

/** The names in a folder, sorted; none if there is no such folder. */
export function filesIn(root: string, folder: string): string[] {
  return existsSync(join(root, folder)) ? readdirSync(join(root, folder)).sort() : [];
}
