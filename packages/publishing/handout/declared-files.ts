/** Finds the files that belong to the workshop, or that an instructor has added to it on purpose. */
import { ALL_STEPS } from '../../../src/course/content/course-steps.ts';
import {
  checksFileOf,
  DECLARATION_FILE,
  fileOf,
  idOf,
  testFileOf,
  type Step,
} from '../../../src/course/content/step.ts';
import { mistakesFile, workedAnswerFile } from '../../../src/course/content/variants.ts';
import { knownStarters, readManifest } from '../../../src/course/source/edition.ts';
import { EDITION_FOLDER } from '../../../src/course/source/workshop-files.ts';
import { RELEASE_LIST, editionChecksums, releaseFiles } from '../../../src/course/source/file-lists.ts';
import { EXAMPLES_FILE } from '../../../src/course/source/own-test-files.ts';
import { filesAt, KNOWN, trackedFiles } from '../../../src/course/files/repository-files.ts';
import { isBelow } from '../../../src/course/files/course-file.ts';
import { checksumOf } from '../../../src/course/files/release-files.ts';

/** Tools keep credentials and local settings in such files, and `git add -A` takes them without asking. */
const SETTINGS_FILE = /(^|\/)\.|\.env$/i;
/** The slide sections and incidents that the manual tells instructors to add. */
const SECTION_OR_INCIDENT = /^(slides\/content\/[^/]+\.md|incidents\/[^/]+\/(README\.md|[^/]+\.json))$/;

export interface Inventory {
  /** Every file that lies among the workshop's, or that `include` names. */
  readonly present: readonly string[];
  /** The checksum of each file as this copy received it, from a release or as a student edition. */
  readonly received: ReadonlyMap<string, string>;
  /** Whether `git add` can declare a file. */
  readonly hasGit: boolean;
  readonly isDeclared: (name: string) => boolean;
  /** Whether an import from a declared file is enough to declare this one. */
  readonly isImportable: (name: string) => boolean;
}

export function takeInventory(root: string, include: readonly string[]): Inventory {
  const edition = readManifest(root) === undefined ? [] : [EDITION_FOLDER];
  // A starter is generated, so it need not be on disk.
  const starters = ALL_STEPS.filter((step) => knownStarters(root, step).length > 0).map(
    (step) => `steps/${fileOf(step)}`,
  );
  const present = [...new Set([...filesAt(root, [...KNOWN, ...edition, ...include]), ...starters])].sort();
  const received = new Map([...releaseFiles(root), ...editionChecksums(root)]);
  const tracked = trackedFiles(root);
  const stepFiles = new Set(ALL_STEPS.flatMap(filesOfStep));

  function isDeclared(name: string): boolean {
    if (include.includes(name) || name === RELEASE_LIST || stepFiles.has(name)) return true;
    if (received.has(name)) {
      // A file that was taken out of git and then edited has become private.
      return tracked === undefined || tracked.has(name) || checksumOf(root, name) === received.get(name);
    }
    if (SETTINGS_FILE.test(name)) return false;
    if (isBelow(name, [...include, ...edition])) return true;
    return tracked === undefined ? SECTION_OR_INCIDENT.test(name) : tracked.has(name);
  }
  return {
    present,
    received,
    hasGit: tracked !== undefined,
    isDeclared,
    isImportable: (name) => !SETTINGS_FILE.test(name),
  };
}

/** Naming a step in the course's order declares these. */
export function filesOfStep(step: Pick<Step, 'folder' | 'file'>): string[] {
  const { folder } = step;
  return [
    ...['README.md', 'hints.md', DECLARATION_FILE, 'tsconfig.json', EXAMPLES_FILE].map(
      (name) => `steps/${folder}/${name}`,
    ),
    ...['steps', 'solutions'].map((top) => `${top}/${fileOf(step)}`),
    ...['svg', 'json'].map((extension) => `docs/diagrams/${folder}.${extension}`),
    `slides/content/${idOf(step)}.md`,
    workedAnswerFile(step),
    testFileOf(step),
    checksFileOf(step),
    mistakesFile(step),
    `test/alternatives/${folder}.md`,
  ];
}
