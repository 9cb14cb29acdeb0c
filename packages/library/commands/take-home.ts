import { join, relative, resolve } from 'node:path';
import { hasSolutions } from '../../../src/course/content/material.ts';
import { allDecisions } from '../../../src/course/content/experiments.ts';
import { activityIn } from '../../../src/learner/progress/folder-activity.ts';
import { NPM } from '../../../src/platform/process/npm-command.js';
import { ROOT } from '../../../src/platform/fs/root.ts';
import { UsageError } from '../../../src/platform/refusal.ts';
import { APPLICATIONS_STEP, CLUSTER_STEP, indexOfStep, STEPS } from '../../../src/course/content/course-steps.ts';
import { refuseMisnamed } from '../../../src/learner/progress/replace-files.ts';
import { reusableResults } from '../../../src/learner/progress/listed-results.ts';
import { loadProgress, STATE_FILE } from '../../../src/learner/progress/store.ts';
import { lookAt } from '../../../src/learner/progress/written-files.ts';
import { lookThrough, rowOf, testSteps } from '../../../src/learner/progress/test-steps.ts';
import { outdated } from '../../../src/update/starters/update.ts';
import { installOffline } from '../export/offline-install.ts';
import { commitAll, validateTarget, writeRepository, type ExportOptions } from '../export/repository.ts';
import { passesOnReference } from '../export/on-reference.ts';
import { SimulationError } from '../export/animation.ts';
import { tellBusy } from '../../../src/terminal/progress.ts';
import { ENDINGS, exitCodeOf } from '../../../src/terminal/signals.ts';
import type { Command } from '../../../src/cli/command.ts';
import { firstUnreadable } from '../../../src/course/source/diagnose.ts';
import { failureLines } from '../../../src/runner/tests/render-outcome.ts';
import { displayOf } from '../../../src/terminal/display.ts';
import type { SecondOpinionFor } from '../../../src/runner/tests/runner.ts';
import { learnerSettings } from '../export/learner-settings.ts';
import { judgeApplications } from '../export/passing-applications.ts';

export const takeHome: Command = {
  name: 'take-home',
  summary: 'Export your steps as a standalone repository: a gossip library with a demo cluster.',
  usage: '<folder> [flags]',
  flags: {
    code: { type: 'string', value: 'FOLDER', help: 'code to export: steps (yours, the default) or solutions' },
    'no-measure': { type: 'boolean', help: "leave the figures of the course's ending out of the README" },
  },
  examples: ['node rumor take-home ../my-gossip', 'node rumor take-home ../my-gossip --code solutions'],
  async run(args, { secondOpinion }) {
    const [named, ...more] = args.positionals;
    if (named === undefined || more.length > 0) {
      throw new UsageError('take-home needs one new folder: node rumor take-home ../my-gossip');
    }
    const folder = resolve(named);
    validateTarget(ROOT, folder);
    const { own, hasApplications } = await stepsToKeep(args.text('code') ?? 'steps', secondOpinion);
    process.stdout.write('\nWriting the library …\n');
    // By default, a signal skips the exit handler that removes a partial export.
    const exit = (signal: NodeJS.Signals): never => process.exit(exitCodeOf(signal));
    for (const signal of ENDINGS) process.once(signal, exit);
    const { decided, days } = learnerSettings({
      decisions: () => allDecisions(ROOT),
      activity: () => activityIn(ROOT).read(),
      files: () => lookAt(ROOT, 'steps'),
    });
    // The figures are from the code in steps/.
    const wantsFigures = !args.on('no-measure') && own.size > 0;
    const settings = { decided, days: wantsFigures ? days : undefined };
    await writeRepository({ root: ROOT, folder, own, hasApplications, settings, onBusy: tellBusy }).catch(
      (error: unknown) => {
        const old = error instanceof SimulationError && outdated(ROOT).find(({ number }) => own.has(number));
        throw old ? new UsageError(`your step ${old.number} is from an older version: run node rumor update`) : error;
      },
    );
    // The export is complete, so from here on Ctrl-C only skips the remaining work.
    const skip = new AbortController();
    process.on('SIGINT', () => skip.abort()).off('SIGINT', exit);
    let committed = commitAll(folder);
    const isReady = await installOffline(folder);
    // Ctrl-C also ends git.
    if (committed !== 'done' && skip.signal.aborted) committed = commitAll(folder);
    const way = relative(process.cwd(), folder) || '.';
    const lines = [
      `Created ${folder}.`,
      ...(committed === 'no identity' ? ['Nothing was committed: set user.name and user.email in git first.'] : []),
      ...(Object.keys(decided).length > 0
        ? ['Your settings are in its settings.ts, and its README explains them.']
        : []),
      '',
      `  cd ${/\s/.test(way) ? `"${way}"` : way}`,
      ...(isReady ? [] : [`  ${NPM} install`]),
      `  ${NPM} start      starts five processes, kills one, and shows the others detecting it`,
      `  ${NPM} test`,
      ...(hasApplications ? ['  node dist/likes.js   in three terminals: the like counter of step 10'] : []),
    ];
    process.stdout.write(`\n${lines.join('\n')}\n`);
    return 0;
  },
};

