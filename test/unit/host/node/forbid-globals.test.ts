import { randomInt } from 'node:crypto';
import { uptime } from 'node:os';
import { expect, test } from 'vitest';
import { withoutWorld } from '../../../../src/host/node/forbid-globals.ts';

const REACHES: readonly [name: string, reach: () => unknown][] = [
  ['Math.random', () => Math.random()],
  ['crypto.getRandomValues', () => crypto.getRandomValues(new Uint8Array(1))],
  ['crypto.randomUUID', () => crypto.randomUUID()],
  ['Date.now', () => Date.now()],
  ['performance.now', () => performance.now()],
  ['crypto.randomInt', () => randomInt(2)],
  ['new Date()', () => new Date()],
  ['new Date()', () => Reflect.apply(Date, undefined, [0])],
  ['new Date()', () => Reflect.construct(new Date(0).constructor, [])],
  ['Temporal.Now.instant', () => Reflect.get(globalThis, 'Temporal').Now.instant()],
  ['Intl.DateTimeFormat.format', () => new Intl.DateTimeFormat().format()],
  ['performance.timeOrigin', () => performance.timeOrigin],
  ['Event.timeStamp', () => new Event('tick').timeStamp],
  ['process.hrtime', () => process.hrtime()],
  ['process.hrtime.bigint', () => process.hrtime.bigint()],
  ['process.uptime', () => process.uptime()],
  ['os.uptime', () => uptime()],
  ['setTimeout', () => setTimeout(() => undefined)],
  ['setInterval', () => clearInterval(setInterval(() => undefined))],
  ['setImmediate', () => setImmediate(() => undefined)],
];

test.each(REACHES)('protocol code that reaches for %s is told what to use instead', (name, reach) => {
  expect(() => withoutWorld(reach)).toThrow(new RegExp(`^${RegExp.escape(name)} is .+\\. Use .+\\.$`));
});

test.each(REACHES)('afterwards %s is what it was, whatever the code did', (_name, reach) => {
  expect(withoutWorld(() => 'done')).toBe('done');
  expect(() => withoutWorld(() => { throw new Error('in between'); })).toThrow('in between');
  expect(reach).not.toThrow();
});

test('dates that the code supplies, and timers in the console, read no clock', () => {
  withoutWorld(() => {
    expect(new Date(5)).toEqual(new Date(Date.parse('1970-01-01T00:00:00.005Z')));
    expect(new Date(0)).toBeInstanceOf(Date);
    expect(new Intl.DateTimeFormat('en', { timeZone: 'UTC' }).format(0)).toBe('1/1/1970');
    expect(() => console.time('unfinished')).not.toThrow();
  });
});
