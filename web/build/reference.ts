import { readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { isForStudents } from '../../src/classroom/publish/edition-files.ts';
import { recordDemos } from '../../src/classroom/publish/record-demos.ts';
import { whyOf } from '../../src/course/content/hints.ts';
import {
  earlierSolutionsOf,
  filesIn,
  hasSolutions,
  readText,
  solutionIfGiven,
  STANDALONE_FILES,
} from '../../src/course/content/material.ts';
import { ALL_STEPS, fileOf, type Step } from '../../src/course/content/steps.ts';
import { styledSolution, workedAnswerFile } from '../../src/course/content/variants.ts';
import { helpersOf, isFile, solutionHelpers } from '../../src/course/source/imported-files.ts';
import { ROOT } from '../../src/platform/fs/root.ts';
import { slashed } from '../../src/platform/fs/slashed.ts';
import type { Files } from '../protocol.ts';
import {
  knownStarters,
  MANIFEST_FILE,
  MANIFEST_SCHEMA,
  MANIFEST_VERSION,
  readManifest,
} from '../../src/course/source/edition.ts';
import { DEMO_FOLDER } from '../../src/course/source/recorded-nodes.ts';

/** The only way in which reference code reaches the page. A solution that is missing counts as not released. */
export class Reference {
  readonly #releasedThrough: number;

  constructor(releasedThrough = Infinity) {
    this.#releasedThrough = releasedThrough;
  }

  solution(step: Step): string | undefined {
    return step.number <= this.#releasedThrough ? solutionIfGiven(ROOT, step) : undefined;
  }

  versions(step: Step): string[] {
    const solution = this.solution(step);
    return solution === undefined ? [] : [solution, ...earlierSolutionsOf(ROOT, step)];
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
    const answered = ALL_STEPS.filter(
      (step) => this.solution(step) !== undefined && isFile(join(ROOT, workedAnswerFile(step))),
    );
    const answers = answered.flatMap((step) => [workedAnswerFile(step), `solutions/${fileOf(step)}`]);
    const paths = [...STANDALONE_FILES.map(({ file }) => file), ...answers];
    return paths.filter((path) => isForStudents(path, this.#releasedThrough) && isFile(join(ROOT, path)));
  }

  /** A module whose `solutions` has the `createNode` of each of these steps that is released. */
  nodesModule(steps: readonly Step[]): string {
    const released = steps.filter((step) => this.solution(step) !== undefined);
    const imports = released.map(
      (step) => `import { createNode as step${step.number} } from './solutions/${fileOf(step)}';`,
    );
    const entries = released.map(({ number }) => `${number}: step${number}`);
    return [...imports, `export const solutions = { ${entries.join(', ')} };`].join('\n');
  }

  starter(step: Step): string {
    return knownStarters(ROOT, step)[0] ?? readText(ROOT, `steps/${fileOf(step)}`);
  }

  /** The helper files that an instructor's starters import. A student edition has only `steps/` to tell from. */
  providedHelpers(): Files {
    const inEdition = readManifest(ROOT) && ALL_STEPS.flatMap((step) => helpersOf(join(ROOT, 'steps'), step));
    const files = inEdition ?? solutionHelpers(ROOT, ALL_STEPS).map((name) => join(ROOT, 'steps', name));
    const paths = files.filter(isFile).map((file) => slashed(relative(ROOT, file)));
    return Object.fromEntries(paths.map((path) => [path, readText(ROOT, path)]));
  }

  /** What the runner's file system contains: the released solutions, with their plain and earlier versions. */
  files(): Files {
    const released = ALL_STEPS.filter((step) => this.solution(step) !== undefined);
    const paths = released.flatMap((step) => {
      const earlier = `test/earlier/${step.folder}`;
      return [`solutions/${fileOf(step)}`, ...filesIn(ROOT, earlier).map((name) => `${earlier}/${name}`)];
    });
    const helpers = solutionHelpers(ROOT, released).map((name) => `solutions/${name}`);
    paths.push(...helpers.filter((path) => isForStudents(path, this.#releasedThrough)));
    const plain = released.map((step) => [`plain/${fileOf(step)}`, this.plainSolution(step)]);
    return Object.fromEntries([...paths.map((path) => [path, readText(ROOT, path)]), ...plain]);
  }

  /** Gives the runner the starters of the withheld steps, as in a student edition. They show which code is provided. */
  manifest(): Files {
    const withheld = ALL_STEPS.filter((step) => this.solution(step) === undefined);
    if (withheld.length === 0) return {};
    const steps = Object.fromEntries(
      withheld.map((step) => [step.folder, { starters: [this.starter(step)], tests: [], baseline: [] }]),
    );
    const released = withheld[0]!.number - 1;
    return { [MANIFEST_FILE]: JSON.stringify({ schema: MANIFEST_SCHEMA, version: MANIFEST_VERSION, released, steps }) };
  }

  /** Recordings of the lessons' runs for the steps that are not released, in base64. */
  async demos(): Promise<Files> {
    const demos = hasSolutions(ROOT) ? await recordDemos(this.#releasedThrough) : new Map<string, Buffer>();
    for (const name of filesIn(ROOT, DEMO_FOLDER)) {
      demos.set(`${DEMO_FOLDER}/${name}`, readFileSync(join(ROOT, DEMO_FOLDER, name)));
    }
    return Object.fromEntries([...demos].map(([path, bytes]) => [path, bytes.toString('base64')]));
  }
}
