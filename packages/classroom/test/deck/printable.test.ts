import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { untilPrintable } from '../../deck/pdf.ts';

beforeEach(() => vi.useFakeTimers());
afterEach(() => vi.useRealTimers());

test('printing waits for a page that draws for minutes on a busy machine', async () => {
  const answers = [false, false, true];
  const ask = async () => {
    await new Promise((resolve) => setTimeout(resolve, 90_000));
    return { result: { value: answers.shift() } };
  };
  await Promise.all([untilPrintable(ask, 'page'), vi.runAllTimersAsync()]);
  expect(answers).toEqual([]);
});

test('printing gives up on a page that is idle and not ready', async () => {
  const waiting = untilPrintable(async () => ({ result: { value: false } }), 'page');
  await expect(Promise.all([waiting, vi.runAllTimersAsync()])).rejects.toThrow('after 60 idle seconds');
});
