/** Each step's walkthrough as data, which `verify` generates from its slide. It needs no deck and no solution. */
import { join } from 'node:path';
import { readIfThere } from '../../platform/fs/files.ts';
import type { Walkthrough } from '../../recording/walkthrough.ts';
import type { Step } from './steps.ts';

export function walkthroughFile({ folder }: Step): string {
  return `docs/diagrams/${folder}.json`;
}

/** A step works without its walkthrough, so a missing or damaged file counts as none. */
export function readWalkthrough(root: string, step: Step): Walkthrough | undefined {
  try {
    const walkthrough = JSON.parse(readIfThere(join(root, walkthroughFile(step))) ?? '') as Walkthrough;
    const isReadable = walkthrough.rows.every(
      ({ caption, label }) => typeof caption === 'string' && typeof label === 'string',
    );
    return isReadable && walkthrough.rows.length > 0 ? walkthrough : undefined;
  } catch {
    return undefined;
  }
}
