import { hasSolutions, solutionOf } from '../../../src/course/content/material.ts';
import { currentStarter, knownSolutions, knownStarters, readManifest } from '../../../src/course/source/edition.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';
import { ALL_STEPS, dependenciesOf, indexOfStep, isBefore, stepAt, stepsBefore } from '../../../src/course/content/course-steps.ts';
import { isReleased, type Released } from '../../../src/course/content/released-steps.ts';
import { declarationFileOf, fileOf, labelOf, testFileOf, type Rubric, type Step } from '../../../src/course/content/step.ts';
import { RUBRICS } from '../../../src/course/declarations/declared-course.ts';
import { untestedCriteria } from './rubric.ts';
import { Refusal } from '../../../src/platform/refusal.ts';
import { compileAll, compileModule, type Compiled } from '../sandbox/compile.ts';
import { readHelpers, withoutProvided, withReference } from './course-helpers.ts';
import { whyInconclusive } from './inconclusive.ts';
import { explain } from '../sandbox/explain.ts';
import type { Submission } from '../submissions/take-in.ts';
import { compileKit, type Kit } from '../sandbox/bundle-tests.ts';
import { inLanes } from './lanes.ts';
import { mayBeMisplaced, withLooseHelpers, withMisplacedWork, ungradedFileNotes } from './misplaced-work.ts';
import { importsSolution, withinReach } from '../sandbox/reachable-modules.ts';
import { countedRun, isDoneHere, mark, noteFields, POINTS, pointsOf, sum } from './result.ts';
import type { Marked, Note, RunResult, StepResult, SubmissionResult } from './result-format.ts';
import { Cell, type CellResult } from '../sandbox/run-cell.ts';
import { explainUnsupported } from '../sandbox/unsupported-test.ts';
import { keyOf, type Store } from './result-cache.ts';
import { fingerprintsOf, fingerprintsOfSolutions, normalised } from './same-files.ts';
import { authorshipNotes, authorshipOf, beforeCatchUp, withResumedAttempts, type Authorship } from './authorship.ts';
import { FURTHER } from '../../../src/runner/tests/outcome.ts';
import { locateTest } from '../../../src/course/content/declared-tests.ts';
import { readerOf, testedExports } from '../../../src/course/content/test-files.ts';
import { editedTests } from '../../../src/course/source/edited-tests.ts';
import { withoutProse } from './surrounding-prose.ts';
import { scoreAttempt } from './gap-credit.ts';
import { withLoopCause } from './infinite-loops.ts';
import { IDLE_ANSWERS, type RunTests } from './rubric-score.ts';

type Modules = ReadonlyMap<string, Compiled>;

/** Everything that all submissions are judged with. */
export interface Bench {
  readonly steps: readonly Step[];
  readonly kit: Kit;
  /** The compiled solutions, and their helpers. */
  readonly reference: Modules;
  /** The helpers as students get them. They complete a submission that lacks them. */
  readonly provided: { readonly sources: ReadonlyMap<string, string>; readonly modules: Modules };
  /** The solutions as catching up copies them, by step file: that of this version, then the earlier ones. */
  readonly copies: ReadonlyMap<string, readonly string[]>;
  /** What everybody starts from in each of those versions, normalised, by step file. */
  readonly starters: ReadonlyMap<string, readonly string[]>;
  /** The fingerprints of the solutions, by step folder. */
  readonly solutions: ReadonlyMap<string, readonly string[]>;
  /** What the tests of each step are called, by step folder. */
  readonly titles: Readonly<Record<string, readonly string[]>>;
  /** The required tests of each step that pass when the code answers nothing, by step folder. */
  readonly baselines: Readonly<Record<string, readonly string[]>>;
  /** The solutions that students are known to have. */
  readonly released: Released;
  readonly releasedInCourse?: Released | undefined;
  readonly store: Store;
  /** What is being run: the same code is waited for, and not run beside itself. */
  readonly running: Map<string, Promise<CellResult>>;
  /** Finished runs stay in `running`, so that even one that was cut short is not repeated. */
  readonly keepsRuns?: boolean;
  /** What a test may take of the processor, in milliseconds, where it is not the usual. */
  readonly patience?: number;
  /** Aborting kills the sandbox, and grading rejects. */
  readonly signal?: AbortSignal | undefined;
}

/** The grader itself cannot be trusted: what must pass does not, or what must fail does not. */
export class BenchError extends Refusal {
  override readonly name = 'BenchError';
}

