/** Rewrites every generated file, without the checks of `verify`. See "Regenerate files" in CONTRIBUTING.md. */
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { checkCommandReference } from './command-reference.ts';
import { tellFinding, type Finding, type GeneratedPart } from '../../verify/finding.ts';
import { checkPicture, updateSnapshots } from './golden-files.ts';
import { checkDiagram } from '../../verify/lesson-diagrams.ts';
import { Runners } from '../../verify/pooled-test-runner.ts';
import { Printer } from '../../verify/quotes/command-output.ts';
import { updateQuotes } from '../../verify/quotes/quotes.ts';
import { recordMessages } from '../../verify/runs.ts';
import { archiveSolution } from '../../verify/solution-archive.ts';
import { addMissingStarter, stepsAreUntouched, updateStarter } from '../../verify/starters.ts';
import { generalPages, stepPages } from '../../verify/verify.ts';
import { checkVsCodeTask } from '../../verify/vscode-task.ts';
import { contextOf } from '../../../../src/cli/cli.ts';
import { readDocument } from '../../../../src/course/content/read-document.ts';
import { ALL_STEPS, COURSE_STEPS } from '../../../../src/course/content/course-steps.ts';
import { ROOT } from '../../../../src/platform/fs/root.ts';
import { RUBRICS } from '../../../../src/course/declarations/declared-course.ts';
import {
  formatRecordedCourse,
  ORIGINAL_COURSE,
  RECORDED_COURSE_FILE,
} from '../../../../src/course/declarations/recorded-course.ts';
import { replaceFile } from '../../../../src/platform/fs/replace-file.ts';
import { importPackages } from '../../../../src/cli/bootstrap/package-list.js';

const MAX_PRINTERS = 4;

const args = process.argv.slice(2);
const namedSteps = ALL_STEPS.filter(({ number }) => args.map(Number).includes(number));
const requested = args.filter((arg) => !namedSteps.some(({ number }) => number === Number(arg)));

/** In the order in which they run: later parts show the starters and the diagrams. */
const PARTS: Record<GeneratedPart, () => Finding[] | Promise<Finding[]>> = {
  starters: writeStarters,
  declarations: recordDeclarations,
  diagrams: drawDiagrams,
  commands: async () => checkCommandReference(ROOT, contextOf(await importPackages(ROOT)).commands, true),
  messages: recordAllMessages,
  quotes: updateAllQuotes,
  snapshots: () => updateSnapshots(ROOT),
  images: async () => [...(await checkPicture(ROOT, true)), ...takeScreenshot()],
};

function writeStarters(): Finding[] {
  for (const step of ALL_STEPS) {
    addMissingStarter(ROOT, step);
    archiveSolution(ROOT, step);
  }
  if (stepsAreUntouched(ROOT)) {
    for (const step of ALL_STEPS) updateStarter(ROOT, step);
  } else {
    console.log('The code in steps/ has edits, so the starters were not rewritten.');
  }
  return ALL_STEPS.flatMap((step) => checkVsCodeTask(ROOT, step, true));
}

/** Only the maintainer records the steps, because the tool's own tests run on that record. */
function recordDeclarations(): Finding[] {
  const steps = ALL_STEPS.map(({ isOwn: _isOwn, ...step }) => step);
  replaceFile(join(ROOT, RECORDED_COURSE_FILE), formatRecordedCourse({ steps, rubrics: RUBRICS }));
  return [];
}

async function drawDiagrams(): Promise<Finding[]> {
  return (await Promise.all(ALL_STEPS.map((step) => checkDiagram(ROOT, step, true)))).flat();
}

async function recordAllMessages(): Promise<Finding[]> {
  const steps = namedSteps.length > 0 ? namedSteps : ALL_STEPS;
  const runners = new Runners(ROOT);
  try {
    return (await Promise.all(steps.map((step) => recordMessages(ROOT, step, runners)))).flat();
  } finally {
    await runners.close();
  }
}

/** The manual's examples are about the course as it was released, as in `verify`. */
async function updateAllQuotes(): Promise<Finding[]> {
  const length = Math.min(availableParallelism(), MAX_PRINTERS);
  async function update(pages: readonly string[], env: NodeJS.ProcessEnv): Promise<void> {
    const queue = pages.filter((page) => existsSync(join(ROOT, page)));
    await Promise.all(Array.from({ length }, () => updateQueuedPages(queue, env)));
  }
  await update(COURSE_STEPS.flatMap(stepPages), {});
  await update(generalPages(ROOT), ORIGINAL_COURSE);
  return [];
}

/** A printer runs one command at a time, so several share the queue. */
async function updateQueuedPages(queue: string[], env: NodeJS.ProcessEnv): Promise<void> {
  const printer = new Printer(ROOT, env);
  try {
    while (queue.length > 0) await updateQuotes(ROOT, readDocument(ROOT, queue.shift()!), printer);
  } finally {
    printer.close();
  }
}

/** Runs in its own process, so that the other parts work without the browser suite's packages. */
function takeScreenshot(): Finding[] {
  const where = 'docs/browser.png';
  const missing = ['packages/browser', 'packages/classroom/test/browser'].filter(
    (folder) => !existsSync(join(ROOT, folder, 'node_modules')),
  );
  if (missing.length > 0) return missing.map((folder) => ({ where, problem: `first run npm ci --prefix ${folder}` }));
  const command = ['--import', 'tsx', join(ROOT, 'packages/browser/test/browser/screenshot.ts'), where];
  const { status } = spawnSync(process.execPath, command, { cwd: ROOT, stdio: 'inherit' });
  return status === 0 ? [] : [{ where, problem: 'was not retaken; see the error above' }];
}

const unknown = requested.find((name) => !Object.hasOwn(PARTS, name));
if (unknown !== undefined) {
  console.error(
    `unknown part ${unknown}; expected any of ${Object.keys(PARTS).join(', ')}, a step's number, or nothing`,
  );
  process.exit(2);
}
if (namedSteps.length > 0 && !requested.includes('messages')) {
  console.error('only messages takes a step, as in: npm run regenerate messages 3');
  process.exit(2);
}

for (const [name, regenerate] of Object.entries(PARTS)) {
  if ((requested.length > 0 || name === 'declarations') && !requested.includes(name)) continue;
  const started = performance.now();
  const findings = await regenerate();
  console.log(`${name}: ${Math.round((performance.now() - started) / 1000)} s`);
  for (const finding of findings) console.log(`  x ${tellFinding(finding)}`);
  if (findings.length > 0) process.exitCode = 1;
}
console.log('Review the changes with git diff.');
