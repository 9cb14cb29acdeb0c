import type { Change } from './replace-files.ts';
import { fileOf, type Step } from '../../course/content/step.ts';

export interface ChangeTelling {
  /** The command that takes it back. */
  readonly way?: string;
  /** A last sentence. */
  readonly then?: string;
}

/** A sentence about the steps that a catch-up left alone, if there are any. */
export function describeKept(kept: readonly Step[]): string[] {
  if (kept.length === 0) return [];
  const numbers = kept.map(({ number }) => number).join(', ');
  return [kept.length === 1 ? `Kept your step ${numbers}, which passes.` : `Kept your steps ${numbers}, which pass.`];
}

/** Prints which files changed, and how to get the old ones back. */
export function tellChange({ changed, others = [], backup }: Change, became: string, { way = 'node rumor undo', then }: ChangeTelling = {}): void {
  const lines =
    changed.length + others.length === 0
      ? ['No changes needed: the files already match.']
      : [
          ...changed.map((step) => `steps/${fileOf(step)} is ${became}.`),
          ...others.map((name) => `${name} is ${became}.`),
          ...(backup === undefined ? [] : [`The previous version is backed up in ${backup}; run ${way} to restore it.`]),
        ];
  process.stdout.write(`${[...lines, ...(then === undefined ? [] : [then])].join('\n')}\n`);
}
