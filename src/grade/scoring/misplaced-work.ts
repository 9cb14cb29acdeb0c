import { existsSync } from 'node:fs';
import { join, posix } from 'node:path';
import { ALL_STEPS, fileOf } from '../../course/content/steps.ts';
import { filesMeantBy } from '../../course/source/files-meant-by.ts';
import { knownStarters } from '../../course/source/edition.ts';
import { ROOT } from '../../platform/fs/root.ts';
import { MOST_FILES } from '../archives/limits.ts';
import { isDoneHere, type StepResult } from '../result.ts';
import { compileAll } from '../sandbox/compile.ts';
import { finderAmong, pathOfImport } from '../sandbox/guest/imports.ts';
import { importsIn, type OtherFile } from '../submissions/read-steps.ts';
import { onOneLine, type Submission } from '../submissions/take-in.ts';
import { normalised } from './same-files.ts';
import { isCopyOf } from '../../course/source/origin.ts';

/** Files that are uploaded one by one lose their folders. This puts each helper where a step imports it from. */
export function withLooseHelpers(submission: Submission): Submission {
  const { others = [] } = submission;
  const files = new Map(submission.files);
  const helpers = new Map(others.flatMap((each) => (each.helper ? [[posix.basename(each.path), each]] : [])));
  if (helpers.size === 0) return submission;
  const findFile = finderAmong(files.keys());
  const left = new Set(others);
  // A helper that is added here comes up later in this loop, with its own imports.
  for (const [importer, text] of files) {
    const missing = importsIn(text)
      .map((path) => pathOfImport(importer, path))
      .filter((path) => path.startsWith('steps/') && findFile(path) === undefined);
    for (const path of missing.flatMap(filesMeantBy)) {
      const found = helpers.get(posix.basename(path));
      if (found === undefined || files.size >= MOST_FILES) continue;
      files.set(path.slice('steps/'.length), found.helper!);
      left.delete(found);
    }
  }
  return { ...submission, files, others: [...left] };
}

/** The solutions in all their versions, by step file. */
type Copies = ReadonlyMap<string, readonly string[]>;

/**
 * Where the file of a step is missing or as at the start, and they wrote just one other version of it, that one is
 * graded. Not one in `solutions/`: nobody can tell how much of it is theirs.
 */
export async function withWorkFound(submission: Submission, copies: Copies): Promise<Submission> {
  const files = new Map(submission.files);
  const notes = [submission.note ?? []].flat();
  const candidates = (submission.others ?? []).filter((other) => !isWorkshopFile(other));
  let others = await writtenByThem(candidates, copies);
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

/** Leaves out steps that the class did not do, and the workshop's own files, even if a formatter changed them. */
async function writtenByThem(all: readonly OtherFile[], copies: Copies): Promise<OtherFile[]> {
  const others = all.filter(({ file, code = '' }) => file === undefined || copies.get(file)?.includes(code) === false);
  const steps = ALL_STEPS.filter((step) =>
    others.some(({ file, code }) => file === fileOf(step) && code !== undefined),
  );
  const ours = steps.flatMap((step) => [...copies.get(fileOf(step))!, ...knownStarters(ROOT, step)]);
  const texts = [...ours, ...others.flatMap(({ code }) => code ?? [])];
  const compiled = await compileAll(new Map(texts.map((text, i) => [`${i}.ts`, text])));
  const said = (text: string): string => normalised(compiled.get(`${texts.indexOf(text)}.ts`)!.code);
  const [given, starters] = [ours.map(said), steps.flatMap((step) => knownStarters(ROOT, step)).map(said)];
  return others.flatMap((other) => {
    const code = other.code === undefined ? '' : said(other.code);
    if (starters.includes(code)) return [];
    if (!isInSolutions(other) || !given.includes(code)) return [other];
    // Only its comments differ from the solution, and they may hold the learner's work.
    return isCopyOf(other.code!, ours) ? [] : [{ path: other.path }];
  });
}

const WORKSHOP_ENTRY = /^(docs|edition|slides|src|take-home|test|web|rumor\.js|vitest\.config\.ts|[A-Z]+\.md)$/;

/** Does the workshop have a file at this path? A learner's own `docs/report.pdf` is not one. */
function isWorkshopFile({ path }: OtherFile): boolean {
  const parts = path.split('/');
  return parts.some((part, i) => WORKSHOP_ENTRY.test(part) && existsSync(join(ROOT, ...parts.slice(i))));
}

function isInSolutions({ path }: OtherFile): boolean {
  return path.split('/').includes('solutions');
}

function isNotBegun({ state }: StepResult): boolean {
  return state === 'missing' || state === 'untouched';
}

/** A step that seems not begun is no 0 beside another version of its file, nor beside any file if none is begun. */
export function mayLieElsewhere(step: StepResult, all: readonly StepResult[], { others = [] }: Submission): boolean {
  return isNotBegun(step) && others.some(({ file }) => file?.startsWith(`${step.folder}/`) ?? all.every(isNotBegun));
}

const MOST_NAMES = 5;

/** A note on the files that were not graded, as far as they could change the points. */
export function workElsewhere(steps: readonly StepResult[], { files, others = [] }: Submission): string[] {
  const isOf = (some: readonly StepResult[], name: string): boolean =>
    some.some(({ folder }) => name.startsWith(`${folder}/`));
  const notBegun = steps.filter(isNotBegun);
  const open = steps.filter(({ state, own }) => state === 'caught-up' || (state !== 'unread' && !isDoneHere(own)));
  const paths = others
    .filter(({ file }) => (file === undefined ? open.length > 0 : isOf(open, file)))
    .map(({ path }) => path);
  const beside = [...files.keys()]
    .filter((name) => !name.includes('/.') && !ALL_STEPS.some((step) => fileOf(step) === name) && isOf(notBegun, name))
    .filter((name) => !paths.some((path) => path.endsWith(name)));
  const all = [...new Set([...paths, ...beside])].sort().map(onOneLine);
  const names = all.length > MOST_NAMES ? [...all.slice(0, MOST_NAMES), `${all.length - MOST_NAMES} more`] : all;
  const [was, it] = all.length === 1 ? ['was', 'it'] : ['were', 'them'];
  return all.length === 0 ? [] : [`${names.join(', ')} ${was} not graded, but the learner's work may be in ${it}`];
}
