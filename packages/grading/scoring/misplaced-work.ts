import { existsSync } from 'node:fs';
import { join, posix } from 'node:path';
import { ALL_STEPS } from '../../../src/course/content/course-steps.ts';
import { fileOf } from '../../../src/course/content/step.ts';
import { importCandidates } from '../../../src/course/source/import-candidates.ts';
import { knownStarters } from '../../../src/course/source/edition.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';
import { MOST_FILES } from '../archives/limits.ts';
import { isDoneHere } from './result.ts';
import type { Note, StepResult } from './result-format.ts';
import { compileAll } from '../sandbox/compile.ts';
import { finderAmong, pathOfImport } from '../sandbox/guest/imports.ts';
import type { OtherFile } from '../submissions/read-steps.ts';
import { onOneLine, type Submission } from '../submissions/take-in.ts';
import { normalised } from './same-files.ts';
import { isCopyOf } from '../../../src/course/source/starter-origin.ts';
import { importedPaths } from '../../../src/course/source/imports.ts';
import { currentPath } from '../../../src/course/files/moved-files.ts';

/** Files that are uploaded one by one lose their folders. This puts each helper where a step imports it from. */
export function withLooseHelpers(submission: Submission): Submission {
  const { others = [] } = submission;
  const files = new Map(submission.files);
  const helpers = new Map(others.flatMap((each) => (each.helper ? [[posix.basename(each.path), each]] : [])));
  if (helpers.size === 0) return submission;
  const findFile = finderAmong(files.keys());
  const remaining = new Set(others);
  // The loop also visits helpers added here, so their imports are resolved too.
  for (const [importer, text] of files) {
    const missing = importedPaths(text)
      .map((path) => pathOfImport(importer, path))
      .filter((path) => path.startsWith('steps/') && findFile(path) === undefined);
    for (const path of missing.flatMap(importCandidates)) {
      const found = helpers.get(posix.basename(path));
      if (found === undefined || files.size >= MOST_FILES) continue;
      files.set(path.slice('steps/'.length), found.helper!);
      remaining.delete(found);
    }
  }
  return { ...submission, files, others: [...remaining] };
}

/** Every released version of each solution, by step file. */
type SolutionVersions = ReadonlyMap<string, readonly string[]>;

/**
 * If a step file is missing or unchanged, and the learner wrote exactly one other version of it, grades that version.
 * Files in `solutions/` are excluded, because there is no telling how much of them the learner wrote.
 */
export async function withMisplacedWork(submission: Submission, copies: SolutionVersions): Promise<Submission> {
  const files = new Map(submission.files);
  const notes = [submission.note ?? []].flat();
  const candidates = (submission.others ?? []).filter((other) => !isWorkshopFile(other));
  let others = await filterLearnerFiles(candidates, copies);
  for (const step of ALL_STEPS) {
    const file = fileOf(step);
    const [first, ...more] = others.filter((each) => each.file === file && each.code !== undefined);
    if (first === undefined || more.some(({ code }) => code !== first.code) || isInSolutions(first)) continue;
    const text = files.get(file);
    if (text !== undefined && !knownStarters(ROOT, step).map(normalised).includes(normalised(text))) continue;
    if (submission.unread?.has(file) === true) continue;
    files.set(file, first.code!);
    notes.push(`${file} was read from ${onOneLine(first.path)}`);
    others = others.filter(({ code }) => code !== first.code);
  }
  return { ...submission, files, others, note: notes.join('; ') || undefined };
}

