/** Adapts a step 09 replica, whose messages are arbitrary JSON, to the simulator. Only copies cross the boundary. */
import type { CreateNode, Effect, NodeId, NodeSetup, Update } from '../../gossip/types.ts';
import { FunctionFault } from '../../host/node/node-fault.ts';
import { WRAPPED } from '../../host/node/wrapped.ts';
import { brief } from '../../platform/text/brief.ts';

export interface Replica {
  handle(event: unknown): unknown;
  write(update: Update): void;
  read(key: string): Update | undefined;
}

export type CreateReplica = (setup: NodeSetup) => Replica;

/** A message in transit. `type` is only a label for reports. */
export interface Envelope {
  readonly type: string;
  readonly json: string;
}

/** `request` is the message that the node was handling, if any. */
type SendListener = (from: NodeId, envelope: Envelope, request: Envelope | undefined) => void;

export const REPLICA_METHODS = ['handle', 'write', 'read'] as const;

export function jsonNodes(createReplica: CreateReplica, onSend?: SendListener): CreateNode<Envelope> {
  return (setup) => {
    const { id, members, random } = setup;
    const replica = createReplica({
      ...setup,
      members: [...members],
      random: { next: () => random.next(), int: (below) => random.int(below) },
    });
    const missing = REPLICA_METHODS.find((name) => typeof replica?.[name] !== 'function');
    if (missing !== undefined) throw new FunctionFault(`createNode must return an object with a ${missing} method`);

    // The simulator rejects and explains malformed effects, so they pass through.
    function pack(original: unknown, request: Envelope | undefined): unknown {
      if (typeof original !== 'object' || original === null) return original;
      const effect: Record<string, unknown> = { ...original };
      if (effect.type !== 'send') return effect;
      const message = { type: labelOf(effect.message), json: serialize(effect.message) };
      onSend?.(id, message, request);
      return { ...effect, message };
    }

    return {
      id,
      [WRAPPED]: replica,
      handle(event) {
        const copy = event.type === 'message' ? { ...event, message: JSON.parse(event.message.json) } : { ...event };
        const effects = replica.handle(copy);
        const request = event.type === 'message' ? event.message : undefined;
        return (
          Array.isArray(effects) ? Array.from(effects, (effect) => pack(effect, request)) : effects
        ) as Effect<Envelope>[];
      },
      write: (update) => replica.write({ ...update }),
      read: (key) => copyUpdate(key, replica.read(key)),
      isHot: () => true,
    };
  };
}

function copyUpdate(key: string, update: Update | undefined): Update | undefined {
  if (update === undefined) return undefined;
  const { value, version, writer } = Object(update) as Partial<Update>;
  if (typeof value !== 'string' || typeof version !== 'number' || typeof writer !== 'number') {
    const expected = '{ key, value, version, writer } or undefined';
    throw new FunctionFault(`read(${brief(key)}) returned ${brief(update)}; expected ${expected}`);
  }
  return { key, value, version, writer };
}

function serialize(message: unknown): string {
  const json = JSON.stringify(message) as string | undefined;
  if (json === undefined) throw new FunctionFault(`handle sent ${brief(message)}; a message must be a JSON value`);
  // A replacer is slow, so it runs only if something may have been dropped.
  if (json.includes('{}')) JSON.stringify(message, rejectCollections);
  return json;
}

function rejectCollections(_key: string, value: unknown): unknown {
  if (value instanceof Map || value instanceof Set) {
    throw new FunctionFault('handle sent a Map or Set, which JSON turns into {}; send an array, such as [...map]');
  }
  return value;
}

function labelOf(message: unknown): string {
  const { type, kind } = Object(message) as Record<string, unknown>;
  const label = type ?? kind;
  return typeof label === 'string' && /^[ -~]+$/.test(label) ? label.slice(0, 24) : 'untyped';
}