/** A bench that says which tests pass. Points also need the baselines, which a student edition brings with it. */
export async function setUp(steps: readonly Step[], store: Store): Promise<Bench> {
  // A class that begins in the middle stands on the solutions before.
  const reached = ALL_STEPS.slice(0, Math.max(...steps.map(({ number }) => indexOfStep(number))) + 1);
  const published = Object.entries(readManifest(ROOT)?.steps ?? {});
  const isAvailable = (step: Step): boolean => published.length === 0 || hasSolutions(ROOT, step.number);
  const solutions = new Map(reached.filter(isAvailable).map((step) => [fileOf(step), solutionOf(ROOT, step)]));
  const [kit, reference] = await Promise.all([compileKit(steps), compileAll(new Map([...solutions, ...readHelpers(ROOT, 'solutions')]))]);
  const provided = readHelpers(ROOT, 'steps');
  // The sandbox rejects a run with other titles than these, which would blame the code for an edit of the tests.
  const edited = steps
    .filter((step) => published.length > 0 && editedTests(ROOT, step).length > 0)
    .map(({ folder }) => folder);
  // An earlier step that was caught up without an attempt is recognized by its starter.
  const starters = new Map(reached.map((step) => [fileOf(step), knownStarters(ROOT, step).map(normalised)]));
  return {
    steps,
    kit,
    reference,
    provided: { sources: provided, modules: await compileAll(provided) },
    copies: new Map(steps.map((step) => [fileOf(step), knownSolutions(ROOT, step)])),
    starters,
    solutions: fingerprintsOfSolutions(steps),
    titles: Object.fromEntries(
      published.filter(([folder]) => !edited.includes(folder)).map(([folder, { tests }]) => [folder, tests]),
    ),
    baselines: Object.fromEntries(published.map(([folder, { baseline }]) => [folder, baseline])),
    released: readManifest(ROOT)?.solutions ?? [],
    store,
    running: new Map(),
  };
}

/**
 * Sets up the bench, and tries it on what it must get right: solutions pass every test, and what
 * everybody starts from is done in no step.
 *
 * @param jobs how many steps are tried at a time
 */
export async function openBench(steps: readonly Step[], store: Store, jobs = 1): Promise<Bench> {
  const bench = await setUp(steps, store);
  await inLanes(jobs, steps.filter((step) => bench.reference.has(fileOf(step))), async (step) => {
    const cell = new Cell(bench.kit, {});
    try {
      await tryOut(bench, cell, step, currentStarter(ROOT, step));
    } finally {
      cell.close();
    }
  });
  return bench;
}

async function tryOut(bench: Bench, cell: Cell, step: Step, starter: string): Promise<void> {
  const titles = await checkSolution(bench, cell, step);
  const [untested] = untestedCriteria(RUBRICS[step.folder] ?? { scored: [] }, titles);
  if (untested !== undefined) {
    throw new BenchError(`cannot grade: step ${step.folder} has no test titled "${untested}"; restore it, or edit its points in ${declarationFileOf(step)}`);
  }
  const wrong = await withText(bench, cell, step, starter);
  if (isDoneHere(wrong)) throw new BenchError(`cannot grade: the starter for step ${step.folder} passes its tests`);
  await findBaseline(bench, cell, step);
  Object.assign(bench.titles, { [step.folder]: titles });
}

/** Runs each step's tests on its solution, or else on its starter, only to learn whether the grader supports them. */
export async function tryTests(steps: readonly Step[], store: Store): Promise<void> {
  const bench = await setUp(steps, store);
  const cell = new Cell(bench.kit, {});
  try {
    for (const step of steps) {
      if (bench.reference.has(fileOf(step))) await runUnit(bench, cell, step, upTo(step, bench.reference));
      else await withText(bench, cell, step, currentStarter(ROOT, step));
    }
  } finally {
    cell.close();
  }
}

/** Finds the baselines and test titles that the bench lacks, without the other checks of {@link openBench}. */
export async function addBaselines(bench: Bench, steps: readonly Step[]): Promise<void> {
  const cell = new Cell(bench.kit, {});
  try {
    for (const step of steps) {
      if (bench.baselines[step.folder] !== undefined) continue;
      await findBaseline(bench, cell, step);
      const { tests } = await withText(bench, cell, step, currentStarter(ROOT, step));
      Object.assign(bench.titles, { [step.folder]: tests.map(({ title, further }) => (further ? FURTHER + title : title)) });
    }
  } finally {
    cell.close();
  }
}

