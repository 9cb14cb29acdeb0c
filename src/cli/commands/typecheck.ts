import { spawn } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { workingCompiler } from '../../course/source/compiler.ts';
import { isFile } from '../../course/source/imported-files.ts';
import { hasSolutions } from '../../course/content/material.ts';
import { NPM } from '../../platform/process/npm-command.js';
import { describeMissingFile } from '../../platform/fs/missing-file.js';
import { ROOT } from '../../platform/fs/root.ts';
import { ALL_STEPS } from '../../course/content/steps.ts';
import { UsageError, type Command } from '../../terminal/usage.ts';
import { firstUnreadable } from '../../course/source/diagnose.ts';

/**
 * Each TypeScript project, with the folders whose packages it needs. The steps and solutions are checked a second
 * time, without Node's types.
 */
const PROJECTS: Readonly<Record<string, readonly string[]>> = {
  '.': [],
  steps: [],
  solutions: [],
  slides: [],
  'src/classroom/live/page': [],
  web: ['web'],
  'test/slides': ['test/slides'],
  'test/web': ['web', 'test/slides'],
};
const CRASHED = `The compiler crashed and may be corrupted: run ${NPM} ci and try again.\n`;

export const typecheck: Command = {
  name: 'typecheck',
  summary: 'Type-check the project, and check that the steps use no Node or browser APIs.',
  usage: '',
  flags: {},
  async run() {
    const unreadable = firstUnreadable(join(ROOT, 'steps'), ALL_STEPS.at(-1)!);
    if (unreadable !== undefined) throw new UsageError(`steps/${unreadable}`);
    const { command, args } = await workingCompiler();
    if (!isFile(join(ROOT, 'steps', 'tsconfig.json'))) {
      throw new UsageError(describeMissingFile(ROOT, join(ROOT, 'steps', 'tsconfig.json')));
    }
    // An instructor may hold the solutions back, and our own tests import them.
    const isComplete = hasSolutions(ROOT);
    if (!isComplete) process.stdout.write('Skipped every folder but steps: the others need the solutions.\n');
    for (const project of isComplete ? Object.keys(PROJECTS) : ['steps']) {
      const reason = reasonToSkip(project);
      if (reason !== undefined) {
        process.stdout.write(`Skipped ${project}: ${reason}.\n`);
        continue;
      }
      const code = await exitCode(command, [...args, '--noEmit', '--project', join(ROOT, project)]);
      if (code === null) process.stderr.write(CRASHED);
      if (code !== 0) return 1;
    }
    return 0;
  },
};

function reasonToSkip(project: string): string | undefined {
  if (!existsSync(join(ROOT, project))) return 'this copy does not have it';
  const missing = PROJECTS[project]!.find((folder) => !existsSync(join(ROOT, folder, 'node_modules')));
  return missing && `install its tools with ${NPM} ci --prefix ${missing}`;
}

function exitCode(program: string, args: readonly string[]): Promise<number | null> {
  return new Promise((resolve, reject) => {
    spawn(program, [...args], { stdio: 'inherit' }).on('error', reject).on('close', resolve);
  });
}
