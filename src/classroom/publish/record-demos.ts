import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { scenarioOf } from '../../canvas/model/settings.ts';
import { parseTour, runsIn, TOUR_FILE, tourDemoFile } from '../../canvas/model/tour.ts';
import { readText } from '../../course/content/material.ts';
import {
  ALL_STEPS,
  featuredScenario,
  fileOf,
  REQUIRED_STEPS,
  standardScenario,
  type Step,
} from '../../course/content/steps.ts';
import { readerOf } from '../../course/content/test-files.ts';
import { LEVEL_FLAGS, RUN_FLAGS, wantedRun } from '../../course/scenario/wanted-run.ts';
import { codeFlag } from '../../course/source/code-folder.ts';
import { importGraph, type FileReader } from '../../course/source/imported-files.ts';
import { loadCode } from '../../course/source/load-code.ts';
import { demoFile, recordNodes } from '../../course/source/recorded-nodes.ts';
import { ROOT } from '../../platform/fs/root.ts';
import { entryFor, readEntry, writeEntry } from '../../platform/loader/cache.js';
import type { Scenario } from '../../sim/scenario.ts';
import { parse, type Grammar } from '../../terminal/usage.ts';
import { incidentPages } from '../../course/content/incidents.ts';
import { FINALE } from '../../course/content/finale.ts';
import { experimentsOf } from '../../course/content/experiments.ts';

/** Its imports include the simulator and the recorder. */
const THIS_FILE = 'src/classroom/publish/record-demos.ts';

const PLAY: Grammar = {
  name: 'play',
  flags: { ...RUN_FLAGS, ...LEVEL_FLAGS, code: codeFlag, plain: { type: 'boolean', help: '' } },
};

/** Records each withheld step's standard and featured run, its experiments, the finale, the tour and quoted runs. */
export async function recordDemos(released: number): Promise<Map<string, Buffer>> {
  const pages = [...REQUIRED_STEPS.map(({ folder }) => `steps/${folder}/README.md`), ...incidentPages(ROOT)];
  const standardRuns = REQUIRED_STEPS.flatMap((step) =>
    [standardScenario(step), featuredScenario(step)].map((scenario) => ({ step, scenario })),
  );
  const experiments = REQUIRED_STEPS.flatMap((step) => experimentsOf(ROOT, step)).map(({ run }) => run.join(' '));
  const commands = [FINALE.run, FINALE.baseline, ...experiments, ...pages.flatMap(commandsIn)];
  const lessonRuns = [...standardRuns, ...commands.map(runOf)].map((run) => ({
    ...run,
    file: demoFile(run.step, run.scenario),
  }));
  const tourRuns = runsIn(parseTour(readText(ROOT, TOUR_FILE))).map((settings) => ({
    step: ALL_STEPS[settings.step - 1]!,
    scenario: scenarioOf(settings),
    file: tourDemoFile(settings),
  }));
  const read = readerOf(ROOT);
  const demos = new Map<string, Buffer>();
  for (const { step, scenario, file } of [...lessonRuns, ...tourRuns]) {
    if (step.number <= released || demos.has(file)) continue;
    demos.set(file, await recordDemo(step, scenario, read));
  }
  return demos;
}

/** Recording takes seconds, and `publish`, `kit` and the browser edition all need the same runs again and again. */
async function recordDemo(step: Step, scenario: Scenario, read: FileReader): Promise<Buffer> {
  const solution = importGraph([`solutions/${fileOf(step)}`], read, () => true);
  const sources = [...solution.files, ...importGraph([THIS_FILE], read, () => true).files];
  const entry = entryFor([JSON.stringify(scenario), ...sources.map(([name, text]) => `${name}\0${text}`)], 'txt');
  const cached = solution.isComplete ? readEntry(entry) : undefined;
  if (cached !== undefined) return Buffer.from(cached, 'base64');
  const createNode = await loadCode(join(ROOT, 'solutions'), step);
  const demo = gzipSync(JSON.stringify(recordNodes(scenario, createNode)), { level: 9 });
  writeEntry(entry, demo.toString('base64'));
  return demo;
}

function commandsIn(page: string): string[] {
  return [...readText(ROOT, page).matchAll(/^\$ node rumor play (.+)$/gm)].map(([, args]) => args!);
}

function runOf(args: string): { step: Step; scenario: Scenario } {
  const { request } = wantedRun(parse(PLAY, args.trim().split(/\s+/)), join(ROOT, 'solutions'));
  return { step: ALL_STEPS[request.step - 1]!, scenario: request.scenario };
}
