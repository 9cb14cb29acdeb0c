/** Checks that what an instructor is about to hand out follows the course's limits. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { filesIn } from '../../../src/course/content/material.ts';
import { readManifest } from '../../../src/course/source/edition.ts';
import { checksum } from '../../../src/platform/fs/checksum.ts';
import { readIfThere } from '../../../src/platform/fs/files.ts';
import { isSameRepository } from '../../../src/platform/process/git.js';
import { originOf, repositoryOf, addressOf } from '../edition/repository.ts';
import { filesAt, isMade } from '../../../src/course/files/repository-files.ts';
import { COURSE_FILE, type Course } from '../../../src/course/files/course-file.ts';
import { editionChecksums } from '../../../src/course/source/file-lists.ts';
import { buildsBeyond } from './builds.ts';
import { Handout } from './handout.ts';
import { limitsOf } from './limits.ts';
import { hasCourseRules, PACKAGE_RULES } from '../../../src/course/files/package-rules.ts';
import { isCodeOfRemovedStep } from '../edition/write-edition.ts';

const PUBLISH = 'run node rumor publish again';

export function problemsOfHandouts(root: string, course: Course): string[] {
  const handout = new Handout(root, limitsOf(root, course));
  const builds = buildsBeyond(root, handout.limits).map(
    ({ path, command }) => `${path} may contain what ${COURSE_FILE} keeps back: run node rumor ${command}`,
  );
  const rules = hasCourseRules(root) ? [] : [`${PACKAGE_RULES} lets npm pack include every solution: ${PUBLISH}`];
  return [...problemsOfEdition(handout, course.folder), ...builds, ...rules];
}

/** The course file may have been edited since the edition was written, and so may the edition. */
function problemsOfEdition(handout: Handout, folder: string): string[] {
  if (readManifest(folder) === undefined) return [];
  const published = editionChecksums(folder);
  const names = filesAt(
    folder,
    filesIn(folder, '.').filter((name) => !isMade(name)),
  );
  return names.flatMap((name) => {
    const file = join(folder, name);
    const isKeptBack = handout.keepsBack(name) && !isCodeOfRemovedStep(name);
    if (published.has(name) && isKeptBack) return [`${file} is now kept back: ${PUBLISH}`];
    const bytes = readFileSync(file);
    const isAsPublished = checksum(bytes) === published.get(name);
    // A lesson and its hints are published whole unless the course limits them.
    if (isAsPublished && !name.startsWith('steps/')) return [];
    const leak = handout.findLeak(bytes);
    if (leak === undefined) return [];
    return [`${file} contains ${leak}: ${isAsPublished ? PUBLISH : 'remove that part'}`];
  });
}

export function courseWarnings(root: string, { folder }: Course): string[] {
  const warnings: string[] = [];
  if (!existsSync(folder)) warnings.push(`the student edition is no longer in ${folder}, so it was not checked`);
  const [remote, manifest] = [addressOf(folder), readManifest(folder)];
  if (remote !== undefined && manifest !== undefined && remote !== manifest.repository) {
    warnings.push(`forks and template copies cannot find the course at ${remote}; ${PUBLISH}`);
  }
  const { address } = repositoryOf(originOf(root));
  const opening = readIfThere(join(root, 'slides', 'content', 'opening.md')) ?? '';
  const named = opening.split(/[\s`<>()]+/).map((word) => repositoryOf(word).address);
  if (URL.canParse(address) && named.some((each) => isSameRepository(each, address))) {
    const advice = "put the student edition's address in slides/content/opening.md";
    warnings.push(`the slides tell students to clone ${address}, which has all the solutions; ${advice}`);
  }
  return warnings;
}
