/** The encodings that people's editors save text in. */
export type Encoding = 'utf-8' | 'utf-16le' | 'utf-16be' | 'windows-1252';

/** Detects the encoding from the byte order mark. Without one, invalid UTF-8 is assumed to be Windows-1252. */
export function encodingOf(bytes: Uint8Array): Encoding {
  const [first, second] = bytes;
  if (first === 0xff && second === 0xfe) return 'utf-16le';
  if (first === 0xfe && second === 0xff) return 'utf-16be';
  // Without a byte order mark, the zero byte in the first character identifies UTF-16.
  if ((first === 0) !== (second === 0)) return first === 0 ? 'utf-16be' : 'utf-16le';
  try {
    new TextDecoder('utf-8', { fatal: true }).decode(bytes);
    return 'utf-8';
  } catch {
    return 'windows-1252';
  }
}

/** Decodes a file in any supported encoding, dropping the byte order mark and converting line endings to LF. */
export function decode(bytes: Uint8Array): string {
  return decodeAsSaved(bytes).replace(/\r\n?/g, '\n');
}

/** Like `decode`, but preserves line endings. */
export function decodeAsSaved(bytes: Uint8Array): string {
  const encoding = encodingOf(bytes);
  // PowerShell created the file as UTF-16, and `>>` in another shell appended single-byte text.
  const end = encoding === 'utf-16le' && bytes.at(-1) === 0x0a ? bytes.lastIndexOf(0) + 1 : 0;
  if (end > 0) return decodeAsSaved(bytes.subarray(0, end)) + decodeAsSaved(bytes.subarray(end));
  const decoder = new TextDecoder(encoding);
  // Unless it streams, Node 20 reads windows-1252 as Latin-1, which has no curly quotes.
  return (decoder.decode(bytes, { stream: true }) + decoder.decode()).replace(/^ï»¿/, '');
}

/** Like `decode`, for files with mixed encodings: a Windows-1252 line does not garble the UTF-8 lines. */
export function decodeByLine(bytes: Uint8Array): string {
  if (encodingOf(bytes) !== 'windows-1252') return decode(bytes);
  const lines = Buffer.from(bytes)
    .toString('latin1')
    .split(/\r\n?|\n/);
  return lines.map((line) => (/[\x80-\xff]/.test(line) ? decode(Buffer.from(line, 'latin1')) : line)).join('\n');
}

/**
 * Encodes the new text of a file. Windows code pages cannot be told apart, so such a file keeps its byte values. Any
 * other file becomes UTF-8.
 */
function encodeLike(before: Uint8Array, text: string): string | Buffer {
  if (encodingOf(before) !== 'windows-1252') return text;
  const all = Uint8Array.from({ length: 256 }, (_, byte) => byte);
  const characters = new TextDecoder('windows-1252').decode(all, { stream: true });
  const bytes = text.split('').map((character) => characters.indexOf(character));
  return bytes.includes(-1) ? text : Buffer.from(bytes);
}

/** Like `encodeLike`, but also preserves the file's line endings and UTF-8 byte order mark. */
export function savedLike(before: Buffer, text: string): string | Buffer {
  const ends = decodeAsSaved(before).match(/\r?\n/g) ?? [];
  const isCrlf = 2 * ends.filter((end) => end === '\r\n').length > ends.length;
  const saved = encodeLike(before, isCrlf ? text.replaceAll('\n', '\r\n') : text);
  if (!before.toString().startsWith('\uFEFF')) return saved;
  return typeof saved === 'string' ? `\uFEFF${saved}` : Buffer.concat([Buffer.from('\uFEFF'), saved]);
}
