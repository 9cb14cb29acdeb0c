/** What an instructor has decided to hand out. `Handout` applies these limits to the files. */
import { HINT_LIMITS, type HintLimit } from '../../course/content/hints.ts';
import { ALL_STEPS } from '../../course/content/steps.ts';
import { readManifest } from '../../course/source/edition.ts';
import { checksum } from '../../platform/fs/checksum.ts';
import { readCourse, type Course } from '../course.ts';

export interface Limits {
  /** A course also keeps the authors' material, such as the workshop's own tests, which quote solutions. */
  readonly isCourse: boolean;
  /** The last step whose solution goes out; 0 means none. */
  readonly released: number;
  /** The hints that go out for later steps. */
  readonly hints: HintLimit;
  /** Files and folders that never go out. */
  readonly exclude: readonly string[];
  /** Files and folders that go out although nothing else declares them. */
  readonly include: readonly string[];
}

export function limitsOf(root: string, course: Course | undefined = readCourse(root)): Limits {
  const { hints = 'all', exclude = [], include = [] } = course ?? {};
  const released = (readManifest(root) ?? course)?.released ?? ALL_STEPS.length;
  return { isCourse: course !== undefined, released, hints, exclude, include };
}

const STAMP = /rumor-handout-(\d+)-(none|questions|all)-([\da-f]{16})/;

/** Every built file contains this text, so that its limits are known without searching it. */
export function stampOf({ released, hints, exclude, include }: Limits): string {
  const paths = checksum(Buffer.from(JSON.stringify([exclude.toSorted(), include.toSorted()])));
  return `rumor-handout-${released}-${hints}-${paths}`;
}

/** Whether a built file has nothing that these limits keep back. One without a stamp may have anything. */
export function isWithinLimits(built: string, limits: Limits): boolean {
  if (!limits.isCourse) return true;
  const [, released, hints, paths] = STAMP.exec(built) ?? [];
  if (paths === undefined) return false;
  const allowedHints = HINT_LIMITS.slice(0, HINT_LIMITS.indexOf(limits.hints) + 1);
  const hasAllowedHints = limits.released === ALL_STEPS.length || allowedHints.some((each) => each === hints);
  return Number(released) <= limits.released && hasAllowedHints && stampOf(limits).endsWith(paths);
}
