import { UsageError } from '../../terminal/usage.ts';
import { decode } from '../../platform/fs/decode.ts';
import { tryTransform } from './esbuild.ts';
import { conflictIn, MARK } from './conflict-markers.ts';

/**
 * What a JSON file of somebody's holds, whatever it was saved in. Throws a {@link UsageError} that says what is
 * wrong in which line.
 */
export function jsonIn(bytes: Uint8Array, name: string): unknown {
  // Some tools add a byte order mark to a file that has one.
  const text = decode(bytes).replace(/^\uFEFF+/, '');
  try {
    return JSON.parse(text);
  } catch {
    if (MARK.test(text)) throw new UsageError(`${name} ${conflictIn(text)}`);
    throw new UsageError(`${name}${whatIsWrong(text)}`);
  }
}

/** Node does not always say where, and never plainly; esbuild does both. */
function whatIsWrong(text: string): string {
  if (text.trim() === '') return ': the file is empty';
  const { code, complaints } = tryTransform(text, { loader: 'json' });
  if (code !== undefined) {
    // Web pages have spaces at which no line ends, and esbuild takes them for others.
    const odd = text.split('\n').findIndex((each) => /[^\S \t]/.test(each)) + 1;
    if (odd === 0) return ': the file is not valid JSON';
    return `, line ${odd}: found a special space character, probably pasted from a web page; retype the line`;
  }
  const first = complaints[0]!;
  const line = first.location?.line ?? 1;
  const written = text.split('\n')[line - 1] ?? '';
  const bare = written.replace(/"(\\.|[^"\\])*"|\/[/*].*/g, '');
  // In Markdown, # begins a heading.
  const isMeantAsJson = /^\s*[{[]/.test(text.replace(/#.*/g, ''));
  if (isMeantAsJson && /^[^“”„‘’']*#/.test(bare)) return `, line ${line}: JSON does not support comments`;
  const endsCurly = first.text.startsWith('Expected') && /[“”]\s*[:,]/.test(written);
  const isCurly = endsCurly || /[“”„‘’]/.test(bare);
  if (isCurly) return `, line ${line}: JSON requires straight quotes ("), not curly ones`;
  const isPlain = !/^(Unexpected|Syntax error)/.test(first.text);
  return isPlain ? `, line ${line}: ${first.text}` : `: the file is not valid JSON at line ${line}`;
}
