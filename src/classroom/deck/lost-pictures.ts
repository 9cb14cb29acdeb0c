import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { hasSolutions, readText } from '../../course/content/material.ts';
import { tellMissingFile } from '../../platform/fs/missing-file.js';
import { STEPS } from '../../course/content/steps.ts';
import { mistakesFile, mistakesOf, tellUnfit } from '../../course/content/variants.ts';
import { withoutFences } from '../../course/content/without-fences.js';
import { namesIn } from './deck-files.ts';

/** A sentence for each section with a picture that plays a known mistake, if that mistake cannot be made. */
export function lostPictures(root: string): string[] {
  const files = namesIn(root, 'slides/content').filter((name) => name.endsWith('.md'));
  const sentences = files
    .map((name) => `slides/content/${name}`)
    .flatMap((file) => {
      const titles = [...withoutFences(readText(root, file)).matchAll(/<gossip-sim[^>]* mistake="([^"]+)"/g)];
      const reasons = titles.flatMap(([, title]) => whyLost(root, title!) ?? []);
      return reasons.map((why) => `${file} has a simulation that cannot run because ${why}`);
    });
  return [...new Set(sentences)];
}

function whyLost(root: string, title: string): string | undefined {
  for (const step of STEPS) {
    if (!hasSolutions(root, step.number)) return `the solution for step ${step.number} is missing`;
    const mistake = mistakesOf(root, step).find((each) => each.names.includes(title));
    if (mistake !== undefined) return mistake.source === undefined ? tellUnfit(step) : undefined;
  }
  const missing = STEPS.map((step) => join(root, mistakesFile(step))).find((file) => !existsSync(file));
  return missing === undefined ? `test/mistakes has no heading “${title}”` : tellMissingFile(root, missing);
}
