import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { readText } from '../../../../src/course/content/material.ts';
import { STEPS } from '../../../../src/course/content/course-steps.ts';
import { standardScenario } from '../../../../src/course/content/step-runs.ts';
import { replaceFile } from '../../../../src/platform/fs/replace-file.ts';
import { record } from '../../../../src/runner/recording/record.ts';
import { movingSvg } from '../../../../src/terminal-viewer/export.ts';
import { regenerateCommand, type Finding } from '../../verify/finding.ts';
import { modulesIn } from '../../../../test/unit/repository/modules.ts';
import { runProgram } from '../../verify/programs.ts';

/** The test files that record a snapshot, themselves or through a helper that they import. */
export function snapshotTests(root: string): string[] {
  const modules = modulesIn(root, ['test/unit', 'test/journeys', 'test/support', 'packages']);
  const recording = new Set(modules.filter(({ text }) => /\.to\w+Snapshot\(/.test(text)).map(({ where }) => where));
  for (const file of recording) {
    for (const { where, imports } of modules) {
      if (imports.some(({ target }) => target === file)) recording.add(where);
    }
  }
  return [...recording].filter((file) => file.endsWith('.test.ts'));
}

/** Rewrites the snapshots, and reports the tests in the same files that still fail. */
export async function updateSnapshots(root: string): Promise<Finding[]> {
  // `--update` comes last, because Vitest would take a path after it for its value.
  const args = ['test', ...snapshotTests(root), '--reporter=tap-flat', '--update'];
  const { code, stdout } = await runProgram(process.execPath, [join(root, 'rumor.js'), ...args], root);
  if (code === 0) return [];
  const failures = [...stdout.matchAll(/^not ok \d+ - (\S+) > (.*?)(?: # time=.*)?$/gm)];
  if (failures.length === 0) return [{ where: 'test', problem: 'the snapshot tests did not finish; npm test shows why' }];
  return failures.map(([, file, title]) => ({ where: file!, problem: `“${title}” still fails with the new snapshots` }));
}

/** Where the picture lies that README.md and WORKSHOP.md show: written by `--update`. */
export const PICTURE = 'test/golden/terminal.svg';

/** Nearly the fullest ring that 80x24 has room for. It opens on its tree for four seconds, and then plays in six. */
const SHOWN = { step: 4, scenario: { seed: 1, nodes: 50, fanout: 2 }, speed: 1.4 };

/** The terminal while it shows a run of the solutions: the same picture on every machine. */
async function drawPicture(root: string): Promise<string> {
  const step = STEPS.find(({ number }) => number === SHOWN.step)!;
  const { film, fault } = await record({ step: step.number, code: join(root, 'solutions'), scenario: { ...standardScenario(step), ...SHOWN.scenario }, trace: false });
  if (film === undefined || fault !== undefined) throw new Error(fault?.sentence ?? 'the run produced no frames');
  return movingSvg(film, {}, { pace: 'steady', speed: SHOWN.speed }, { opensOnEnd: true });
}

/** Is the picture still what the program draws? With `update` it is made so. */
export async function checkPicture(root: string, update: boolean): Promise<Finding[]> {
  const now = await drawPicture(root);
  if (update) replaceFile(join(root, PICTURE), now);
  if (!existsSync(join(root, PICTURE))) return [{ where: PICTURE, problem: `does not exist; run ${regenerateCommand('images')}` }];
  if (readText(root, PICTURE) === now) return [];
  return [{ where: PICTURE, problem: `is out of date; run ${regenerateCommand('images')} and review the new image` }];
}
