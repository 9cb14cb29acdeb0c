import { expect, test, vi } from 'vitest';
import { Surface } from '../../../src/watch/screen/surface.ts';
import { FakeWorld } from '../terminal-viewer/fakes.ts';
import { openSession } from './fake-session.ts';

test('the terminal has one user at a time', async () => {
  const { io, stdin } = new FakeWorld();
  const { session } = openSession();
  const notify = vi.fn();
  const surface = new Surface({ io, plain: false, view: () => session.view, onKey: vi.fn(), onTick: () => 0, notify });
  const viewer = vi.fn(async () => 'viewed');
  await surface.lend('cluster', async () => {
    await surface.lend('viewer', viewer);
    expect(viewer).not.toHaveBeenCalled();
    expect(stdin.listenerCount('data')).toBe(0);
  });
  expect(notify).toHaveBeenCalledWith('The viewer did not start, because the cluster was using the terminal.');
  expect(await surface.lend('viewer', viewer)).toBe('viewed');
  surface.close();
});
