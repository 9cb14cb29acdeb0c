import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { onlyStep } from '../../course/content/pick-step.ts';
import { STATE_FILE } from '../../learner/progress/store.ts';
import { hintsOf, whyOf } from '../../course/content/hints.ts';
import { hintsSeen, noteHints } from '../../learner/model/record/step-activity.ts';
import { activityIn } from '../../learner/progress/folder-activity.ts';
import { loadProgress, orCurrentStep, saveProgress } from '../../learner/progress/store.ts';
import { refuseMisnamed } from '../../learner/progress/replace-files.ts';
import { standingOf, type Written } from '../../learner/model/standing.ts';
import { lookAt } from '../../learner/progress/written-files.ts';
import { readIfThere } from '../../platform/fs/files.ts';
import { ROOT } from '../../platform/fs/root.ts';
import { hintsForFile, lastHint, orderHints, shuffledGaps } from '../../course/source/shuffled-hints.ts';
import { readPartialStep } from '../../course/source/partial-step.ts';
import { COURSE_STEPS, indexOfStep } from '../../course/content/course-steps.ts';
import { fileOf, kindOf, type Step } from '../../course/content/step.ts';
import { findFaultyGap } from '../../runner/tests/find-faulty-gap.ts';
import { isDone, type StepOutcome } from '../../runner/tests/outcome.ts';
import { TestRunner, type RunOptions, type SecondOpinionFor } from '../../runner/tests/runner.ts';
import { reusableResults, saveResults, type ListedResult, type TestRun } from '../../learner/progress/listed-results.ts';
import type { Command } from '../command.ts';
import { UsageError } from '../../platform/refusal.ts';
import { wrap } from '../../platform/text/wrap.ts';
import { styledSolution } from '../../course/content/variants.ts';
import { WORKSHOP } from '../../course/source/files-on-disk.ts';

/** Broken at blanks on a terminal, which would break it in the middle of a word. */
const wrapped = (text: string): string => text.split('\n').flatMap((each) => wrap(each, process.stdout.columns ?? Infinity)).join('\n');

export const hint: Command = {
  name: 'hint',
  summary: 'Show the next hint for a step, or notes on the solution once the step is done.',
  usage: '[step]',
  flags: { again: { type: 'boolean', help: 'repeat the hints you have seen without revealing a new one' } },
  async run(args, { secondOpinion }) {
    const step = onlyStep(orCurrentStep(ROOT, args.positionals), COURSE_STEPS);
    if (!existsSync(join(ROOT, 'steps', step.folder))) refuseMisnamed(ROOT, step);
    const file = join(ROOT, STATE_FILE);
    const { progress: saved, found, writable } = loadProgress(file);
    const why = whyOf(ROOT, step);
    const files = lookAt(ROOT, 'steps');
    const written = files[indexOfStep(step.number)]!;
    const known = reusableResults(ROOT, files, saved.tested).get(step.number);
    const hasNotes = why !== undefined && !args.on('again');
    const isKnownDone = ['done', 'caught up'].includes(standingOf(written, known));
    // An untouched step is not worth the wait for its tests.
    const needsNoRun = written.file !== 'own' || (hasNotes && isKnownDone);
    const run = needsNoRun ? undefined : await findGap(step, files, known, secondOpinion);
    if (hasNotes && (run === undefined ? isKnownDone : isDone(run.outcome))) {
      process.stdout.write(`This step is done. Notes on the reference solution:\n\n${wrapped(why)}\n\nTo see the hints: node rumor hint ${step.number} --again\n`);
      return 0;
    }
    const shuffled = shuffledGaps(styledSolution(ROOT, step, 'plain') ?? '');
    const tested = run?.hintGap ?? undefined;
    const gap = tested ?? readPartialStep(WORKSHOP, 'steps', step)?.open[0]?.name ?? Object.keys(shuffled).at(-1);
    const all = hintsOf(ROOT, step);
    const ordered = tested === undefined ? [...all, ...lastHint(gap, shuffled)] : orderHints(all, shuffled, gap, true, kindOf(step).hasLevels);
    const hints = hintsForFile(ordered, readIfThere(join(ROOT, 'steps', fileOf(step))) ?? '');
    if (hints.length === 0) throw new UsageError(`step ${step.number} has no hints`);
    const store = activityIn(ROOT);
    const seen = hintsSeen(store.read(), step, gap);
    const shown = Math.min(hints.length, args.on('again') ? seen : seen + 1);
    for (const [i, { title, text }] of hints.slice(0, shown).entries()) {
      process.stdout.write(`Hint ${i + 1} of ${hints.length}: ${title}\n\n${wrapped(text)}\n\n`);
    }
    process.stdout.write(shown < hints.length ? `Next hint: ${hints[shown]!.title}\n` : 'That was the last hint.\n');
    store.add(noteHints(store.read(), step, gap, shown));
    if (writable && !found) saveProgress(file, { ...saved, current: step.number });
    return 0;
  },
};

/** Finds the gap that needs a hint. Vitest starts only for what the saved result does not say. */
async function findGap(
  step: Step,
  files: readonly Written[],
  known: ListedResult | undefined,
  secondOpinion: SecondOpinionFor | undefined,
): Promise<TestRun> {
  if (known?.outcome !== undefined && known.hintGap !== undefined) return { outcome: known.outcome, hintGap: known.hintGap };
  let runner: TestRunner | undefined;
  const runTests = async (options?: RunOptions): Promise<StepOutcome> => {
    runner ??= await TestRunner.open({ root: ROOT, code: 'steps', secondOpinion: await secondOpinion?.('steps') });
    return runner.run(step, options);
  };
  try {
    const outcome = known?.outcome ?? (await runTests());
    const gap = await findFaultyGap(WORKSHOP, 'steps', step, outcome, (source) => runTests({ source, untilFailure: true }));
    const run = { outcome, hintGap: gap ?? null };
    saveResults(ROOT, files, [run]);
    return run;
  } finally {
    await runner?.close();
  }
}
