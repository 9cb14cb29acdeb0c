import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import type { Document } from '../../../src/course/content/markdown.ts';
import { readDocument } from '../../../src/course/content/read-document.ts';
import { filesIn } from '../../../src/course/content/material.ts';
import { ALL_STEPS } from '../../../src/course/content/course-steps.ts';
import { labelOf, type Step } from '../../../src/course/content/step.ts';
import { reuseRecorder } from '../../../src/runner/recording/recorder-process.ts';
import type { Commands } from '../../../src/cli/command.ts';
import { checkClaims, keptSolutions } from './claims/check-claims.ts';
import { checkArchive, archiveSolution } from './solution-archive.ts';
import { checkDeclarations, checkExamples } from './examples.ts';
import type { Finding } from './finding.ts';
import { checkHintShare, describeHintShare } from './hint-accuracy.ts';
import { checkDiagram } from './lesson-diagrams.ts';
import { checkExperiments, checkHints, checkLesson } from './lessons.ts';
import { checkLinks, countLinks } from './links.ts';
import { updateMessages } from './mistake-messages.ts';
import { Printer } from './quotes/command-output.ts';
import { checkQuotes, quotesIn, updateQuotes } from './quotes/quotes.ts';
import { checkStepImports } from './step-imports.ts';
import { Runners } from './pooled-test-runner.ts';
import { runStep, type RunsOptions, type Seen } from './runs.ts';
import { Tasks, type ProgressListener } from './tasks.ts';
import { searchVariants, type VariantSearch } from './counterexamples/search-variants.ts';
import { addMissingStarter, checkDerivation, compareStarter, stepsAreUntouched, updateStarter } from './starters.ts';
import { findStray, findStrayFolders } from './stray.ts';
import { checkTypes, snippetsIn } from './types.ts';
import { checkVsCodeTask } from './vscode-task.ts';
import { incidentPages } from '../../../src/course/content/incident-pages.ts';
import { INCIDENT_INDEX } from '../../../src/course/content/incidents.ts';
import { workedAnswerFile } from '../../../src/course/content/variants.ts';
import { isFile } from '../../../src/course/source/imported-files.ts';
import { checkKeys } from './keys.ts';
import { readIfThere } from '../../../src/platform/fs/files.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';
import { unsupportedTests } from './unsupported-tests.ts';
import { ORIGINAL_COURSE, readRecordedCourse } from '../../../src/course/declarations/recorded-course.ts';
import { listedPackages } from '../../../src/cli/bootstrap/package-list.js';

export interface VerifyOptions {
  /** The folder of the repository. */
  readonly root: string;
  readonly steps: readonly Step[];
  /** Also look at what belongs to no step: the documents at the root, and the folders as a whole. */
  readonly whole: boolean;
  /** The tests run under the outer seeds 1 … this, too. */
  readonly outerSeeds: number;
  /** Bring up to date what follows from something else, and compare then. */
  readonly update: boolean;
  /** Compare `steps/` with the starters; `undefined` leaves it to git. */
  readonly compareSteps?: boolean;
  /** Play what the lessons quote or claim, and what the picture shows. */
  readonly quotes: boolean;
  /** Check what the lessons claim on the reference solution, and not on the plain and unusual ones. */
  readonly referenceOnly?: boolean;
  readonly wanted?: RunsOptions['wanted'];
  /** How many processes run tests at most; as many as the machine has use for unless told. With 0, no test is run. */
  readonly runners?: number;
  readonly commands: Commands;
  readonly onProgress?: ProgressListener;
}

/** What was looked at, and what is not true any more. */
export interface Report {
  readonly step?: Step;
  readonly findings: readonly Finding[];
  /** What was looked at, in a few words each, in the order of the output. */
  readonly checked: readonly string[];
  /** The mistakes, and what finds them. */
  readonly caught?: readonly Caught[];
}

export interface Caught {
  readonly name: string;
  /** The first test that fails. */
  readonly by: string;
  /** Does a small world show it, too? */
  readonly small: boolean;
  /** Is the hint for the faulty gap? Undefined if there is no choice of gaps. */
  readonly hinted?: boolean | undefined;
}

const DOCUMENTS = ['README.md', 'CONTRIBUTING.md', 'WORKSHOP.md', 'AGENTS.md'];

/** The pages that belong to no step. */
export function generalPages(root: string): string[] {
  const manual = filesIn(root, 'docs').filter((name) => name.endsWith('.md')).map((name) => `docs/${name}`);
  const answers = ['solutions/README.md', ...ALL_STEPS.map(workedAnswerFile)].filter((name) =>
    isFile(join(root, name)),
  );
  const packages = listedPackages(root).map(({ name }) => `packages/${name}/README.md`);
  return [...DOCUMENTS, ...manual, ...packages, ...answers, INCIDENT_INDEX, ...incidentPages(root)];
}

