/** Moves the steps and points that an instructor declared in `src`, up to 0.7.0, into the steps' folders. */
import { createRequire } from 'node:module';
import { join, relative, resolve } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { build, type BuildFailure, type Plugin } from 'esbuild';
import { declarationFileOf, formatStepRanges, idOf, type Rubric, type Step } from '../course/content/step.ts';
import { DECLARATION_KEYS, declarationText, parseDeclaration } from '../course/declarations/declaration.ts';
import { formatJson } from '../course/declarations/format-json.ts';
import { ORDER_FILE } from '../course/declarations/order.ts';
import { readDeclaredCourse } from '../course/declarations/read-course.ts';
import { readRecordedCourse, type DeclaredCourse } from '../course/declarations/recorded-course.ts';
import { CONVERT_BY_HAND, EARLIER_FILES, earlierDeclarations } from '../course/files/earlier-declarations.ts';
import { changeTogether } from '../platform/fs/change-together.ts';
import { readIfThere } from '../platform/fs/files.ts';
import { deleteFile, replaceFile } from '../platform/fs/replace-file.ts';
import { slashed } from '../platform/fs/slashed.ts';
import { UsageError } from '../platform/refusal.ts';
import { inScratchFolder } from '../course/source/workspace.ts';

/** Where the converted files are kept, in case they had other changes. */
const KEPT_FOLDER = '.workshop/converted';
const STEPS_WITH_STRESS_RUNS = { push: 2, merge: 3, decay: 4, probes: 5, members: 8 };
/** An own step would otherwise inherit what it did not have. */
const NOTHING_INHERITED = { features: [], card: [], membership: false };

type EarlierStep = Omit<Step, 'kind' | 'run' | 'view'> & {
  readonly entry: Step['kind'];
  readonly scenario: Step['run'];
  readonly topic: Step['view'];
};

/** What the files export. One that was not edited is gone, and so are its exports. */
interface EarlierExports {
  readonly ALL_STEPS?: readonly EarlierStep[];
  readonly STRESS_RUNS?: Readonly<Record<string, Step['stressRuns']>>;
  readonly RUBRICS?: Readonly<Record<string, Rubric>>;
}

/** Returns sentences about what it wrote. If it throws, nothing has changed. */
export async function convertDeclarations(root: string): Promise<string[]> {
  const names = earlierDeclarations(root);
  if (names.length === 0) return [];
  // Before 0.6.0, steps had other properties, and converting them would change every run.
  if (readIfThere(join(root, EARLIER_FILES[0]!))?.includes('STRESS_RUNS') === false) {
    return [`${names.join(' and ')} cannot be converted automatically. If you edited them: ${CONVERT_BY_HAND}.`];
  }
  try {
    const recorded = readRecordedCourse(root);
    const files = convertedFiles(root, recorded, await loadEarlier(root, names, recorded));
    writeAndCheck(root, files, names);
    const written = files.size === 0 ? 'They changed no step.' : `Commit ${[...files.keys()].join(', ')}.`;
    return [`Converted your changes to ${names.join(' and ')}, and moved the old text to ${KEPT_FOLDER}. ${written}`];
  } catch (error) {
    const [first] = (error as Partial<BuildFailure>).errors ?? [];
    const reason = first?.location
      ? `${first.location.file}:${first.location.line}: ${first.text}`
      : (error as Error).message;
    throw new UsageError(
      `your changes to ${names.join(' and ')} could not be converted: ${reason}. ${CONVERT_BY_HAND}`,
    );
  }
}

async function loadEarlier(root: string, names: readonly string[], recorded: DeclaredCourse): Promise<EarlierExports> {
  const stressRuns = Object.entries(STEPS_WITH_STRESS_RUNS).map(([name, number]) => [
    name,
    recorded.steps.find((step) => step.number === number)?.stressRuns,
  ]);
  const unedited: Plugin = {
    name: 'unedited-stress-runs',
    setup({ onResolve, onLoad }) {
      onResolve({ filter: /stress-runs\.ts$/ }, ({ path, resolveDir }) => {
        const isPresent = names.includes(slashed(relative(root, resolve(resolveDir, path))));
        return isPresent ? undefined : { path, namespace: 'unedited' };
      });
      const contents = `export const STRESS_RUNS = ${formatJson(Object.fromEntries(stressRuns), 'Infinity')}`;
      onLoad({ filter: /./, namespace: 'unedited' }, () => ({ contents }));
    },
  };
  const contents = names.map((name) => `export * from './${name}';`).join('\n');
  return inScratchFolder(root, async (folder) => {
    const outfile = join(folder, 'earlier.cjs');
    const options = { bundle: true, platform: 'node', logLevel: 'silent' } as const;
    await build({
      ...options,
      plugins: [unedited],
      absWorkingDir: root,
      stdin: { contents, resolveDir: root },
      outfile,
    });
    return createRequire(outfile)(outfile) as EarlierExports;
  });
}

