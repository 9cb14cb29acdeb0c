/** The workshop folder of the browser edition: what the page was built with, and the learner's work, in memory. */
import { files as material } from 'generated:files';
import { versions } from 'generated:tests';
import type { WorkshopFiles } from '../../../src/course/source/workshop-files.ts';
import type { Files } from '../shared/protocol.ts';
import { normalize } from '../../../src/course/source/import-candidates.ts';
import { indexOfStep } from '../../../src/course/content/course-steps.ts';

let files = new Map<string, string>();

export function mount(work: Files): void {
  files = new Map(Object.entries({ ...material, ...work }));
}

export const WORKSHOP: WorkshopFiles = {
  read: (path) => files.get(normalize(path)),
  resolve: (path) => `/${normalize(path)}`,
  nameIn(folder, file) {
    const path = file.startsWith('file:') ? new URL(file).pathname : file;
    return path.startsWith(`${folder}/`) ? normalize(path) : undefined;
  },
  solution: ({ number }) => versions[indexOfStep(number)]!.solutions[0],
  solutions: ({ number }) => versions[indexOfStep(number)]!.solutions,
  starters: ({ number }) => versions[indexOfStep(number)]!.starters,
};

export function readText(path: string): string {
  const text = WORKSHOP.read(path);
  if (text === undefined) throw new Error(`${path} does not exist`);
  return text;
}

export function replaceFile(path: string, text: string): void {
  files.set(normalize(path), text);
}

export function filesBelow(folder: string): Files {
  return Object.fromEntries([...files].filter(([name]) => name.startsWith(`${folder}/`)));
}
