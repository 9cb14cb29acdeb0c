import { readFileSync } from 'node:fs';
import { decode } from '../../platform/fs/text-encoding.ts';
import { ALL_STEPS } from '../../course/content/steps.ts';
import { classifyTodo } from '../../host/failure/failure.ts';
import { UsageError } from '../../terminal/usage.ts';
import type { Report, Shard } from './report.ts';
import type { Marked, SubmissionResult, TestResult } from '../result.ts';
import { findTwins, fingerprintsOfSolutions } from '../scoring/same-files.ts';
import { suggestSimilarFile } from '../../course/source/misplaced-files.ts';

/** The fields of the `--json` output that merging needs. */
interface ShardReport {
  readonly schema?: string;
  /** Version 0.1.0 did not write it. */
  readonly release?: string;
  readonly steps: readonly { readonly number: number }[];
  readonly submissions: readonly SubmissionResult[];
  readonly passedOver?: readonly string[];
  readonly shard?: Shard;
}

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
    release: [...new Set(reports.map(({ release = '0.1.0' }) => release))].join(' and '),
  };
}

function readShardReport(file: string): ShardReport {
  const report = readJson(file);
  if (report?.schema !== 'rumor-has-it/grade' || !hasRequiredFields(report))
    throw new UsageError(
      `${file} is not a grader report; --merge takes the output of \`node rumor grade … --shard 1/3 --json\``,
    );
  return report;
}

/** Older graders wrote no totals, and a script may have removed any field. */
function hasRequiredFields({ steps, submissions }: ShardReport): boolean {
  const all = <T>(list: readonly T[] | undefined, isValid: (each: Partial<T>) => boolean): boolean =>
    Array.isArray(list) && list.every((each) => isValid(Object(each) as Partial<T>));
  const isRun = (run?: Marked): boolean => all(run?.tests, ({ title }) => typeof title === 'string');
  const isRow = (row: Partial<SubmissionResult>): boolean =>
    typeof row.name === 'string' &&
    row.total !== undefined &&
    typeof row.points?.own === 'number' &&
    all(row.steps, ({ own, reference }) => isRun(own) && isRun(reference));
  return all(steps, ({ number }) => typeof number === 'number') && all(submissions, isRow);
}

/** Older reports have a failure only as text. */
function withFailure(_key: string, value: Partial<TestResult> | null): unknown {
  return typeof value?.message === 'string'
    ? { ...value, failure: value.failure ?? classifyTodo(value.message) }
    : value;
}

function readJson(file: string): ShardReport | undefined {
  try {
    // `npm run` prints its own lines first.
    return JSON.parse(decode(readFileSync(file)).replace(/^\s*(> .*\s+)+/, ''), withFailure) as ShardReport;
  } catch (error) {
    if (error instanceof SyntaxError) return undefined;
    throw new UsageError(`${file}: ${suggestSimilarFile(file) ?? 'the file does not exist or cannot be read'}`);
  }
}
