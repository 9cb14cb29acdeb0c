/** What an instructor has decided to hand out. `Handout` applies these limits to the files. */
import { HINT_LIMITS, type HintLimit } from '../../../src/course/content/hints.ts';
import { ALL_STEPS } from '../../../src/course/content/course-steps.ts';
import { EVERY_STEP, withheldSteps, type Released } from '../../../src/course/content/released-steps.ts';
import { readManifest } from '../../../src/course/source/edition.ts';
import { checksum } from '../../../src/platform/fs/checksum.ts';
import { readCourse, type Course } from '../../../src/course/files/course-file.ts';
import { numberOfFolder } from '../../../src/course/content/step.ts';

export interface Limits {
  /** A course also keeps the authors' material, such as the workshop's own tests, which quote solutions. */
  readonly isCourse: boolean;
  readonly released: Released;
  /** The hints that go out for the other steps. */
  readonly hints: HintLimit;
  /** Files and folders that never go out. */
  readonly exclude: readonly string[];
  /** Files and folders that go out although nothing else declares them. */
  readonly include: readonly string[];
}

export function limitsOf(root: string, course: Course | undefined = readCourse(root)): Limits {
  const { hints = 'all', exclude = [], include = [] } = course ?? {};
  const released = readManifest(root)?.solutions ?? course?.released ?? EVERY_STEP;
  return { isCourse: course !== undefined, released, hints, exclude, include };
}

const STAMP = /rumor-handout-([\da-f]+)-(none|questions|all)-([\da-f]{16})/;

/** Every built file contains this text, so that its limits are known without searching it. A kit names a file so. */
export function stampOf({ released, hints, exclude, include }: Limits): string {
  // An own step that is left out is kept back, like an excluded file, and its number may be used again.
  const own = ALL_STEPS.filter(({ isOwn }) => isOwn === true).map(({ folder }) => folder);
  const absent = released.filter((folder) => !EVERY_STEP.includes(folder));
  const paths = [exclude, include, own, absent].map((names) => names.toSorted());
  return `rumor-handout-${bitsOf(released).toString(16)}-${hints}-${checksum(Buffer.from(JSON.stringify(paths)))}`;
}

/** One bit for each step's number. */
function bitsOf(released: Released): bigint {
  return released.reduce((bits, folder) => bits | (1n << BigInt(numberOfFolder(folder))), 0n);
}

/** Whether a built file has nothing that these limits keep back. One without a stamp may have anything. */
export function isWithinLimits(built: string, limits: Limits): boolean {
  if (!limits.isCourse) return true;
  const [, released, hints, paths] = STAMP.exec(built) ?? [];
  if (paths === undefined) return false;
  const allowedHints = HINT_LIMITS.slice(0, HINT_LIMITS.indexOf(limits.hints) + 1);
  const hasAllowedHints = withheldSteps(limits.released).length === 0 || allowedHints.some((each) => each === hints);
  const isReleasedNow = (BigInt(`0x${released}`) & ~bitsOf(limits.released)) === 0n;
  return isReleasedNow && hasAllowedHints && stampOf(limits).endsWith(paths);
}
