import { join } from 'node:path';
import { constants, gzipSync } from 'node:zlib';
import { scenarioOf, parseTour, runsIn, TOUR_FILE, tourDemoFile, trialsFile } from '../../canvas/runs.ts';
import { comparedRuns } from '../../../src/course/claims/comparison.ts';
import { isDecision } from '../../../src/course/claims/decision.ts';
import type { CreateNode } from '../../../src/gossip/types.ts';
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
import { observeRun } from '../../../src/course/claims/claims.ts';
import { queryFor, type Query } from '../../../src/course/incidents/investigation.ts';
import { observationFile, planRun } from '../../../src/course/incidents/queries.ts';
import { sizingQueries } from '../../../src/course/incidents/sizing.ts';
import { experimentsOf } from '../../../src/course/content/experiments.ts';
import type { Handout } from '../handout/handout.ts';
import { recordTrials } from './record-trials.ts';
import { solutionEntries } from './solution-cache.ts';
import { NodeFault } from '../../../src/host/node/node-fault.ts';

/** Returns the gzipped JSON of what `record` makes of a step's solution. `input` is what else it depends on. */
type Recorder = (step: Step, input: object, record: (createNode: CreateNode) => unknown) => Promise<Buffer>;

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
  const recordDemo = cachedRecorder();
  const demos = new Map<string, Buffer>();
  // The tour also shows the decisions of steps that are left out.
  const withheld = ALL_STEPS.filter((step) => step.optional !== true && !isRunnable(released, step));
  const decisions = withheld.flatMap((step) => experimentsOf(ROOT, step)).filter(isDecision);
  const recorded = await Promise.all(decisions.map(async (each) => [each, await recordTrials(each)] as const));
  for (const [decision, trials] of recorded) {
    if ('fault' in trials) throw new UsageError(`cannot record "${decision.title}": ${trials.fault}`);
    decision.options.forEach(({ value }, index) =>
      demos.set(trialsFile(decision, value), compress(trials.figures[index])),
    );
  }
  const tourRuns = runsIn(parseTour(readText(ROOT, TOUR_FILE))).map((settings) => ({
    step: stepAt(settings.step),
    scenario: scenarioOf(settings),
    file: tourDemoFile(settings),
  }));
  for (const { step, scenario, file } of [...lessonRuns, ...tourRuns]) {
    // The recording of an overload takes megabytes, so only its evidence and figures are published.
    if (isRunnable(released, step) || demos.has(file) || scenario.bandwidth !== Infinity) continue;
    demos.set(file, await recordDemo(step, scenario, (createNode) => recordNodes(scenario, createNode)));
  }
  for (const run of incidentQueries(incidents).map((query) => planRun(query, runForArguments))) {
    if (isRunnable(released, run.step)) continue;
    demos.set(observationFile(run), await recordDemo(run.step, run, (createNode) => observeRun(run, createNode)));
  }
  return demos;
}

/** What an investigation of each incident's first variant asks for. */
function incidentQueries(pages: readonly string[]): Query[] {
  const incidents = pages.map((page, index) => parseIncident(page, readText(ROOT, page), index + 1));
  return incidents.flatMap((incident) => [
    ...[incident, ...incident.remedies].map((run) => queryFor(incident, run)),
    ...(incident.hasSizing ? sizingQueries() : []),
  ]);
}

function cachedRecorder(): Recorder {
  const findEntry = solutionEntries([THIS_FILE]);
  return async (step, input, record) => {
    const entry = findEntry(step, input);
    const cached = entry === undefined ? undefined : readEntry(entry);
    if (cached !== undefined) return Buffer.from(cached, 'base64');
    const demo = await loadCode(join(ROOT, 'solutions'), step)
      .then((createNode) => compress(record(createNode)))
      .catch((error: unknown) => {
        if (!(error instanceof NodeFault)) throw error;
        const advice = `To see where, run node rumor play ${step.number} --code solutions`;
        throw new UsageError(`cannot record a run of the solution for ${step.folder}: ${error.message}. ${advice}`);
      });
    if (entry !== undefined) writeEntry(entry, demo.toString('base64'));
    return demo;
  };
}

function compress(recording: unknown): Buffer {
  return gzipSync(JSON.stringify(recording), { level: 9, strategy: constants.Z_FILTERED });
}

function commandsIn(markdown: string): string[] {
  return [...markdown.matchAll(/^\$ node rumor play (.+)$/gm)].map(([, args]) => args!);
}

function runOf(args: string): { step: Step; scenario: Scenario } {
  const { request } = wantedRun(parse(PLAY, args.trim().split(/\s+/)), join(ROOT, 'solutions'));
  return { step: stepAt(request.step), scenario: request.scenario };
}
