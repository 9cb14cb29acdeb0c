import { readFileSync } from 'node:fs';
import { decode } from '../course/decode.ts';
import { STEPS } from '../course/steps.ts';
import { UsageError } from '../terminal/usage.ts';
import type { Report, Shard } from './report/report.ts';
import type { SubmissionResult } from './result.ts';
import { findTwins, fingerprintsOfSolutions } from './same-files.ts';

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
        `${files[i]} is no part of the same run as ${files[0]}: give all of them the same --steps and number of parts`,
      );
  }
  const there = parts.map(({ shard }) => shard?.index ?? 1);
  for (let index = 1; index <= of; index++) {
    const count = there.filter((each) => each === index).length;
    if (count !== 1)
      throw new UsageError(
        `part ${index} of ${of} is ${count === 0 ? 'missing' : 'there more than once'}; every part is needed once`,
      );
  }
  const steps = STEPS.filter(({ number }) => numbers.includes(number));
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
  if (part?.schema !== 'rumor-has-it/grade' || !Array.isArray(part.submissions) || !Array.isArray(part.steps))
    throw new UsageError(
      `${file} is no report of the grader; --merge takes what \`node rumor grade … --shard 1/3 --json\` printed`,
    );
  return part;
}

function parsed(file: string): Part | undefined {
  try {
    return JSON.parse(decode(readFileSync(file))) as Part;
  } catch (error) {
    if (error instanceof SyntaxError) return undefined;
    throw new UsageError(`${file}: there is no such file, or it cannot be read`);
  }
}
