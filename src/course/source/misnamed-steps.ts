import { ALL_STEPS, fileOf } from '../content/steps.ts';

/**
 * The step file that a file nearly is: `02-push/push.ts`, for `02-push (1)/Push.ts.txt`. Nobody reads it for
 * the other, since there may be several; but whoever misses the one is told of the other.
 */
export function nearMiss(parts: readonly string[]): string | undefined {
  return MEANT.get(plainName(parts.at(-1)!));
}

/** Step files by all that people call them: after the file, and, as all will lie together, after the step. */
const MEANT = new Map(
  ALL_STEPS.flatMap((step) => {
    const { number, file, folder } = step;
    const [stem, topic] = [plainName(file).replace(/\.ts$/, ''), plainName(folder.slice(3))];
    const numbers = [`${number}`, `0${number}`, `step${number}`, `step0${number}`];
    const counted = numbers.flatMap((each) => [`${each}${stem}.ts`, `${each}${topic}.ts`]);
    const names = [stem, `${stem}.ts`, ...counted, `step${number}.ts`, `step0${number}.ts`];
    return names.map((name) => [name, fileOf(step)] as const);
  }),
);

/** A name without what systems, editors and browsers make of it when it is copied, downloaded or saved once more. */
export function plainName(name: string): string {
  return (
    name
      .normalize('NFKC')
      .toLowerCase()
      // One space at a time from here on: what looks for any number of them in many places looks for hours.
      .replace(/\s+/g, ' ')
      .replace(/^#|[~#]$/g, '')
      .replace(/\.(txt|bak|orig|old|save)$/, '')
      .replace(/(\.ts)?\.([mc]?[jt]sx?)$/, '.ts')
      .replace(/ ?\(\d+\)| ?-? ?\b(copy|kopie|copie|copia)\b( ?\d+)?/g, '')
      .replace(/[\s_-]+/g, '')
  );
}
