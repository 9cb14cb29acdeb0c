import { basename, dirname, join } from 'node:path';
import type { Finding } from './finding.ts';
import { filesIn, STANDALONE_FILES } from '../../../src/course/content/material.ts';
import { DECLARATION_FILE, type Step } from '../../../src/course/content/step.ts';
import { RECORD_FILE } from '../../../src/course/content/submission-record.ts';
import { helpersOf } from '../../../src/course/source/imported-files.ts';
import { ownTestsOf } from '../../../src/course/source/own-test-files.ts';
import { absentFolders } from '../../../src/course/declarations/read-course.ts';

/** What a folder holds. */
type Content = readonly [folder: string, names: readonly string[]];

/** Files that belong to nothing: in the folder of a step, a solution, and what is kept beside their tests. */
export function findStray(root: string, step: Step, options: { readonly inSteps: boolean }): Finding[] {
  const imported = helpersOf(join(root, 'solutions'), step).filter((file) => basename(dirname(file)) === step.folder);
  const code = [step.file, ...imported.map((file) => basename(file))];
  const answer = filesIn(root, `solutions/${step.folder}`).filter((name) => name === 'README.md');
  const inSteps: Content = [`steps/${step.folder}`, ['README.md', 'hints.md', ...code, DECLARATION_FILE, 'tsconfig.json', ...new Set(ownTestsOf(join(root, 'steps'), step).map((name) => name.split('/')[0]!))]];
  const expected: readonly Content[] = [
    [`solutions/${step.folder}`, [...code, ...answer]],
    ...(options.inSteps ? [inSteps] : []),
  ];
  const isOptional = (name: string): boolean => step.isOwn === true && ['hints.md', DECLARATION_FILE, 'tsconfig.json'].includes(name);
  const mutants = `test/mutants/${step.folder}`;
  const problem = `is not read: move this mistake into test/mistakes/${step.folder}.md (see docs/authoring.md)`;
  const unread = filesIn(root, mutants).map((name) => ({ where: `${mutants}/${name}`, problem }));
  const misplaced = expected.flatMap(([folder, names]) => [
    ...filesIn(root, folder).filter((name) => !names.includes(name)).map((name) => stray(`${folder}/${name}`, names.join(', '))),
    ...names.filter((name) => !isOptional(name) && !filesIn(root, folder).includes(name)).map((name) => ({ where: `${folder}/${name}`, problem: 'does not exist' })),
  ]);
  return [...misplaced, ...unread];
}

/** Folders and files beside those of the steps. */
export function findStrayFolders(root: string, steps: readonly Step[], options: { readonly inSteps: boolean }): Finding[] {
  const folders = [...steps.map(({ folder }) => folder), ...absentFolders(root, steps)];
  const documents = folders.map((folder) => `${folder}.md`);
  const inSteps: Content = ['steps', [...folders, 'tsconfig.json', 'console.d.ts', RECORD_FILE]];
  const expected: readonly Content[] = [
    ...(options.inSteps ? [inSteps] : []),
    ['solutions', [...folders, 'README.md', 'tsconfig.json', ...STANDALONE_FILES.map(({ file }) => basename(file))]],
    ['test/mistakes', documents],
    ['test/alternatives', [...folders, ...documents]],
    ['test/golden', ['terminal.svg']],
  ];
  return expected.flatMap(([folder, names]) =>
    filesIn(root, folder).filter((name) => !names.includes(name)).map((name) => stray(`${folder}/${name}`, names.join(', '))),
  );
}

function stray(where: string, allowed: string): Finding {
  return { where, problem: `is a stray file; expected only: ${allowed}` };
}
