/** The part of a submission that says which steps were caught up. It is self-reported, like the code itself. */
import * as v from 'valibot';
import { liveTodos } from './gap-state.ts';
import { ifValid, listOf, readJson, type Shape } from '../../platform/schema.ts';

/** Relative to `steps/`. */
export const RECORD_FILE = 'submission.json';
/** At the top of a zip, beside `steps/`. It has the learner's activity, on which no score depends. */
export const ACTIVITY_IN_ZIP = 'learner-record.json';
const VERSION = 1;

const MAX_NAME_LENGTH = 60;

export const StepRecord = v.object({
  caughtUp: v.boolean(),
  /** The learner's file as it was before catching up. */
  attempt: v.optional(v.string()),
});
export type StepRecord = Shape<typeof StepRecord>;

/** Keyed by step file, such as `02-push/push.ts`. A step with no entry has no known history. */
export type SubmissionRecord = ReadonlyMap<string, StepRecord>;

/** Who packed a submission. */
const Learner = v.object({
  name: v.pipe(
    v.string(),
    v.transform((name) => name.trim().slice(0, MAX_NAME_LENGTH)),
  ),
  /** A random ID of the learner's folder or browser. */
  copy: v.pipe(v.string(), v.nonEmpty()),
  /** When it was packed, in ISO 8601 and UTC. */
  time: v.string(),
});
export type Learner = Shape<typeof Learner>;

const Release = v.pipe(v.string(), v.regex(/^\d[\w.+-]{0,30}$/));

const RecordFile = v.object({
  version: v.literal(VERSION),
  /** A tracked record is updated by every command that replaces step files, so it already reflects all backups. */
  tracked: ifValid(v.literal(true)),
  /** The step files whose solutions the student edition contained. A complete copy records none. */
  solutions: ifValid(listOf(v.string())),
  /** The version of the workshop that packed the submission. */
  release: ifValid(Release),
  learner: ifValid(Learner),
  steps: v.pipe(
    v.record(v.string(), StepRecord),
    v.transform((steps): SubmissionRecord => new Map(Object.entries(steps))),
  ),
});
type RecordFile = Shape<typeof RecordFile>;
type RecordOptions = Omit<RecordFile, 'version' | 'steps'>;

export function serializeRecord(record: SubmissionRecord, options: RecordOptions = {}): string {
  return `${JSON.stringify({ version: VERSION, ...options, steps: Object.fromEntries(record) }, null, 2)}\n`;
}

/** Undefined if the text is not a valid record of this version. */
export function readRecord(text: string | undefined): RecordFile | undefined {
  return readJson(RecordFile, text);
}

export function parseRecord(text: string | undefined): SubmissionRecord | undefined {
  return readRecord(text)?.steps;
}

/** The version in the workshop's package.json, which a submitted checkout has. */
export function releaseInPackage(text: string | undefined): string | undefined {
  return readJson(v.object({ name: v.literal('rumor-has-it'), version: Release }), text)?.version;
}

/**
 * A three-way merge, step by step. A missing entry counts as not caught up, and an invalid record as empty. If both
 * sides changed an entry, the attempt with fewer unwritten gaps is kept, because it can earn more points.
 */
export function mergeRecords(mine: string, base: string, theirs: string): string {
  const [local, before, incoming] = [readRecord(mine), parseRecord(base), readRecord(theirs)];
  const merged = new Map(local?.steps);
  for (const [file, entry] of incoming?.steps ?? []) {
    const own = merged.get(file);
    const old = before?.get(file) ?? { caughtUp: false };
    const isUnchanged = ({ caughtUp, attempt }: StepRecord) => caughtUp === old.caughtUp && attempt === old.attempt;
    if (own === undefined || isUnchanged(own)) merged.set(file, entry);
    else if (!isUnchanged(entry) && unwrittenGaps(entry) < unwrittenGaps(own)) merged.set(file, entry);
  }
  const tracked = local?.tracked ?? incoming?.tracked;
  return serializeRecord(merged, { tracked, solutions: incoming?.solutions ?? local?.solutions });
}

function unwrittenGaps({ attempt }: StepRecord): number {
  return attempt === undefined ? Infinity : liveTodos(attempt).length;
}
