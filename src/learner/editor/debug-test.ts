import { relative } from 'node:path';
import type { Step } from '../../course/content/step.ts';
import { ROOT } from '../../platform/fs/root.ts';
import { firstFailure, isDone, type StepOutcome } from '../../runner/tests/outcome.ts';
import { verdictLines } from '../../runner/tests/render-outcome.ts';
import { TestRunner, type RunOptions } from '../../runner/tests/runner.ts';
import { displayOf } from '../../terminal/display.ts';
import { line } from '../../platform/text/line.ts';
import { WORKSHOP } from '../../course/source/files-on-disk.ts';

/** Evaluating expressions at a breakpoint uses CPU time, which must not count as an infinite loop. */
const CPU_SECONDS_WHILE_DEBUGGING = 3600;

/**
 * Finds the first failing test and runs it again alone, so that a breakpoint stops in that test and no other. Returns
 * whether the step is done.
 */
export async function debugFirstFailure(step: Step, folder: string): Promise<boolean> {
  const display = displayOf({ plain: true });
  const outcome = await withoutDebugger(() => runOnce(step, folder, {}));
  const only = firstFailure(outcome)?.title;
  display.print(verdictLines(WORKSHOP, outcome, { width: display.width ?? Infinity }));
  const isLoadable = outcome.trouble === undefined || outcome.tests.length > 0;
  if (!isLoadable) return false;
  display.print([line(only === undefined ? 'No test fails, so all of them will run.' : `Debugging: ${only}`, 'bold')]);
  await runOnce(step, folder, { only, patience: CPU_SECONDS_WHILE_DEBUGGING });
  return isDone(outcome);
}

async function runOnce(step: Step, folder: string, options: RunOptions): Promise<StepOutcome> {
  const runner = await TestRunner.open({ root: ROOT, code: relative(ROOT, folder) });
  try {
    return await runner.run(step, options);
  } finally {
    await runner.close();
  }
}

/** VS Code's debugger attaches to every Node process that inherits this variable. */
async function withoutDebugger<T>(run: () => Promise<T>): Promise<T> {
  const options = process.env.VSCODE_INSPECTOR_OPTIONS;
  delete process.env.VSCODE_INSPECTOR_OPTIONS;
  try {
    return await run();
  } finally {
    if (options !== undefined) process.env.VSCODE_INSPECTOR_OPTIONS = options;
  }
}
