import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import module from 'node:module';
import path, { dirname, join } from 'node:path';
import url, { pathToFileURL } from 'node:url';
import { UsageError } from '../../platform/refusal.ts';
import { REINSTALL_ADVICE } from './esbuild.ts';

/** The TypeScript compiler: a program, and the arguments that come first. */
export interface Compiler {
  readonly command: string;
  readonly args: readonly string[];
}

const OURS = dirname(module.createRequire(import.meta.url).resolve('typescript/package.json'));

/**
 * The compiler itself. The script that TypeScript installs as `tsc` starts it as a child, and whoever ends
 * the script leaves the child running.
 */
export async function findCompiler(folder = OURS, { isNeeded = false } = {}): Promise<Compiler> {
  try {
    const { default: exePath } = (await import(pathToFileURL(join(folder, 'lib', 'getExePath.js')).href)) as { default: (node: object) => string };
    // From 7.1 on, TypeScript wants these handed in.
    return { command: exePath({ fs, module, path, url }), args: [] };
  } catch (error) {
    // Its own script would only say the same, with a stack trace.
    if (isNeeded && /Executable not found|Unable to resolve/.test(String(error))) throw error;
    // Another version of TypeScript may keep it elsewhere.
    return { command: process.execPath, args: [join(folder, 'bin', 'tsc')] };
  }
}

/** The compiler, for a command that cannot do without it. Throws if it is missing, blocked or damaged. */
export async function workingCompiler(folder = OURS): Promise<Compiler> {
  const compiler = await findCompiler(folder, { isNeeded: true });
  const { error, stdout } = spawnSync(compiler.command, [...compiler.args, '--version'], { encoding: 'utf8' });
  if (error?.message.match(/EPERM|EACCES|UNKNOWN/)) throw error;
  // An emptied program may end well, and says nothing.
  if (!stdout) throw new UsageError(`the TypeScript compiler is corrupted: ${REINSTALL_ADVICE}`);
  return compiler;
}
