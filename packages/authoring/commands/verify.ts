import { checkClaims } from '../verify/claims/check-claims.ts';
import { soak } from '../verify/soak.ts';
import { verify as verifyAll, type Report } from '../verify/verify.ts';
import { asJson, tellReport } from '../verify/report.ts';
import { codeFolder } from '../../../src/course/source/code-folder.ts';
import { workingCompiler } from '../../../src/course/source/compiler.ts';
import { solutionOf } from '../../../src/course/content/material.ts';
import { pickStep } from '../../../src/course/content/pick-step.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';
import { ALL_STEPS, COURSE_STEPS } from '../../../src/course/content/course-steps.ts';
import type { Step } from '../../../src/course/content/step.ts';
import { progressBar, type Progress } from '../../../src/terminal/progress.ts';
import type { Command, Commands } from '../../../src/cli/command.ts';
import type { Arguments } from '../../../src/platform/arguments.ts';
import { UsageError } from '../../../src/platform/refusal.ts';

const MOST_SEEDS = 99_999;
const MOST_CLAIM_SEEDS = 1000;

export const verify: Command = {
  name: 'verify',
  summary: 'Check that starters, solutions, tests, known mistakes and lessons are consistent.',
  usage: '[flags]',
  flags: {
    step: { type: 'string', value: 'N', help: 'check only this step' },
    static: { type: 'boolean', help: 'run only the checks that take seconds: starters, lessons, docs and links' },
    'reference-only': { type: 'boolean', help: 'check stated outcomes only on the reference solution' },
    seeds: { type: 'string', value: 'N', help: 'run all tests with N additional seeds' },
    soak: { type: 'string', value: 'N', help: 'test only the solutions, with N seeds' },
    claims: { type: 'string', value: 'N', help: 'check only the outcomes that lessons, slides and incidents state, with N seeds' },
    code: { type: 'string', value: 'FOLDER', help: 'with --claims: check this code instead of the three kept solutions' },
    update: { type: 'boolean', help: 'regenerate starters, quoted output, failure messages and diagrams' },
    details: { type: 'boolean', help: 'also show which test catches each mistake' },
    json: { type: 'boolean', help: 'print only the results, as one JSON object' },
  },
  examples: ['node rumor verify --static', 'node rumor verify --step 4 --update', 'node rumor verify --soak 200', 'node rumor verify --claims 20 --code steps'],
  async run(args, { commands }) {
    const started = performance.now();
    // What is missing is said once, before many processes stumble over it.
    for (const step of ALL_STEPS) solutionOf(ROOT, step);
    await workingCompiler();
    const reports: Report[] = [];
    const progress = progressBar(process.stderr);
    try {
      for await (const report of reportsFor(args, commands, progress)) {
        reports.push(report);
        progress.end();
        if (!args.on('json')) process.stdout.write(tellReport(report, args.on('details')));
      }
    } finally {
      progress.end();
    }
    const findings = reports.flatMap((report) => report.findings);
    const seconds = Math.round((performance.now() - started) / 100) / 10;
    if (args.on('json')) process.stdout.write(`${JSON.stringify(asJson(reports, seconds), null, 2)}\n`);
    else process.stdout.write(`\n${findings.length === 0 ? 'All checks passed' : `Found ${findings.length} ${findings.length === 1 ? 'problem' : 'problems'}`} (${seconds} s).\n`);
    return findings.length === 0 ? 0 : 1;
  },
};

function reportsFor(args: Arguments, commands: Commands, progress: Progress): AsyncGenerator<Report> {
  const one = args.text('step');
  const steps = one === undefined ? COURSE_STEPS : [pickStep(one, ALL_STEPS)];
  const isStatic = args.on('static');
  if (isStatic && (args.text('claims') ?? args.text('seeds') ?? args.text('soak')) !== undefined) {
    throw new UsageError('--static cannot be combined with --claims, --seeds or --soak');
  }
  const referenceOnly = args.on('reference-only');
  if (referenceOnly && (isStatic || (args.text('claims') ?? args.text('soak')) !== undefined)) {
    throw new UsageError('--reference-only cannot be combined with --static, --claims or --soak');
  }
  const seeds = args.wholeNumber('claims', 1, MOST_CLAIM_SEEDS);
  if (seeds !== undefined) {
    if (args.on('update') || (args.text('seeds') ?? args.text('soak')) !== undefined) throw new UsageError('--claims cannot be combined with --update, --seeds or --soak');
    return claimReports(steps, seeds, args.text('code'));
  }
  if (args.text('code') !== undefined) throw new UsageError('--code needs --claims N');
  const times = args.wholeNumber('soak', 1, MOST_SEEDS);
  if (times !== undefined) {
    if (args.on('update') || args.text('seeds') !== undefined) throw new UsageError('--soak cannot be combined with --update or --seeds');
    return soak(ROOT, steps, times);
  }
  return verifyAll({
    root: ROOT,
    steps,
    whole: one === undefined,
    outerSeeds: args.wholeNumber('seeds', 1, MOST_SEEDS) ?? 0,
    update: args.on('update'),
    quotes: !isStatic,
    referenceOnly,
    ...(isStatic && { runners: 0 }),
    commands,
    onProgress: isStatic ? undefined : (done, total, next) => progress.show(done, total, `checking ${next}`),
  });
}

async function* claimReports(steps: readonly Step[], seeds: number, named: string | undefined): AsyncGenerator<Report> {
  for (const step of steps) {
    // A learner may not have written an optional step, so it is checked only with --step.
    if (named !== undefined && step.optional === true && steps.length > 1) continue;
    const code = named === undefined ? undefined : { [named]: codeFolder(named, step) };
    yield { step, ...(await checkClaims(ROOT, step, { seeds, code })) };
  }
}
