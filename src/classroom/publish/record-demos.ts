import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { readText } from '../../course/content/material.ts';
import { ALL_STEPS, REQUIRED_STEPS, standardScenario, type Step } from '../../course/content/steps.ts';
import { LEVEL_FLAGS, RUN_FLAGS, wantedRun } from '../../course/scenario/wanted-run.ts';
import { codeFlag } from '../../course/source/code-folder.ts';
import { loadCode } from '../../course/source/load-code.ts';
import { demoFile, recordNodes } from '../../course/source/recorded-nodes.ts';
import { ROOT } from '../../platform/fs/root.ts';
import type { Scenario } from '../../sim/scenario.ts';
import { parse, type Grammar } from '../../terminal/usage.ts';

const PLAY: Grammar = {
  name: 'play',
  flags: { ...RUN_FLAGS, ...LEVEL_FLAGS, code: codeFlag, plain: { type: 'boolean', help: '' } },
};

/** Records each withheld step's standard run, and every `play` command whose output a lesson shows. */
export async function recordDemos(released: number): Promise<Map<string, Buffer>> {
  const runs = REQUIRED_STEPS.flatMap((step) => [{ step, scenario: standardScenario(step) }, ...runsInLesson(step)]);
  const demos = new Map<string, Buffer>();
  for (const { step, scenario } of runs) {
    const file = demoFile(step, scenario);
    if (step.number <= released || demos.has(file)) continue;
    const createNode = await loadCode(join(ROOT, 'solutions'), step);
    demos.set(file, gzipSync(JSON.stringify(recordNodes(scenario, createNode))));
  }
  return demos;
}

function runsInLesson({ folder }: Step): { step: Step; scenario: Scenario }[] {
  const commands = readText(ROOT, `steps/${folder}/README.md`).matchAll(/^\$ node rumor play (.+)$/gm);
  return [...commands].map(([, words]) => {
    const { request } = wantedRun(parse(PLAY, words!.trim().split(/\s+/)), join(ROOT, 'solutions'));
    return { step: ALL_STEPS[request.step - 1]!, scenario: request.scenario };
  });
}
