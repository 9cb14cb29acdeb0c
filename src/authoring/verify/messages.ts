import { join } from 'node:path';
import { readText } from '../../course/content/material.ts';
import { replaceFile } from '../../platform/fs/replace-file.ts';
import { fileOf, type Step } from '../../course/content/steps.ts';
import { mistakesFile, mistakesOf, type Mistake } from '../../course/content/variants.ts';
import type { TestOutcome } from '../../runner/tests/outcome.ts';

/** What a learner with a certain mistake reads, line by line. */
export type Reads = readonly string[];

/** A failure as it is kept beside the mistake. The line that threw is quoted and not counted: its number may change. */
export function readsOf(root: string, step: Step, source: string, test: TestOutcome): Reads {
  const { title, further, message = '', place } = test;
  const about = `${further ? 'bonus: ' : ''}${title}`;
  const text = place?.file === `solutions/${fileOf(step)}` ? source : place && readText(root, place.file);
  const threw = text === undefined ? [] : [`at         ${text.split('\n')[place!.line - 1]?.trim()}`];
  return [about, ...[...message.split('\n'), ...threw].map((line) => `  ${line}`.trimEnd())];
}

/** Writes what is read with each mistake, by where the mistake is told, in place of what stands there. */
export function updateMessages(root: string, step: Step, reads: ReadonlyMap<string, Reads>): void {
  const file = mistakesFile(step);
  const lines = readText(root, file).split('\n');
  // From the last to the first, so that the others stay where they are.
  for (const mistake of mistakesOf(root, step).reverse()) {
    const now = reads.get(mistake.where);
    if (now !== undefined) putMessage(lines, mistake, now);
  }
  replaceFile(join(root, file), lines.join('\n'));
}

function putMessage(lines: string[], { reads, where }: Mistake, now: Reads): void {
  if (reads !== undefined) return void lines.splice(reads.line, reads.lines.length, ...now);
  const heading = Number(where.split(':')[1]);
  const next = lines.findIndex((text, i) => i >= heading && /^##? /.test(text));
  lines.splice(next === -1 ? lines.length : next, 0, '```text', ...now, '```', '');
}
