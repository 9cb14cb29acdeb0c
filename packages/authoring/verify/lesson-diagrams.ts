/** Keeps each lesson's picture, and the data that watch mode draws, in step with the walkthrough on its slide. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { walkthroughsIn, traceWalkthrough, walkthroughProblems } from '../../canvas/runs.ts';
import { loadClusterCode } from '../../../src/cluster/code.ts';
import { readText, solutionOf } from '../../../src/course/content/material.ts';
import { CLUSTER_STEP, stepAt } from '../../../src/course/content/course-steps.ts';
import { fileOf, type Step } from '../../../src/course/content/step.ts';
import { loadCode } from '../../../src/course/source/load-code.ts';
import { replaceFile } from '../../../src/platform/fs/replace-file.ts';
import { regenerateCommand, type Finding } from './finding.ts';
import { sequenceSvg } from './sequence-svg.ts';
import { walkthroughFile } from '../../../src/course/content/walkthroughs.ts';
import { gapNames } from '../../../src/course/content/gap-functions.ts';

/** With `update`, redraws the picture first. A step without a walkthrough needs none. */
export async function checkDiagram(root: string, step: Step, update: boolean): Promise<Finding[]> {
  const section = `slides/content/${step.folder.replace(/^\d+-/, '')}.md`;
  if (!existsSync(join(root, section))) return [];
  const file = `docs/diagrams/${step.folder}.svg`;
  const generated = new Map<string, string>();
  try {
    const [script] = walkthroughsIn(readText(root, section));
    if (script === undefined) return [];
    const { nodes, rows } = await traceWalkthrough(
      script,
      (run) => loadCode(join(root, 'solutions'), stepAt(run.step)),
      () => loadClusterCode(join(root, 'solutions', fileOf(CLUSTER_STEP))),
    );
    const solution = solutionOf(root, step);
    const known = gapNames(solution);
    const unknown = rows.flatMap(({ gaps = [] }) => gaps).find((gap) => !known.includes(gap));
    if (unknown !== undefined) throw new Error(`the step has no gap in ${unknown}`);
    const [problem] = script.attributes.getAttribute('checked') === null ? [] : walkthroughProblems({ nodes, rows });
    if (problem !== undefined) throw new Error(problem);
    generated.set(
      file,
      sequenceSvg(
        nodes,
        rows.filter(({ isProblem }) => isProblem !== true),
      ),
    );
    const lines = rows.map((row) => JSON.stringify(row)).join(',\n');
    generated.set(walkthroughFile(step), `{"nodes":${nodes},"rows":[\n${lines}\n]}\n`);
  } catch (error) {
    return [{ where: section, problem: `has a walkthrough that cannot be drawn: ${(error as Error).message}` }];
  }

  const lesson = `steps/${step.folder}/README.md`;
  const findings: Finding[] = [];
  for (const [name, text] of generated) {
    if (update) replaceFile(join(root, name), text);
    if (existsSync(join(root, name)) && readText(root, name) === text) continue;
    findings.push({
      where: name,
      problem: `does not match ${section}; run ${regenerateCommand('diagrams')} and review the new image`,
    });
    break;
  }
  const images = [...readText(root, lesson).matchAll(/^!\[[^\]]+\]\((.+)\)$/gm)];
  if (!images.some(([, target]) => target === `../../${file}`)) {
    findings.push({ where: lesson, problem: `should show its walkthrough: ![what happens in it](../../${file})` });
  }
  return findings;
}
