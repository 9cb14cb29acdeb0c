import { join } from 'node:path';
import { promisify } from 'node:util';
import { constants, gzip } from 'node:zlib';
import { scenarioOf, parseTour, runsIn, TOUR_FILE, tourDemoFile, trialsFile } from '../../canvas/runs.ts';
import { comparedRuns } from '../../../src/course/claims/comparison.ts';
import { isDecision } from '../../../src/course/claims/decision.ts';
import { readText } from '../../../src/course/content/material.ts';
import { ALL_STEPS, OFFERS, REQUIRED_STEPS, stepAt } from '../../../src/course/content/course-steps.ts';
import { isRunnable } from '../../../src/course/content/released-steps.ts';
import { featuredScenario, standardScenario } from '../../../src/course/content/step-runs.ts';
import type { Step } from '../../../src/course/content/step.ts';
import { LEVEL_FLAGS, RUN_FLAGS } from '../../../src/course/scenario/wanted-run.ts';
import { wantedRun, runForArguments } from '../../../src/course/scenario/command-line.ts';
import { codeFlag } from '../../../src/course/source/code-folder.ts';
import { loadCode } from '../../../src/course/source/load-code.ts';
import { demoFile, recordNodes } from '../../../src/course/source/recorded-nodes.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';
import { readEntry, writeEntry } from '../../../src/platform/loader/cache.js';
import { UsageError } from '../../../src/platform/refusal.ts';
import type { Scenario } from '../../../src/sim/scenario.ts';
import { parse } from '../../../src/terminal/usage.ts';
import type { Grammar } from '../../../src/platform/arguments.ts';
import { incidentPages } from '../../../src/course/content/incident-pages.ts';
import { parseIncident } from '../../../src/course/content/incidents.ts';
import { queryFor, type Query } from '../../../src/course/incidents/investigation.ts';
import { observationFile, planRun, type PlannedRun } from '../../../src/course/incidents/queries.ts';
import { sizingQueries } from '../../../src/course/incidents/sizing.ts';
import { experimentsOf } from '../../../src/course/content/experiments.ts';
import type { Handout } from '../handout/handout.ts';
import { recordTrials, runnableSolutions } from './record-trials.ts';
import { solutionEntries, type EntryFinder } from './solution-cache.ts';
import { NodeFault } from '../../../src/host/node/node-fault.ts';
import { measureRuns } from '../../../src/runner/claims/measure-runs.ts';

interface PlayedRun {
  readonly step: Step;
  readonly scenario: Scenario;
  readonly file: string;
}

/** Its imports include the simulator and the recorder. */
const THIS_FILE = 'packages/publishing/edition/record-demos.ts';

const PLAY: Grammar = {
  name: 'play',
  flags: { ...RUN_FLAGS, ...LEVEL_FLAGS, code: codeFlag, plain: { type: 'boolean', help: '' } },
};

/** Records each withheld step's standard and featured run, its experiments, the tour and quoted runs. */
export async function recordDemos(handout: Handout): Promise<Map<string, Buffer>> {
  const { released } = handout.limits;
  const incidents = incidentPages(ROOT).filter((page) => OFFERS.incidents && handout.has(page));
  const pages = [...REQUIRED_STEPS.map(({ folder }) => `steps/${folder}/README.md`), ...incidents];
  const standardRuns = REQUIRED_STEPS.flatMap((step) =>
    [standardScenario(step), featuredScenario(step)].map((scenario) => ({ step, scenario })),
  );
  const experiments = REQUIRED_STEPS.flatMap((step) => experimentsOf(ROOT, step))
    .flatMap((each) =>
      isDecision(each) ? [] : [...each.measurements.map(({ run }) => run), ...comparedRuns(each.run, each.comparison)],
    )
    .map((run) => run.join(' '));
  const commands = [...experiments, ...pages.flatMap((page) => commandsIn(handout.text(page)))];
  const lessonRuns = [...standardRuns, ...commands.map(runOf)].map((run) => ({
    ...run,
    file: demoFile(run.step, run.scenario),
  }));
  const demos = new Map<string, Buffer>();
  // The tour also shows the decisions of steps that are left out.
  const withheld = ALL_STEPS.filter((step) => step.optional !== true && !isRunnable(released, step));
  const decisions = withheld.flatMap((step) => experimentsOf(ROOT, step)).filter(isDecision);
  const recorded = await Promise.all(decisions.map(async (each) => [each, await recordTrials(each)] as const));
  for (const [decision, trials] of recorded) {
    if ('fault' in trials) throw new UsageError(`cannot record "${decision.title}": ${trials.fault}`);
    for (const [index, { value }] of decision.options.entries()) {
      demos.set(trialsFile(decision, value), await compress(trials.figures[index]));
    }
  }
  const tourRuns = runsIn(parseTour(readText(ROOT, TOUR_FILE))).map((settings) => ({
    step: stepAt(settings.step),
    scenario: scenarioOf(settings),
    file: tourDemoFile(settings),
  }));
  // The recording of an overload takes megabytes, so only its evidence and figures are published.
  const played = [...lessonRuns, ...tourRuns].filter(
    ({ step, scenario }) => !isRunnable(released, step) && scenario.bandwidth === Infinity,
  );
  const observed = incidentQueries(incidents)
    .map((query) => planRun(query, runForArguments))
    .filter(({ step }) => !isRunnable(released, step));
  const findEntry = solutionEntries([THIS_FILE]);
  // The observations run in another process, so the two halves share two cores.
  const [observations, recordings] = await Promise.all([observeAll(observed, findEntry), recordAll(played, findEntry)]);
  return new Map([...demos, ...recordings, ...observations]);
}

