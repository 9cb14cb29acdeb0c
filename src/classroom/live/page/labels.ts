import type { Viewport } from '../../../canvas/draw/viewport.ts';
import type { Point } from '../../../canvas/model/place.ts';

/** In pixels from the center of the ring. A label on the left side ends at this point instead of starting there. */
export interface LabelPosition {
  readonly x: number;
  readonly y: number;
  readonly isLeft: boolean;
}

/**
 * Places labels around a ring without overlap. Dots near the top and bottom are at almost the same height, so their
 * labels are shifted vertically along the ring.
 */
export function labelsAroundRing(ring: readonly Point[], { scale, radius }: Viewport, height: number): LabelPosition[] {
  const labelRadius = scale + radius * 1.25 + 10;
  const positions: LabelPosition[] = [];
  for (const isLeft of [true, false]) {
    const side = ring
      .flatMap(({ x, y }, i) => (x < -1e-9 === isLeft ? [{ i, y: y * labelRadius }] : []))
      .sort((a, b) => a.y - b.y);
    const heights = spreadApart(
      side.map(({ y }) => y),
      height,
    );
    side.forEach(({ i }, rank) => {
      const y = heights[rank]!;
      // Above and below the ring, labels from both sides meet in the middle.
      const x = Math.max(height / 3, Math.sqrt(Math.max(0, labelRadius ** 2 - y ** 2)));
      positions[i] = { x: isLeft ? -x : x, y, isLeft };
    });
  }
  return positions;
}

/** Places each label to the right of its dot, for layouts other than a ring. */
export function labelsBesideDots(dots: readonly Point[], { scale, radius }: Viewport): LabelPosition[] {
  return dots.map(({ x, y }) => ({ x: x * scale + 1.5 * radius, y: y * scale, isLeft: false }));
}

/** Moves sorted heights as little as possible so that they are at least `gap` apart. */
export function spreadApart(heights: readonly number[], gap: number): number[] {
  const groups: { sum: number; count: number }[] = [];
  heights.forEach((height, i) => {
    let last = { sum: height - i * gap, count: 1 };
    for (
      let previous = groups.at(-1);
      previous !== undefined && previous.sum / previous.count > last.sum / last.count;
      previous = groups.at(-1)
    ) {
      groups.pop();
      last = { sum: previous.sum + last.sum, count: previous.count + last.count };
    }
    groups.push(last);
  });
  return groups
    .flatMap(({ sum, count }) => Array.from({ length: count }, () => sum / count))
    .map((height, i) => height + i * gap);
}
