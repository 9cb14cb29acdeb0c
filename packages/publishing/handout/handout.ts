/**
 * Decides which files leave an instructor's copy, and with what content. The student edition, the kit, the browser
 * edition, the built deck and the package read the course only through a `Handout`.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { HINTS_FILE, limitedHintsFile, limitedLesson, type HintLimit } from '../../../src/course/content/hints.ts';
import { readText, STANDALONE_FILES } from '../../../src/course/content/material.ts';
import { ALL_STEPS, stepAt } from '../../../src/course/content/course-steps.ts';
import {
  EVERY_STEP,
  isReleased,
  isRunnable,
  withheldSteps,
  type Released,
} from '../../../src/course/content/released-steps.ts';
import { fileOf, type Step } from '../../../src/course/content/step.ts';
import { importGraph } from '../../../src/course/source/import-graph.ts';
import { RECORD_FILE } from '../../../src/course/content/submission-record.ts';
import { knownStarters } from '../../../src/course/source/edition.ts';
import { EDITION_FOLDER } from '../../../src/course/source/workshop-files.ts';
import { RELEASE_LIST } from '../../../src/course/source/file-lists.ts';
import { checksum } from '../../../src/platform/fs/checksum.ts';
import { readIfThere } from '../../../src/platform/fs/files.ts';
import { decode } from '../../../src/platform/text/encoding.ts';
import { printableName } from '../../../src/platform/text/printable.ts';
import { UsageError } from '../../../src/platform/refusal.ts';
import { ANY_REGISTRY } from '../kit/lock.ts';
import { isBelow } from '../../../src/course/files/course-file.ts';
import { takeInventory, type Inventory } from './declared-files.ts';
import { hintFinder, leakFinder, type LeakFinder } from './leaks.ts';
import { limitsOf, stampOf, type Limits } from './limits.ts';
import { PACKAGE_RULES, withoutCourseRules } from '../../../src/course/files/package-rules.ts';
import { ORDER_FILE } from '../../../src/course/declarations/order.ts';

const SOLUTION_CODE = /^(?:solutions|test\/(?:earlier|mistakes|alternatives))\/([^/]+)/;
const STEP_TESTS = /^test\/(\d\d-[^/]+\.test\.ts$|checks\/|support\/|setup\/)/;
const STEP_MATERIAL = /^(?:steps\/(\d\d-[^/]+)\/|(?:test|test\/checks|docs\/diagrams)\/(\d\d-[^/.]+)\.)/;
const FOR_AUTHORS = /^((packages\/[^/]+\/)?test\/|\.ci\/|\.github\/|docs\/((adapting|authoring)\.md$|example-step\/))/;
/** Run in the student edition, this cannot publish anything that students do not already have. */
const PAGES_WORKFLOW = '.github/workflows/pages.yml';
const NPM_SETTINGS = /(^|\/)\.npmrc$/;
const CODE = /\.[cm]?[jt]s$/;

export class Handout {
  readonly root: string;
  readonly limits: Limits;
  /** The files that may go out, in order. */
  readonly names: readonly string[];
  /** Files among the workshop's that stay only because nothing declares them. */
  readonly undeclared: readonly string[];
  /** The declared files that did not come with this copy, including those that are excluded or withheld. */
  readonly added: readonly string[];
  readonly #inventory: Inventory;
  readonly #names: Set<string>;
  #finders: Readonly<Record<string, LeakFinder>> | undefined;