function slidePages(root: string): string[] {
  return filesIn(root, 'slides/content').map((name) => `slides/content/${name}`);
}

export function stepPages(step: Step): string[] {
  return ['README.md', 'hints.md'].map((name) => `steps/${step.folder}/${name}`);
}

/** Whom all parts of the work share. */
interface Staff {
  readonly inSteps: boolean;
  readonly runners: Runners | undefined;
  readonly printer: Printer;
  /** The manual's examples describe the course as it was released. */
  readonly manualPrinter: Printer;
  readonly smallWorlds: Promise<VariantSearch>;
  readonly tasks: Tasks;
}

/** Looks whether steps, solutions, tests, mistakes and lessons are true to each other. Reports step by step. */
export async function* verify(options: VerifyOptions): AsyncGenerator<Report> {
  const { root, steps, runners } = options;
  if (options.update) for (const step of steps) addMissingStarter(root, step);
  const inSteps = options.compareSteps ?? stepsAreUntouched(root);
  const isWhole = runners !== 0 && options.wanted === undefined;
  const printer = new Printer(root);
  const isAdapted = !isDeepStrictEqual(ALL_STEPS, readRecordedCourse(ROOT).steps);
  const staff: Staff = {
    inSteps,
    runners: runners === 0 ? undefined : new Runners(root, runners),
    printer,
    manualPrinter: isAdapted ? new Printer(root, ORIGINAL_COURSE) : printer,
    smallWorlds: searchVariants(root, isWhole ? steps : []),
    tasks: new Tasks(options.onProgress),
  };
  const recorders = options.quotes ? Object.values(keptSolutions(root)).map(reuseRecorder) : [];
  try {
    // All at once, so that nobody stands idle while the last run of a step is under way.
    const reports = steps.map((step) => verifyStep(step, staff, options));
    if (options.whole) reports.push(withHintShare(staff.tasks.track('the documents', verifyWhole(staff, options)), isWhole ? [...reports] : []));
    // Whoever fails first is heard when it is their turn.
    for (const report of reports) report.catch(() => undefined);
    for (const report of reports) yield await report;
  } finally {
    staff.printer.close();
    staff.manualPrinter.close();
    for (const close of recorders) close();
    await staff.runners?.close();
  }
}

/** The share is checked over the whole course: in a single step, one mistake moves it by several points. */
async function withHintShare(whole: Promise<Report>, steps: readonly Promise<Report>[]): Promise<Report> {
  const [report, ...others] = await Promise.all([whole, ...steps]);
  const caught = others.flatMap(({ step, caught }) => (step?.isOwn === true ? [] : (caught ?? [])));
  return {
    findings: [...report.findings, ...(ALL_STEPS.some(({ isLeftOut }) => isLeftOut) ? [] : checkHintShare(caught))],
    checked: [...report.checked, ...describeHintShare(caught)],
  };
}

async function verifyStep(step: Step, staff: Staff, options: VerifyOptions): Promise<Report> {
  const { root, update, referenceOnly } = options;
  const { inSteps } = staff;
  if (update) archiveSolution(root, step);
  if (update && inSteps) updateStarter(root, step);
  const still = [...checkDerivation(root, step), ...(inSteps ? compareStarter(root, step) : []), ...findStray(root, step, { inSteps }), ...checkStepImports(root, step, inSteps)];
  // This comes before the lesson's links are checked, because `update` may create the image.
  const drawn = options.quotes ? checkDiagram(root, step, update) : Promise.resolve([]);
  const track = <T>(part: string, work: Promise<T>): Promise<T> => staff.tasks.track(`the ${part} of step ${labelOf(step.number)}`, work);
  const parts = Promise.all([
    track('lesson', drawn.then(() => verifyLesson(step, staff, options))),
    track('tests', drawn.then(() => verifyTests(step, staff, options))),
  ]);
  const claimed = parts.then(() => (options.quotes ? checkClaims(root, step, { referenceOnly }) : { findings: [], checked: [] }));
  const [diagram, [lesson, tests], claims] = await Promise.all([drawn, parts, track('claims', claimed)]);
  return {
    ...tests,
    step,
    findings: [...still, ...checkVsCodeTask(root, step, update), ...diagram, ...lesson.findings, ...claims.findings, ...tests.findings],
    checked: [...tests.checked, ...lesson.checked, ...claims.checked, ...(inSteps ? [] : ['steps/ has edits and was not compared'])],
  };
}

