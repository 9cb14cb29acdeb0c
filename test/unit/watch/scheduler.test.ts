import { setImmediate as settle } from 'node:timers/promises';
import { expect, test, vi } from 'vitest';
import { Scheduler, type Stage } from '../../../src/watch/work/scheduler.ts';

function setUp() {
  const onError = vi.fn();
  const scheduler = new Scheduler(onError);
  const started = new Map<string, { signal: AbortSignal; resolve: () => void; reject: (error: Error) => void }>();
  const add = (stage: Stage, name: string) =>
    scheduler.schedule(
      stage,
      (signal) => new Promise((resolve, reject) => started.set(name, { signal, resolve, reject })),
    );
  const finish = async (name: string) => {
    started.get(name)!.resolve();
    await settle();
    return [...started.keys()].join();
  };
  return { scheduler, started, add, finish, onError };
}

test('the result comes first, then the foreground together, then the background one at a time', async () => {
  const { add, finish, started } = setUp();
  add('result', 'tests');
  add('background', 'types');
  add('background', 'search');
  add('foreground', 'picture');
  add('foreground', 'viewer');
  expect([...started.keys()]).toEqual(['tests']);
  expect(await finish('tests')).toBe('tests,picture,viewer');
  expect(await finish('picture')).toBe('tests,picture,viewer');
  expect(await finish('viewer')).toBe('tests,picture,viewer,types');
  expect(await finish('types')).toBe('tests,picture,viewer,types,search');
});

test('a request interrupts a background task, which starts over afterward', async () => {
  const { add, finish, started } = setUp();
  add('background', 'other steps');
  const interrupted = started.get('other steps')!;
  add('foreground', 'hint');
  expect([started.has('hint'), interrupted.signal.aborted]).toEqual([true, true]);
  await finish('other steps');
  expect(started.get('other steps')).toBe(interrupted);
  await finish('hint');
  expect(started.get('other steps')!.signal.aborted).toBe(false);
});

test('cancelling also stops what a finished task has left running', async () => {
  const { scheduler, add, finish, started } = setUp();
  add('foreground', 'picture');
  await finish('picture');
  scheduler.cancel();
  expect(started.get('picture')!.signal.aborted).toBe(true);
});

test('cancelling aborts running work, drops waiting work, and does not wait for either', async () => {
  const { scheduler, add, finish, started, onError } = setUp();
  add('result', 'old tests');
  add('foreground', 'old picture');
  scheduler.cancel();
  add('foreground', 'new picture');
  started.get('old tests')!.reject(new Error('killed'));
  expect(await finish('new picture')).toBe('old tests,new picture');
  expect([...started.values()].map(({ signal }) => signal.aborted)).toEqual([true, false]);
  expect(onError).not.toHaveBeenCalled();
});

test('a task that fails is reported, and the next one runs', async () => {
  const { add, started, onError } = setUp();
  add('background', 'types');
  add('background', 'search');
  started.get('types')!.reject(new Error('no compiler'));
  await settle();
  expect(onError).toHaveBeenCalledWith(new Error('no compiler'));
  expect(started.has('search')).toBe(true);
});