async function recordAll(runs: readonly PlayedRun[], findEntry: EntryFinder): Promise<Map<string, Buffer>> {
  const demos = new Map<string, Buffer>();
  for (const { step, scenario, file } of runs) {
    if (demos.has(file)) continue;
    const entry = findEntry(step, scenario);
    demos.set(file, readDemo(entry) ?? (await storeDemo(entry, await record(step, scenario))));
  }
  return demos;
}

async function record(step: Step, scenario: Scenario): Promise<unknown> {
  try {
    return recordNodes(scenario, await loadCode(join(ROOT, 'solutions'), step));
  } catch (error) {
    throw error instanceof NodeFault ? refusal(step, error.message) : error;
  }
}

async function observeAll(runs: readonly PlannedRun[], findEntry: EntryFinder): Promise<Map<string, Buffer>> {
  const entries = runs.map((run) => findEntry(run.step, run));
  const demos = entries.map(readDemo);
  const missing = [...runs.keys()].filter((index) => demos[index] === undefined);
  const measurements = await measureRuns(
    runnableSolutions(),
    missing.map((index) => runs[index]!),
  );
  for (const [position, measurement] of measurements.entries()) {
    const index = missing[position]!;
    if ('fault' in measurement) throw refusal(runs[index]!.step, measurement.fault);
    demos[index] = await storeDemo(entries[index], measurement);
  }
  return new Map(runs.map((run, index) => [observationFile(run), demos[index]!]));
}

function refusal(step: Step, fault: string): UsageError {
  const advice = `To see where, run node rumor play ${step.number} --code solutions`;
  return new UsageError(`cannot record a run of the solution for ${step.folder}: ${fault}. ${advice}`);
}

/** What an investigation of each incident's first variant asks for. */
function incidentQueries(pages: readonly string[]): Query[] {
  const incidents = pages.map((page, index) => parseIncident(page, readText(ROOT, page), index + 1));
  return incidents.flatMap((incident) => [
    ...[incident, ...incident.remedies].map((run) => queryFor(incident, run)),
    ...(incident.hasSizing ? sizingQueries() : []),
  ]);
}

function readDemo(entry: string | undefined): Buffer | undefined {
  const cached = entry === undefined ? undefined : readEntry(entry);
  return cached === undefined ? undefined : Buffer.from(cached, 'base64');
}

async function storeDemo(entry: string | undefined, recording: unknown): Promise<Buffer> {
  const demo = await compress(recording);
  if (entry !== undefined) writeEntry(entry, demo.toString('base64'));
  return demo;
}

function compress(recording: unknown): Promise<Buffer> {
  return promisify(gzip)(JSON.stringify(recording), { level: 9, strategy: constants.Z_FILTERED });
}

function commandsIn(markdown: string): string[] {
  return [...markdown.matchAll(/^\$ node rumor play (.+)$/gm)].map(([, args]) => args!);
}

function runOf(args: string): { step: Step; scenario: Scenario } {
  const { request } = wantedRun(parse(PLAY, args.trim().split(/\s+/)), join(ROOT, 'solutions'));
  return { step: stepAt(request.step), scenario: request.scenario };
}
