import { existsSync, statSync } from 'node:fs';
import { isAbsolute, join, resolve } from 'node:path';
import { tellNearFile } from './near-file.ts';
import { ROOT } from './root.ts';
import { fileOf, type Step } from './steps.ts';
import { truePath } from './true-path.js';
import { insteadOf } from './unreadable.ts';
import { UsageError, type Flag } from '../terminal/usage.ts';

/** The absolute path, without links, of a folder that holds the code of `step`. A name without a slash may be `steps` or `solutions`. */
export function codeFolder(named: string, step: Step, flag = '--code'): string {
  const folder = isAbsolute(named) ? named : [resolve(named), join(ROOT, named)].find((path) => existsSync(path));
  if (folder === undefined || !existsSync(folder) || !statSync(folder).isDirectory()) {
    if (named === 'steps') throw new UsageError('the folder steps is not there: if you renamed it, call it steps again, in small letters');
    const usual = 'there is no such folder; allowed: steps, solutions, or a folder of that shape';
    throw new UsageError(`${flag} ${named}: ${tellNearFile(named, 'folder') ?? usual}`);
  }
  if (!existsSync(join(folder, fileOf(step)))) {
    const instead = insteadOf(folder, step);
    // Nobody types --code steps: it is the default.
    const which = named === 'steps' ? 'the folder steps' : `${flag} ${named}: that folder`;
    const advice = named === 'steps' ? `; node rumor reset ${step.number} makes a new one` : '';
    throw new UsageError(`${which} has no ${fileOf(step)}${instead === undefined ? advice : `; it has ${instead}`}`);
  }
  return truePath(folder);
}

export const codeFlag: Flag = {
  type: 'string',
  value: 'FOLDER',
  help: 'whose code: steps (yours, the default), solutions, or any folder of that shape',
};
