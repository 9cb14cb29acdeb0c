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
 * Vite reads every imported name through a getter, which slows simulations down. Node loads our source from its cache
 * instead, except for coverage, which Vitest counts only in files that Vite has loaded.
 */
const NATIVE_SOURCE = process.env.NODE_V8_COVERAGE
  ? {}
  : { setupFiles: [WORKER_SETUP], server: { deps: { external: [new RegExp(`^${escapeRegExp(slashed(root))}/(src|packages(?!/[^/]+/test/))/`)] } } };

/** A process for each file would be most of what a small test costs. Simulations make much short-lived garbage. */
const ONE_PROCESS = { isolate: false, execArgv: ['--max-semi-space-size=64'] };
const SHARED = { ...ONE_PROCESS, ...NATIVE_SOURCE };

/** On a USB stick, a Mac puts a file `._name` beside each of ours: no test begins with a dot. */
const ROOMS = ['{test/unit,packages/*/test}/**/[^.]*.test.ts'];
const NOT_OURS = ['**/node_modules/**'];
const JOURNEYS = ['{test,packages/*/test}/journeys/[^.]*.test.ts'];

/** These share a folder with the instructor's tests, but take only milliseconds. */
const CHEAP = 'course-slides|explain|explain-score|gradescope|handout|node-shims|protocol-listing|regroup-by-learner|text|wildcards';

/** These start the grader's sandbox or build the instructor's files, which takes minutes in total. */
const INSTRUCTOR = [
  `packages/{grading,publishing}/test/!(.*|${CHEAP}).test.ts`,
  `packages/grading/test/{hand-in,report,sandbox,submissions}/!(.*|${CHEAP}).test.ts`,
  'packages/grading/test/gradebook/lms.test.ts',
  'packages/grading/test/scoring/{authorship,course-helpers,gap-credit,inconclusive,rubrics}.test.ts',
  'packages/publishing/test/kit/kit.test.ts',
  `packages/classroom/test/deck/!(.*|${CHEAP}).test.ts`,
  'packages/authoring/test/verify/before-class.test.ts',
];

/** What needs programs, terminals and test runners of its own: most of what all tests cost. CI runs it whole; `npm test` keeps one walk. */
const PROGRAMS = [
  '{test/unit,packages/*/test}/**/[^.]*.program.test.ts',
  // These also start processes or run long simulations.
  'test/unit/{cli/usage,course/source/earlier-files,host/watchdog/cpu-limit}.test.ts',
  'packages/authoring/test/{bench/bare-loop,bench/fuzz-*,release/picture,verify/command}.test.ts',
  'packages/labs/test/liar/cluster.test.ts',
];

/** These check many runs, screens or window sizes. `npm test` leaves them out, unless it is given `--project=exhaustive`. */
const EXHAUSTIVE = [
  'test/unit/{course/{bad-day,traffic-chart},learner/language/rules,sim/theory}',
  'test/unit/recording/{cards/cards,events/event-recorder,events/faithful,scene,story/{gain,harm,story},summaries}',
  'test/unit/terminal-viewer/{counts,events/page,film,frame,layout,network,printed-picture}',
  'test/unit/watch/{close-up,draw,experiment,keys,layout,ordering}',
  'packages/browser/test/record/transfers',
  'packages/canvas/test/{run,tour}',
  'packages/classroom/test/{player/{reliable-gossip,scene-layout,standalone,walkthrough},room/reconnecting-relay}',
  'packages/labs/test/hunt/{hunt,record-events}',
  'packages/library/test/{application-recipes,protocol,serf/bridge,store-contract}',
].map((files) => `${files}.test.ts`);

/**
 * These read the wording of our lessons, hints, slides, incidents or manual, which an instructor may change. They
 * are the maintainer's, so `npm test` leaves them out, unless it is given `--project=course`.
 */
const OUR_COURSE = [
  'test/unit/course/{content/{decision-setup,solution-styles},declarations/recorded-course}',
  'test/unit/course/{incidents/investigation,irregular-markdown,source/{partial-step,shuffled-hints}}',
  'test/unit/learner/{findings,pages,settings,record/earlier-formats}',
  'test/unit/{repository/engine-example,runner/tests/hint-choice}',
  'test/unit/watch/{applications,incidents,plain-form,session,takeaway}',
  'packages/authoring/test/{release/command-reference,verify/{course,documents,experiments,lesson-diagrams},wording/decision-sentences}',
  'packages/canvas/test/playground/playground',
  'packages/classroom/test/{deck/solution-excerpts,player/{agenda,concepts,decisions,talk},room/timetable}',
  'packages/grading/test/scoring/solution-styles',
  'packages/library/test/export',
].map((files) => `${files}.test.ts`);

/** Often they wait for what they have started: one worker more than cores leaves no core idle meanwhile. Vitest wants a place in its order for that. */
const WAITING = { maxWorkers: availableParallelism() + 1, sequence: { groupOrder: 1 } };

/** They have their own configurations, which a student edition lacks. `npm test -- PATH` asks for them by name. */
const browserProjects = Object.entries({ slides: 'classroom', web: 'browser' })
  .filter(([name]) => process.argv.includes(`--project=${name}`))
  .map(([, folder]) => `packages/${folder}/test/browser/vitest.config.ts`);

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
    tags: [{ name: 'thorough', description: 'A long test that `.ci/run` leaves out, unless it is given --thorough' }],
    reporters: ['default', ...annotations, ...(learnerFiles ? [nextActionReporter] : hangReporter)],
    projects: learnerFiles ? [steps] : [
      { test: { name: 'rooms', include: ROOMS, exclude: [...NOT_OURS, ...JOURNEYS, ...INSTRUCTOR, ...PROGRAMS, ...EXHAUSTIVE, ...OUR_COURSE], env: ORIGINAL_COURSE, ...SHARED, ...PATIENT } },
      { test: { name: 'course', include: OUR_COURSE, ...SHARED, ...PATIENT } },
      { test: { name: 'exhaustive', include: EXHAUSTIVE, ...SHARED, ...PATIENT } },
      { test: { name: 'programs', include: PROGRAMS, exclude: [...NOT_OURS, ...INSTRUCTOR], ...SHARED, ...WAITING, ...PATIENT } },
      { test: { name: 'instructor', include: INSTRUCTOR, exclude: [...NOT_OURS, ...OUR_COURSE], ...SHARED, ...WAITING, ...PATIENT } },
      { test: { name: 'journeys', include: JOURNEYS, ...SHARED, ...WAITING, ...PATIENT, testTimeout: JOURNEY_TIMEOUT } },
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
