import { parseArgs } from 'node:util';
import { parseWith, type Arguments, type Grammar } from '../platform/arguments.ts';

/** How a command is used. */
export interface Usage extends Grammar {
  readonly summary: string;
  /** What follows the name: `<step> [flags]`. */
  readonly usage: string;
  /** Lines at the end of the help. */
  readonly examples?: readonly string[];
  /** The arguments that have no effect. The default is every positional one, if `usage` shows none. */
  unused?(args: Arguments): readonly string[];
}

/** Reads the command line of `command`. Throws a UsageError at an unknown or incomplete flag. */
export function parse(command: Grammar, argv: readonly string[], onWarning?: (warning: string) => void): Arguments {
  return parseWith(parseArgs, command, argv, onWarning);
}

/** A warning that names the arguments which have no effect, if there are any. */
export function describeUnused(command: Usage, args: Arguments): string | undefined {
  const takesPositionals = command.usage.replace('[flags]', '').trim() !== '';
  const unused = [...(command.unused?.(args) ?? (takesPositionals ? [] : args.positionals)), ...(args.overridden ?? [])];
  if (unused.length === 0) return undefined;
  const names = unused.map((word) => JSON.stringify(word)).join(', ');
  return `Warning: ${command.name} ignores ${names}; see node rumor ${command.name} --help`;
}

/** The help page of a command. */
export function helpOf(command: Usage): string {
  const rows = Object.entries(command.flags).map(([name, { value, help }]) => [`--${name}${value === undefined ? '' : ` ${value}`}`, help] as const);
  const width = Math.max(0, ...rows.map(([flag]) => flag.length));
  return [
    command.summary,
    '',
    `  node rumor ${`${command.name} ${command.usage}`.trimEnd()}`,
    ...(rows.length === 0 ? [] : ['', ...rows.map(([flag, help]) => `  ${flag.padEnd(width)}  ${help}`)]),
    ...(command.examples === undefined ? [] : ['', 'Examples:', ...command.examples.map((example) => `  ${example}`)]),
    '',
  ].join('\n');
}
