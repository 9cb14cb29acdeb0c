import { expect, test } from 'vitest';
import { measureSustained, type Arrival } from '../../../library/bench/writes.ts';

test.each([
  [3, 10],
  [2, null],
])('sustained writes that reach %i of 3 members, 5 ms apart, take %s ms', async (reached, milliseconds) => {
  const arrivals: Arrival[] = [];
  let now = 0;
  let bytes = 0;
  const figures = await measureSustained({
    size: 3,
    arrivals,
    bytesSent: () => bytes,
    now: () => now,
    sleep: async (delay) => {
      now += delay;
    },
    write: (writer) => {
      bytes += 300;
      for (let hop = 0; hop < reached; hop++)
        arrivals.push({ writer, observer: (writer + hop) % 3, at: now + 5 * hop });
    },
  });
  expect(figures).toEqual({ sustainedWriteMilliseconds: milliseconds, sustainedBytesPerSecond: 800 });
});
