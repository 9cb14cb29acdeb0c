// @ts-check
import { stripVTControlCharacters } from 'node:util';

/**
 * Summarizes an esbuild or Vite build error, whose stack trace does not identify the faulty file.
 * @param {Error | undefined} error
 */
export function describeBuildFailure(error) {
  const [heading = '', ...lines] = stripVTControlCharacters(String(error?.message)).split('\n');
  if (!/^(Build|Transform) failed with/.test(heading)) return undefined;
  const [, file] = /^(.+):1:0: ERROR: Unexpected "\\x(ff|fe)"/.exec(lines[0] ?? '') ?? [];
  if (file !== undefined) return `${file} is encoded as UTF-16 and cannot be run: save it as UTF-8.`;
  const details = lines.filter((line) => /\w/.test(line) && !/^\s+at /.test(line)).slice(0, 2);
  return `A workshop file is missing or has an error: ${details.map((line) => line.trim()).join(' ')}`;
}
