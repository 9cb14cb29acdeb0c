/** Decides what a student edition contains. `publish` writes these files to a folder, and `kit` packs them. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { withStepNumber } from '../../course/content/gaps.ts';
import { limitedLesson, type HintLimit } from '../../course/content/hints.ts';
import { readText, STANDALONE_FILES } from '../../course/content/material.ts';
import { ALL_STEPS, fileOf, isSameName, type Step } from '../../course/content/steps.ts';
import { refuseUnsupportedTests } from '../../course/content/test-problems.ts';
import { currentStarter, EDITION_FOLDER, knownStarters } from '../../course/source/edition.ts';
import { MANIFEST_FILE, MANIFEST_SCHEMA, MANIFEST_VERSION } from '../../course/source/edition.ts';
import type { Manifest, PublishedStep } from '../../course/source/edition.ts';
import { restoreComments, withholdComments } from '../../course/source/withheld-comments.ts';
import { addBaselines, openBench, setUp } from '../../grade/scoring/judge.ts';
import { openStore } from '../../grade/scoring/result-cache.ts';
import { ROOT } from '../../platform/fs/root.ts';
import { UsageError } from '../../terminal/usage.ts';
import { KNOWN, repositoryFiles } from '../kit/repository-files.ts';
import { leakFinder, leaksIn, type LeakFinder } from './leaks.ts';
import { recordDemos } from './record-demos.ts';
import { addressOf, isExcluded, hintLimitOf, limitedHints, type Course } from './course.ts';
import { studentPages } from './student-pages.ts';
import { editedSteps, validateHelpers } from './validate-course.ts';

const FOR_AUTHORS = /^(slides\/|\.ci\/|\.github\/|docs\/authoring\.md$|steps\/submission\.json$)/;
/** The parts of the deck that building the browser edition needs. */
const SHARED_WITH_PAGE = ['slides/element/style.css', 'slides/tsconfig.json'];
/** Run in the student edition, this cannot publish anything that students do not already have. */
const PAGES_WORKFLOW = '.github/workflows/pages.yml';
const STEP_TESTS = /^test\/(\d\d-[^/]+\.test\.ts$|checks\/|support\/|setup\/)/;
const SOLUTION_CODE = /^(?:solutions|test\/(?:earlier|mistakes|alternatives))\/([^/]+)/;

/** @param previous the manifest being replaced, whose starters students may still be working on */
export async function editionFiles(course: Course, previous?: Manifest): Promise<Map<string, Buffer>> {
  const { released, exclude, folder } = course;
  const findLeak = leakFinder(ROOT, released);
  const all = repositoryFiles(ROOT).files;
  const names = all.filter((name) => isForStudents(name, released) && !isExcluded(name, exclude));
  validateHelpers(ROOT, names);
  refuseUnsupportedTests(ROOT, ALL_STEPS);
  const files = new Map<string, Buffer>(names.map((name) => [name, readFileSync(join(ROOT, name))]));
  for (const step of ALL_STEPS) files.set(`steps/${fileOf(step)}`, Buffer.from(currentStarter(ROOT, step)));
  for (const [name, text] of limitedHints(ROOT, course)) {
    if (files.has(name)) files.set(name, Buffer.from(text));
  }
  for (const step of ALL_STEPS) {
    const [name, limit] = [`steps/${step.folder}/README.md`, hintLimitOf(course, step)];
    if (files.has(name) && limit !== 'all') files.set(name, Buffer.from(limitedLesson(ROOT, step, limit)));
  }
  const withheld = all.filter((name) => !files.has(name));
  for (const [name, page] of studentPages(files, withheld)) files.set(name, page);
  files.set('package.json', withEditionFolder(readText(ROOT, 'package.json')));
  const repository = addressOf(folder) ?? previous?.repository;
  files.set(MANIFEST_FILE, json({ ...(await manifestFor(course, findLeak, previous)), repository }));

  const leaks = leaksIn(files, findLeak);
  if (leaks.length > 0) throw new UsageError(`nothing was written, because ${leaks.join(', and ')}`);
  return new Map([...files, ...(await recordDemos(released))]);
}

