/** Times every feature through the interface that people use, in a copy of the workshop with a learner's code. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { ALL_STEPS } from '../../../../src/course/content/course-steps.ts';
import { fileOf } from '../../../../src/course/content/step.ts';
import { styledSolution } from '../../../../src/course/content/variants.ts';
import { inScratchFolder } from '../../../../src/course/source/workspace.ts';
import { ROOT } from '../../../../src/platform/fs/root.ts';
import { copyWorkshop, openCommand } from '../watchers.ts';
import { timeCommands } from './commands.ts';
import { timePages } from './pages.ts';
import { HEADINGS, rowOf, type Report, type Timing } from './timing.ts';
import { timeFirstRuns } from './first-runs.ts';

const BROWSER_PACKAGES = ['packages/browser', 'packages/classroom/test/browser'];

/** Only the features whose names contain `filter` are timed. */
export function survey(code: string, filter: string, write: (text: string) => void): Promise<Timing[]> {
  const timings: Timing[] = [];
  const isWanted = (name: string): boolean => name.includes(filter);
  const report: Report = (timing) => {
    timings.push(timing);
    write(rowOf(timing));
  };
  write(HEADINGS);
  return inScratchFolder(ROOT, async (folder) => {
    const root = join(folder, 'workshop');
    copyWorkshop(root, code);
    // The reference has the bonus tasks' optimizations, which most learners skip.
    for (const step of code === join(ROOT, 'solutions') ? ALL_STEPS : []) {
      const source = styledSolution(ROOT, step, 'plain');
      if (source !== undefined) writeFileSync(join(root, 'steps', fileOf(step)), source);
    }
    // A learner's steps have been tested, and the processes that run them have been compiled.
    for (const command of [['list'], ['step', '2', '--plain']]) await openCommand(root, command).exit;
    await timePages(root, isWanted, report);
    if (BROWSER_PACKAGES.every((folder) => existsSync(join(ROOT, folder, 'node_modules')))) {
      if (isWanted('browser')) await timeBrowser(root, report);
    } else {
      write(
        `To include the browser, run ${BROWSER_PACKAGES.map((each) => `npm ci --prefix ${each}`).join(' and ')}.\n`,
      );
    }
    // These come last, because some of them replace the steps.
    await timeCommands(root, isWanted, report);
    await timeFirstRuns(join(folder, 'instructor'), isWanted, report);
    return timings;
  });
}

/** The browser's driver is one of the contributors' packages, so it runs in a process of its own. */
async function timeBrowser(root: string, report: Report): Promise<void> {
  const args = ['--import', 'tsx', 'packages/browser/test/browser/survey.ts', root];
  const child = spawn(process.execPath, args, { cwd: ROOT, stdio: ['ignore', 'pipe', 'inherit'] });
  const exit = once(child, 'close');
  for await (const line of createInterface(child.stdout)) {
    const [seconds, name = ''] = line.split('\t');
    report({ name: `browser: ${name}`, seconds: Number(seconds) });
  }
  if ((await exit)[0] !== 0) throw new Error('The survey of the browser edition failed.');
}
