/** Three-way merges of one file, which never produce conflict markers. */
import { isUtf8 } from 'node:buffer';
import { diff3Merge } from 'node-diff3';
import { ALL_STEPS } from '../../../src/course/content/course-steps.ts';
import { fileOf } from '../../../src/course/content/step.ts';
import { ACTIVITY_IN_ZIP, mergeRecords, RECORD_FILE } from '../../../src/course/content/submission-record.ts';
import { knownStarters } from '../../../src/course/source/edition.ts';
import { tryTransform } from '../../../src/course/source/esbuild.ts';
import { isOwnTest } from '../../../src/course/source/test-names.ts';
import { IntakeError } from '../../../src/platform/archives/limits.ts';
import { zipEntries } from '../../../src/platform/archives/zip.ts';
import { testFileBeside } from '../../../src/platform/fs/write-with-backup.ts';

export const RECORD = `steps/${RECORD_FILE}`;
/** Installing rewrites this file if it lacks a package, and does so again when needed. */
const LOCK_FILE = 'package-lock.json';

export interface Versions {
  readonly mine: Buffer;
  readonly base: Buffer | undefined;
  readonly theirs: Buffer;
}

/**
 * Returns the files to write, or undefined for a conflict. Tests in `steps/` never conflict: if both versions cannot
 * share the file, `mine` gets a second one.
 */
export function mergeFile(
  name: string,
  { mine, base = Buffer.alloc(0), theirs }: Versions,
): Map<string, Buffer> | undefined {
  if (isSubmission(name, mine)) return new Map([[name, mine]]);
  const isTest = name.startsWith('steps/') && isOwnTest(name);
  const isText = [mine, base, theirs].every((bytes) => isUtf8(bytes) && !bytes.includes(0));
  const texts = [mine.toString(), base.toString(), theirs.toString()] as const;
  if (name === RECORD) return new Map([[name, Buffer.from(mergeRecords(...texts))]]);
  const merged = isText ? (mergeLines(...texts) ?? (isTest ? mergeTests(...texts) : undefined)) : undefined;
  if (merged !== undefined) return new Map([[name, Buffer.from(merged)]]);
  if (name === LOCK_FILE) return new Map([[name, theirs]]);
  if (!isTest) return undefined;
  return new Map([
    [name, theirs],
    [testFileBeside(name, 'mine', mine), mine],
  ]);
}

/** Resolves a conflict in which the workshop wrote at least one side. Undefined if both are the student's work. */
export function mergeGenerated(root: string, name: string, versions: Versions): Buffer | undefined {
  if (name === RECORD || name === LOCK_FILE) return mergeFile(name, versions)?.get(name);
  // The rest of `update` brings a corrected starter around the other side's gaps.
  if (isStarter(root, name, versions.mine)) return versions.theirs;
  return isStarter(root, name, versions.theirs) ? versions.mine : undefined;
}

/** Whether this is a zip that `hand-in` wrote. It only repeats the record, so a conflict needs no decision. */
export function isSubmission(name: string, bytes: Buffer): boolean {
  if (!name.endsWith('.zip')) return false;
  try {
    return zipEntries(bytes).every((entry) => entry.name.startsWith('steps/') || entry.name === ACTIVITY_IN_ZIP);
  } catch (error) {
    if (error instanceof IntakeError) return false;
    throw error;
  }
}

export function isStarter(root: string, name: string, bytes: Buffer): boolean {
  const step = ALL_STEPS.find((each) => name === `steps/${fileOf(each)}`);
  // Deriving the starters takes time, and every starter has a TODO.
  if (step === undefined || !bytes.includes('TODO')) return false;
  const text = bytes.toString().replaceAll('\r\n', '\n');
  return knownStarters(root, step, text).some((starter) => starter.replaceAll('\r\n', '\n') === text);
}

/** A sentence about the second file that {@link mergeFile} returned, if any. */
export function describeSplit(files: ReadonlyMap<string, Buffer>): string[] {
  const [name, second] = files.keys();
  return second === undefined ? [] : [`Your version of ${name} conflicts with the new one, and is now ${second}.`];
}

function mergeLines(mine: string, base: string, theirs: string): string | undefined {
  const regions = diff3Merge(mine.split(/\r?\n/), base.split(/\r?\n/), theirs.split(/\r?\n/));
  return regions.some(({ conflict }) => conflict) ? undefined : regions.flatMap(({ ok }) => ok).join('\n');
}

/** Keeps the lines that both sides added in the same place. Undefined if their changes cannot share one file. */
export function mergeTests(mine: string, before: string, theirs: string): string | undefined {
  const linesOf = (text: string): string[] => text.trimEnd().split(/\r?\n/);
  const lines: string[] = [];
  for (const { ok, conflict } of diff3Merge(linesOf(mine), linesOf(before), linesOf(theirs))) {
    if (conflict !== undefined && conflict.o.length > 0) return undefined;
    // With the learner's lines last, the course's next addition has a line of its own to follow.
    lines.push(...(ok ?? [...conflict!.b, ...conflict!.a]));
  }
  const text = `${withoutRepeats(lines.join('\n'), mine, before, theirs).trimEnd()}\n`;
  // Both sides may have declared the same name. esbuild reports that for imports only in JavaScript.
  const { code } = tryTransform(text, { tsconfigRaw: { compilerOptions: { verbatimModuleSyntax: true } } });
  return code !== undefined && tryTransform(code, { loader: 'js' }).code !== undefined ? text : undefined;
}

/** After an interrupted update, both sides have the same new statement, but the merge needs it only once. */
function withoutRepeats(merged: string, ...versions: string[]): string {
  const statementsOf = (text: string): string[] => text.replaceAll('\r', '').split(/^(?=[^\s})\]])/m);
  const count = (all: string[], one: string): number => all.filter((each) => each.trim() === one.trim()).length;
  const known = versions.map(statementsOf);
  const isNewInBoth = (one: string): boolean => known.map((all) => count(all, one)).join() === '1,0,1';
  return statementsOf(merged)
    .filter((one, at, all) => !isNewInBoth(one) || count(all.slice(0, at), one) === 0)
    .join('');
}
