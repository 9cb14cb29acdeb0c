import type { Change } from './replace-files.ts';
import { fileOf } from '../../course/content/steps.ts';

export interface ChangeTelling {
  /** The command that takes it back. */
  readonly way?: string;
  /** A last sentence. */
  readonly then?: string;
}

/** Prints which files changed, and how to get the old ones back. */
export function tellChange({ changed, backup }: Change, became: string, { way = 'node rumor undo', then }: ChangeTelling = {}): void {
  const lines =
    changed.length === 0
      ? ['No changes needed: the files already match.']
      : [
          ...changed.map((step) => `steps/${fileOf(step)} is ${became}.`),
          ...(backup === undefined ? [] : [`The previous version is backed up in ${backup}; run ${way} to restore it.`]),
        ];
  process.stdout.write(`${[...lines, ...(then === undefined ? [] : [then])].join('\n')}\n`);
}
