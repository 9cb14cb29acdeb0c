import { spawn } from 'node:child_process';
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

/** Everything, and then the steps and solutions again, which must do without Node's types. */
const PROJECTS = ['.', 'steps', 'solutions'];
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
    for (const project of hasSolutions(ROOT) ? PROJECTS : ['steps']) {
      const code = await exitCode(command, [...args, '--noEmit', '--project', join(ROOT, project)]);
      if (code === null) process.stderr.write(CRASHED);
      if (code !== 0) return 1;
    }
    return 0;
  },
};

function exitCode(program: string, args: readonly string[]): Promise<number | null> {
  return new Promise((resolve, reject) => {
    spawn(program, [...args], { stdio: 'inherit' }).on('error', reject).on('close', resolve);
  });
}