type Selection = Pick<ExportOptions, 'own' | 'hasApplications'>;

/** The steps to export as the learner wrote them. The solutions fill in the rest of the protocol. */
async function stepsToKeep(code: string, secondOpinion?: SecondOpinionFor): Promise<Selection> {
  const named = relative(ROOT, resolve(ROOT, code));
  if (named === 'steps') return passingSteps(secondOpinion);
  if (named !== 'solutions') throw new UsageError(`--code ${code}: expected steps or solutions`);
  if (!hasSolutions(ROOT)) throw new UsageError('--code solutions: this copy of the workshop has no solutions');
  return { own: new Set(), hasApplications: hasSolutions(ROOT, APPLICATIONS_STEP.number) };
}

async function passingSteps(secondOpinion?: SecondOpinionFor): Promise<Selection> {
  for (const step of STEPS) refuseMisnamed(ROOT, step);
  // Otherwise the reference would quietly take the place of work that may be finished.
  const unreadable = firstUnreadable(join(ROOT, 'steps'), CLUSTER_STEP);
  if (unreadable !== undefined) throw new UsageError(`steps/${unreadable}`);
  const own = new Set<number>();
  const files = lookAt(ROOT, 'steps');
  const known = reusableResults(ROOT, files, loadProgress(join(ROOT, STATE_FILE)).progress.tested);
  for await (const { step, status, far } of lookThrough(
    ROOT,
    'steps',
    files,
    await secondOpinion?.('steps'),
    known,
    STEPS,
  )) {
    const isOwn = files[indexOfStep(step.number)]!.file === 'own';
    const passes = status === 'done' || (isOwn && (await passesOnReference(ROOT, step, own, secondOpinion)));
    if (passes) own.add(step.number);
    const unfinished = hasSolutions(ROOT, step.number) ? `${far}: using the reference solution` : far;
    process.stdout.write(`${rowOf(step, passes ? 'done' : unfinished)}\n`);
  }
  const applications = await checkApplications(known.get(APPLICATIONS_STEP.number)?.passed === true);
  if (applications === 'own') own.add(APPLICATIONS_STEP.number);
  if (own.size === 0) throw new UsageError('none of your own steps passes yet: run npm start to continue');
  if (STEPS.some(({ number }) => !own.has(number) && !hasSolutions(ROOT, number))) {
    throw new UsageError('finish all steps first: this copy of the workshop has no solutions to fill in the rest');
  }
  return { own, hasApplications: applications !== undefined };
}

/** Whose step 10 to export, if any. */
async function checkApplications(isKnownToPass: boolean): Promise<'own' | 'reference' | undefined> {
  const step = APPLICATIONS_STEP;
  const { file } = lookAt(ROOT, 'steps')[indexOfStep(step.number)]!;
  if (file === 'starter' || file === 'missing') return undefined;
  const report = (text: string): void => void process.stdout.write(`${rowOf(step, text)}\n`);
  if (file === 'reference' && hasSolutions(ROOT, step.number)) {
    report('caught up: using the reference solution');
    return 'reference';
  }
  if (isKnownToPass) {
    report('done');
    return 'own';
  }
  for await (const [, outcome] of testSteps(ROOT, 'steps', [step])) {
    const { isExported, unfinished, failures } = judgeApplications(outcome);
    if (!isExported) report('left out, because its counter does not pass');
    else report(unfinished.length === 0 ? 'done' : `exported with ${unfinished.join(' and ')} unfinished`);
    if (failures.length > 0) displayOf({ plain: true }).print([[], ...failures.flatMap((test) => failureLines(test))]);
    if (isExported) return 'own';
  }
  return undefined;
}
