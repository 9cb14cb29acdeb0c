import { parseArgs } from '@pkgjs/parseargs';
import { parseWith, type Arguments, type Grammar } from '../../../src/platform/arguments.ts';

/** Reads a command as the terminal does, with the package that Node's own `parseArgs` came from. */
export function parse(command: Grammar, words: readonly string[]): Arguments {
  return parseWith(parseArgs, command, words);
}
