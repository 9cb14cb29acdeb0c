import { spawnSync, type ChildProcess } from 'node:child_process';

/** Kills a child that is still running, and its descendants. A deadlocked process does not notice its parent's exit. */
export function killTree(child: ChildProcess): void {
  if (child.pid === undefined || child.exitCode !== null || child.signalCode !== null) return;
  if (process.platform === 'win32') {
    spawnSync('taskkill', ['/pid', String(child.pid), '/t', '/f']);
    return;
  }
  const table = spawnSync('ps', ['-A', '-o', 'pid=', '-o', 'ppid='], { encoding: 'utf8' }).stdout ?? '';
  const rows = [...table.matchAll(/(\d+) +(\d+)/g)];
  const tree = [child.pid];
  for (const pid of tree) {
    tree.push(...rows.filter((row) => Number(row[2]) === pid).map((row) => Number(row[1])));
    try {
      process.kill(pid, 'SIGKILL');
    } catch {
      // It has exited in the meantime.
    }
  }
}

/**
 * Rejects if `promise` is still pending after `minutes`. When a whole test times out instead, Vitest's JSON report
 * says neither what the test was waiting for nor where.
 */
export function withTimeout<T>(promise: Promise<T>, minutes: number, describeWait: () => string): Promise<T> {
  const callSite = new Error().stack?.replace(/^.*\n/, '');
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => {
      const error = new Error(`Waited ${minutes} minutes for ${describeWait()}`);
      error.stack = `${String(error)}\n${callSite}`;
      reject(error);
    }, minutes * 60_000);
    promise.finally(() => clearTimeout(timer)).then(resolve, reject);
  });
}
