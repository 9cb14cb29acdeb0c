/** The part of a submission that says which steps were caught up. It is self-reported, like the code itself. */
import { liveTodos } from './gap-state.ts';

/** Relative to `steps/`. */
export const RECORD_FILE = 'submission.json';
const VERSION = 1;

export interface StepRecord {
  readonly caughtUp: boolean;
  /** The learner's file as it was before catching up. */
  readonly attempt?: string;
}

/** Keyed by step file, such as `02-push/push.ts`. A step with no entry has no known history. */
export type SubmissionRecord = ReadonlyMap<string, StepRecord>;

/** Who packed a submission. Versions before 0.5.0 neither write nor read it. */
export interface Learner {
  readonly name: string;
  /** A random ID of the learner's folder or browser. */
  readonly copy: string;
  /** When it was packed, in ISO 8601 and UTC. */
  readonly time: string;
}

const MAX_NAME_LENGTH = 60;

interface RecordOptions {
  /** A tracked record is updated by every command that replaces step files, so it already reflects all backups. */
  readonly tracked?: true;
  /** The step files whose solutions the student edition contained. A complete copy records none. */
  readonly solutions?: readonly string[] | undefined;
  /** The version of the workshop that packed the submission. Version 0.1.0 neither writes nor reads it. */
  readonly release?: string;
  readonly learner?: Learner | undefined;
}

export function serializeRecord(record: SubmissionRecord, options: RecordOptions = {}): string {
  return `${JSON.stringify({ version: VERSION, ...options, steps: Object.fromEntries(record) }, null, 2)}\n`;
}

/** Returns undefined if the text is not a valid record of this version. */
export function parseRecord(text: string): SubmissionRecord | undefined {
  try {
    const { version, steps } = JSON.parse(text) as { version: unknown; steps: Record<string, StepRecord> };
    const entries = Object.entries(steps);
    return version === VERSION && entries.every(([, entry]) => isValid(entry)) ? new Map(entries) : undefined;
  } catch {
    return undefined;
  }
}

export function isTracked(text: string): boolean {
  return parseRecord(text) !== undefined && (JSON.parse(text) as { tracked?: unknown }).tracked === true;
}

export function solutionsIn(text: string): string[] | undefined {
  if (parseRecord(text) === undefined) return undefined;
  const { solutions } = JSON.parse(text) as { solutions?: unknown };
  return Array.isArray(solutions) ? solutions.filter((file) => typeof file === 'string') : undefined;
}

export function learnerIn(text: string): Learner | undefined {
  if (parseRecord(text) === undefined) return undefined;
  const { name, copy, time } = Object((JSON.parse(text) as { learner?: unknown }).learner) as Record<string, unknown>;
  const isValid = typeof name === 'string' && typeof copy === 'string' && typeof time === 'string' && copy !== '';
  return isValid ? { name: name.trim().slice(0, MAX_NAME_LENGTH), copy, time } : undefined;
}

/** The workshop's version, from the text of a record or of the workshop's package.json. */
export function releaseIn(text: string): string | undefined {
  try {
    const { name, version, release } = JSON.parse(text) as Record<string, unknown>;
    const found = name === 'rumor-has-it' ? version : release;
    return typeof found === 'string' && /^\d[\w.+-]{0,30}$/.test(found) ? found : undefined;
  } catch {
    return undefined;
  }
}

/**
 * A three-way merge, step by step. A missing entry counts as not caught up, and an invalid record as empty. If both
 * sides changed an entry, the attempt with fewer unwritten gaps is kept, because it can earn more points.
 */
export function mergeRecords(mine: string, base: string, theirs: string): string {
  const [local, before, incoming] = [parseRecord(mine), parseRecord(base), parseRecord(theirs)];
  const merged = new Map(local);
  for (const [file, entry] of incoming ?? []) {
    const own = merged.get(file);
    const old = before?.get(file) ?? { caughtUp: false };
    const isUnchanged = ({ caughtUp, attempt }: StepRecord) => caughtUp === old.caughtUp && attempt === old.attempt;
    if (own === undefined || isUnchanged(own)) merged.set(file, entry);
    else if (!isUnchanged(entry) && unwrittenGaps(entry) < unwrittenGaps(own)) merged.set(file, entry);
  }
  const tracked = isTracked(mine) || isTracked(theirs) ? true : undefined;
  return serializeRecord(merged, { tracked, solutions: solutionsIn(theirs) ?? solutionsIn(mine) });
}

function unwrittenGaps({ attempt }: StepRecord): number {
  return attempt === undefined ? Infinity : liveTodos(attempt).length;
}

function isValid({ caughtUp, attempt }: StepRecord): boolean {
  return typeof caughtUp === 'boolean' && (attempt === undefined || typeof attempt === 'string');
}
