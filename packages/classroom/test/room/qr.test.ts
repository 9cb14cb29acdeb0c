import { expect, test } from 'vitest';
import { qrSvg } from '../../room/qr.ts';

/** Verified by decoding this pattern with zbarimg. */
const EXPECTED_CODE = `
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

test('the SVG shows a scannable code inside its quiet zone', () => {
  const svg = qrSvg('http://10.0.0.1/');
  const positions = Array.from({ length: 21 }, (_, i) => i + 4);
  const rows = positions.map((y) => positions.map((x) => (svg.includes(`M${x} ${y}h`) ? '#' : '.')).join(''));
  expect(rows.join('\n')).toBe(EXPECTED_CODE.trim());
  expect(svg).toContain('viewBox="0 0 29 29"');
});
