import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { workingCompiler } from '../../course/source/compiler.ts';
import { isFile } from '../../course/source/imported-files.ts';
import { hasSolutions } from '../../course/content/material.ts';
import { NPM } from '../../platform/process/npm-command.js';
import { describeMissingFile } from '../../platform/fs/missing-file.js';
import { ROOT } from '../../platform/fs/root.ts';
import { COURSE_STEPS } from '../../course/content/course-steps.ts';
import { beginActivity } from '../../terminal/activity.ts';
import type { Command, Project } from '../command.ts';
import { UsageError } from '../../platform/refusal.ts';
import { firstUnreadable } from '../../course/source/diagnose.ts';

/** The steps and solutions are checked a second time, without Node's types. */
const PROJECTS: readonly Project[] = [{ folder: '.' }, { folder: 'steps' }, { folder: 'solutions' }];
const CRASHED = `The compiler crashed and may be corrupted: run ${NPM} ci and try again.\n`;

export const typecheck: Command = {
  name: 'typecheck',
  summary: 'Type-check the project, and check that the steps use no Node or browser APIs.',
  usage: '',
  flags: {},
  async run(_args, { packages }) {
    const unreadable = COURSE_STEPS.map((step) => firstUnreadable(join(ROOT, 'steps'), step)).find(Boolean);
    if (unreadable !== undefined) throw new UsageError(`steps/${unreadable}`);
    const { command, args } = await workingCompiler();
    if (!isFile(join(ROOT, 'steps', 'tsconfig.json'))) {
      throw new UsageError(describeMissingFile(ROOT, join(ROOT, 'steps', 'tsconfig.json')));
    }
    // An instructor may hold the solutions back, and our own tests import them.
    const isComplete = hasSolutions(ROOT);
    if (!isComplete) process.stdout.write('Skipped every folder but steps: the others need the solutions.\n');
    const all = [...PROJECTS, ...packages.flatMap(({ projects = [] }) => projects)];
    for (const project of isComplete ? all : [{ folder: 'steps' }]) {
      const reason = reasonToSkip(project);
      if (reason !== undefined) {
        process.stdout.write(`Skipped ${project.folder}: ${reason}.\n`);
        continue;
      }
      if (!(await passes(command, args, project.folder))) return 1;
    }
    return 0;
  },
};

function reasonToSkip({ folder, installs = [] }: Project): string | undefined {
  if (!existsSync(join(ROOT, folder))) return 'this copy does not have it';
  const missing = installs.find((each) => !existsSync(join(ROOT, each, 'node_modules')));
  return missing && `install its tools with ${NPM} ci --prefix ${missing}`;
}

/** Other projects import the steps, but only the steps' own, less strict settings apply to a learner's code. */
async function passes(command: string, args: readonly string[], project: string): Promise<boolean> {
  const flags = ['--noEmit', '--pretty', 'false', '--project', join(ROOT, project)];
  const child = spawn(command, [...args, ...flags], { cwd: ROOT, stdio: ['ignore', 'pipe', 'inherit'] });
  let output = '';
  child.stdout.setEncoding('utf8').on('data', (text: string) => (output += text));
  const activity = beginActivity(`Checking ${project === '.' ? 'the workshop' : project}`);
  const [code] = await once(child, 'close');
  activity.end();
  const all = output.split(/^(?=\S)/m).filter((error) => error !== '');
  const errors = project === 'steps' ? all : all.filter((error) => !/^steps[\\/]/.test(error));
  process.stdout.write(errors.join(''));
  if (code === null) process.stderr.write(CRASHED);
  return code === 0 || (code !== null && all.length > 0 && errors.length === 0);
}
