import { join } from 'node:path';
import { codeFlag, codeFolder } from '../../course/source/code-folder.ts';
import { STATE_FILE } from '../../learner/progress/store.ts';
import type { Tested } from '../../learner/model/standing.ts';
import { describeOffer, lookAt, offeredSteps } from '../../learner/progress/written-files.ts';
import { loadProgress, saveProgress } from '../../learner/progress/store.ts';
import { reusableResults, saveResults, type TestRun } from '../../learner/progress/listed-results.ts';
import { syncHistory } from '../../learner/progress/catch-up-history.ts';
import { announceRenumbering } from '../../update/starters/renumbered-steps.ts';
import { ROOT } from '../../platform/fs/root.ts';
import { ALL_STEPS, FIRST_STEP } from '../../course/content/course-steps.ts';
import { fileOf } from '../../course/content/step.ts';
import { isDone } from '../../runner/tests/outcome.ts';
import { lookThrough, rowOf } from '../../learner/progress/test-steps.ts';
import type { Command } from '../command.ts';
import { rootCause } from '../../course/source/diagnosis.ts';

export const list: Command = {
  name: 'list',
  summary: 'Show your progress, testing the steps that have changed.',
  usage: '[flags]',
  flags: { code: codeFlag },
  async run(args, { checkRepository, secondOpinion }) {
    const code = args.text('code') ?? 'steps';
    const folder = codeFolder(code, FIRST_STEP);
    if (code === 'steps') process.stderr.write((await checkRepository?.(ROOT)) ?? '');
    announceRenumbering(ROOT);
    const files = lookAt(ROOT, folder);
    const tested: Record<number, Tested> = {};
    const results = reusableResults(ROOT, files, loadProgress(join(ROOT, STATE_FILE)).progress.tested);
    for (const [step, { of, passed }] of results) tested[step] = { of, passed };
    const runs: TestRun[] = [];
    const unreadable = new Set<string>();
    const opinion = await secondOpinion?.(folder);
    for await (const { step, far, outcome } of lookThrough(ROOT, folder, files, opinion, results)) {
      if (outcome !== undefined) tested[step.number] = { of: files[ALL_STEPS.indexOf(step)]!.fingerprint, passed: isDone(outcome) };
      if (outcome !== undefined) runs.push({ outcome });
      // The file that cannot be read may be a helper or a test, so the row does not name the step's own.
      const trouble = outcome?.trouble;
      const kind = trouble?.diagnosis && rootCause(trouble.diagnosis).kind;
      const isUnreadable = kind === 'merge-conflict' || kind === 'utf-16';
      if (isUnreadable) unreadable.add(trouble!.message);
      const row = isUnreadable ? rowOf(step, far) : `${rowOf(step, far.padEnd(20))}  ${code}/${fileOf(step)}`;
      process.stdout.write(`${row}\n`);
    }
    for (const sentence of unreadable) process.stdout.write(`\n${sentence}\n`);
    const offers = offeredSteps(files).map(describeOffer);
    if (offers.length > 0) process.stdout.write(`\n${offers.join('\n')}\n`);
    // If a file was saved during the tests, a result may belong to either version.
    for (const [index, { fingerprint }] of lookAt(ROOT, folder).entries()) {
      if (fingerprint !== files[index]!.fingerprint) delete tested[ALL_STEPS[index]!.number];
    }
    if (code === 'steps') saveResults(ROOT, files, runs);
    if (code === 'steps') remember(tested);
    return 0;
  },
};

/** So that the loop need not test them again. A first start still looks for the first open step by itself. */
function remember(tested: Readonly<Record<number, Tested>>): void {
  const file = join(ROOT, STATE_FILE);
  const { progress, found, writable } = loadProgress(file);
  if (found && writable) saveProgress(file, { ...progress, tested });
  syncHistory(ROOT);
}
