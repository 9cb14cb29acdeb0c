import { brief } from '../../src/platform/text/brief.ts';
import type { Explanation } from './step-test.ts';

/** The allowed fields of an update and, apart from `type`, of each message. */
const UPDATE = ['key', 'value', 'version', 'writer'];
const FIELDS: Readonly<Record<string, readonly string[]>> = {
  push: ['updates'],
  feedback: ['key', 'version', 'writer', 'news'],
  ping: ['seq', 'origin', 'updates'],
  'ping-req': ['seq', 'target', 'updates'],
  ack: ['seq', 'origin', 'updates'],
  digest: ['versions'],
  delta: ['updates', 'wanted'],
};

type Fields = Readonly<Record<string, unknown>>;

/** Finds a field that this message type does not allow. TypeScript misses those that come from a spread. */
export function strayField(message: Fields): Explanation | undefined {
  const allowed = FIELDS[message['type'] as string];
  if (allowed === undefined) return undefined;
  return (
    stray(`a ${message['type'] as string}`, message, ['type', ...allowed]) ??
    (message['updates'] as Fields[] | undefined)
      ?.map((update) => stray('an update', update, UPDATE))
      .find((flaw) => flaw !== undefined)
  );
}

function stray(what: string, object: Fields, allowed: readonly string[]): Explanation | undefined {
  for (const name in object) {
    // JSON omits undefined fields.
    if (allowed.includes(name) || object[name] === undefined) continue;
    return {
      did: `sent ${what} with a field \`${name}\`: ${brief(object, 100)}`,
      expected: `at most these fields: ${allowed.join(', ')}`,
      because: 'a real cluster drops a message with extra fields. Did you add it, or did `...` copy it?',
    };
  }
  return undefined;
}
