import { expect, it } from 'vitest';
import { measureFrames } from '../../bench/frames.ts';
import { filmOf, replay } from '../../../../test/unit/terminal-viewer/films.ts';

it('frames stay small from round to round', () => {
  for (const name of ['calls', 'push', 'merge', 'decay', 'detection'] as const) {
    for (const size of [
      { columns: 80, rows: 24 },
      { columns: 200, rows: 60 },
    ]) {
      const cost = measureFrames(filmOf(name), size, 3, () => 0, 1);
      expect(cost.bytes, `${name} at ${size.columns}x${size.rows}`).toBeLessThan(3 * 1024);
      expect(cost.frames).toBe(filmOf(name).frames.length - 1);
    }
  }
});

it('a frame of a thousand nodes takes 3 KB at most, in the median', () => {
  const film = replay('decay', { ...filmOf('decay').scenario, nodes: 1000, rounds: 100 });
  for (const size of [
    { columns: 80, rows: 24 },
    { columns: 200, rows: 60 },
  ]) {
    expect(measureFrames(film, size, 3, () => 0, 1).bytes, `${size.columns}x${size.rows}`).toBeLessThan(3 * 1024);
  }
});
