import { expect, test } from 'vitest';
import { qrSvg } from '../../../../src/classroom/live/qr.ts';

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

test('the SVG shows a scannable code inside its quiet zone', () => {
  const svg = qrSvg('http://10.0.0.1/');
  const positions = Array.from({ length: 21 }, (_, i) => i + 4);
  const rows = positions.map((y) => positions.map((x) => (svg.includes(`M${x} ${y}h`) ? '#' : '.')).join(''));
  expect(rows.join('\n')).toBe(RUMOR.trim());
  expect(svg).toContain('viewBox="0 0 29 29"');
});
