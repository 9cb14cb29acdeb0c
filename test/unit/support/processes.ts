import { spawnSync, type ChildProcess } from 'node:child_process';

/** Longer than any one command or screen takes on a busy machine, and shorter than a test's limit. */
const WAIT_MINUTES = 3;
const ROW_LENGTH = 200;

/** The processes below `root`, each after its parent, with its state, age, CPU time and command. Empty on Windows. */
export function descendantsOf(root: number): { pid: number; row: string }[] {
  const columns = ['ppid', 'pid', 'stat', 'etime', 'time', 'args'].flatMap((name) => ['-o', `${name}=`]);
  const { stdout, pid: ps } = spawnSync('ps', ['-A', '-ww', ...columns], { encoding: 'utf8', timeout: 30_000 });
  const all = [...(stdout ?? '').matchAll(/^ *(\d+) +((\d+) .*)/gm)].map(([, parent, row, pid]) => ({
    parent: Number(parent),
    pid: Number(pid),
    row: row!.slice(0, ROW_LENGTH),
  }));
  const below = (parent: number, indent: string): { pid: number; row: string }[] =>
    all
      .filter((each) => each.parent === parent && each.pid !== ps)
      .flatMap(({ pid, row }) => [{ pid, row: indent + row }, ...below(pid, `${indent}  `)]);
  return below(root, '');
}

export function killDescendants(root: number): void {
  for (const { pid } of descendantsOf(root)) {
    try {
      process.kill(pid, 'SIGKILL');
    } catch {
      // It has exited in the meantime.
    }
  }
}

/** Kills a child that is still running, and its descendants. A deadlocked process does not notice its parent's exit. */
export function killTree(child: ChildProcess): void {
  if (child.pid === undefined || child.exitCode !== null || child.signalCode !== null) return;
  if (process.platform === 'win32') spawnSync('taskkill', ['/pid', String(child.pid), '/t', '/f']);
  else killDescendants(child.pid);
  child.kill('SIGKILL');
}

/**
 * Rejects if `promise` is still pending after some minutes. When a whole test times out instead, Vitest's JSON report
 * says neither what the test was waiting for nor where.
 */
export function withTimeout<T>(promise: Promise<T>, describeWait: () => string, minutes = WAIT_MINUTES): Promise<T> {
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
