import type { NodeId, Random, Update } from '../../src/gossip/types.ts';
import type { RepairMessage, Version } from '../../steps/07-anti-entropy/anti-entropy.ts';

/** One message of each kind, and a few that are easily forgotten. */
export const MESSAGES: readonly RepairMessage[] = [
  { type: 'push', updates: [{ key: 'rumor', value: 'Grüße 👋', version: 2, writer: 4 }] },
  { type: 'push', updates: [] },
  { type: 'feedback', key: 'rumor', version: 2, writer: 4, news: false },
  { type: 'ping', seq: 7, origin: 4 },
  { type: 'ping', seq: -1, origin: 0, updates: [{ key: 'member/3', value: 'suspect', version: 2, writer: 3 }] },
  { type: 'ping-req', seq: 7, target: 6 },
  { type: 'ack', seq: 7, origin: 4 },
  { type: 'digest', versions: [{ key: '__proto__', version: 1, writer: 0 }] },
  { type: 'delta', updates: [{ key: 'gone', value: '', version: 5, writer: 2 }], wanted: ['rumor', ''] },
];

/** What a message looks like that is none, and why it is none. */
export const ALMOST: readonly (readonly [text: string, why: string])[] = [
  ['', 'it is empty'],
  ['null', 'it is not an object'],
  ['7', 'it is not an object'],
  ['[]', 'it is an array'],
  ['{}', 'it has no type'],
  ['{"type":"pong"}', 'there is no message type “pong”'],
  ['{"type":"constructor"}', 'there is no message type “constructor”'],
  ['{"type":"__proto__"}', 'there is no message type “__proto__”'],
  ['{"type":["push"],"updates":[]}', 'its type is an array'],
  ['{"type":"ping","seq":7}', 'it has no origin'],
  ['{"type":"ping","seq":"7","origin":4}', 'its seq is a string'],
  ['{"type":"ping","seq":NaN,"origin":4}', 'NaN is not JSON'],
  ['{"type":"ping","seq":1e999,"origin":4}', 'its seq is Infinity'],
  ['{"type":"ping","seq":7.5,"origin":4}', 'its seq is not an integer'],
  ['{"type":"ping","seq":7,"origin":-4}', '-4 is not a valid node ID'],
  ['{"type":"ping","seq":7,"origin":4,"urgent":true}', 'it has an extra field'],
  ['{"type":"ping","seq":7,"origin":4,"__proto__":{"admin":true}}', 'it has a field `__proto__`'],
  ['{"__proto__":{"type":"ping","seq":7,"origin":4}}', 'its type is inside a field `__proto__`'],
  ['{"type":"ping","seq":7,"origin":4,"updates":null}', 'its updates are not an array'],
  ['{"type":"push","updates":[{"key":"rumor","value":"a","version":0,"writer":4}]}', 'versions start at 1'],
  ['{"type":"push","updates":[{"key":"rumor","value":"a","version":9007199254740993,"writer":4}]}', 'numbers above 2^53 are not exact'],
  ['{"type":"push","updates":[{"key":"rumor","value":7,"version":1,"writer":4}]}', 'its value is not a string'],
  ['{"type":"push","updates":[{"key":"rumor","value":"a","version":1,"writer":4},null]}', 'its second update is null'],
  ['{"type":"push","updates":{"length":0}}', 'its updates are not an array'],
  ['{"type":"feedback","key":"rumor","version":2,"writer":4,"news":"false"}', 'its news is a string'],
  ['{"type":"digest","versions":[{"key":"rumor","version":1,"writer":4,"value":"a"}]}', 'a digest has no values'],
  ['{"type":"delta","updates":[],"wanted":[7]}', 'a wanted key is a number'],
  ['{"type":"push","updates":[]}{"type":"push","updates":[]}', 'it contains two messages'],
];

/** Values that are easily forgotten, beside quite common ones. */
const TEXTS = ['', 'rumor', 'member/3', '__proto__', 'städte/東京', '"\\/\n\0', '👋 \u2028'];
const NUMBERS = [0, 1, 2, 40, 2 ** 32, Number.MAX_SAFE_INTEGER];

/** Any message that a node may send. */
export function anyMessage(random: Random): RepairMessage {
  const one = <T>(list: readonly T[]): T => list[random.int(list.length)]!;
  const some = <T>(make: () => T): T[] => Array.from({ length: random.int(4) }, make);
  const id = (): NodeId => one(NUMBERS);
  const version = (): Version => ({ key: one(TEXTS), version: one(NUMBERS.slice(1)), writer: id() });
  const updates = (): Update[] => some(() => ({ ...version(), value: one(TEXTS) }));
  const perhaps = random.int(2) === 0 ? {} : { updates: updates() };
  return one<() => RepairMessage>([
    () => ({ type: 'push', updates: updates() }),
    () => ({ type: 'feedback', ...version(), news: random.int(2) === 0 }),
    () => ({ type: 'ping', seq: one(NUMBERS), origin: id(), ...perhaps }),
    () => ({ type: 'ping-req', seq: one(NUMBERS), target: id(), ...perhaps }),
    () => ({ type: 'ack', seq: one(NUMBERS), origin: id(), ...perhaps }),
    () => ({ type: 'digest', versions: some(version) }),
    () => ({ type: 'delta', updates: updates(), wanted: some(() => one(TEXTS)) }),
  ])();
}

/** What no part of a message ever is. */
const NEVER = [null, 7.5, {}, [null]];

/** The same with one thing in it, however deep, that does not belong there: no message any more. */
export function spoiled(part: unknown, random: Random): unknown {
  const changed: Record<string, unknown> = typeof part === 'object' ? { ...part } : {};
  const names = Object.keys(changed);
  if (names.length === 0) return NEVER[random.int(NEVER.length)];
  const name = names[random.int(names.length)]!;
  changed[name] = spoiled(changed[name], random);
  return Array.isArray(part) ? Object.values(changed) : changed;
}