async function findBaseline(bench: Bench, cell: Cell, step: Step): Promise<void> {
  const declared = RUBRICS[step.folder];
  if (declared !== undefined) {
    Object.assign(bench.baselines, { [step.folder]: declared.baseline ?? [] });
    return;
  }
  let baseline: string[] = [];
  for (const answer of IDLE_ANSWERS) {
    const { tests } = await withText(bench, cell, step, idleOf(currentStarter(ROOT, step), answer));
    const passing = tests.filter(({ passed, further }) => passed && !further).map(({ title }) => title);
    if (passing.length > baseline.length) baseline = passing;
  }
  Object.assign(bench.baselines, { [step.folder]: baseline });
}

/** An instructor's own step may have no rubric. Each of its required tests is then a criterion. */
function rubricOf({ titles, baselines }: Bench, { folder }: Step): Rubric {
  const baseline = baselines[folder] ?? [];
  const scored = (titles[folder] ?? []).filter((title) => !title.startsWith(FURTHER) && !baseline.includes(title));
  return RUBRICS[folder] ?? { scored, baseline };
}

async function checkSolution(bench: Bench, cell: Cell, step: Step): Promise<readonly string[]> {
  const right = await runUnit(bench, cell, step, upTo(step, bench.reference));
  const first = right.tests.find((test) => !test.passed);
  const reason = right.refusal ?? right.trouble?.message ?? (first && `${first.title}\n${first.thrown?.message ?? ''}`);
  const declared = first && locateTest(readerOf(ROOT), step, first.title);
  const where = declared === undefined ? testFileOf(step) : `${declared.file}:${declared.line}`;
  if (first?.skipped)
    throw new BenchError(`${where}: cannot grade while "${first.title}" is skipped; remove .only, .skip or .todo`);
  const advice = right.trouble === undefined ? '' : `\nTo see where: node rumor step ${step.number} --code solutions`;
  if (reason !== undefined || right.tests.length === 0) {
    const failure = `the reference solution for step ${step.folder} fails on this machine, in ${where}`;
    throw new BenchError(`cannot grade: ${failure}: ${reason ?? 'it has no tests'}${advice}`);
  }
  return right.tests.map(({ title }) => title);
}

