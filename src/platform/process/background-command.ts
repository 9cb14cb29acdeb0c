/** Both ends of a `rumor` command that runs in the background for as long as its parent does. */
import { fork, type ChildProcess } from 'node:child_process';
import { join } from 'node:path';
import { ROOT } from '../fs/root.ts';

/** `disconnect` asks it to end. */
export function startInBackground(args: readonly string[], output: 'pipe' | 'ignore'): ChildProcess {
  const child = fork(join(ROOT, 'rumor.js'), args, { execArgv: [], stdio: ['ignore', output, output, 'ipc'] });
  // The caller also gets `close`.
  return child.on('error', () => {});
}

/** Never resolves in a process that was started in another way. */
export function parentGone(): Promise<void> {
  return new Promise((resolve) => {
    if (process.connected === false) resolve();
    else process.once('disconnect', resolve);
  });
}
