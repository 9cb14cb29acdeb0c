import { readFileSync } from 'node:fs';
import * as v from 'valibot';
import { decode } from '../../../src/platform/text/encoding.ts';
import { ALL_STEPS } from '../../../src/course/content/course-steps.ts';
import { UsageError } from '../../../src/platform/refusal.ts';
import type { Report } from './report.ts';
import { SubmissionResult } from '../scoring/result-format.ts';
import { findTwins, fingerprintsOfSolutions } from '../scoring/same-files.ts';
import { suggestSimilarFile } from '../../../src/course/source/misplaced-files.ts';
import { readJson, type Shape } from '../../../src/platform/schema.ts';

/** The fields of the `--json` output that merging needs. */
const ShardReport = v.object({
  schema: v.literal('rumor-has-it/grade'),
  release: v.optional(v.string(), 'unknown'),
  steps: v.array(v.object({ number: v.number() })),
  submissions: v.array(SubmissionResult),
  passedOver: v.optional(v.array(v.string())),
  shard: v.optional(v.object({ index: v.number(), of: v.number() })),
});

/** Combines shard reports into the report that a single run would have produced. */
export function mergeShards(files: readonly string[]): Report {
  const reports = files.map(readShardReport);
  const [first] = reports;
  const numbers = first!.steps.map(({ number }) => number);
  const shards = first!.shard?.of ?? 1;
  for (const [i, { steps, shard }] of reports.entries()) {
    if (steps.map(({ number }) => number).join() !== numbers.join() || (shard?.of ?? 1) !== shards)
      throw new UsageError(
        `${files[i]} is not from the same run as ${files[0]}: use the same --steps and shard count for all of them`,
      );
  }
  const indexes = reports.map(({ shard }) => shard?.index ?? 1);
  for (let index = 1; index <= shards; index++) {
    const count = indexes.filter((each) => each === index).length;
    if (count !== 1)
      throw new UsageError(
        `shard ${index} of ${shards} is ${count === 0 ? 'missing' : 'given more than once'}; ` +
          `pass each shard exactly once`,
      );
  }
  const steps = ALL_STEPS.filter(({ number }) => numbers.includes(number));
  const results = reports.flatMap(({ submissions }) => submissions).sort((a, b) => (a.row ?? 0) - (b.row ?? 0));
  return {
    steps,
    results,
    twins: findTwins(steps, results, fingerprintsOfSolutions(steps)),
    passedOver: first!.passedOver,
    release: [...new Set(reports.map(({ release }) => release))].join(' and '),
  };
}

function readShardReport(file: string): Shape<typeof ShardReport> {
  // `npm run` prints its own lines first.
  const report = readJson(ShardReport, textOf(file).replace(/^\s*(> .*\s+)+/, ''));
  if (report !== undefined) return report;
  throw new UsageError(
    `${file} is not a grader report; --merge takes the output of \`node rumor grade … --shard 1/3 --json\``,
  );
}

function textOf(file: string): string {
  try {
    return decode(readFileSync(file));
  } catch {
    throw new UsageError(`${file}: ${suggestSimilarFile(file) ?? 'the file does not exist or cannot be read'}`);
  }
}
