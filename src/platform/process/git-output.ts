import { execFileSync } from 'node:child_process';

/** Undefined if git is missing or the command fails. */
export function gitOutput(root: string, args: readonly string[]): string | undefined {
  try {
    // Inside a git hook, these variables would select another repository.
    const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !name.startsWith('GIT_')));
    return execFileSync('git', args, { cwd: root, env, encoding: 'utf8', stdio: 'pipe', maxBuffer: 64 << 20 });
  } catch {
    return undefined;
  }
}
