/** The encodings that people's editors save text in. */
export type Encoding = 'utf-8' | 'utf-16le' | 'utf-16be' | 'windows-1252';

/**
 * A byte order mark says it. Without one, what is no UTF-8 was saved by an editor that knows only the letters of
 * the West.
 */
export function encodingOf(bytes: Uint8Array): Encoding {
  const [first, second] = bytes;
  if (first === 0xff && second === 0xfe) return 'utf-16le';
  if (first === 0xfe && second === 0xff) return 'utf-16be';
  // Without its mark, UTF-16 shows by the zero beside the first letter.
  if ((first === 0) !== (second === 0)) return first === 0 ? 'utf-16be' : 'utf-16le';
  try {
    new TextDecoder('utf-8', { fatal: true }).decode(bytes);
    return 'utf-8';
  } catch {
    return 'windows-1252';
  }
}

/**
 * The text of a file, whatever it was saved in. It has no byte order mark, and its line ends are those of this
 * repository.
 */
export function decode(bytes: Uint8Array): string {
  return decodeAsSaved(bytes).replace(/\r\n?/g, '\n');
}

/** The same with its own line ends. */
export function decodeAsSaved(bytes: Uint8Array): string {
  const encoding = encodingOf(bytes);
  // PowerShell made the file, and `>>` in another shell added lines with one byte a letter.
  const end = encoding === 'utf-16le' && bytes.at(-1) === 0x0a ? bytes.lastIndexOf(0) + 1 : 0;
  if (end > 0) return decodeAsSaved(bytes.subarray(0, end)) + decodeAsSaved(bytes.subarray(end));
  const decoder = new TextDecoder(encoding);
  // Unless it streams, Node 20 reads windows-1252 as Latin-1, which has no curly quotes.
  return (decoder.decode(bytes, { stream: true }) + decoder.decode()).replace(/^ï»¿/, '');
}

/** The same for a file that two editors may have written to: a line in a code page does not spoil those in UTF-8. */
export function decodeByLine(bytes: Uint8Array): string {
  if (encodingOf(bytes) !== 'windows-1252') return decode(bytes);
  const lines = Buffer.from(bytes)
    .toString('latin1')
    .split(/\r\n?|\n/);
  return lines.map((line) => (/[\x80-\xff]/.test(line) ? decode(Buffer.from(line, 'latin1')) : line)).join('\n');
}

/**
 * What to write in place of a file whose text was changed. Nobody can tell one Windows code page from another, so
 * such a file gets its own bytes back. Any other becomes UTF-8.
 */
function encodeLike(before: Uint8Array, text: string): string | Buffer {
  if (encodingOf(before) !== 'windows-1252') return text;
  const all = Uint8Array.from({ length: 256 }, (_, byte) => byte);
  const letters = new TextDecoder('windows-1252').decode(all, { stream: true });
  const bytes = text.split('').map((letter) => letters.indexOf(letter));
  return bytes.includes(-1) ? text : Buffer.from(bytes);
}

/** The same, with the line ends and the byte order mark that the file had. */
export function savedLike(before: Buffer, text: string): string | Buffer {
  const ends = decodeAsSaved(before).match(/\r?\n/g) ?? [];
  const isCrlf = 2 * ends.filter((end) => end === '\r\n').length > ends.length;
  const saved = encodeLike(before, isCrlf ? text.replaceAll('\n', '\r\n') : text);
  if (!before.toString().startsWith('\uFEFF')) return saved;
  return typeof saved === 'string' ? `\uFEFF${saved}` : Buffer.concat([Buffer.from('\uFEFF'), saved]);
}
