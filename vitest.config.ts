import { existsSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { defineConfig } from 'vitest/config';
import { escapeRegExp } from './src/course/content/declared-tests.ts';
import { slashed } from './src/platform/fs/slashed.ts';
import { readableSteps } from './src/course/source/readable-steps.ts';
import { learnerTestFiles, ownTestPattern } from './src/learner/progress/vitest-selection.ts';
import { nextActionReporter } from './src/learner/progress/next-action-reporter.ts';
import { begunSteps, untestedWork } from './src/learner/progress/untested-work.ts';
import { testFileOf } from './src/course/content/step.ts';
import { codeFrom } from './src/runner/tests/code-plugin.ts';
import { guardedEnv, guardedPool } from './src/runner/tests/guarded-pool.ts';
import { stepTests } from './src/runner/tests/step-tests.ts';
import { uiPage } from './src/runner/tests/ui-page.ts';
import { ORIGINAL_COURSE } from './src/course/declarations/recorded-course.ts';

const root = import.meta.dirname;
const WORKER_SETUP = 'test/unit/support/worker-setup.ts';

/** These limits only end what will never succeed. The hang reporter enforces them where Vitest cannot. */
const PATIENT = { testTimeout: 360_000, hookTimeout: 360_000, expect: { poll: { timeout: 180_000 } } };
/** The longest journey takes eight minutes in CI. Each of its waits has a limit of its own. */
const JOURNEY_TIMEOUT = 1_200_000;
/** A student edition lacks this file. */
const hangReporter = [join(root, 'test/unit/support/hang-reporter.ts')].filter((file) => existsSync(file));

/**
 * Vite reads every imported name through a getter, which slows simulations down. Node loads `src` from our cache
 * instead, except for coverage, which Vitest counts only in files that Vite has loaded.
 */
const NATIVE_SOURCE = process.env.NODE_V8_COVERAGE
  ? {}
  : { setupFiles: [WORKER_SETUP], server: { deps: { external: [new RegExp(`^${escapeRegExp(slashed(root))}/src/`)] } } };

/** A process for each file would be most of what a small test costs. Simulations make much short-lived garbage. */
const ONE_PROCESS = { isolate: false, execArgv: ['--max-semi-space-size=64'] };
const SHARED = { ...ONE_PROCESS, ...NATIVE_SOURCE };

/** On a USB stick, a Mac puts a file `._name` beside each of ours: no test begins with a dot. */
const ROOMS = ['test/unit/**/[^.]*.test.ts'];

/** These share a folder with the instructor's tests, but take only milliseconds. */
const CHEAP = 'course-slides|explain|explain-score|gradescope|node-shims|protocol-listing|regroup-by-learner|solution-excerpts|tar|text|zip';

/** These start the grader's sandbox or build the instructor's files, which takes minutes in total. */
const INSTRUCTOR = [
  'test/unit/{grade,distribution}/[^.]*.test.ts',
  'test/unit/verify/before-class.test.ts',
  `test/unit/grade/{archives,hand-in,report,sandbox,submissions}/!(.*|${CHEAP}).test.ts`,
  'test/unit/grade/gradebook/lms.test.ts',
  'test/unit/grade/scoring/{authorship,course-helpers,gap-credit,inconclusive,rubrics}.test.ts',
  `test/unit/{deck,distribution/kit}/**/!(.*|${CHEAP}).test.ts`,
];

/** What needs programs, terminals and test runners of its own: most of what all tests cost. CI runs it whole; `npm test` keeps one walk. */
const PROGRAMS = [
  'test/unit/**/[^.]*.program.test.ts',
  // These also start processes or run long simulations.
  'test/unit/bench/{bare-loop,fuzz-*}.test.ts',
  'test/unit/verify/command.test.ts',
  'test/unit/repository/picture.test.ts',
  'test/unit/cli/usage.test.ts',
  'test/unit/cluster/liar.test.ts',
  'test/unit/course/source/earlier-files.test.ts',
  'test/unit/host/watchdog/cpu-limit.test.ts',
];

/** These check many runs, screens or window sizes. `npm test` leaves them out, unless it is given `--project=exhaustive`. */
const EXHAUSTIVE = [
  'playback/{run,tour}',
  'room/reconnecting-relay',
  'course/traffic-chart',
  'explore/hunt/{hunt,record-events}',
  'learner/language/rules',
  'learner/record/transfers',
  'learner/take-home/{application-recipes,protocol,store-contract}',
  'watch/{close-up,draw,experiment,keys,layout,ordering}',
  'recording/{cards/cards,events/event-recorder,events/faithful,scene,story/{gain,harm,story},summaries}',
  'sim/theory',
  'slides/{reliable-gossip,scene-layout,standalone,walkthrough}',
  'terminal-viewer/{counts,events/page,film,frame,layout,network,printed-picture}',
  'wire/serf/bridge',
].map((files) => `test/unit/${files}.test.ts`);

/**
 * These read the wording of our lessons, hints, slides, incidents or manual, which an instructor may change. They
 * are the maintainer's, so `npm test` leaves them out, unless it is given `--project=course`.
 */
const OUR_COURSE = [
  'course/{content/{decision-setup,experiments,solution-styles},declarations/recorded-course}',
  'course/{incidents/investigation,irregular-markdown,source/{partial-step,shuffled-hints}}',
  'deck/solution-excerpts',
  'learner/{findings,pages,record/earlier-formats,take-home/export}',
  'playground/playground',
  'repository/command-reference',
  'room/timetable',
  'runner/tests/hint-choice',
  'slides/{agenda,concepts,decisions,talk}',
  'verify/{course,documents,lesson-diagrams}',
  'watch/{applications,incidents,plain-form,session,takeaway}',
].map((files) => `test/unit/${files}.test.ts`);

/** Often they wait for what they have started: one worker more than cores leaves no core idle meanwhile. Vitest wants a place in its order for that. */
const WAITING = { maxWorkers: availableParallelism() + 1, sequence: { groupOrder: 1 } };

/** They have their own configurations, which a student edition lacks. `npm test -- PATH` asks for them by name. */
const browserProjects = ['slides', 'web']
  .filter((name) => process.argv.includes(`--project=${name}`))
  .map((name) => `test/${name}/vitest.config.ts`);

/** Vitest adds this reporter by itself only if the configuration names no other. */
const annotations = process.env.GITHUB_ACTIONS === 'true' ? ['github-actions'] : [];

const learnerFiles = learnerTestFiles(root, process.argv);

const steps = {
  test: { name: 'steps', ...stepTests, setupFiles: ['test/setup/plain-vitest.ts', ...stepTests.setupFiles], include: learnerFiles ?? [...stepTests.include, ownTestPattern('*')], pool: guardedPool('steps'), env: guardedEnv },
  plugins: [codeFrom(root, 'steps'), readableSteps(root)],
};

/** `npm test -- FILTER` asks for this project. A step that is begun is then tested on the learner's code. */
const begunFiles = process.argv.includes('--project=your-code') ? begunSteps(root).map(testFileOf) : [];
const yourCode = { ...steps, test: { ...steps.test, name: 'your-code', include: begunFiles } };

export default defineConfig({
  root,
  plugins: [uiPage()],
  test: {
    maxWorkers: '100%',
    reporters: ['default', ...annotations, ...(learnerFiles ? [nextActionReporter] : hangReporter)],
    projects: learnerFiles ? [steps] : [
      { test: { name: 'rooms', include: ROOMS, exclude: [...INSTRUCTOR, ...PROGRAMS, ...EXHAUSTIVE, ...OUR_COURSE], env: ORIGINAL_COURSE, ...SHARED, ...PATIENT } },
      { test: { name: 'course', include: OUR_COURSE, ...SHARED, ...PATIENT } },
      { test: { name: 'exhaustive', include: EXHAUSTIVE, ...SHARED, ...PATIENT } },
      { test: { name: 'programs', include: PROGRAMS, exclude: INSTRUCTOR, ...SHARED, ...WAITING, ...PATIENT } },
      { test: { name: 'instructor', include: INSTRUCTOR, ...SHARED, ...WAITING, ...PATIENT } },
      { test: { name: 'journeys', include: ['test/journeys/[^.]*.test.ts'], ...SHARED, ...WAITING, ...PATIENT, testTimeout: JOURNEY_TIMEOUT } },
      // In Wine, where test/windows/setup.sh has put one; skipped elsewhere.
      { test: { name: 'windows', include: ['test/windows/**/[^.]*.test.ts'], ...PATIENT } },
      // The tests that learners read import from `steps/`; what answers is up to the project.
      { test: { name: 'solutions', ...stepTests, exclude: begunFiles, ...ONE_PROCESS }, plugins: [codeFrom(root, 'solutions'), untestedWork(root)] },
      steps,
      yourCode,
      ...browserProjects,
    ],
  },
});
