import { expect, test } from 'vitest';
import { MOST_IN_QR, qrCode } from '../../../../src/classroom/live/qr.ts';

/** As a camera has read it: zbarimg finds the text in this picture. */
const RUMOR = `
#######..#....#######
#.....#...##..#.....#
#.###.#.#.###.#.###.#
#.###.#..#.#..#.###.#
#.###.#..#.#..#.###.#
#.....#..###..#.....#
#######.#.#.#.#######
........#.###........
###.#####.##.##...#..
.#..#...#..###..#...#
......#...#.###.#.###
#......#.###.#..#..#.
#..####..#..##.#.#...
........#.#.##.##..##
#######.###.#.#.#.###
#.....#.#..###..#..#.
#.###.#.####...#.#..#
#.###.#..####.####...
#.###.#.#...#...#.#.#
#.....#.####.#.###.#.
#######.###.##...#.##
`;

test('a code is what cameras read', () => {
  const drawn = qrCode('http://10.0.0.1/').map((row) => row.map((dark) => (dark ? '#' : '.')).join(''));
  expect(`\n${drawn.join('\n')}\n`).toBe(RUMOR);
});

test('a longer text makes a larger code, up to what fits', () => {
  expect([17, 18, 33, 54, 79, MOST_IN_QR].map((length) => qrCode('x'.repeat(length)).length)).toEqual([
    21, 25, 29, 33, 37, 37,
  ]);
  expect(() => qrCode('x'.repeat(MOST_IN_QR + 1))).toThrow('107 bytes do not fit in a QR code; the limit is 106');
});