/** Do the tests tell right from wrong, in words that were reviewed, whatever the seed? */
async function verifyTests(step: Step, { runners, smallWorlds }: Staff, options: VerifyOptions): Promise<Report> {
  if (runners === undefined) return { findings: [], checked: [] };
  const { root, outerSeeds } = options;
  const wanted = options.wanted === undefined ? {} : { wanted: options.wanted };
  // Each of these would also change the messages of known mistakes, which `--update` must not record.
  const unsupported = root === ROOT ? await unsupportedTests(step) : [];
  if (unsupported.length > 0) return { findings: unsupported, checked: [] };
  const undeclared = await checkDeclarations(root, step, runners);
  if (undeclared.length > 0) return { findings: undeclared, checked: [] };
  let runs = await runStep(root, step, runners, wanted);
  if (options.update && runs.findings.length > 0) {
    updateMessages(root, step, new Map(runs.seen.map(({ mistake, reads }) => [mistake.where, reads])));
    runs = await runStep(root, step, runners, wanted);
  }
  const shifted = outerSeeds === 0 ? [] : (await runStep(root, step, runners, { ...wanted, outerSeeds })).findings;
  const examples = options.wanted === undefined ? await checkExamples(root, step, runners) : [];
  const { findings: broken, shown } = await smallWorlds;
  const isOfStep = ({ where }: Finding): boolean => where.includes(`/${step.folder}`);
  const found = runs.seen.filter(({ mistake }) => shown.has(mistake.source!)).length;
  return {
    findings: [...runs.findings, ...shifted, ...examples, ...broken.filter(isOfStep)],
    checked: [
      `${runs.tests} tests`,
      `${runs.gaps} ${runs.gaps === 1 ? 'gap' : 'gaps'}`,
      `${runs.mistakes} mistakes${found === 0 ? '' : `, ${found} also found by hunt`}`,
      `${runs.alternatives} ${runs.alternatives === 1 ? 'alternative' : 'alternatives'}`,
      ...describeHintShare(runs.seen),
      ...(outerSeeds === 0 ? [] : [`${outerSeeds} more seeds`]),
    ],
    caught: runs.seen.map(({ mistake, by, hinted }: Seen) => ({ name: mistake.title, by, hinted, small: shown.has(mistake.source!) })),
  };
}

async function verifyLesson(step: Step, { printer }: Staff, { root, quotes, commands, update }: VerifyOptions): Promise<Report> {
  const documents = await readDocuments(stepPages(step), root, update && quotes ? printer : undefined);
  const snippets = documents.flatMap((document) => snippetsIn(step, document));
  const findings = await Promise.all([
    ...documents.map((document) => (document.where.endsWith('hints.md') ? checkHints(step, document) : checkLesson(step, document))),
    ...documents.map((document) => checkExperiments(root, document)),
    ...documents.map((document) => checkLinks(root, document, commands)),
    ...stepPages(step).map((name) => checkKeys(name, readIfThere(join(root, name)) ?? '')),
    checkTypes(root, [step], snippets),
    ...(quotes ? documents.map((document) => checkQuotes(document, printer)) : []),
  ]);
  const quoted = quotes ? `${documents.flatMap(quotesIn).length} quotes` : 'quotes not checked';
  return { findings: findings.flat(), checked: [quoted, `${snippets.length} code blocks`] };
}

async function verifyWhole({ inSteps, manualPrinter: printer }: Staff, { root, steps, quotes, commands, update }: VerifyOptions): Promise<Report> {
  const documents = await readDocuments(generalPages(root), root, update && quotes ? printer : undefined);
  const findings = await Promise.all([
    ...documents.map((document) => checkLinks(root, document, commands)),
    ...[...generalPages(root), ...slidePages(root)].map((name) => checkKeys(name, readIfThere(join(root, name)) ?? '')),
    steps.flatMap((step) => checkArchive(root, step)),
    findStrayFolders(root, [...new Set([...steps, ...ALL_STEPS.filter(({ isLeftOut }) => isLeftOut)])], { inSteps }),
    ...(quotes ? documents.map((document) => checkQuotes(document, printer)) : []),
  ]);
  const count = documents.reduce((sum, document) => sum + countLinks(document), 0);
  const checked = [`${documents.length} documents`, `${count} links`];
  return { findings: findings.flat(), checked };
}

/** The documents that there are. With a printer, their quotes are brought up to date first. */
async function readDocuments(names: readonly string[], root: string, printer: Printer | undefined): Promise<Document[]> {
  const there = names.filter((name) => existsSync(join(root, name)));
  if (printer !== undefined) await Promise.all(there.map((name) => updateQuotes(root, readDocument(root, name), printer)));
  return there.map((name) => readDocument(root, name));
}
