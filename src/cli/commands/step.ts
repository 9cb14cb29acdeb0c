import { join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { codeFlag, codeFolder } from '../../course/source/code-folder.ts';
import { onlyStep } from '../../course/content/pick-step.ts';
import { announceRenumbering } from '../../update/starters/renumbered-steps.ts';
import { ROOT } from '../../platform/fs/root.ts';
import { isBegun } from '../../course/source/partial-step.ts';
import { COURSE_STEPS, dependenciesOf, indexOfStep } from '../../course/content/course-steps.ts';
import { featuredScenario } from '../../course/content/step-runs.ts';
import { kindOf, type Step } from '../../course/content/step.ts';
import { debugFirstFailure } from '../../learner/editor/debug-test.ts';
import { checkLanguage } from '../../learner/language/check-language.ts';
import { aroundResult } from '../../learner/language/problem-lines.ts';
import { reusableResults, saveResults } from '../../learner/progress/listed-results.ts';
import type { Written } from '../../learner/model/standing.ts';
import { lookAt } from '../../learner/progress/written-files.ts';
import { syncHistory } from '../../learner/progress/catch-up-history.ts';
import { loadProgress, orCurrentStep, STATE_FILE } from '../../learner/progress/store.ts';
import { record } from '../../runner/recording/record.ts';
import { repeatsFailure, showRun } from '../../runner/recording/show-run.ts';
import { displayOf } from '../../terminal/display.ts';
import type { Command } from '../command.ts';
import { drawReplicas } from '../../terminal-viewer/close-up/replicas.ts';
import { drawTraffic } from '../../terminal-viewer/close-up/traffic.ts';
import { firstFailure, isDone, ranOutOfTime, type StepOutcome } from '../../runner/tests/outcome.ts';
import { renderOwnTests } from '../../runner/tests/render-own-tests.ts';
import { TestRunner, type SecondOpinionFor } from '../../runner/tests/runner.ts';
import { tellBusy } from '../../terminal/progress.ts';
import { renderVerdict, tellBrokenEarlier } from '../../runner/tests/render-outcome.ts';
import { hasOwnTests } from '../../course/source/own-test-files.ts';
import { takeawayOf } from '../../course/content/takeaways.ts';
import { phaseOf } from '../../learner/model/phase.ts';
import { drawTakeaway } from '../../watch/screen/takeaway.ts';
import { WORKSHOP } from '../../course/source/files-on-disk.ts';

/** The language check usually ends before the tests. If it is later than this, its advice follows the result. */
const ADVICE_WAIT_MS = 1000;

export const step: Command = {
  name: 'step',
  summary: "Run a step's tests and simulation once.",
  usage: '[step] [flags]',
  flags: {
    code: codeFlag,
    debug: { type: 'boolean', help: 'run only the first failing test under the attached debugger, as F5 does in VS Code' },
    plain: { type: 'boolean', help: 'print one line per round instead of redrawing the screen' },
  },
  examples: ['node rumor step 3', 'node rumor step 3 --code solutions'],
  async run(args, { checkRepository, secondOpinion }) {
    if ((args.text('code') ?? 'steps') === 'steps') process.stderr.write((await checkRepository?.(ROOT)) ?? '');
    announceRenumbering(ROOT);
    const wanted = onlyStep(orCurrentStep(ROOT, args.positionals), COURSE_STEPS);
    if (args.on('debug')) return (await debugFirstFailure(wanted, codeFolder(args.text('code') ?? 'steps', wanted))) ? 0 : 1;
    const done = await showStep(wanted, args.text('code') ?? 'steps', { plain: args.on('plain') }, secondOpinion);
    if (args.text('code') === undefined) syncHistory(ROOT);
    return done ? 0 : 1;
  },
};

/** Runs a step's tests once, tells the verdict, and shows the spread. Answers whether the step is done. */
async function showStep(
  step: Step,
  code: string,
  options: { readonly plain: boolean },
  secondOpinion: SecondOpinionFor | undefined,
): Promise<boolean> {
  const folder = codeFolder(code, step);
  const files = lookAt(ROOT, folder);
  // The language check and then the recording run beside the tests.
  const problems = code === 'steps' ? checkLanguage(ROOT, step) : Promise.resolve([]);
  const request = { step: step.number, code: folder, scenario: featuredScenario(step), trace: false };
  const unwanted = new AbortController();
  const recording = problems.then(() => record(request, tellBusy, unwanted.signal));
  // If it is wanted, its error is thrown below.
  recording.catch(() => undefined);
  const name = resolve(ROOT, code) === folder ? code : folder;
  const runner = await TestRunner.open({ root: ROOT, code: name, secondOpinion: await secondOpinion?.(name) });
  const outcome = await runner.run(step, { onBusy: tellBusy });
  const done = isDone(outcome);
  // The standard run would look healthy below the failure if it lacks a level's faults.
  const picture = firstFailure(outcome)?.input?.picture;
  const wouldMislead = !done && (picture !== undefined || kindOf(step).hasLevels);
  if (wouldMislead || isWaitingForAll(outcome)) unwanted.abort();
  const inTime = await Promise.race([problems, sleep(ADVICE_WAIT_MS, undefined, { ref: false })]);
  const { above, shown, below } = aroundResult(inTime ?? [], step, outcome);
  const display = displayOf(options);
  display.print([...renderVerdict(WORKSHOP, step, shown, code, above, display.width), ...below]);
  if (ranOutOfTime(outcome)) process.stdout.write('  If your code is only slow, run npm start, and press enter to retry with more time.\n');
  if (picture !== undefined) {
    const size = { columns: Math.min(80, display.width ?? 80), rows: 14, unicode: false };
    display.print('traffic' in picture ? drawTraffic(picture.traffic, size) : drawReplicas(picture.frames.at(-1)!, size));
  }
  if (inTime === undefined) {
    const late = aroundResult(await problems, step, outcome);
    for (const each of [...late.above, ...late.below]) displayOf(options).print([each]);
  }
  if (code === 'steps') saveResults(ROOT, files, [{ outcome }]);
  const broken = done || outcome.trouble !== undefined ? undefined : await firstBroken(runner, files, step, outcome);
  const runsOwnTests = outcome.trouble === undefined && hasOwnTests(ROOT, folder, step);
  const ownTests = runsOwnTests ? runner.runOwnTests(step) : undefined;
  if (broken !== undefined) process.stdout.write(`  ${tellBrokenEarlier(broken.number)}\n`);
  if (!unwanted.signal.aborted) {
    const recorded = await recording;
    if (!repeatsFailure(recorded, outcome)) await showRun(recorded, request, options);
  }
  if (ownTests !== undefined) displayOf(options).print(renderOwnTests(await ownTests, `steps/${step.folder}`, done));
  const isMilestone = kindOf(step).hasLevels && phaseOf({ outcome }).kind === 'milestone';
  const takeaway = takeawayOf(ROOT, step);
  if (done || isMilestone) display.print([[], ...drawTakeaway(done ? takeaway : takeaway?.milestone, display.width)]);
  await runner.close();
  return done;
}

/** The first earlier step that is written and fails. A TODO in one is named by the verdict itself. */
async function firstBroken(
  runner: TestRunner,
  files: readonly Written[],
  step: Step,
  { tests }: StepOutcome,
): Promise<Step | undefined> {
  const failure = tests.find(({ passed }) => !passed);
  if (failure === undefined || failure.failure?.kind === 'todo') return undefined;
  const known = reusableResults(ROOT, files, loadProgress(join(ROOT, STATE_FILE)).progress.tested);
  for (const earlier of dependenciesOf(step)) {
    if (files[indexOfStep(earlier.number)]!.file !== 'own') continue;
    if (!(known.get(earlier.number)?.passed ?? isDone(await runner.run(earlier, { onBusy: tellBusy })))) return earlier;
  }
  return undefined;
}

function isWaitingForAll({ gaps }: StepOutcome): boolean {
  return gaps !== undefined && !isBegun(gaps);
}
