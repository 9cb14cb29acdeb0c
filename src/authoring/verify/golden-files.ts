import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { readText } from '../../course/content/material.ts';
import { standardScenario, STEPS } from '../../course/content/steps.ts';
import { replaceFile } from '../../platform/fs/replace-file.ts';
import { record } from '../../runner/playback/record.ts';
import { movingSvg } from '../../view/export.ts';
import type { Finding } from './finding.ts';
import { modulesIn } from './modules.ts';
import { runProgram } from './programs.ts';

/** Lets the tests that compare what is drawn with a file write those files anew. */
export async function updateSnapshots(root: string): Promise<Finding[]> {
  const tests = modulesIn(root, ['test/unit']).map(({ where }) => where);
  const comparing = tests.filter((where) => readText(root, where).includes('toMatchFileSnapshot('));
  // The flag comes last: Vitest takes a path behind it for its value.
  const { code } = await runProgram(process.execPath, [join(root, 'rumor.js'), 'test', ...comparing, '--update'], root);
  if (code === 0) return [];
  return [{ where: 'test/unit', problem: 'a test still fails with the new golden files; npm test shows which' }];
}

/** Where the picture lies that README.md and WORKSHOP.md show: written by `--update`. */
export const PICTURE = 'test/golden/terminal.svg';

const SHOWN = { step: 4, seed: 1 };

/** The terminal while it shows a run of the solutions: the same picture on every machine. */
async function drawPicture(root: string): Promise<string> {
  const step = STEPS.find(({ number }) => number === SHOWN.step)!;
  const { film, fault } = await record({ step: step.number, code: join(root, 'solutions'), scenario: { ...standardScenario(step), seed: SHOWN.seed }, trace: false });
  if (film === undefined || fault !== undefined) throw new Error(fault?.sentence ?? 'the run produced no frames');
  return movingSvg(film);
}

/** Is the picture still what the program draws? With `update` it is made so. */
export async function checkPicture(root: string, update: boolean): Promise<Finding[]> {
  const now = await drawPicture(root);
  if (update) replaceFile(join(root, PICTURE), now);
  if (!existsSync(join(root, PICTURE))) return [{ where: PICTURE, problem: 'does not exist; run with --update' }];
  if (readText(root, PICTURE) === now) return [];
  return [{ where: PICTURE, problem: 'is out of date; run with --update and review the new image' }];
}