/** New files and folders that students would get if git tracked them. */
export function untrackedMaterial(root: string, released: number): string[] {
  return repositoryFiles(root).strangers.filter((name) => isForStudents(name, released));
}

/** Unknown top-level entries are left out, because an instructor may keep exams or grades in the repository. */
export function isForStudents(name: string, released: number): boolean {
  if (SHARED_WITH_PAGE.includes(name) || name === PAGES_WORKFLOW) return true;
  if (name === 'solutions/tsconfig.json' || name === 'solutions/README.md') return released > 0;
  const standalone = STANDALONE_FILES.find(({ file }) => file === name);
  if (standalone !== undefined) return released >= standalone.step;
  const entry = SOLUTION_CODE.exec(name)?.[1];
  if (entry !== undefined) {
    const folder = name.startsWith('test/') ? entry.replace(/\.md$/, '') : entry;
    return ALL_STEPS.slice(0, released).some((step) => step.folder === folder);
  }
  if (name.startsWith('test/')) return STEP_TESTS.test(name);
  return KNOWN.includes(name.split('/')[0]!) && !FOR_AUTHORS.test(name);
}

async function manifestFor(course: Course, findLeak: LeakFinder, previous?: Manifest): Promise<Manifest> {
  const store = openStore(join(ROOT, '.workshop', 'grade', 'results.jsonl'), { fresh: false });
  const bench = await setUp(ALL_STEPS, store);
  await addBaselines(bench, ALL_STEPS);
  const { titles, baselines } = bench;
  const steps: Record<string, PublishedStep> = {};
  for (const step of ALL_STEPS) {
    if (titles[step.folder]!.length === 0) {
      const fix = `Check its imports with node rumor verify --step ${step.number}`;
      throw new UsageError(`test/${step.folder}.test.ts: no tests ran, so students could not pass this step. ${fix}`);
    }
    const starters = startersToPublish(step, findLeak, previous, hintLimitOf(course, step));
    const published = { starters, tests: titles[step.folder]!, baseline: baselines[step.folder]! };
    const formerFolders = formerFoldersOf(step, previous);
    steps[step.folder] = formerFolders.length === 0 ? published : { ...published, formerFolders };
  }
  // Whatever would make `grade` refuse the class stops the edition instead.
  await openBench(editedSteps(ROOT), store);
  return { schema: MANIFEST_SCHEMA, version: MANIFEST_VERSION, released: course.released, steps };
}

/** Every starter that a student may have begun with, the current one first. */
export function startersToPublish(
  step: Step,
  findLeak: LeakFinder,
  previous: Manifest | undefined,
  hints: HintLimit,
): string[] {
  const known = knownStarters(ROOT, step);
  const published = previous?.steps[previousFolderOf(step, previous)]?.starters ?? [];
  const versions = new Set([
    ...known,
    ...published.map((each) => restoreComments(withStepNumber(each, step.number), known.join('\n'))),
  ]);
  // An old starter may provide code that has since become a gap.
  const starters = [...versions].filter((starter) => findLeak(starter) === undefined);
  if (hints === 'all') return starters;
  return [...new Set(starters.map((starter) => withholdComments(starter, known[0] ?? '')))];
}

/** A step counts as renumbered if only the number in its folder's name has changed. */
export function previousFolderOf({ folder }: Step, previous: Manifest): string {
  const gone = Object.keys(previous.steps).filter((each) => !ALL_STEPS.some((step) => step.folder === each));
  return folder in previous.steps ? folder : (gone.find((each) => isSameName(each, folder)) ?? folder);
}

function formerFoldersOf(step: Step, previous?: Manifest): string[] {
  if (previous === undefined) return [];
  const last = previousFolderOf(step, previous);
  return [...(previous.steps[last]?.formerFolders ?? []), last].filter((folder) => folder !== step.folder);
}

/** So that `npm pack` includes the manifest. */
function withEditionFolder(text: string): Buffer {
  const settings = JSON.parse(text) as { files?: string[] };
  return json({ ...settings, files: settings.files && [EDITION_FOLDER, ...settings.files] });
}

function json(value: object): Buffer {
  return Buffer.from(`${JSON.stringify(value, null, 2)}\n`);
}
