import { join } from 'node:path';
import { starterOf } from '../../src/course/content/gaps.ts';
import { whyOf } from '../../src/course/content/hints.ts';
import { filesIn, hasSolutions, readText, solutionIfGiven } from '../../src/course/content/material.ts';
import { ALL_STEPS, fileOf, type Step } from '../../src/course/content/steps.ts';
import { loadCode } from '../../src/course/source/load-code.ts';
import type { CreateNode } from '../../src/gossip/types.ts';
import { ROOT } from '../../src/platform/fs/root.ts';
import type { Files } from '../protocol.ts';

/** The only way in which reference code reaches the page. A solution that is missing counts as not released. */
export class Reference {
  readonly #releasedThrough: number;

  constructor(releasedThrough = Infinity) {
    this.#releasedThrough = releasedThrough;
  }

  solution(step: Step): string | undefined {
    return step.number <= this.#releasedThrough ? solutionIfGiven(ROOT, step) : undefined;
  }

  /** The notes on a solution describe it, so they are released with it. */
  why(step: Step): string {
    return this.solution(step) === undefined ? '' : (whyOf(ROOT, step) ?? '');
  }

  starter(step: Step): string {
    const solution = solutionIfGiven(ROOT, step);
    return solution === undefined ? readText(ROOT, `steps/${fileOf(step)}`) : starterOf(solution, step.number);
  }

  /** What the runner's file system contains: the released solutions and their earlier versions. */
  files(): Files {
    const released = ALL_STEPS.filter((step) => this.solution(step) !== undefined);
    const paths = released.flatMap((step) => {
      const earlier = `test/earlier/${step.folder}`;
      return [`solutions/${fileOf(step)}`, ...filesIn(ROOT, earlier).map((name) => `${earlier}/${name}`)];
    });
    return Object.fromEntries(paths.map((path) => [path, readText(ROOT, path)]));
  }

  /** For recording a run during the build. Only the recording goes into the page, so release does not matter. */
  async nodeForRecording(step: Step): Promise<CreateNode | undefined> {
    return hasSolutions(ROOT, step.number) ? loadCode(join(ROOT, 'solutions'), step) : undefined;
  }
}
