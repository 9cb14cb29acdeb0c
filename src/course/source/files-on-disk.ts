import { relative, resolve, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { readIfThere } from '../../platform/fs/files.ts';
import { ROOT } from '../../platform/fs/root.ts';
import { slashed } from '../../platform/fs/slashed.ts';
import { solutionIfGiven } from '../content/material.ts';
import { knownSolutions, knownStarters } from './edition.ts';
import type { WorkshopFiles } from './workshop-files.ts';

export function filesOnDisk(root: string): WorkshopFiles {
  return {
    read: (path) => readIfThere(resolve(root, path)),
    resolve: (path) => resolve(root, path),
    nameIn(folder, file) {
      const path = file.startsWith('file:') ? fileURLToPath(file.replace(/\?.*$/, '')) : file;
      return path.startsWith(folder + sep) ? slashed(relative(root, path.replace(/\?isolated$/, ''))) : undefined;
    },
    solution: (step) => solutionIfGiven(root, step),
    solutions: (step) => knownSolutions(root, step),
    starters: (step) => knownStarters(root, step),
  };
}

/** The files of this copy. */
export const WORKSHOP: WorkshopFiles = filesOnDisk(ROOT);
