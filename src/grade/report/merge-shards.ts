import { readFileSync } from 'node:fs';
import { decode } from '../../platform/fs/decode.ts';
import { ALL_STEPS } from '../../course/content/steps.ts';
import { UsageError } from '../../terminal/usage.ts';
import type { Report, Shard } from './report.ts';
import type { Marked, SubmissionResult } from '../result.ts';
import { findTwins, fingerprintsOfSolutions } from '../scoring/same-files.ts';
import { tellNearFile } from '../../course/source/misplaced-files.ts';

/** What `--json` writes, as far as it is read again. */
interface Part {
  readonly schema?: string;
  readonly steps: readonly { readonly number: number }[];
  readonly submissions: readonly SubmissionResult[];
  readonly passedOver?: readonly string[];
  readonly shard?: Shard;
}

/** Puts together what the parts of a class gave: the same report as that of one run. */
export function merge(files: readonly string[]): Report {
  const parts = files.map(partIn);
  const [first] = parts;
  const numbers = first!.steps.map(({ number }) => number);
  const of = first!.shard?.of ?? 1;
  for (const [i, { steps, shard }] of parts.entries()) {
    if (steps.map(({ number }) => number).join() !== numbers.join() || (shard?.of ?? 1) !== of)
      throw new UsageError(
        `${files[i]} is not from the same run as ${files[0]}: use the same --steps and shard count for all of them`,
      );
  }
  const there = parts.map(({ shard }) => shard?.index ?? 1);
  for (let index = 1; index <= of; index++) {
    const count = there.filter((each) => each === index).length;
    if (count !== 1)
      throw new UsageError(
        `shard ${index} of ${of} is ${count === 0 ? 'missing' : 'given more than once'}; pass each shard exactly once`,
      );
  }
  const steps = ALL_STEPS.filter(({ number }) => numbers.includes(number));
  const results = parts.flatMap(({ submissions }) => submissions).sort((a, b) => (a.row ?? 0) - (b.row ?? 0));
  return {
    steps,
    results,
    twins: findTwins(steps, results, fingerprintsOfSolutions(steps)),
    passedOver: first!.passedOver,
  };
}

function partIn(file: string): Part {
  const part = parsed(file);
  if (part?.schema !== 'rumor-has-it/grade' || !isWhole(part))
    throw new UsageError(
      `${file} is not a grader report; --merge takes the output of \`node rumor grade … --shard 1/3 --json\``,
    );
  return part;
}

/** An older grader wrote no totals, and a script may have left out anything. */
function isWhole({ steps, submissions }: Part): boolean {
  const all = <T>(list: readonly T[] | undefined, fits: (each: Partial<T>) => boolean): boolean =>
    Array.isArray(list) && list.every((each) => fits(Object(each) as Partial<T>));
  const isRun = (run?: Marked): boolean => all(run?.tests, ({ title }) => typeof title === 'string');
  const isRow = (row: Partial<SubmissionResult>): boolean =>
    typeof row.name === 'string' &&
    row.total !== undefined &&
    typeof row.points?.own === 'number' &&
    all(row.steps, ({ own, reference }) => isRun(own) && isRun(reference));
  return all(steps, ({ number }) => typeof number === 'number') && all(submissions, isRow);
}

function parsed(file: string): Part | undefined {
  try {
    // `npm run` prints its own lines first.
    return JSON.parse(decode(readFileSync(file)).replace(/^\s*(> .*\s+)+/, '')) as Part;
  } catch (error) {
    if (error instanceof SyntaxError) return undefined;
    throw new UsageError(`${file}: ${tellNearFile(file) ?? 'the file does not exist or cannot be read'}`);
  }
}
