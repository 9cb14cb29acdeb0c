import type { Viewport } from '../../../canvas/draw/viewport.ts';
import type { Point } from '../../../canvas/model/place.ts';

/** Where a name stands beside its dot, in pixels from the middle of the ring; on the left it ends there. */
export interface Spot {
  readonly x: number;
  readonly y: number;
  readonly isLeft: boolean;
}

/**
 * Names around a ring, none upon another. At the top and at the bottom of the ring dots are nearly at one height, so
 * names give way there, up and down, and follow the ring.
 */
export function spotsAround(ring: readonly Point[], { scale, radius }: Viewport, height: number): Spot[] {
  const around = scale + radius * 1.25 + 10;
  const spots: Spot[] = [];
  for (const isLeft of [true, false]) {
    const side = ring
      .flatMap(({ x, y }, i) => (x < -1e-9 === isLeft ? [{ i, y: y * around }] : []))
      .sort((a, b) => a.y - b.y);
    const heights = apart(
      side.map(({ y }) => y),
      height,
    );
    side.forEach(({ i }, at) => {
      const y = heights[at]!;
      // Above and below the ring, those of both sides meet in the middle.
      const x = Math.max(height / 3, Math.sqrt(Math.max(0, around ** 2 - y ** 2)));
      spots[i] = { x: isLeft ? -x : x, y, isLeft };
    });
  }
  return spots;
}

/** Names beside their dots, wherever those are. */
export function spotsBeside(dots: readonly Point[], { scale, radius }: Viewport): Spot[] {
  return dots.map(({ x, y }) => ({ x: x * scale + 1.5 * radius, y: y * scale, isLeft: false }));
}

/** Heights in their order, at least `gap` apart, and as near to what they were as they can be. */
export function apart(heights: readonly number[], gap: number): number[] {
  const groups: { sum: number; count: number }[] = [];
  heights.forEach((height, i) => {
    let last = { sum: height - i * gap, count: 1 };
    for (
      let before = groups.at(-1);
      before !== undefined && before.sum / before.count > last.sum / last.count;
      before = groups.at(-1)
    ) {
      groups.pop();
      last = { sum: before.sum + last.sum, count: before.count + last.count };
    }
    groups.push(last);
  });
  return groups
    .flatMap(({ sum, count }) => Array.from({ length: count }, () => sum / count))
    .map((height, i) => height + i * gap);
}
