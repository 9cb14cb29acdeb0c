import { existsSync, lstatSync } from 'node:fs';
import { join } from 'node:path';
import { filesIn } from '../content/material.ts';
import { EDITION_FOLDER } from '../source/workshop-files.ts';
import { gitOutput } from '../../platform/process/git-output.ts';

/** What lies at the top of the repository, for copies that git knows nothing of: an archive from a website, say. */
export const KNOWN = [
  ...['.ci', '.devcontainer', '.github', '.vscode', 'docs', 'slides', 'solutions', 'src', 'steps', 'test'],
  ...['.gitattributes', '.gitignore', '.npmignore', '.npmrc', 'AGENTS.md', 'CHANGELOG.md', 'CONTRIBUTING.md', 'LICENSE', 'README.md', 'WORKSHOP.md', 'package-lock.json', 'package.json', 'rumor.js', 'tsconfig.json', 'vitest.config.ts'],
  ...['course-order.txt', 'generated', 'incidents', 'packages', 'pnpm-workspace.yaml', 'rumor.cmd'],
  // Copies of 0.7.0 and earlier have these, and an upgrade keeps an instructor's own files in them.
  ...['bench', 'take-home', 'web'],
];

/** What is made here, at any depth of the folders that are known. */
const MADE = new Set(['node_modules', '.git', '.workshop', 'dist']);

export function isMade(name: string): boolean {
  return MADE.has(name);
}

export interface RepositoryFiles {
  /** Paths from the top, with slashes, in the order of their names. */
  readonly files: readonly string[];
  /** What lies among them and is not part of the repository, as far as that is known. */
  readonly strangers: readonly string[];
}

/**
 * The files that make up the repository, and nothing else that lies in its folder: submissions of
 * learners and reports with their names do, on the machine of whoever grades.
 */
export function repositoryFiles(root: string): RepositoryFiles {
  const tracked = trackedFiles(root);
  const isFile = (name: string): boolean => lstatSync(join(root, name), { throwIfNoEntry: false })?.isFile() === true;
  if (tracked !== undefined) return { files: [...tracked].filter(isFile).sort(), strangers: gitFiles(root, ['--others', '--exclude-standard', '--directory']) };
  const strangers = filesIn(root, '.').filter((name) => !KNOWN.includes(name) && name !== EDITION_FOLDER && !MADE.has(name));
  return { files: filesAt(root, [...KNOWN, EDITION_FOLDER]), strangers };
}

/** Undefined in a download, and where git is missing. */
export function trackedFiles(root: string): ReadonlySet<string> | undefined {
  const names = existsSync(join(root, '.git')) ? gitFiles(root, ['--cached']) : [];
  return names.length === 0 ? undefined : new Set(names);
}

/** The files at or below these paths, in order, without links and generated folders. */
export function filesAt(root: string, paths: readonly string[]): string[] {
  return [...new Set(paths.flatMap((path) => [...filesBelow(root, path)]))].sort();
}

/** No names at all where git is missing, or finds no checkout. */
function gitFiles(root: string, which: readonly string[]): string[] {
  return (gitOutput(root, ['ls-files', '-z', ...which]) ?? '').split('\0').filter((name) => name !== '');
}

function* filesBelow(root: string, name: string): Generator<string> {
  const kind = lstatSync(join(root, name), { throwIfNoEntry: false });
  if (kind?.isFile()) yield name;
  else if (kind?.isDirectory()) for (const inside of filesIn(root, name)) if (!MADE.has(inside)) yield* filesBelow(root, `${name}/${inside}`);
}
