import { spawn } from 'node:child_process';
import { delimiter, dirname, join } from 'node:path';
import { existsSync, realpathSync } from 'node:fs';
import { stripVTControlCharacters } from 'node:util';
import { Refusal } from '../refusal.ts';

class NpmError extends Refusal {}

/** Runs npm with the Node that runs us. Rejects with a {@link Refusal} that says why it failed. */
export function npm(args: readonly string[], folder: string): Promise<void> {
  return new Promise((resolve, reject) => {
    const child = spawn(process.execPath, [npmProgram(), ...args], { cwd: folder, stdio: ['ignore', 'pipe', 'pipe'] });
    let printed = '';
    for (const stream of [child.stdout, child.stderr]) stream.on('data', (data: Buffer) => (printed = (printed + data.toString()).slice(-4000)));
    child.on('error', reject);
    child.on('close', (code) => (code === 0 ? resolve() : reject(new NpmError(tellFailure(args, printed)))));
  });
}

function tellFailure(args: readonly string[], printed: string): string {
  const plain = stripVTControlCharacters(printed);
  const lines = plain.split('\n').flatMap((line) => /^npm (?:error|ERR!) (.+)/.exec(line)?.[1] ?? []);
  const why = lines.find((line) => !/^(code|errno|syscall)\b/.test(line)) ?? plain.trim().split('\n')[0];
  const advice = args.includes('--offline') ? '' : '; it needs network access to the registry';
  return `npm ${args[0]} failed (${why})${advice}`;
}

/** npm's own program: started without a shell, it works the same on every system. */
function npmProgram(): string {
  const program = join('node_modules', 'npm', 'bin', 'npm-cli.js');
  const folders = [dirname(process.execPath), ...(process.env.PATH ?? '').split(delimiter)];
  // Debian and Homebrew keep it elsewhere, and `npm` is a link to it.
  const places = folders.flatMap((each) => [program, join('..', 'lib', program), 'npm'].map((to) => join(each, to)));
  const there = [process.env.npm_execpath ?? [], places].flat().filter((path) => existsSync(path));
  const found = there.map((path) => realpathSync(path)).find((path) => path.endsWith('npm-cli.js'));
  if (found === undefined) throw new NpmError('npm was not found; run this command as: npm run kit');
  return found;
}
