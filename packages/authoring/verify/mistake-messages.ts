import { join } from 'node:path';
import { readText } from '../../../src/course/content/material.ts';
import { replaceFile } from '../../../src/platform/fs/replace-file.ts';
import { fileOf, type Step } from '../../../src/course/content/step.ts';
import { mistakesFile, mistakesOf, type Mistake } from '../../../src/course/content/variants.ts';
import type { TestOutcome } from '../../../src/runner/tests/outcome.ts';
import { describeCycle } from '../../../src/runner/tests/render-outcome.ts';

/** The failure message that a learner sees for a mistake. */
export type MessageLines = readonly string[];

/** Formats a failure for storing with its mistake. Quotes the line that threw, because its number may change. */
export function messageLinesOf(root: string, step: Step, source: string, test: TestOutcome): MessageLines {
  const { title, further, message = '', place } = test;
  const heading = `${further ? 'bonus: ' : ''}${title}`;
  const text = place?.file === `solutions/${fileOf(step)}` ? source : place && readText(root, place.file);
  const threw = text === undefined ? [] : [`at         ${text.split('\n')[place!.line - 1]?.trim()}`];
  const cycle = place?.cycle === undefined ? [] : [describeCycle(place.cycle)];
  return [heading, ...[...message.split('\n'), ...cycle, ...threw].map((line) => `  ${line}`.trimEnd())];
}

/** Replaces the stored failure messages. `reads` is keyed by each mistake's `file:line`. */
export function updateMessages(root: string, step: Step, reads: ReadonlyMap<string, MessageLines>): void {
  const file = mistakesFile(step);
  const lines = readText(root, file).split('\n');
  // Edit from the bottom up, so that the remaining line numbers stay valid.
  for (const mistake of mistakesOf(root, step).reverse()) {
    const updated = reads.get(mistake.where);
    if (updated !== undefined) putMessage(lines, mistake, updated);
  }
  replaceFile(join(root, file), lines.join('\n'));
}

function putMessage(lines: string[], { reads, where }: Mistake, updated: MessageLines): void {
  if (reads !== undefined) return void lines.splice(reads.line, reads.lines.length, ...updated);
  const heading = Number(where.split(':')[1]);
  const next = lines.findIndex((text, i) => i >= heading && /^##? /.test(text));
  lines.splice(next === -1 ? lines.length : next, 0, '```text', ...updated, '```', '');
}
