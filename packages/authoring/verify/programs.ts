import { spawn } from 'node:child_process';

/** The slowest program, which updates the snapshots, takes a minute or two. */
const LIMIT_MINUTES = 10;

export interface Printed {
  readonly stdout: string;
  readonly code: number | null;
}

/** Runs a program with these arguments, without colours, and answers with what it printed. */
export function runProgram(program: string, args: readonly string[], cwd: string): Promise<Printed> {
  const env: NodeJS.ProcessEnv = { ...process.env, NO_COLOR: '1' };
  for (const name of ['FORCE_COLOR', 'ACCESSIBLE', 'VITEST']) delete env[name];
  return new Promise((resolve, reject) => {
    const child = spawn(program, [...args], { cwd, env, stdio: ['ignore', 'pipe', 'ignore'], timeout: LIMIT_MINUTES * 60_000, killSignal: 'SIGKILL' });
    let stdout = '';
    child.stdout.setEncoding('utf8').on('data', (text: string) => (stdout += text));
    child.on('error', reject).on('close', (code) => resolve({ stdout, code }));
  });
}
