/** Finds a workshop folder's steps, and works out whatever their declarations do not say. */
import { existsSync, readdirSync } from 'node:fs';
import { join, posix } from 'node:path';
import { bytesIfReadable } from '../../platform/fs/files.ts';
import { describeMisnamed, describeMissingFile } from '../../platform/fs/missing-file.js';
import { UsageError } from '../../platform/refusal.ts';
import { capitalized } from '../../platform/text/sentence.ts';
import { declarationFileOf, fileOf, idOf, kindOf, numberOfFolder, type Rubric, type Step } from '../content/step.ts';
import { importGraph } from '../source/import-graph.ts';
import { findImports } from '../source/imports.ts';
import { jsonIn } from '../source/read-json.ts';
import { checkRuns, parseDeclaration, type Declaration } from './declaration.ts';
import { checkOrder, describeNeed, ORDER_FILE, parseOrder } from './order.ts';
import { readRecordedCourse, type DeclaredCourse } from './recorded-course.ts';
import { decode } from '../../platform/text/encoding.ts';

const STEP_FOLDER = /^(?!00)\d\d-[^.]+$/;
const LESSON_TITLE = /^# +(?:Step \d+: *)?(.*\S)/m;

/** What a step takes over from the step whose `createNode` it imports. */
type Inherited = Pick<Step, 'features' | 'settings' | 'membership' | 'run' | 'view' | 'dataView' | 'card'>;

const PLAIN_NODE: Inherited = { settings: ['fanout'], run: { rounds: 30 }, view: 'rumor', card: ['update'] };

/** Throws a {@link UsageError} that names the file to correct. */
export function readDeclaredCourse(root: string): DeclaredCourse {
  const recorded = readRecordedCourse(root);
  const known = recorded.steps.map(({ folder }) => folder);
  const text = readText(join(root, ORDER_FILE));
  if (text === undefined) throw new UsageError(describeMissingFile(root, join(root, ORDER_FILE)));
  const order = parseOrder(text, [...new Set([...known, ...addedFolders(root, known)])]);
  const folders = [...new Set([...order, ...known.toSorted()])];
  const reader = new StepReader(root, recorded, folders);
  const steps = folders.map((folder): Step => {
    const { isLeftOut: _wasLeftOut, ...step } = reader.read(folder);
    return order.includes(folder) ? step : { ...step, isLeftOut: true };
  });
  checkOrder(steps);
  return { steps, rubrics: reader.rubrics };
}

/** The folders of an instructor's own steps that the order does not name. */
export function absentFolders(root: string, steps: readonly Step[]): string[] {
  const known = steps.map(({ folder }) => folder);
  return addedFolders(root, known);
}

/** A copy of a step's folder, such as `03-merge copy`, is no step. Neither is the same name in another case. */
function addedFolders(root: string, known: readonly string[]): string[] {
  const isCopy = (name: string): boolean => known.some((folder) => name.toLowerCase().startsWith(folder.toLowerCase()));
  // A student edition has recorded all of its steps, and may keep the folders that they once had.
  const names = existsSync(join(root, 'edition', 'edition.json')) ? [] : namesIn(join(root, 'solutions'));
  const hasFiles = (name: string): boolean => namesIn(join(root, 'solutions', name)).length > 0;
  return names.filter((name) => STEP_FOLDER.test(name) && !isCopy(name) && hasFiles(name));
}

function readText(file: string): string | undefined {
  const bytes = bytesIfReadable(file);
  return bytes && decode(bytes);
}

function namesIn(folder: string): string[] {
  try {
    return readdirSync(folder).sort();
  } catch {
    return [];
  }
}

class StepReader {
  readonly rubrics: Record<string, Rubric> = {};
  readonly #root: string;
  readonly #recorded: DeclaredCourse;
  readonly #folders: readonly string[];
  /** A step that is being read has no value yet. */
  readonly #steps = new Map<string, Step | undefined>();

  constructor(root: string, recorded: DeclaredCourse, folders: readonly string[]) {
    this.#root = root;
    this.#recorded = recorded;
    this.#folders = folders;
  }

