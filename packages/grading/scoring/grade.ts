import { REQUIRED_STEPS } from '../../../src/course/content/course-steps.ts';
import type { Released } from '../../../src/course/content/released-steps.ts';
import type { Step } from '../../../src/course/content/step.ts';
import type { Handed } from '../submissions/find-submissions.ts';
import type { Listener } from '../submissions/people.ts';
import { findPeople, type Found, type Submission } from '../submissions/take-in.ts';
import { UnsupportedTestError } from '../sandbox/unsupported-test.ts';
import { judge, openBench, type Bench } from './judge.ts';
import { inLanes } from './lanes.ts';
import type { Report, Shard } from '../report/report.ts';
import { noteFields } from './result.ts';
import type { SubmissionResult } from './result-format.ts';
import type { Store } from './result-cache.ts';
import { findTwins } from './same-files.ts';
import { describePossibleDuplicates, findPossibleDuplicates } from '../submissions/possible-duplicates.ts';
import { onDisk } from '../submissions/on-disk.ts';

export interface GradeOptions {
  readonly handed: readonly Handed[];
  readonly steps?: readonly Step[];
  /** Without a course, feedback treats each solution as withheld. */
  readonly released?: Released | undefined;
  /** How many submissions are graded at a time. */
  readonly jobs: number;
  readonly store: Store;
  /** Grades one person in so many: the `index`th, and every `of`th after them. */
  readonly shard?: Shard;
  /** Describes the design decisions that came with a submission. They earn no points. */
  readonly findingsIn?: (submission: Submission) => readonly string[];
  readonly onReady?: () => void;
  readonly onProgress?: (done: number, of: number, result: SubmissionResult) => void;
}

/** Grades a class, one after the other as they are read. One submission that goes wrong, in whatever way, never stops the rest. */
export async function grade({ handed, steps = REQUIRED_STEPS, released, jobs, store, shard = { index: 1, of: 1 }, findingsIn, onReady, onProgress }: GradeOptions): Promise<Report> {
  const opened = await openBench(steps, store, jobs);
  const bench = { ...opened, released: released ?? opened.released, releasedInCourse: released };
  onReady?.();
  const rows: Row[] = [];
  const passedOver: string[] = [];
  let [done, of] = [0, handed.length];
  const queue = findAll(handed, { expect: (more) => void (of += more), passOver: (name) => void passedOver.push(name) });
  await inLanes(jobs, queue, async ({ found, place }, index) => {
    // Others grade them; their names count all the same, for no two people may have the same one.
    if (index % shard.of !== shard.index - 1) return void (rows[index] = { ...found, place });
    const submission = found.read();
    let result = await judgeAnyway(bench, submission);
    for (const alternative of submission.alternatives ?? []) {
      const other = await judgeAnyway(bench, alternative);
      if ((other.total ?? -1) > (result.total ?? Infinity)) result = other;
    }
    const findings = findingsIn?.(submission) ?? [];
    if (findings.length > 0) result = { ...result, findings };
    rows[index] = { ...result, learner: found.learner, place, graded: result };
    onProgress?.(++done, Math.ceil(of / shard.of), result);
  });
  const named = withOwnNames(inOrder(rows));
  const doubts = findPossibleDuplicates(named);
  const results = named.flatMap(({ name, graded }, row) => {
    if (graded === undefined) return [];
    const doubt = doubts.get(name);
    const notes = [...(doubt === undefined ? [] : [{ text: describePossibleDuplicates(doubt) }]), ...(graded.notes ?? [])];
    return [{ ...graded, name, ...noteFields(notes), possibleDuplicates: doubt?.filter((other) => other !== name), row }];
  });
  return { steps, results, passedOver: passedOver.sort(), twins: findTwins(steps, results, bench.solutions), ...(shard.of === 1 ? {} : { shard }) };
}

/** Somebody's name, where they stand, and what they got, if they were graded here. */
interface Row extends Pick<Found, 'name' | 'path' | 'id' | 'system' | 'learner'> {
  /** Which of the things that were handed over it comes from. */
  readonly place: number;
  readonly graded?: SubmissionResult;
}

function* findAll(handed: readonly Handed[], listener: Listener): Generator<{ readonly found: Found; readonly place: number }> {
  for (const [place, each] of handed.entries()) for (const found of findPeople(onDisk(each), handed.length > 1, listener)) yield { found, place };
}

/** One language on every machine: the parts of a class must agree. */
const ALPHABET = new Intl.Collator('en', { numeric: true });

/** As they were handed over, and by name in each of these. */
export function inOrder<T extends { readonly place: number; readonly name: string }>(rows: readonly T[]): T[] {
  return [...rows].sort((a, b) => a.place - b.place || ALPHABET.compare(a.name, b.name) || (a.name < b.name ? -1 : a.name > b.name ? 1 : 0));
}

/** What goes wrong on our side (a process that cannot be started, say) is told in the row, and the rest goes on. */
async function judgeAnyway(bench: Bench, submission: Submission): Promise<SubmissionResult> {
  try {
    return await judge(bench, submission);
  } catch (error) {
    const cause = error instanceof UnsupportedTestError ? 'a test that the grader cannot run' : 'a problem on this machine';
    return judge(bench, { ...submission, problem: `it could not be graded because of ${cause}: ${(error as Error).message}` });
  }
}

type Named = Pick<Submission, 'name' | 'path' | 'id'>;

/**
 * Those of one name are told apart by what their system calls them, or by the ends of their paths, as far as these differ: `monday/ann` and
 * `friday/ann`. Those whose names still look the same, though they were not, get a number.
 */
export function withOwnNames<T extends Named>(submissions: readonly T[]): T[] {
  const taken = new Set<string>();
  return withPathsForNames(submissions).map((submission) => {
    let { name } = submission;
    for (let count = 2; taken.has(looksLike(name)); count++) name = `${submission.name} (${count})`;
    taken.add(looksLike(name));
    return { ...submission, name };
  });
}

/** What two names have in common that nobody tells from each other: composed letters or not, wide ones, any white space. */
function looksLike(name: string): string {
  return name.normalize('NFKC').replaceAll(/\s+/g, ' ').trim();
}

function withPathsForNames<T extends Named>(submissions: readonly T[]): T[] {
  const byName = new Map<string, T[]>();
  for (const each of submissions) byName.set(each.name, [...(byName.get(each.name) ?? []), each]);
  return submissions.map((submission) => {
    const others = byName.get(submission.name)!.filter((each) => each !== submission);
    if (others.length > 0 && submission.id !== undefined) return { ...submission, name: `${submission.name} (${submission.id})` };
    const end = (path: string, length: number): string => path.split(/[\\/]/).slice(-length).join('/');
    let length = 1;
    while (length < submission.path.length && others.some(({ path }) => end(path, length) === end(submission.path, length))) length++;
    return others.length === 0 ? submission : { ...submission, name: end(submission.path, length) };
  });
}