/** The new text of each file that differs from the release's. */
function convertedFiles(root: string, recorded: DeclaredCourse, earlier: EarlierExports): Map<string, string> {
  const steps: readonly Step[] = earlier.ALL_STEPS?.map(fromEarlierStep) ?? withStressRuns(recorded.steps, earlier);
  const rubrics = earlier.RUBRICS ?? recorded.rubrics;
  const files = new Map<string, string>();
  for (const step of steps) {
    const original = recorded.steps.find(({ folder }) => folder === step.folder);
    const text = formatDeclaration({ ...step, isOwn: original === undefined }, rubrics[step.folder]);
    const originalText = original && formatDeclaration(original, recorded.rubrics[step.folder]);
    if (text === originalText) continue;
    const name = declarationFileOf(step);
    parseDeclaration(JSON.parse(text), name);
    refuseIfDeclared(root, name, text, originalText);
    files.set(name, text);
  }
  const orphan = Object.keys(rubrics).find(
    (folder) => ![...steps, ...recorded.steps].some((step) => step.folder === folder),
  );
  if (orphan !== undefined) throw new UsageError(`there is a rubric for ${orphan}, but no such step`);
  const [order, originalOrder] = [formatStepRanges(steps), formatStepRanges(recorded.steps)];
  if (order !== originalOrder) {
    const comments = readIfThere(join(root, ORDER_FILE))?.match(/^#.*\n/gm) ?? [];
    files.set(ORDER_FILE, `${comments.join('')}${order.replaceAll(',', ' ').replace(/\b\d\b/g, '0$&')}\n`);
  }
  return files;
}

function fromEarlierStep({ entry, scenario, topic, ...rest }: EarlierStep): Step {
  return { ...NOTHING_INHERITED, ...rest, kind: entry, run: scenario, view: topic };
}

function withStressRuns(steps: readonly Step[], { STRESS_RUNS }: EarlierExports): Step[] {
  const names = new Map(Object.entries(STEPS_WITH_STRESS_RUNS).map(([name, number]) => [number, name]));
  return steps.map((step) => ({ ...step, stressRuns: STRESS_RUNS?.[names.get(step.number) ?? ''] ?? step.stressRuns }));
}

function formatDeclaration(step: Step, points: Rubric | undefined): string {
  const defaults = { file: `${idOf(step)}.ts`, kind: 'node', ...(step.isOwn !== true && NOTHING_INHERITED) };
  const entries = DECLARATION_KEYS.map((key) => [key, key === 'points' ? points : step[key]] as const);
  const declared = entries.filter(([key, value]) => !isDeepStrictEqual(value, Reflect.get(defaults, key)));
  return declarationText(Object.fromEntries(declared));
}

/** The instructor may have begun to convert by hand. */
function refuseIfDeclared(root: string, name: string, converted: string, original: string | undefined): void {
  const present = readIfThere(join(root, name));
  if (present !== undefined && present !== converted && present !== original) {
    throw new UsageError(`${name} already has other changes`);
  }
}

function writeAndCheck(root: string, files: ReadonlyMap<string, string>, earlier: readonly string[]): void {
  const before = new Map([...files.keys()].map((name) => [name, readIfThere(join(root, name))]));
  const write = (texts: ReadonlyMap<string, string | undefined>): void =>
    changeTogether(root, () => {
      for (const [name, text] of texts) {
        if (text === undefined) deleteFile(join(root, name));
        else replaceFile(join(root, name), text);
      }
    });
  write(files);
  try {
    readDeclaredCourse(root);
  } catch (error) {
    write(before);
    throw error;
  }
  const kept = earlier.map((name) => [`${KEPT_FOLDER}/${name}`, readIfThere(join(root, name))] as const);
  write(new Map([...kept, ...earlier.map((name) => [name, undefined] as const)]));
}
