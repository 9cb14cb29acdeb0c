import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { hasSolutions, readText } from '../../../src/course/content/material.ts';
import { describeMissingFile } from '../../../src/platform/fs/missing-file.js';
import { DECK_STEPS, STEPS } from '../../../src/course/content/course-steps.ts';
import { mistakesFile, mistakesOf, describeStaleMistakes } from '../../../src/course/content/variants.ts';
import { withoutFences } from '../../../src/course/content/without-fences.js';
import { visibleFilesIn } from './deck-files.ts';

/** Returns a warning for each section that simulates a known mistake whose code cannot be generated. */
export function findBrokenSimulations(root: string): string[] {
  const files = visibleFilesIn(root, 'slides/content').filter((name) => name.endsWith('.md'));
  const warnings = files
    .map((name) => `slides/content/${name}`)
    .flatMap((file) => {
      const titles = [...withoutFences(readText(root, file)).matchAll(/<gossip-sim[^>]* mistake="([^"]+)"/g)];
      const reasons = titles.flatMap(([, title]) => whyUnavailable(root, title!) ?? []);
      return reasons.map((reason) => `${file} has a simulation that cannot run because ${reason}`);
    });
  return [...new Set(warnings)];
}

function whyUnavailable(root: string, title: string): string | undefined {
  for (const step of DECK_STEPS) {
    if (step.isOwn !== true && !hasSolutions(root, step.number))
      return `the solution for step ${step.number} is missing`;
    const mistake = mistakesOf(root, step).find((each) => each.names.includes(title));
    if (mistake !== undefined) return mistake.source === undefined ? describeStaleMistakes(step) : undefined;
  }
  const missing = STEPS.map((step) => join(root, mistakesFile(step))).find((file) => !existsSync(file));
  return missing === undefined ? `test/mistakes has no heading “${title}”` : describeMissingFile(root, missing);
}
