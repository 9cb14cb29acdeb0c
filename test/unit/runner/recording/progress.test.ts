import { afterEach, expect, test, vi } from 'vitest';
import { progressTeller } from '../../../../src/runner/recording/record.ts';
import { defineScenario } from '../../../../src/sim/scenario.ts';
import { neverTellBusy } from '../../../../src/terminal/progress.ts';

afterEach(() => {
  vi.restoreAllMocks();
  neverTellBusy(false);
});

test('a slow recording prints no progress once watch mode owns the screen', () => {
  neverTellBusy(false);
  const write = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  const now = vi.spyOn(performance, 'now');
  const tell = progressTeller(defineScenario({}));
  for (const round of [1, 2, 3]) {
    if (round === 3) neverTellBusy();
    now.mockReturnValue(round * 60_000);
    tell({ type: 'playing', round });
  }
  expect(write.mock.calls).toEqual([[expect.stringContaining('round 2')]]);
});
