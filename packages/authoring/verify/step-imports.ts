/** A step runs in the grader, the browser and the library, which all have only `src/gossip` and the steps. */
import { existsSync } from 'node:fs';
import { join, posix } from 'node:path';
import { filesIn, readText } from '../../../src/course/content/material.ts';
import { findStep, isBefore } from '../../../src/course/content/course-steps.ts';
import type { Step } from '../../../src/course/content/step.ts';
import { findImports } from '../../../src/course/source/imports.ts';
import { isOwnTest } from '../../../src/course/source/test-names.ts';
import type { Finding } from './finding.ts';

/** Without `inSteps`, it leaves out `steps/`, which may hold a learner's work. */
export function checkStepImports(root: string, { folder, number }: Step, inSteps: boolean): Finding[] {
  const findings: Finding[] = [];
  for (const top of inSteps ? ['steps', 'solutions'] : ['solutions']) {
    const parent = `${top}/${folder}`;
    const names = existsSync(join(root, parent)) ? filesIn(root, parent) : [];
    for (const file of names.map((name) => `${parent}/${name}`)) {
      if (!file.endsWith('.ts') || isOwnTest(file)) continue;
      for (const { specifier, line } of findImports(readText(root, file))) {
        if (specifier === undefined) continue;
        const target = specifier.startsWith('.') ? posix.join(parent, specifier) : specifier;
        const [place, stepFolder = ''] = target.split('/');
        if (
          target.startsWith('src/gossip/') ||
          (place === top && !isBefore(number, parseInt(stepFolder)) && findStep(parseInt(stepFolder)) !== undefined)
        )
          continue;
        const problem = `imports ${target}; a step may import only src/gossip and earlier steps`;
        findings.push({ where: `${file}:${line}`, problem });
      }
    }
  }
  return findings;
}
