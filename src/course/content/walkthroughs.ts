/** What a step opens with: the walkthrough that `verify` generates from its slide, or else its lesson's problem. */
import { join } from 'node:path';
import * as v from 'valibot';
import { readIfThere } from '../../platform/fs/files.ts';
import type { Walkthrough } from '../../recording/walkthrough.ts';
import type { Step } from './step.ts';
import { readJson } from '../../platform/schema.ts';
import { blocksOf, plain, sectionsOf } from './markdown.ts';

/** `verify` generates these files, and compares them with the slides, so only the outline is checked here. */
const Outline = v.object({
  nodes: v.number(),
  rows: v.pipe(
    v.array(v.object({ caption: v.string(), events: v.array(v.object({ label: v.string() })) })),
    v.nonEmpty(),
  ),
});
const WalkthroughFile = v.custom<Walkthrough>((value) => v.is(Outline, value));

export function walkthroughFile({ folder }: Step): string {
  return `docs/diagrams/${folder}.json`;
}

/** A step works without its walkthrough, so a missing or damaged file counts as none. */
export function readWalkthrough(root: string, step: Step): Walkthrough | undefined {
  return readJson(WalkthroughFile, readIfThere(join(root, walkthroughFile(step))));
}

/** The first paragraph under a lesson's heading "The problem". */
export function problemIn(lesson: string): string | undefined {
  const section = sectionsOf(lesson).find(({ level, title }) => level === 2 && title === 'The problem');
  const [first] = blocksOf(section?.body.trim() ?? '');
  return first?.type === 'paragraph' ? first.text : undefined;
}

/** The lesson's problem, without Markdown. */
export function readProblem(root: string, { folder }: Step): string | undefined {
  const problem = problemIn(readIfThere(join(root, 'steps', folder, 'README.md')) ?? '');
  return problem && plain(problem);
}
