/** Turns the files that people save into text, and back. */
import { windows1252fromString, windows1252toString } from '@exodus/bytes/single-byte.js';
import { utf16fromString } from '@exodus/bytes/utf16.js';
import { concatBytes } from '@noble/hashes/utils.js';

export type Encoding = 'utf-8' | 'utf-16le' | 'utf-16be' | 'windows-1252';

const LF = 0x0a;
const UTF8_MARK = Uint8Array.of(0xef, 0xbb, 0xbf);
const strictUtf8 = new TextDecoder('utf-8', { fatal: true });

/** Goes by the byte order mark. Without one, invalid UTF-8 is assumed to be Windows-1252. */
export function encodingOf(bytes: Uint8Array): Encoding {
  const [first, second] = bytes;
  if (first === 0xff && second === 0xfe) return 'utf-16le';
  if (first === 0xfe && second === 0xff) return 'utf-16be';
  // Without a byte order mark, the zero byte in the first character identifies UTF-16.
  if ((first === 0) !== (second === 0)) return first === 0 ? 'utf-16be' : 'utf-16le';
  try {
    strictUtf8.decode(bytes);
    return 'utf-8';
  } catch {
    return 'windows-1252';
  }
}

/** Keeps the byte order mark and the line endings, so that `encodeAs` gives the same bytes again. */
export function decodeExactly(bytes: Uint8Array, encoding: Encoding = encodingOf(bytes)): string {
  return new TextDecoder(encoding, { ignoreBOM: true }).decode(bytes);
}

/** A character that Windows-1252 lacks becomes a question mark, as in Excel. */
export function encodeAs(text: string, encoding: Encoding): Uint8Array {
  if (encoding === 'utf-8') return new TextEncoder().encode(text);
  if (encoding === 'utf-16le') return utf16fromString(text, 'uint8-le');
  if (encoding === 'utf-16be') return utf16fromString(text, 'uint8-be');
  const repertoire = windows1252toString(Uint8Array.from({ length: 256 }, (_, byte) => byte));
  return windows1252fromString(text.replace(/\P{ASCII}/gu, (each) => (repertoire.includes(each) ? each : '?')));
}

/** Decodes a file, dropping the byte order mark and converting line endings to LF. */
export function decode(bytes: Uint8Array): string {
  return decodeAsSaved(bytes).replace(/\r\n?/g, '\n');
}

/** Like `decode`, but preserves line endings. */
export function decodeAsSaved(bytes: Uint8Array): string {
  const encoding = encodingOf(bytes);
  // PowerShell created the file as UTF-16, and `>>` in another shell appended single-byte text.
  const end = encoding === 'utf-16le' && bytes.at(-1) === LF ? bytes.lastIndexOf(0) + 1 : 0;
  if (end > 0) return decodeAsSaved(bytes.subarray(0, end)) + decodeAsSaved(bytes.subarray(end));
  return decodeExactly(bytes, encoding).replace(/^(\uFEFF|ï»¿)/, '');
}

/** Like `decode`, for files with mixed encodings: a Windows-1252 line does not garble the UTF-8 lines. */
export function decodeByLine(bytes: Uint8Array): string {
  if (encodingOf(bytes) !== 'windows-1252') return decode(bytes);
  const lines = windows1252toString(bytes).split(/\r\n?|\n/);
  return lines.map((line) => (/\P{ASCII}/u.test(line) ? decode(windows1252fromString(line)) : line)).join('\n');
}

/**
 * Encodes the new text of a file, with its line endings and its UTF-8 byte order mark. Windows code pages cannot be
 * told apart, so such a file keeps its byte values if it can. Any other file becomes UTF-8.
 */
export function savedLike(before: Uint8Array, text: string): Uint8Array {
  const ends = decodeAsSaved(before).match(/\r?\n/g) ?? [];
  const isCrlf = 2 * ends.filter((end) => end === '\r\n').length > ends.length;
  const saved = isCrlf ? text.replaceAll('\n', '\r\n') : text;
  const fitsCodePage =
    encodingOf(before) === 'windows-1252' && windows1252toString(encodeAs(saved, 'windows-1252')) === saved;
  const bytes = encodeAs(saved, fitsCodePage ? 'windows-1252' : 'utf-8');
  return UTF8_MARK.every((byte, index) => before[index] === byte) ? concatBytes(UTF8_MARK, bytes) : bytes;
}
