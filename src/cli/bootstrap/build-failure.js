// @ts-check
import { stripVTControlCharacters } from 'node:util';

/**
 * One sentence if esbuild or Vite stopped at a file. Their own stack tells you nothing about it.
 * @param {Error | undefined} error
 */
export function tellBuildFailure(error) {
  const [heading = '', ...lines] = stripVTControlCharacters(String(error?.message)).split('\n');
  if (!/^(Build|Transform) failed with/.test(heading)) return undefined;
  const [, file] = /^(.+):1:0: ERROR: Unexpected "\\x(ff|fe)"/.exec(lines[0] ?? '') ?? [];
  if (file !== undefined) return `${file} is encoded as UTF-16 and cannot be run: save it as UTF-8.`;
  const said = lines.filter((line) => /\w/.test(line) && !/^\s+at /.test(line)).slice(0, 2);
  return `A workshop file is missing or has an error: ${said.map((line) => line.trim()).join(' ')}`;
}
