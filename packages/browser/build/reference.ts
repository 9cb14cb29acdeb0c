import { join, relative } from 'node:path';
import type { Handout } from '../../publishing/handouts.ts';
import { recordDemos } from '../../publishing/edition.ts';
import { whyOf, parseHints, type Hint } from '../../../src/course/content/hints.ts';
import { earlierSolutionsOf, hasSolutions, STANDALONE_FILES } from '../../../src/course/content/material.ts';
import { ALL_STEPS, stepsRunBy } from '../../../src/course/content/course-steps.ts';
import { fileOf, type Step } from '../../../src/course/content/step.ts';
import { styledSolution, workedAnswerFile } from '../../../src/course/content/variants.ts';
import { helpersOf, isFile, solutionHelpers } from '../../../src/course/source/imported-files.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';
import { slashed } from '../../../src/platform/fs/slashed.ts';
import type { Files } from '../shared/protocol.ts';
import { readManifest } from '../../../src/course/source/edition.ts';
import { DEMO_FOLDER } from '../../../src/course/source/recorded-nodes.ts';
import { starterOf } from '../../../src/course/content/gaps.ts';

export function readAll(handout: Handout, paths: readonly string[]): Files {
  return Object.fromEntries(paths.map((path) => [path, handout.text(path)]));
}

/** The reference code that a handout has, in the forms that the page needs. */
export class Reference {
  readonly #handout: Handout;

  constructor(handout: Handout) {
    this.#handout = handout;
  }

  solution(step: Step): string | undefined {
    const path = `solutions/${fileOf(step)}`;
    return this.#handout.has(path) ? this.#handout.text(path) : undefined;
  }

  versions(step: Step): string[] {
    const solution = this.solution(step);
    return solution === undefined ? [] : [solution, ...earlierSolutionsOf(ROOT, step)];
  }

  /** While a step is withheld, its one starter shows which code is provided. */
  starters(step: Step): string[] {
    const derived = new Set(this.versions(step).map((solution) => starterOf(solution, step.number)));
    return derived.size === 0 ? [this.starter(step)] : [...derived];
  }

  hints(step: Step): Hint[] {
    const name = `steps/${step.folder}/hints.md`;
    return step.isOwn === true && !this.#handout.has(name) ? [] : parseHints(this.#handout.text(name));
  }

  plainSolution(step: Step): string | undefined {
    return this.solution(step) === undefined ? undefined : styledSolution(ROOT, step, 'plain');
  }

  /** The notes on a solution describe it, so they are released with it. */
  why(step: Step): string {
    return this.solution(step) === undefined ? '' : (whyOf(ROOT, step) ?? '');
  }

  /** The paths of the released one-file protocols, worked answers, and the reference files that those link to. */
  documents(): string[] {
    const answered = ALL_STEPS.filter((step) => this.#handout.has(workedAnswerFile(step)));
    const answers = answered.flatMap((step) => [workedAnswerFile(step), `solutions/${fileOf(step)}`]);
    const paths = [...STANDALONE_FILES.map(({ file }) => file), ...answers];
    return paths.filter((path) => this.#handout.has(path));
  }

  /** A module whose `solutions` has the `createNode` of each of these steps that is released. */
  nodesModule(steps: readonly Step[]): string {
    const released = steps.filter((step) => stepsRunBy(step).every((each) => this.solution(each) !== undefined));
    const imports = released.map(
      (step) => `import { createNode as step${step.number} } from './solutions/${fileOf(step)}';`,
    );
    const entries = released.map(({ number }) => `${number}: step${number}`);
    return [...imports, `export const solutions = { ${entries.join(', ')} };`].join('\n');
  }

  starter(step: Step): string {
    return this.#handout.text(`steps/${fileOf(step)}`);
  }

  /** The helper files that an instructor's starters import. A student edition has only `steps/` to tell from. */
  providedHelpers(): Files {
    const inEdition = readManifest(ROOT) && ALL_STEPS.flatMap((step) => helpersOf(join(ROOT, 'steps'), step));
    const files = inEdition ?? solutionHelpers(ROOT, ALL_STEPS).map((name) => join(ROOT, 'steps', name));
    const paths = files.filter(isFile).map((file) => slashed(relative(ROOT, file)));
    return readAll(this.#handout, paths);
  }

  /** What the runner's file system contains: the released solutions, with their helpers and plain versions. */
  files(): Files {
    const released = ALL_STEPS.filter((step) => this.solution(step) !== undefined);
    const paths = released.map((step) => `solutions/${fileOf(step)}`);
    const helpers = solutionHelpers(ROOT, released).map((name) => `solutions/${name}`);
    const plain = released.map((step) => [`plain/${fileOf(step)}`, this.plainSolution(step)]);
    return { ...readAll(this.#handout, [...paths, ...helpers]), ...Object.fromEntries(plain) };
  }

  /** Recordings of the lessons' runs for the steps that are not released, in base64. */
  async demos(): Promise<Files> {
    const demos = hasSolutions(ROOT) ? await recordDemos(this.#handout) : new Map<string, Buffer>();
    for (const name of this.#filesIn(DEMO_FOLDER)) demos.set(name, this.#handout.read(name));
    return Object.fromEntries([...demos].map(([path, bytes]) => [path, bytes.toString('base64')]));
  }

  #filesIn(folder: string): string[] {
    return this.#handout.names.filter((name) => name.startsWith(`${folder}/`));
  }
}
