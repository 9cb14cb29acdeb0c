import type { Effect, GossipEvent, GossipNode, Message } from '../../src/gossip/types.ts';
import { brief } from '../../src/platform/text/brief.ts';
import { callOf } from '../../src/host/node/node-fault.ts';
import { ensure, type Explanation } from './step-test.ts';
import { strayField } from './check-message-fields.ts';
import { messageText } from '../../src/host/node/notation.ts';

/** What a node answers to an event: looked at here, so that no test stumbles over what the code has made up. */
export function effectsOf<M extends Message>(node: GossipNode<M>, event: GossipEvent<M>): Effect<M>[] {
  const effects: unknown = node.handle(event);
  ensure(Array.isArray(effects), () => ({
    given: event.type === 'message' ? `node ${event.from} sent ${messageText(event.message)}` : undefined,
    did: `${event.type === 'message' ? 'handle' : callOf(event)} returned ${brief(effects)}`,
    expected: 'an array of effects, empty if there is nothing to do',
    because: 'the caller loops over the array and carries out each effect',
  }));
  const call = (): string => callOf(event);
  for (const effect of effects as unknown[]) checkEffect(effect, call);
  ensureIds(effects as Effect<M>[], call);
  return effects as Effect<M>[];
}

function checkEffect(effect: unknown, call: () => string): void {
  ensure(!Array.isArray(effect), () => ({
    did: `${call()} returned a nested array in its effects: ${brief(effect)}`,
    expected: 'one flat array: use `...array` or flatMap',
    because: 'the caller expects every entry to be an effect, not another array',
  }));
  const { type, message } = (effect ?? {}) as { readonly type?: unknown; readonly message?: Fields };
  ensure(type === 'send' || type === 'timer', () => ({
    did: `${call()} returned ${brief(effect)} in its array of effects`,
    expected: "{ type: 'send', to, message } or { type: 'timer', id, after }",
    because: 'the caller loops over the array and carries out each effect',
  }));
  if (type !== 'send') return;
  ensure(typeof message?.type === 'string', () => ({
    did: `${call()} returned a message without a type: ${brief(message)}`,
    expected: 'a message with a `type` field',
    because: 'the receiver looks at the type first',
  }));
  const flaw = flawIn(message!) ?? strayField(message!);
  ensure(flaw === undefined, () => flaw!);
}

type Fields = Readonly<Record<string, unknown>>;

const hasKey = (entry: unknown): boolean => typeof (entry as Fields | null | undefined)?.key === 'string';

/** The fields that are lists: what one entry is, and in which messages the list must not be missing. */
const LISTS = {
  updates: { in: ['push', 'delta'], is: hasKey, entry: 'an update, with key, value, version and writer' },
  versions: { in: ['digest'], is: hasKey, entry: '{ key, version, writer }' },
  wanted: { in: ['delta'], is: (entry: unknown) => typeof entry === 'string', entry: 'a key, as a string' },
} as const;
const LIST_ENTRIES = Object.entries(LISTS);

/** What is wrong with the lists in a message: the node that gets it would fall over them, far from where they were made. */
function flawIn(message: Fields): Explanation | undefined {
  for (const [name, list] of LIST_ENTRIES) {
    const value = message[name];
    if (value === undefined && !(list.in as readonly unknown[]).includes(message.type)) continue;
    if (!Array.isArray(value)) {
      return {
        did: `sent a ${String(message.type)} whose ${name} are ${brief(value)}`,
        expected: `an array, empty if there are none; each entry is ${list.entry}`,
        because: 'the receiver loops over the array',
      };
    }
    const at = value.findIndex((entry) => !list.is(entry));
    if (at < 0) continue;
    const wrong: unknown = value[at];
    return {
      did: `sent a ${String(message.type)} in which entry ${at} of its ${name} is ${brief(wrong)}`,
      expected: `each entry is ${list.entry}`,
      because: whyWrong(wrong),
    };
  }
  return undefined;
}

function whyWrong(entry: unknown): string {
  if (entry === undefined || entry === null) return WHENCE_NOTHING;
  if (brief(entry) === '{}') return 'a copy of undefined is {}, and `read` returns undefined for an unknown key';
  return 'the receiver expects every entry to have that shape';
}

const WHENCE_NOTHING = 'this entry is empty. Did `read` get an unknown key, or is a function missing its return?';

/** Says so where a message goes to a text: it would be delivered to nobody. */
function ensureIds(effects: readonly Effect[], call: () => string): void {
  for (const effect of effects) {
    ensure(effect.type !== 'send' || typeof effect.to !== 'string', () => ({
      did: `${call()} returned a message to ${brief((effect as { readonly to: unknown }).to)}`,
      expected: 'a numeric node ID in `to`',
      because: 'IDs are numbers, so a string never matches a node',
    }));
  }
}