  read(folder: string): Step {
    if (!this.#steps.has(folder)) this.#steps.set(folder, undefined).set(folder, this.#readAnew(folder));
    return this.#steps.get(folder)!;
  }

  #readAnew(folder: string): Step {
    const name = declarationFileOf({ folder });
    const recorded = this.#recorded.steps.find((step) => step.folder === folder);
    const bytes = bytesIfReadable(join(this.#root, name));
    const misnamed =
      bytes === undefined && recorded === undefined && describeMisnamed(this.#root, join(this.#root, name));
    if (misnamed) throw new UsageError(misnamed);
    // Only `publish` records an instructor's own step, whose defaults a student edition could not work out.
    if (recorded !== undefined && (bytes === undefined || recorded.isOwn === true)) {
      this.#addRubric(folder, this.#recorded.rubrics[folder]);
      return recorded;
    }
    const { points, ...declared }: Declaration = bytes === undefined ? {} : parseDeclaration(jsonIn(bytes, name), name);
    this.#addRubric(folder, points);
    const { file = `${idOf({ folder })}.ts`, kind = 'node' } = declared;
    const { imports, base } = this.#importsOf({ folder, file }, recorded);
    const identity = { number: numberOfFolder(folder), folder, title: this.#titleOf(folder, recorded), imports };
    const defaults = recorded === undefined ? { isOwn: true, ...inheritedFrom(base) } : WITHOUT_PICTURE;
    const step: Step = { ...identity, file, kind, ...defaults, ...declared };
    checkRuns(step, name);
    return step;
  }

  #addRubric(folder: string, rubric: Rubric | undefined): void {
    if (rubric !== undefined) this.rubrics[folder] = rubric;
  }

  #titleOf(folder: string, recorded: Step | undefined): string {
    const lesson = readText(join(this.#root, 'steps', folder, 'README.md')) ?? '';
    return LESSON_TITLE.exec(lesson)?.[1] ?? recorded?.title ?? capitalized(idOf({ folder }).replaceAll('-', ' '));
  }

  /** A starter has its solution's imports. The file in `steps/` may hold a learner's work instead. */
  #importsOf(step: Pick<Step, 'folder' | 'file'>, recorded: Step | undefined): { imports: number[]; base?: Step } {
    const entry = `solutions/${fileOf(step)}`;
    const read = (name: string): string | undefined => readText(join(this.#root, name));
    const others: string[] = [];
    const { files } = importGraph([entry], read, (name) => {
      const folder = /^solutions\/([^/]+)\//.exec(name)?.[1] ?? '';
      if (STEP_FOLDER.test(folder) && folder !== step.folder) others.push(folder);
      return name.startsWith('solutions/') && !others.includes(folder);
    });
    const source = files.get(entry);
    if (source === undefined && recorded !== undefined) return { imports: [...recorded.imports] };
    if (source === undefined) throw new UsageError(this.#describeMissingSolution(step));
    const imported = [...new Set(others)].map((folder) => this.#readImported(step, folder));
    const numbers = new Set(imported.flatMap(({ number, imports }) => [number, ...imports]));
    const wrapped = findImports(source)
      .filter(({ bindings }) => bindings.some(({ imported: name, isType }) => name === 'createNode' && !isType))
      .map(({ specifier = '' }) => posix.join(step.folder, specifier).split('/')[0]);
    const base = imported.findLast((each) => wrapped.includes(each.folder) && !kindOf(each).isIsolated);
    return { imports: [...numbers].sort((a, b) => a - b), ...(base && { base }) };
  }

  #readImported(importer: Pick<Step, 'folder'>, folder: string): Step {
    if (!this.#folders.includes(folder)) {
      const exists = namesIn(join(this.#root, 'solutions')).includes(folder);
      if (exists) throw new UsageError(`${ORDER_FILE}: ${describeNeed(importer, folder, true)}`);
      throw new UsageError(
        `solutions/${importer.folder} imports ${folder}, but there is no such step. Correct that import`,
      );
    }
    const step = this.read(folder) as Step | undefined;
    if (step !== undefined) return step;
    throw new UsageError(
      `${importer.folder} and ${folder} import each other, so neither can come first. Remove one import`,
    );
  }

  #describeMissingSolution(step: Pick<Step, 'folder' | 'file'>): string {
    const name = `solutions/${fileOf(step)}`;
    const fix = `Write the solution there, or give its name as "file" in ${declarationFileOf(step)}`;
    return describeMisnamed(this.#root, join(this.#root, name)) ?? `${name} is missing. ${fix}`;
  }
}

/** The workshop's own steps inherit nothing, so that they are the same with and without their solutions. */
const WITHOUT_PICTURE: Inherited = { settings: [], run: {}, view: 'rumor' };

function inheritedFrom(base: Step | undefined): Inherited {
  if (base === undefined) return PLAIN_NODE;
  const { features, settings, membership, run, view, dataView, card } = base;
  return { features, settings, membership, run, view, dataView, card };
}