/** What everybody starts from, but with an answer in each gap in place of the TODO. */
export function idleOf(starter: string, answer: string): string {
  return starter.replace(/throw new Error\('TODO [^\n]*/g, `return ${answer} as never;`);
}

/** A run of one file on the reference solutions of the other steps. */
async function withText(bench: Bench, cell: Cell, step: Step, text: string): Promise<RunResult> {
  const module = await compileModule(fileOf(step), text);
  return explain(await runUnit(bench, cell, step, onReference(bench, step, new Map([...bench.provided.modules, [fileOf(step), module]]))), new Map());
}

/** A step cannot have been caught up before its solution is released. */
const OWN_FILE: Authorship = { graded: 'file', flags: [] };

/** Grades one submission. Whatever is wrong with it ends up in the result. */
export async function judge(bench: Bench, handedIn: Submission): Promise<SubmissionResult> {
  const started = performance.now();
  const received = withoutProvided(withResumedAttempts(withLooseHelpers(await withMisplacedWork(handedIn, bench.copies))), bench.provided.sources);
  const compiled = await compileAll(received.files);
  const submission = await withoutProse(received, compiled);
  const own = submission === received ? compiled : await compileAll(submission.files);
  const authorship = new Map(bench.steps.map((step) => [step, bench.reference.has(fileOf(step)) ? authorshipOf(step, submission, own, bench) : OWN_FILE]));
  const attempts = beforeCatchUp(submission, bench);
  const attemptModules = [...authorship.values()].some(({ graded }) => graded === 'attempt') ? await compileAll(attempts.files) : own;
  const cell = new Cell(bench.kit, bench.titles, bench.patience, bench.signal);
  const judged: StepResult[] = [];
  try {
    for (const [step, { graded }] of authorship) {
      if (submission.problem !== undefined) judged.push(absent(bench, step, 'unread', submission));
      else if (graded === 'nothing') judged.push(absent(bench, step, 'caught-up', submission));
      else if (graded === 'attempt') judged.push(await judgeStep(bench, cell, attempts, attemptModules, step, judged));
      else judged.push(await judgeStep(bench, cell, submission, own, step, judged));
    }
  } finally {
    cell.close();
  }
  const doubts = judged.map((step) => whyInconclusive(step, attempts));
  const hadSolution = bench.steps.map((step) => submission.solutions?.includes(fileOf(step)));
  const flagged = judged.map((step, i): StepResult => (hadSolution[i] ? { ...step, hadSolution: true } : step));
  const steps = flagged.map((step, i): StepResult => (doubts[i] !== undefined || authorship.get(bench.steps[i]!)!.isInDoubt || mayBeMisplaced(step, flagged, submission) ? { ...step, inDoubt: true } : step));
  const worth = steps.map(pointsOf);
  const notes = [
    ...intakeNotes(submission),
    ...bench.steps.filter((step) => importsSolution(fileOf(step), own)).map(borrowingNote),
    ...doubts.flatMap((why, i) => (why === undefined ? [] : [{ text: why, feedback: `Step ${why}.`, steps: [steps[i]!.step] }])),
    ...lowerBoundNotes(steps.filter(({ step }) => bench.reference.has(fileOf(stepAt(step))))),
    ...authorshipNotes(authorship),
    ...releaseNotes(steps),
    ...missingEarlierNotes(steps),
    ...ungradedFileNotes(steps, submission),
  ];
  return {
    name: submission.name,
    path: submission.path,
    id: submission.id,
    system: submission.system,
    time: submission.time,
    release: submission.release,
    problem: submission.problem,
    ...noteFields(notes),
    steps,
    total: submission.problem !== undefined || worth.includes(null) ? null : sum(worth as number[]),
    points: { own: sum(steps.map(({ own: { points } }) => points)), reference: sum(steps.map(({ reference: { points } }) => points)) },
    seconds: Math.round(performance.now() - started) / 1000,
    fingerprints: Object.fromEntries(fingerprintsOf(bench.steps, attempts, bench.starters)),
  };
}

function intakeNotes({ identityNote, note }: Submission): Note[] {
  return [
    ...(identityNote === undefined ? [] : [{ text: identityNote }]),
    ...(note === undefined ? [] : [{ text: note, feedback: `Note: ${note}.` }]),
  ];
}

function borrowingNote(step: Step): Note {
  const text = `${fileOf(step)} imports from solutions/, which counts as catching up`;
  return { text, feedback: `${text}.`, steps: [step.number], isSettled: true };
}

function lowerBoundNotes(results: readonly StepResult[]): Note[] {
  const reason = 'the grader could not judge all of the code';
  return results
    .filter((result) => countedRun(result).atLeast && !result.inDoubt)
    .map((result) => ({
      text: `${labelOf(result.step)} earns at least ${pointsOf(result)} of ${POINTS} points: ${reason}, so check it by hand`,
      feedback: `Your instructor may award more points: ${reason}.`,
      steps: [result.step],
    }));
}

function missingEarlierNotes(results: readonly StepResult[]): Note[] {
  const steps = results.filter(({ lacksEarlier }) => lacksEarlier).map(({ step }) => step);
  if (steps.length === 0) return [];
  const fact = 'tested on the reference solutions of the earlier steps, which the submission lacks';
  return [{ text: `${steps.map(labelOf).join(', ')}: ${fact}`, feedback: `This step was ${fact}.`, steps, isSettled: true }];
}

function releaseNotes(results: readonly StepResult[]): Note[] {
  const steps = results.filter(({ state, hadSolution }) => state === 'graded' && hadSolution).map(({ step }) => step);
  if (steps.length === 0) return [];
  const text = `${steps.map(labelOf).join(', ')}: submitted from an edition that already had the solution (points unchanged)`;
  return [{ text, feedback: "The solution was already released when you submitted; your points are unchanged.", steps, isSettled: true }];
}

async function judgeStep(bench: Bench, cell: Cell, submission: Submission, own: Modules, step: Step, earlier: readonly StepResult[]): Promise<StepResult> {
  const file = fileOf(step);
  const text = submission.files.get(file);
  if (text === undefined) return absent(bench, step, submission.unread?.has(file) === true ? 'unread' : 'missing', submission);
  if (importsSolution(file, own)) return absent(bench, step, 'caught-up', submission);
  if (bench.starters.get(file)!.includes(normalised(text))) return absent(bench, step, 'untouched', submission);
  const solutions = bench.copies.get(file)!;
  const starters = solutions.length === 0 ? knownStarters(ROOT, step, text) : [];
  const exports = testedExports(ROOT, step);
  const attempt = { step, source: text, starters, solutions, exports, rubric: rubricOf(bench, step) };
  const runOn = (modules: Modules): RunTests => async (source, only) => {
    const tested = source === text ? modules : new Map(modules).set(file, await compileModule(file, source));
    return explain(await runUnit(bench, cell, step, tested, only), tested);
  };
  const scoreOn = (modules: Modules): Promise<Marked> => scoreAttempt(attempt, runOn(modules));
  const complete = new Map([...bench.provided.modules, ...own]);
  // An earlier step that imports its solution is that solution, as after catching up.
  const borrowed = filesBefore(step).filter((name) => importsSolution(name, own));
  const theirs = withReference(complete, bench.reference, borrowed);
  const first = await scoreOn(theirs);
  const mixed = onReference(bench, step, complete);
  // A second run could add nothing to a step that passes everything on earlier steps that are done.
  const settled = step === ALL_STEPS[0] || (earlier.every((each) => isDoneHere(each.own)) && first.points > 0 && isDoneHere(first) && first.further.passed === first.further.of);
  const second = await withLoopCause(settled ? first : await scoreOn(mixed), attempt, runOn(mixed));
  const refused = first.refusal ?? second.refusal;
  // Reports show the first run on a tie, but a failing earlier step keeps it from judging the gaps.
  const shown = first.points === second.points && first.gaps && second.gaps ? { ...first, gaps: second.gaps } : first;
  // The run on the reference solutions decides whether the gaps could be judged.
  const atLeast = shown.points < POINTS ? second.atLeast : undefined;
  const result: StepResult = {
    step: step.number,
    folder: step.folder,
    state: refused === undefined ? 'graded' : 'refused',
    withheldIn: runsWithWithheldCode(bench, step, borrowed),
    own: await withLoopCause({ ...shown, atLeast, cause: shown.cause ?? (shown.points === second.points ? second.cause : undefined) }, attempt),
    reference: second,
  };
  const missing = dependenciesOf(step).map(fileOf).filter((name) => !submission.files.has(name) && !submission.unread?.has(name));
  const lacksEarlier = first.trouble !== undefined && missing.length > 0 && missing.every((name) => bench.reference.has(name));
  return lacksEarlier && refused === undefined ? { ...result, lacksEarlier } : result;
}

/** @param borrowed the earlier steps that the `own` run takes from the reference */
function runsWithWithheldCode({ reference, released }: Bench, step: Step, borrowed: readonly string[]): StepResult['withheldIn'] {
  const withheld = stepsBefore(step).filter((each) => !isReleased(released, each)).map(fileOf).filter((name) => reference.has(name));
  if (withheld.length === 0) return 'none';
  return borrowed.some((name) => withheld.includes(name)) ? 'both' : 'reference';
}

/** A student's step and helpers, on the reference solutions of the earlier steps. */
function onReference(bench: Bench, step: Step, own: Modules): Modules {
  return upTo(step, withReference(own, bench.reference, filesBefore(step)));
}

function filesBefore(step: Step): string[] {
  return stepsBefore(step).map(fileOf);
}

/** What a step may stand on when it stands on the reference: none of the later ones, which solve it too. */
function upTo(step: Step, modules: Modules): Modules {
  const later = new Set(ALL_STEPS.filter(({ number }) => isBefore(step.number, number)).map(fileOf));
  return new Map([...modules].filter(([name]) => !later.has(name)));
}

const WHY = { unread: 'cannot be read', missing: 'is missing', untouched: 'is the unchanged starter', 'caught-up': 'is the reference solution: the learner caught up' };

/** Nothing to run. The tests are listed all the same: each of them failed. */
function absent(bench: Bench, step: Step, state: keyof typeof WHY, { unread }: Submission): StepResult {
  const message = `${fileOf(step)} ${unread?.get(fileOf(step)) ?? WHY[state]}`;
  const tests = (bench.titles[step.folder] ?? []).map((title) => ({ title, passed: false }));
  const run: RunResult = explain({ tests, trouble: { message, frames: [] }, printed: '' }, new Map());
  const marked: Marked = { ...mark(run, rubricOf(bench, step)), points: 0 };
  return { step: step.number, folder: step.folder, state, own: marked, reference: marked };
}

/** Rejects with an `UnsupportedTestError` if the tests use what the grader lacks. */
async function runUnit(bench: Bench, cell: Cell, step: Step, modules: Modules, only?: readonly string[]): Promise<CellResult> {
  const result = await runOnce(bench, cell, step, modules, only);
  if (result.unsupported !== undefined) throw await explainUnsupported(step, result.unsupported);
  return result;
}

async function runOnce(bench: Bench, cell: Cell, step: Step, modules: Modules, only?: readonly string[]): Promise<CellResult> {
  const code = Object.fromEntries([...withinReach(bench.kit.tests[step.folder]!, modules)].map(([name, compiled]) => [name, compiled.code]));
  const key = keyOf(bench.kit.fingerprints[step.folder]!, step.folder, code, only);
  const known = bench.store.get(key) ?? bench.running.get(key);
  if (known !== undefined) return known;
  const run = cell.run({ step: step.folder, modules: code, only });
  bench.running.set(key, run);
  try {
    const result = await run;
    if (result.cutShort === undefined) bench.store.set(key, result);
    return result;
  } finally {
    if (bench.keepsRuns !== true) bench.running.delete(key);
  }
}
