import { afterEach, expect, test, vi } from 'vitest';
import { defineScenario } from '../../../../src/sim/scenario.ts';

afterEach(() => {
  vi.restoreAllMocks();
  vi.resetModules();
});

test('a slow recording prints no progress once watch mode owns the screen', async () => {
  vi.resetModules();
  const { progressTeller } = await import('../../../../src/runner/playback/record.ts');
  const { neverTellBusy } = await import('../../../../src/terminal/progress.ts');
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
