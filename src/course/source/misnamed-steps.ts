import { ALL_STEPS } from '../content/course-steps.ts';
import { fileOf } from '../content/step.ts';

/**
 * The step file that a path resembles: `02-push/push.ts` for `02-push (1)/Push.ts.txt`. Several files may match, so a
 * match is suggested in error messages instead of being loaded.
 */
export function nearMiss(parts: readonly string[]): string | undefined {
  return STEP_FILE_ALIASES.get(plainName(parts.at(-1)!));
}

/** Likely names for each step file. Learners who put all files in one folder often add the step number. */
const STEP_FILE_ALIASES = new Map(
  ALL_STEPS.flatMap((step) => {
    const { number, file, folder } = step;
    const [stem, topic] = [plainName(file).replace(/\.ts$/, ''), plainName(folder.slice(3))];
    const numbers = [`${number}`, `0${number}`, `step${number}`, `step0${number}`];
    const numbered = numbers.flatMap((each) => [`${each}${stem}.ts`, `${each}${topic}.ts`]);
    const names = [stem, `${stem}.ts`, ...numbered, `step${number}.ts`, `step0${number}.ts`];
    return names.map((name) => [name, fileOf(step)] as const);
  }),
);

/** Normalizes a file name by removing what copying, downloading or saving it again may have added. */
export function plainName(name: string): string {
  return name
    .normalize('NFKC')
    .toLowerCase()
    // Collapse whitespace first, so that the patterns below avoid catastrophic backtracking.
    .replace(/\s+/g, ' ')
    .replace(/^#|[~#]$/g, '')
    .replace(/\.(txt|bak|orig|old|save)$/, '')
    .replace(/(\.ts)?\.([mc]?[jt]sx?)$/, '.ts')
    .replace(/ ?\(\d+\)| ?-? ?\b(copy|kopie|copie|copia)\b( ?\d+)?/g, '')
    .replace(/[\s_-]+/g, '');
}