  constructor(root: string, limits: Limits = limitsOf(root)) {
    this.root = root;
    this.limits = limits;
    this.#inventory = takeInventory(root, limits.include);
    const { present, received, isDeclared } = this.#inventory;
    const declared = new Set(present.filter(isDeclared));
    const allowed = present.filter((name) => !this.keepsBack(name));
    for (const name of this.#importedFiles(allowed, declared)) declared.add(name);
    this.names = allowed.filter((name) => declared.has(name));
    this.undeclared = allowed.filter((name) => !declared.has(name));
    this.added = present.filter((name) => declared.has(name) && !received.has(name) && !isGenerated(name));
    this.#names = new Set(this.names);
  }

  has(name: string): boolean {
    return this.#names.has(name);
  }

  /** Whether the limits exclude or withhold a file, even if it is declared. */
  keepsBack(name: string): boolean {
    return isBelow(name, this.limits.exclude) || isWithheld(name, this.limits);
  }

  /** A step's hints are released with its solution. */
  hintLimitOf(step: Step): HintLimit {
    return isReleased(this.limits.released, step) ? 'all' : this.limits.hints;
  }

  /** A file as it goes out. Throws if it may not go out, or if the instructor has put withheld material in it. */
  read(name: string): Buffer {
    if (!this.has(name)) throw new UsageError(`${printableName(name)} is needed, but ${this.#whyMissing(name)}`);
    const bytes = this.#contentOf(name);
    const leak = checksum(bytes) === this.#inventory.received.get(name) ? undefined : this.findLeak(bytes);
    if (leak !== undefined) {
      throw new UsageError(`nothing was written, because ${printableName(name)} contains ${leak}. Remove that part`);
    }
    return bytes;
  }

  text(name: string): string {
    return decode(this.read(name));
  }

  /** Changes with the limits, the order, and any file in a folder. A kit rewrites other files at the top. */
  fingerprint(): string {
    const sums = this.names
      .filter((name) => name.includes('/') || name === ORDER_FILE)
      .map((name) => name + checksum(this.#contentOf(name)));
    return checksum(Buffer.from([stampOf(this.limits), ...sums].join('\n')));
  }

  /** Throws unless each of the files that a bundler has read may go out. Packages are not the instructor's. */
  checkBundled(names: readonly string[]): void {
    for (const name of names) if (!name.split('/').includes('node_modules')) this.read(name);
  }

  /** The last check, for an answer that the instructor has pasted into a file. Says what it finds. */
  findLeak(bytes: Buffer): string | undefined {
    if (!this.limits.isCourse) return undefined;
    this.#finders ??= {
      'the solution': leakFinder(this.root, this.limits.released),
      'withheld hints': hintFinder(this.root, this.limits),
    };
    for (const [what, find] of Object.entries(this.#finders)) {
      const step = find(decode(bytes));
      if (step !== undefined) return `${what} for step ${step}`;
    }
    return undefined;
  }

  get howToDeclare(): string {
    return this.#inventory.hasGit ? 'run git add, or use publish --include' : 'use --include with publish or kit';
  }

  #contentOf(name: string): Buffer {
    const replacement = this.#replacementOf(name);
    return replacement === undefined ? readFileSync(join(this.root, name)) : Buffer.from(replacement);
  }

  #replacementOf(name: string): string | undefined {
    const { root } = this;
    if (NPM_SETTINGS.test(name)) return releasedNpmSettings(root, name);
    if (name === PACKAGE_RULES) return withoutCourseRules(readText(root, name));
    const step = ALL_STEPS.find(({ folder }) => name.startsWith(`steps/${folder}/`));
    if (step === undefined) return undefined;
    // The instructor may have worked on the step.
    if (name === `steps/${fileOf(step)}`) return knownStarters(root, step)[0];
    const hints = this.hintLimitOf(step);
    const file = name.slice(`steps/${step.folder}/`.length);
    if (hints === 'all') return undefined;
    if (HINTS_FILE.test(file)) return limitedHintsFile(root, step, hints);
    return file === 'README.md' ? limitedLesson(root, step, hints) : undefined;
  }

  /** Code that goes out declares the files that it imports. The release's own code imports nothing new. */
  #importedFiles(allowed: readonly string[], declared: ReadonlySet<string>): string[] {
    const { received, isImportable } = this.#inventory;
    const candidates = new Set(allowed.filter((name) => !declared.has(name) && isImportable(name)));
    if (candidates.size === 0) return [];
    const code = allowed.filter((name) => declared.has(name) && CODE.test(name));
    const written = code.filter((name) => checksum(this.#contentOf(name)) !== received.get(name));
    const read = (name: string): string | undefined =>
      declared.has(name) || candidates.has(name) ? decode(this.#contentOf(name)) : undefined;
    const { files } = importGraph(written, read, (name) => candidates.has(name));
    return [...files.keys()];
  }

  #whyMissing(name: string): string {
    if (isBelow(name, this.limits.exclude)) return 'it is excluded';
    if (this.keepsBack(name)) return 'the course withholds it';
    if (this.undeclared.includes(name)) return `it is not part of the course. To add it, ${this.howToDeclare}`;
    return 'it is missing';
  }
}

/** Whether a file's place alone keeps it from going out. */
export function isWithheld(name: string, { released, isCourse }: Pick<Limits, 'released' | 'isCourse'>): boolean {
  // The record of catch-ups holds the instructor's own attempts.
  if (name === `steps/${RECORD_FILE}`) return true;
  if (!isCourse && withheldSteps(released).length === 0) return false;
  if (name === 'solutions/tsconfig.json' || name === 'solutions/README.md') return released.length === 0;
  const standalone = STANDALONE_FILES.find(({ file }) => file === name);
  if (standalone !== undefined) return !isRunnable(released, stepAt(standalone.step));
  const entry = SOLUTION_CODE.exec(name)?.[1];
  if (entry !== undefined) {
    const folder = name.startsWith('test/') ? entry.replace(/\.md$/, '') : entry;
    return !released.includes(folder);
  }
  if (isCourse && isOfAbsentStep(name, released)) return true;
  return isCourse && FOR_AUTHORS.test(name) && !STEP_TESTS.test(name) && name !== PAGES_WORKFLOW;
}

/** An instructor's own step that the order does not name may be a draft, or next week's assignment. */
function isOfAbsentStep(name: string, released: Released): boolean {
  const [, inSteps, elsewhere] = STEP_MATERIAL.exec(name) ?? [];
  const folder = inSteps ?? elsewhere;
  return folder !== undefined && !EVERY_STEP.includes(folder) && !released.includes(folder);
}

function isGenerated(name: string): boolean {
  return name === RELEASE_LIST || name.startsWith(`${EDITION_FOLDER}/`);
}

/** An edited .npmrc may hold a registry's token, so the release's copy goes out instead. */
function releasedNpmSettings(root: string, name: string): string {
  const copy = join(root, 'generated', 'unpacked', `${name}.txt`);
  const released = readIfThere(copy) ?? '';
  // The lock file of an unpacked kit works only with this setting.
  const isFromKit = readText(root, name).split('\n').includes(ANY_REGISTRY);
  return isFromKit ? `${released}${ANY_REGISTRY}\n` : released;
}
