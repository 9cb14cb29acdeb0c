const CLEAR = 256;
const END = 257;
const FIRST_CODE = 258;
const MIN_WIDTH = 9;
const MAX_WIDTH = 12;

/** A dictionary entry is always a run of earlier output, so it is stored as a position. */
interface Run {
  readonly start: number;
  readonly length: number;
}

/**
 * Decompresses the LZW variant that memberlist uses: 8-bit literals, least significant bit first.
 * Throws if the input is corrupt or expands beyond `maxBytes`.
 */
export function decompressLzw(input: Uint8Array, maxBytes: number): Uint8Array {
  const output: number[] = [];
  let dictionary: Run[] = [];
  let width = MIN_WIDTH;
  let buffer = 0;
  let bufferedBits = 0;

  for (const byte of input) {
    buffer |= byte << bufferedBits;
    bufferedBits += 8;
    if (bufferedBits < width) continue;
    const code = buffer % 2 ** width;
    buffer >>>= width;
    bufferedBits -= width;

    if (code === END) return Uint8Array.from(output);
    if (code === CLEAR) {
      dictionary = [];
      width = MIN_WIDTH;
      continue;
    }

    const start = output.length;
    if (code < CLEAR) {
      output.push(code);
    } else {
      const run = dictionary[code - FIRST_CODE];
      if (run === undefined) throw new Error('invalid LZW code');
      for (let i = 0; i < run.length; i++) output.push(output[run.start + i]!);
    }
    if (output.length > maxBytes) throw new Error('the decompressed message is too large');

    // The new entry is this run plus the next byte of output.
    dictionary.push({ start, length: output.length - start + 1 });
    if (FIRST_CODE + dictionary.length > 2 ** width && width < MAX_WIDTH) width++;
  }
  throw new Error('truncated LZW data');
}
