import { join as joinPath } from 'node:path';
import { codeFolder } from '../course/source/code-folder.ts';
import { ROOT } from '../platform/fs/root.ts';
import { COURSE_STEPS, indexOfStep, nextStep, REQUIRED_STEPS, stepAt } from '../course/content/course-steps.ts';
import { featuredScenario } from '../course/content/step-runs.ts';
import type { Step } from '../course/content/step.ts';
import { takeawayOf } from '../course/content/takeaways.ts';
import { record } from '../runner/recording/record.ts';
import { filmWorthShowing, repeatsFailure, showRun } from '../runner/recording/show-run.ts';
import { displayOf } from '../terminal/display.ts';
import { join, line, type Line } from '../platform/text/line.ts';
import { firstFailure, isDone, type StepOutcome } from '../runner/tests/outcome.ts';
import { TestRunner, type SecondOpinionFor } from '../runner/tests/runner.ts';
import { renderVerdict } from '../runner/tests/render-outcome.ts';
import { checkLanguage } from '../learner/language/check-language.ts';
import { aroundResult } from '../learner/language/problem-lines.ts';
import { standingsOf, type Standing, type Tested } from '../learner/model/standing.ts';
import { describeOffer, lookAt } from '../learner/progress/written-files.ts';
import { keepPassingVersions } from '../learner/progress/folder-activity.ts';
import { syncHistory } from '../learner/progress/catch-up-history.ts';
import { tellBusy } from '../terminal/progress.ts';
import { loadProgress, moveTo, STATE_FILE } from '../learner/progress/store.ts';
import type { Progress } from '../learner/progress/state-format.ts';
import { drawTakeaway } from './screen/takeaway.ts';
import { isFirstStart, welcomeLines } from './pages/welcome.ts';
import { WORKSHOP } from '../course/source/files-on-disk.ts';

export interface OnceOptions {
  /** The folder of the code, relative to the root: `steps`. */
  readonly code: string;
  /** The step to open, instead of the saved one. */
  readonly step?: Step | undefined;
  /** Append to the output instead of redrawing the screen. */
  readonly plain: boolean;
  /** The names of the commands that this copy has. */
  readonly commands: readonly string[];
  readonly secondOpinion?: SecondOpinionFor | undefined;
}

/** Where you are, the tests of that step, and its spread. */
export async function showOnce(options: OnceOptions): Promise<void> {
  const { code, step, plain, commands } = options;
  const display = displayOf({ plain });
  const { progress, notice, found } = loadProgress(joinPath(ROOT, STATE_FILE));
  if (step === undefined && isFirstStart(found, lookAt(ROOT, code))) display.print(welcomeLines());
  const { current, outcome, standings } = await findCurrent(options, progress);
  if (step !== undefined && code === 'steps') moveTo(joinPath(ROOT, STATE_FILE), step.number);
  if (code === 'steps') syncHistory(ROOT);
  if (notice !== undefined) display.print([line(notice), []]);
  const isChecked = code === 'steps' && (outcome.trouble ?? firstFailure(outcome)) !== undefined;
  const { above, shown, below } = aroundResult(isChecked ? await checkLanguage(ROOT, current) : [], current, outcome);
  display.print([...progressLines(current, standings), ...renderVerdict(WORKSHOP, current, shown, code, above, display.width), ...below]);
  const request = { step: current.number, code: codeFolder(code, current), scenario: featuredScenario(current), trace: false };
  const recording = await record(request, tellBusy);
  // The test result has already said which gap to write.
  const isUnwritten = recording.fault?.failure?.kind === 'todo' && filmWorthShowing(recording) === undefined;
  if (!isUnwritten && !repeatsFailure(recording, outcome)) await showRun(recording, request, { plain });
  if (isDone(outcome)) display.print([[], ...drawTakeaway(takeawayOf(ROOT, current), display.width)]);
  display.print(nextMove(current, isDone(outcome), standings, commands));
}

/** The first step from the remembered one on that is not done, the last one when all are; and how far each step is. */
async function findCurrent(
  { code, step: chosen, secondOpinion }: OnceOptions,
  progress: Progress,
): Promise<{ current: Step; outcome: StepOutcome; standings: readonly Standing[] }> {
  const runner = await TestRunner.open({ root: ROOT, code, secondOpinion: await secondOpinion?.(code) });
  const files = lookAt(ROOT, code);
  const tested: Record<number, Tested> = { ...progress.tested };
  const run = async (step: Step): Promise<StepOutcome> => {
    const outcome = await runner.run(step, { onBusy: tellBusy });
    tested[step.number] = { of: files[indexOfStep(step.number)]!.fingerprint, passed: isDone(outcome) };
    return outcome;
  };
  try {
    let current = chosen ?? stepAt(progress.current);
    let outcome = await run(current);
    while (chosen === undefined && isDone(outcome) && nextStep(current) !== undefined) {
      current = nextStep(current)!;
      outcome = await run(current);
    }
    for (const step of REQUIRED_STEPS) if (standingsOf(files, tested, [step])[0] === 'unknown') await run(step);
    if (code === 'steps') keepPassingVersions(ROOT, files, tested);
    return { current, outcome, standings: standingsOf(files, tested) };
  } finally {
    await runner.close();
  }
}

const MARKS: Readonly<Record<Standing, string>> = { done: 'done', 'caught up': 'caught up', open: '', unknown: '' };

function progressLines(current: Step, standings: readonly Standing[]): Line[] {
  const rows = REQUIRED_STEPS.map((step, i) => {
    const mark = MARKS[standings[i]!];
    const here = step === current && mark === '';
    return line(`  ${(here ? 'here' : mark).padEnd(9)}  ${String(step.number).padStart(2, '0')}  ${step.title}`, here ? 'bold' : 'plain');
  });
  return [
    join(line('Rumor Has It', 'bold'), line(': build a gossip protocol and watch a rumor spread through your own code.')),
    [],
    ...rows,
    [],
  ];
}

function nextMove(step: Step, done: boolean, standings: readonly Standing[], commands: readonly string[]): Line[] {
  if (!done) {
    return [
      [],
      line(`Lesson: steps/${step.folder}/README.md`),
      line(`After saving a change, run: node rumor step ${step.number}`),
    ];
  }
  if (step.reward === 'scorecard' && commands.includes('scorecard')) {
    return [[], line('Every level passes. To compare designs, run node rumor scorecard')];
  }
  const next = nextStep(step);
  if (next !== undefined) return [[], line(`This step is done. Next: node rumor start ${next.number}`)];
  const open = REQUIRED_STEPS.filter((_, i) => standings[i] === 'open').map(({ number }) => number);
  return [
    [],
    ...COURSE_STEPS.filter((each) => each.optional === true && each !== step).map((each) => line(describeOffer(each))),
    line(
      open.length === 0
        ? 'You have finished all the steps.'
        : `The last step is done. Unfinished steps: ${open.join(', ')}. To test one, run node rumor step ${open[0]}`,
    ),
  ];
}
