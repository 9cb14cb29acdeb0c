/*
 * QR codes for an address: bytes, level L, versions 1 to 5. Up to there a code is one block with one alignment
 * pattern at most, so this is a tenth of what the whole standard takes (ISO/IEC 18004). The address of a phone's page
 * has some forty characters, and 106 fit.
 */

/** Of each version: how many codewords hold data, and how many correct errors. */
const VERSIONS = [
  [19, 7],
  [34, 10],
  [55, 15],
  [80, 20],
  [108, 26],
] as const;
/** Level L with mask 0, as it stands beside the finder patterns: five bits, ten that correct them, and a mask. */
const FORMAT = 0b111011111000100;
/** What a text costs beside its bytes: its kind and its length. */
const HEAD = 2;

export const MOST_IN_QR = VERSIONS.at(-1)![0] - HEAD;

/** The modules of a code, row by row: true is dark. Throws a RangeError where the text is too long. */
export function qrCode(text: string): boolean[][] {
  const bytes = new TextEncoder().encode(text);
  const version = 1 + VERSIONS.findIndex(([data]) => data >= bytes.length + HEAD);
  if (version === 0) throw new RangeError(`${bytes.length} bytes do not fit in a QR code; the limit is ${MOST_IN_QR}`);
  const size = 17 + 4 * version;
  const [data, correcting] = VERSIONS[version - 1]!;
  const words = codewords(bytes, data);
  const bits = [...words, ...corrections(words, correcting)].flatMap((word) => bitsOf(word, 8));
  const modules = Array.from({ length: size }, () =>
    Array.from({ length: size }, (): boolean | undefined => undefined),
  );
  drawPatterns(modules, version);
  let next = 0;
  for (const [x, y] of path(size)) modules[y]![x] ??= (bits[next++] ?? false) !== ((x + y) % 2 === 0);
  return modules as boolean[][];
}

/** The text as words of a byte: its kind (4 bits), its length (8), its bytes; then two words in turn fill the rest. */
function codewords(bytes: Uint8Array, length: number): number[] {
  const bits = [
    ...bitsOf(0b0100, 4),
    ...bitsOf(bytes.length, 8),
    ...[...bytes].flatMap((byte) => bitsOf(byte, 8)),
    ...bitsOf(0, 4),
  ];
  const words = Array.from({ length: bits.length / 8 }, (_, i) =>
    bits.slice(8 * i, 8 * i + 8).reduce((word, bit) => 2 * word + Number(bit), 0),
  );
  return [...words, ...Array.from({ length: length - words.length }, (_, i) => (i % 2 === 0 ? 0xec : 0x11))];
}

function bitsOf(value: number, count: number): boolean[] {
  return Array.from({ length: count }, (_, i) => ((value >> (count - 1 - i)) & 1) === 1);
}

/** The remainder of the words, as a polynomial over GF(256), by the one with the roots 1, 2, 4 … (Reed and Solomon). */
function corrections(words: readonly number[], count: number): number[] {
  const divisor = [1];
  for (let i = 0, root = 1; i < count; i++, root = times(root, 2)) {
    divisor.push(0);
    for (let j = divisor.length - 1; j > 0; j--) divisor[j]! ^= times(divisor[j - 1]!, root);
  }
  const rest = [...words, ...Array.from({ length: count }, () => 0)];
  for (let i = 0; i < words.length; i++) {
    const factor = rest[i]!;
    divisor.forEach((each, j) => void (rest[i + j]! ^= times(each, factor)));
  }
  return rest.slice(words.length);
}

/** In GF(256), with x^8 + x^4 + x^3 + x^2 + 1. */
function times(a: number, b: number): number {
  let product = 0;
  for (let bit = 7; bit >= 0; bit--) product = (product << 1) ^ ((product >> 7) * 0x11d) ^ (((b >> bit) & 1) * a);
  return product;
}

function drawPatterns(modules: (boolean | undefined)[][], version: number): void {
  const size = modules.length;
  const square = (centerX: number, centerY: number, reach: number, isDark: (ring: number) => boolean): void => {
    for (let y = centerY - reach; y <= centerY + reach; y++) {
      for (let x = centerX - reach; x <= centerX + reach; x++) {
        if (modules[y]?.[x] === undefined && x in modules && y in modules)
          modules[y]![x] = isDark(Math.max(Math.abs(x - centerX), Math.abs(y - centerY)));
      }
    }
  };
  for (const [x, y] of [
    [3, 3],
    [size - 4, 3],
    [3, size - 4],
  ] as const)
    square(x, y, 4, (ring) => ring !== 2 && ring !== 4);
  if (version > 1) square(size - 7, size - 7, 2, (ring) => ring !== 1);
  for (let i = 8; i < size - 8; i++) modules[6]![i] = modules[i]![6] = i % 2 === 0;
  const format = bitsOf(FORMAT, 15);
  const beside = [0, 1, 2, 3, 4, 5, 7, 8];
  for (let i = 0; i < 8; i++) {
    modules[8]![beside[i]!] = format[i];
    modules[8]![size - 8 + i] = format[7 + i];
    modules[beside[7 - i]!]![8] = format[7 + i];
    if (i < 7) modules[size - 1 - i]![8] = format[i];
  }
  // One module is always dark.
  modules[size - 8]![8] = true;
}

/** Two columns at a time, from the right: up, down, up … The column of the timing pattern is left out. */
function* path(size: number): Generator<readonly [x: number, y: number]> {
  let up = true;
  for (let right = size - 1; right > 0; right -= 2, up = !up) {
    if (right === 6) right--;
    for (let i = 0; i < size; i++) for (const x of [right, right - 1]) yield [x, up ? size - 1 - i : i];
  }
}
