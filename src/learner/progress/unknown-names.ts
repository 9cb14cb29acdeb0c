import { spawnSync } from 'node:child_process';
import { basename } from 'node:path';
import { findCompiler } from '../../course/source/compiler.ts';

const FLAGS = ['--ignoreConfig', '--noEmit', '--pretty', 'false', '--lib', 'esnext'];
/** "Cannot find name", "Property does not exist", and the forms of these that make a suggestion. */
const UNKNOWN = /^(.+?)\(\d+,\d+\): error TS(?:2304|2339|2551|2552|2663|18004): [^']*'([^']+)'/gm;

/** The names that a file uses and nothing declares. None if the compiler cannot run here. */
export async function unknownNames(file: string): Promise<string[]> {
  const { command, args } = await findCompiler();
  const { stdout } = spawnSync(command, [...args, ...FLAGS, file], { encoding: 'utf8' });
  const errors = [...(stdout ?? '').matchAll(UNKNOWN)];
  return errors.filter(([, path]) => basename(path!) === basename(file)).map(([, , name]) => name!);
}
