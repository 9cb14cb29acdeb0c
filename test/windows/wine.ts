import { spawn } from 'node:child_process';
import { existsSync, openSync, readdirSync, readFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { removeFolder } from '../../src/platform/fs/remove.js';
import { ROOT } from '../../src/platform/fs/root.ts';
import { copyAsDownload } from '../unit/support/code-folder.ts';

/** The folder that setup.sh fills. */
const HOME = process.env['RUMOR_WINE'] ?? join(homedir(), '.cache', 'rumor-has-it', 'wine');
const PREFIX = join(HOME, 'prefix');
/** `C:\ws` in there. */
const CHECKOUT = join(PREFIX, 'drive_c', 'ws');
const NODE = 'C:\\nodejs\\node.exe';

/** Why nothing can be tried on Windows here; undefined if it can. */
export function whyNot(): string | undefined {
  if (process.platform !== 'linux') return 'these tests run in Wine, on Linux';
  if (!existsSync(join(HOME, 'version.txt'))) return 'there is no Wine with a Node in it; test/windows/setup.sh makes one';
  return undefined;
}

/** The Node that is in there. */
export function nodeVersion(): string {
  return readFileSync(join(HOME, 'version.txt'), 'utf8').trim();
}

/** Puts this checkout, as it is now, in place of the one in there; the steps are at their start. */
export function putCheckout(): void {
  if (readFileSync(join(HOME, 'package-lock.json'), 'utf8') !== readFileSync(join(ROOT, 'package-lock.json'), 'utf8')) {
    throw new Error('package-lock.json has changed since: run test/windows/setup.sh again');
  }
  for (const name of readdirSync(CHECKOUT)) if (name !== 'node_modules') removeFolder(join(CHECKOUT, name));
  copyAsDownload(CHECKOUT);
}

/** Runs the Node in there in `C:\ws`. Answers with what it printed and its exit code. */
export async function windows(...args: string[]): Promise<{ printed: string; code: number | null }> {
  const file = join(HOME, 'printed.txt');
  // Wine hands a file on as standard output, and not every pipe.
  const output = openSync(file, 'w');
  const { CI: _ci, VITEST: _vitest, FORCE_COLOR: _forced, NODE_EXTRA_CA_CERTS: _certificates, ...env } = process.env;
  const child = spawn('wine', [NODE, ...args], {
    cwd: CHECKOUT,
    env: { ...env, NO_COLOR: '1', WINEPREFIX: PREFIX, WINEDEBUG: '-all', WINEDLLOVERRIDES: 'mscoree,mshtml=' },
    stdio: ['ignore', output, output],
  });
  const code = await new Promise<number | null>((resolve, reject) => child.on('error', reject).on('close', resolve));
  return { printed: readFileSync(file, 'utf8').replaceAll('\r\n', '\n'), code };
}

/** The text of a file in there. */
export function readThere(file: string): string {
  return readFileSync(join(CHECKOUT, file), 'utf8').replaceAll('\r\n', '\n');
}
