import { join } from 'node:path';
import { indexOfStep } from '../../course/content/course-steps.ts';
import type { Step } from '../../course/content/step.ts';
import { UsageError } from '../../platform/refusal.ts';
import { BACKUPS, backupsIn, bytesIn, otherContents, type Backup } from './backups.ts';
import { historyInBackup } from './catch-up-history.ts';
import { restorablePasses, restorePass } from './passing-versions.ts';
import { replace, type Change } from './replace-files.ts';
import { lookAt } from './written-files.ts';
import { loadProgress, STATE_FILE } from './store.ts';

/** What was brought back, and from where. */
export type Undone = Change & { readonly from: string; readonly at?: number };

/**
 * The backups that undo walks through, the newest first. Those that an undo made are for the way
 * forward again; and what has been brought back once is not brought back a second time.
 */
export function wayBack(backups: readonly Backup[]): Backup[] {
  const undone = new Set(backups.map(({ undid }) => undid));
  return backups.filter(({ name, undid, declined }) => undid === undefined && declined === undefined && !undone.has(name)).reverse();
}

/** The sentence that says how to undo a step's reset. Undefined unless a reset made the step's latest backup. */
export function describeUndoOfReset(root: string, step: Step): string | undefined {
  const backups = backupsIn(root);
  const latest = backups.findLast(({ steps, declined }) => declined === undefined && steps.includes(step));
  if (latest?.why !== 'reset') return undefined;
  const command = wayBack(backups)[0] === latest ? 'node rumor undo' : `node rumor undo ${latest.name}`;
  return `Step ${step.number} was reset. To get your code back, run ${command}`;
}

/**
 * Brings back the latest backup that has not been brought back yet, so that one undo after another
 * walks to the oldest. One that is like the files already is passed over: nobody would see it.
 */
export function undo(root: string, now: Date): Undone {
  const backups = backupsIn(root);
  if (backups.length === 0) throw new UsageError('there is no backup to restore; catch-up, reset, update and undo each create one');
  for (const backup of wayBack(backups)) {
    const undone = bringBack(root, backup, now, true);
    if (undone.changed.length > 0 || undone.others !== undefined) return undone;
  }
  throw new UsageError('every backup has already been restored; node rumor undo --list lists them, and node rumor undo <backup> restores one');
}

/** Brings back one backup. It can be undone like everything else. */
export function undoTo(root: string, named: string, now: Date): Undone {
  // Messages name the whole folder, so that is understood too.
  const name = named.split(/[\\/]/).filter((part) => part !== '').at(-1);
  const pass = restorablePasses(root).find((each) => each.name === name);
  if (pass !== undefined) return { ...restorePass(root, pass, now), from: 'the version that last passed' };
  const backup = backupsIn(root).find((each) => each.name === name);
  if (backup === undefined) throw new UsageError(`there is no backup ${JSON.stringify(named)}; node rumor undo --list shows the available ones`);
  return bringBack(root, backup, now, false);
}

function bringBack(root: string, backup: Backup, now: Date, walking: boolean): Undone {
  const reason = walking ? { why: 'undo', undid: backup.name } : { why: `undo to ${backup.name}` };
  const at = backup.at ?? stepBefore(root, backup);
  // If this undo leads to another step, taking it back leads here again.
  const { found, progress } = loadProgress(join(root, STATE_FILE));
  const here = at !== undefined && found ? progress.current : undefined;
  const change = replace(root, backup.steps, (step) => bytesIn(root, backup, step), now, { ...reason, at: here }, { otherFiles: otherContents(root, backup), history: historyInBackup(root, backup), thenAt: at });
  return { ...change, from: `${BACKUPS}/${backup.name}`, at };
}

/** Where somebody was before a catch-up that has not noted it: in the last step that they had begun. */
function stepBefore(root: string, { name, why, steps }: Backup): number | undefined {
  if (!why.startsWith('catch-up')) return undefined;
  const files = lookAt(root, `${BACKUPS}/${name}`);
  return (steps.findLast(({ number }) => files[indexOfStep(number)]!.file === 'own') ?? steps[0])?.number;
}
