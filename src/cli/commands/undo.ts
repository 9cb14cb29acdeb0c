import { join } from 'node:path';
import { BACKUPS, backupsIn, type Backup } from '../../learner/progress/backups.ts';
import { undo as walkBack, undoTo, wayBack } from '../../learner/progress/undo.ts';
import { restorablePasses } from '../../learner/progress/passing-versions.ts';
import { moveTo, STATE_FILE } from '../../learner/progress/store.ts';
import { ROOT } from '../../platform/fs/root.ts';
import { fileOf } from '../../course/content/step.ts';
import { tellChange } from '../../learner/progress/change-summary.ts';
import type { Command } from '../command.ts';
import { UsageError } from '../../platform/refusal.ts';
import { activityIn } from '../../learner/progress/folder-activity.ts';
import { lookAt } from '../../learner/progress/written-files.ts';
import { indexOfStep } from '../../course/content/course-steps.ts';
import { kindOfVersion, VERSION_KINDS } from '../../learner/model/saved-version.ts';

export const undo: Command = {
  name: 'undo',
  summary: 'Restore the latest backup. Repeat to go further back.',
  usage: '[<backup>] [flags]',
  flags: { list: { type: 'boolean', help: 'list each backup with its time, cause and files, and your last passing versions' } },
  examples: ['node rumor undo', 'node rumor undo --list', 'node rumor undo 0003_2026-01-02_03-04-05.678     restores that backup; can also revert an undo', 'node rumor undo passed-02                         restores your last version of step 02 that passed'],
  async run(args) {
    const [named, ...more] = args.positionals;
    if (more.length > 0) throw new UsageError(`undo takes one backup at a time, but also got ${more.join(' ')}`);
    if (args.on('list')) {
      if (named !== undefined) throw new UsageError(`--list takes no argument, but got ${named}`);
      process.stdout.write(`${listed(ROOT).join('\n')}\n`);
      return 0;
    }
    const change = named === undefined ? walkBack(ROOT, new Date()) : undoTo(ROOT, named, new Date());
    if (change.at !== undefined) moveTo(join(ROOT, STATE_FILE), change.at);
    tellChange(change, `restored from ${change.from}`, { way: change.backup === undefined ? '' : `node rumor undo ${nameOf(change.backup)}` });
    return 0;
  },
};

function nameOf(folder: string): string {
  return folder.slice(BACKUPS.length + 1);
}

/** The passing versions, and then the backups, the newest first. */
export function listed(root: string): string[] {
  const backups = backupsIn(root);
  const passes = restorablePasses(root).flatMap(({ name, title, step, time }) => [`${name}  ${describeTime(new Date(time || NaN))}, ${title}`, `    steps/${fileOf(step)}`]);
  if (backups.length + passes.length === 0) return ['No backups yet. They are created by catch-up, reset, update and undo.'];
  const way = wayBack(backups);
  const rows = backups.toReversed().flatMap((backup) => {
    const cause = backup.declined === undefined ? `before ${backup.why}` : 'imported, but not taken';
    const note = backup === way[0] ? '   <- next undo' : way.includes(backup) || (backup.undid ?? backup.declined) !== undefined ? '' : '   (already restored)';
    return [`${backup.name}  ${whenOf(backup.name)}, ${cause}${note}`, ...describeSteps(root, backup), ...backup.others.map((name) => `    ${name}`)];
  });
  return [...passes, ...rows];
}

function describeSteps(root: string, { name, steps }: Backup): string[] {
  const activity = activityIn(root).read();
  const files = lookAt(root, `${BACKUPS}/${name}`);
  return steps.map((step) => {
    const written = files[indexOfStep(step.number)]!;
    const kind = written.file === 'missing' ? 'no file' : VERSION_KINDS[kindOfVersion(activity, step, written)];
    return `    steps/${fileOf(step)}: ${kind}`;
  });
}

/** Names are in universal time; people read the time of their own clock. */
function whenOf(name: string): string {
  const [, day, time] = /(\d{4}-\d\d-\d\d)_(\d\d-\d\d-\d\d\.\d{3})/.exec(name) ?? [];
  return describeTime(new Date(`${day}T${time?.replaceAll('-', ':')}Z`));
}

function describeTime(when: Date): string {
  return Number.isNaN(when.getTime()) ? 'unknown time' : `${when.toDateString().slice(4, 10)} ${when.toTimeString().slice(0, 8)}`;
}
