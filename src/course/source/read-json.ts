import { UsageError } from '../../platform/refusal.ts';
import { decode } from '../../platform/text/encoding.ts';
import { tryTransform } from './esbuild.ts';
import { conflictIn, CONFLICT_MARKER } from './conflict-markers.ts';

/** Parses a user's JSON file in any supported encoding. Throws a {@link UsageError} with the problem and its line. */
export function jsonIn(bytes: Uint8Array, name: string): unknown {
  // Some tools add a byte order mark to a file that has one.
  const text = decode(bytes).replace(/^\uFEFF+/, '');
  try {
    return JSON.parse(text);
  } catch {
    if (CONFLICT_MARKER.test(text)) throw new UsageError(`${name} ${conflictIn(text)}`);
    throw new UsageError(`${name}${describeSyntaxError(text)}`);
  }
}

/** Uses esbuild, because Node's errors are obscure and do not always include a position. */
function describeSyntaxError(text: string): string {
  if (text.trim() === '') return ': the file is empty';
  const { code, complaints } = tryTransform(text, { loader: 'json' });
  if (code !== undefined) {
    // Text pasted from a web page may contain non-breaking spaces, which esbuild accepts.
    const badLine = text.split('\n').findIndex((each) => /[^\S \t]/.test(each)) + 1;
    if (badLine === 0) return ': the file is not valid JSON';
    return `, line ${badLine}: found a special space character, probably pasted from a web page; retype the line`;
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
