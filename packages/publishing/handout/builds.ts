/** The handouts that commands leave in `dist`, which outlive the limits that they were built under. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { isFile } from '../../../src/course/source/imported-files.ts';
import { removeFolder } from '../../../src/platform/fs/remove.js';
import { isWithinLimits, limitsOf, type Limits } from './limits.ts';
import { keepFromPacking } from '../../../src/course/files/package-rules.ts';

export interface Build {
  readonly path: string;
  /** The `rumor` command that builds it. */
  readonly command: string;
}

const BUILDS: readonly Build[] = [
  { path: 'dist/workshop.html', command: 'web build' },
  { path: 'dist/rumor-kit.zip', command: 'kit' },
  { path: 'dist/slides/index.html', command: 'slides build' },
  { path: 'dist/slides/rumor-has-it.pdf', command: 'slides pdf' },
];

/** The builds that may contain something which these limits keep back. */
export function buildsBeyond(root: string, limits: Limits): Build[] {
  return BUILDS.filter(({ path }) => {
    const file = join(root, path);
    return existsSync(join(root, path)) && !isWithinLimits(isFile(file) ? readFileSync(file, 'latin1') : '', limits);
  });
}

/** Removes those builds, so that they cannot be handed out by mistake. Returns a sentence for each. */
export function withdrawBuilds(root: string, limits: Limits): string[] {
  return buildsBeyond(root, limits).map(({ path, command }) => {
    removeFolder(join(root, path));
    return `Removed ${path}, which may contain what you now keep back. To build it again, run node rumor ${command}`;
  });
}

/** `course.json` may have been edited, or pulled. Applies it to what npm would pack, and to the earlier builds. */
export function enforceCourse(root: string): string[] {
  const limits = limitsOf(root);
  if (!limits.isCourse) return [];
  return [...keepFromPacking(root), ...withdrawBuilds(root, limits)];
}
