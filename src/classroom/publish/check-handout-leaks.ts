/** Checks that nothing an instructor hands out contains an unreleased solution or hint. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { zipEntries } from '../../grade/archives/zip.ts';
import { ALL_STEPS } from '../../course/content/steps.ts';
import { readManifest } from '../../course/source/edition.ts';
import { readIfThere } from '../../platform/fs/files.ts';
import { isSameRepository } from '../../platform/process/git.js';
import { EDITION_NAME } from '../browser/edition.ts';
import { originOf, repositoryOf } from '../deck/repository.ts';
import { KIT_NAME } from '../kit/kit.ts';
import { buildPages } from '../live/pages.ts';
import { addressOf, type Course } from './course.ts';
import { hintFinder, leakFinder, leaksIn } from './leaks.ts';

const MAX_FILE_BYTES = 64 << 20;
const NOT_HANDED_OUT = new Set(['.git', 'node_modules', '.workshop']);

/** Searches the browser edition and the kit in `dist/`, which may have been built before solutions were withheld. */
export function leaksInBuilds(root: string, course: Course): string[] {
  const page = readIfThere(join(root, 'dist', EDITION_NAME)) ?? '';
  const kit = join(root, 'dist', `${KIT_NAME}.zip`);
  const entries = existsSync(kit) ? zipEntries(readFileSync(kit)) : [];
  const sources = entries.filter(({ kind, name }) => kind === 'file' && !name.includes('/_cacache/'));
  const finders = { solutions: leakFinder(root, course.released), hints: hintFinder(root, course) };
  const leaks: string[] = [];
  for (const [what, findLeak] of Object.entries(finders)) {
    if (findLeak(page) !== undefined) {
      leaks.push(`dist/${EDITION_NAME} contains unreleased ${what}: run node rumor web build`);
    }
    if (sources.some(({ bytes }) => findLeak(bytes(MAX_FILE_BYTES).toString()) !== undefined)) {
      leaks.push(`dist/${KIT_NAME}.zip contains unreleased ${what}: run node rumor kit`);
    }
  }
  return leaks;
}

export async function leaksInHandouts(root: string, course: Course): Promise<string[]> {
  const pages = [...(await buildPages())].map(([path, { text }]) => [`the room's ${path}`, Buffer.from(text)] as const);
  const copy = existsSync(course.folder) ? [...filesIn(course.folder)] : [];
  const hints = leaksIn(copy, hintFinder(root, course), 'unreleased hints');
  return [
    ...leaksIn([...copy, ...pages], leakFinder(root, course.released)),
    ...hints.map((leak) => `${leak}: run node rumor publish again`),
    ...leaksInBuilds(root, course),
  ];
}

export function courseWarnings(root: string, { folder, released }: Course): string[] {
  const warnings: string[] = [];
  if (!existsSync(folder)) warnings.push(`the student edition is no longer in ${folder}, so it was not checked`);
  const [remote, manifest] = [addressOf(folder), readManifest(folder)];
  if (remote !== undefined && manifest !== undefined && remote !== manifest.repository) {
    warnings.push(`forks and template copies cannot find the course at ${remote}; run node rumor publish again`);
  }
  const { address } = repositoryOf(originOf(root));
  const opening = readIfThere(join(root, 'slides', 'content', 'opening.md')) ?? '';
  const named = opening.split(/[\s`<>()]+/).map((word) => repositoryOf(word).address);
  const isNamed = opening.includes('{repository}') || named.some((each) => isSameRepository(each, address));
  if (URL.canParse(address) && isNamed) {
    const advice = "put the student edition's address in slides/content/opening.md";
    warnings.push(`the slides tell students to clone ${address}, which has all the solutions; ${advice}`);
  } else if (opening.includes('{folder}') && !opening.includes('{repository}')) {
    warnings.push("replace {folder} in slides/content/opening.md with the name of the student edition's repository");
  }
  if (released < ALL_STEPS.length && existsSync(join(root, 'dist', 'slides'))) {
    warnings.push('the deck in dist/slides contains unreleased solutions, so do not share it');
  }
  return warnings;
}

function* filesIn(folder: string): Generator<readonly [string, Buffer]> {
  for (const item of readdirSync(folder, { withFileTypes: true })) {
    const path = join(folder, item.name);
    if (item.isFile()) yield [path, readFileSync(path)];
    else if (item.isDirectory() && !NOT_HANDED_OUT.has(item.name)) yield* filesIn(path);
  }
}
