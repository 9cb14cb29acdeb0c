import { existsSync } from 'node:fs';
import type { Command } from '../command.ts';
import { UsageError } from '../../platform/refusal.ts';

/** Hyphens, dashes and minus signs that are not the one on the keyboard. */
const DASH = '[\\u2010-\\u2015\\u2212]';
const OF_A_FLAG = new RegExp(`^${DASH}+(?=\\p{L})`, 'u');
/** In `20@3-8`, `0-3@5` and `20-200`. Names of files keep theirs. */
const OF_A_STRETCH = new RegExp(`(?<=@\\d+|(?:^|=)\\d+(?=.\\d+$))${DASH}(?=\\d)|(?<=\\d)${DASH}(?=\\d+@)`, 'gu');

/** Slides, chats and word processors make a long dash of two hyphens, and people copy commands from there. */
export function withPlainDashes(word: string): string {
  return word.replace(OF_A_FLAG, '--').replace(OF_A_STRETCH, '-');
}

/**
 * Tab in PowerShell 5 completes a folder as `'..\my work\'`, and the last backslash then escapes the closing quote.
 * We get `..\my work"`, with the rest of the command line in the same word.
 */
export function withoutStrayQuote(word: string): string[] {
  const [, folder, rest = ''] = /^([^"]+)"( [^"]*)?$/.exec(word) ?? [];
  if (folder === undefined || !existsSync(folder) || existsSync(word)) return [word];
  return [folder, ...rest.split(' ').filter(Boolean)];
}

/** npm 9 and 10 take a beginning of one of their own settings for the whole of it. */
const TAKEN_FOR: Readonly<Record<string, string>> = { update: 'update-notifier' };

/**
 * `npm run undo --list` runs `undo` without `--list`: npm keeps flags in front of ` -- ` for itself, and
 * in PowerShell npm 10 drops the dashes that were typed. What npm kept, it hands on in the environment.
 *
 * Throws a {@link UsageError} rather than let the command do something else than was asked.
 */
export function refuseLostFlags(command: Command, argv: readonly string[], env: NodeJS.ProcessEnv): void {
  // Only the script that npm itself was asked for: a program that it started may start us again.
  if (env['npm_lifecycle_event']?.split(':')[0] !== command.name) return;
  const lost = Object.keys(command.flags).filter((name) => !argv.includes(`--${name}`) && isKept(name, env));
  if (lost.length === 0) return;
  const names = lost.map((name) => `--${name}`).join(', ');
  throw new UsageError(`npm did not pass on ${names}, so ${command.name} was not run; run it without npm: ${withFlags(command, lost, argv, env)}`);
}

/** npm turns `--no-open` into an empty `open`. */
function isKept(name: string, env: NodeJS.ProcessEnv): boolean {
  return name.startsWith('no-') ? valueOf(name.slice(3), env) === '' : (valueOf(name, env) ?? '') !== '' && (TAKEN_FOR[name] === undefined || valueOf(name, env) === 'true');
}

function valueOf(name: string, env: NodeJS.ProcessEnv): string | undefined {
  return env[`npm_config_${(TAKEN_FOR[name] ?? name).replaceAll('-', '_')}`];
}

/** The command that works. npm leaves a value behind, among the other words, unless it was written `--flag=value`. */
function withFlags(command: Command, lost: readonly string[], argv: readonly string[], env: NodeJS.ProcessEnv): string {
  const flags = lost.map((name) => {
    const { type, value = '…' } = command.flags[name]!;
    if (type === 'boolean') return { text: `--${name}`, known: true };
    const kept = valueOf(name, env)!.split('\n\n');
    const known = kept.every((text) => text !== 'true');
    return { text: known ? kept.map((text) => `--${name} ${text}`).join(' ') : `--${name} ${value}`, known };
  });
  const words = flags.every(({ known }) => known) ? argv : argv.length === 0 ? [] : ['…'];
  return ['node rumor', command.name, ...words, ...flags.map(({ text }) => text)].join(' ');
}