/** Excludes steps that are not being graded, and the workshop's own files, even if a formatter changed them. */
async function filterLearnerFiles(all: readonly OtherFile[], copies: SolutionVersions): Promise<OtherFile[]> {
  const others = all.filter(({ file, code = '' }) => file === undefined || copies.get(file)?.includes(code) === false);
  const steps = ALL_STEPS.filter((step) =>
    others.some(({ file, code }) => file === fileOf(step) && code !== undefined),
  );
  const workshopSources = steps.flatMap((step) => [...copies.get(fileOf(step))!, ...knownStarters(ROOT, step)]);
  const texts = [...workshopSources, ...others.flatMap(({ code }) => code ?? [])];
  const compiled = await compileAll(new Map(texts.map((text, i) => [`${i}.ts`, text])));
  const compiledCode = (text: string): string => normalised(compiled.get(`${texts.indexOf(text)}.ts`)!.code);
  const [workshopCode, starters] = [
    workshopSources.map(compiledCode),
    steps.flatMap((step) => knownStarters(ROOT, step)).map(compiledCode),
  ];
  return others.flatMap((other) => {
    const code = other.code === undefined ? '' : compiledCode(other.code);
    if (starters.includes(code)) return [];
    if (!isInSolutions(other) || !workshopCode.includes(code)) return [other];
    // Only its comments differ from the solution, and they may hold the learner's work.
    return isCopyOf(other.code!, workshopSources) ? [] : [{ path: other.path }];
  });
}

const WORKSHOP_ENTRY =
  /^(bench|docs|edition|packages|slides|src|take-home|test|web|rumor\.js|vitest\.config\.ts|[A-Z]+\.md)$/;

/** Does the workshop have a file at this path? A learner's own `docs/report.pdf` is not one. */
export function isWorkshopFile({ path }: OtherFile): boolean {
  const parts = path.split('/');
  // A submission may come from an earlier release.
  const isHere = (name: string): boolean => existsSync(join(ROOT, currentPath(ROOT, name)));
  return parts.some((part, i) => WORKSHOP_ENTRY.test(part) && isHere(parts.slice(i).join('/')));
}

export function isInSolutions({ path }: OtherFile): boolean {
  return path.split('/').includes('solutions');
}

function isNotBegun({ state }: StepResult): boolean {
  return state === 'missing' || state === 'untouched';
}

/**
 * A step that looks unstarted must not score 0 if the work may be elsewhere: either another version of its file exists,
 * or no step is started and the submission has other files.
 */
export function mayBeMisplaced(step: StepResult, all: readonly StepResult[], { others = [] }: Submission): boolean {
  return isNotBegun(step) && others.some(({ file }) => file?.startsWith(`${step.folder}/`) ?? all.every(isNotBegun));
}

const MAX_LISTED_FILES = 5;

/** Lists the ungraded files that could affect the score. */
export function ungradedFileNotes(steps: readonly StepResult[], { files, others = [] }: Submission): Note[] {
  const belongsTo = (results: readonly StepResult[], name: string): boolean =>
    results.some(({ folder }) => name.startsWith(`${folder}/`));
  const notBegun = steps.filter(isNotBegun);
  const unfinished = steps.filter(
    ({ state, own }) => state === 'caught-up' || (state !== 'unread' && !isDoneHere(own)),
  );
  const paths = others
    .filter(({ file }) => (file === undefined ? unfinished.length > 0 : belongsTo(unfinished, file)))
    .map(({ path }) => path);
  const siblings = [...files.keys()]
    .filter(
      (name) => !name.includes('/.') && !ALL_STEPS.some((step) => fileOf(step) === name) && belongsTo(notBegun, name),
    )
    .filter((name) => !paths.some((path) => path.endsWith(name)));
  const all = [...new Set([...paths, ...siblings])].sort().map(onOneLine);
  const names =
    all.length > MAX_LISTED_FILES ? [...all.slice(0, MAX_LISTED_FILES), `${all.length - MAX_LISTED_FILES} more`] : all;
  const [was, it] = all.length === 1 ? ['was', 'it'] : ['were', 'them'];
  if (all.length === 0) return [];
  const fact = `${names.join(', ')} ${was} not graded`;
  return [
    {
      text: `${fact}, but the learner's work may be in ${it}`,
      feedback: `${fact}. If your work is in ${it}, tell your instructor.`,
    },
  ];
}
