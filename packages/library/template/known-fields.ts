/** Removes the fields that a later release has added to a message, and leaves all validation to step 08. */
import type { RepairMessage } from '../../../steps/07-anti-entropy/anti-entropy.ts';

const VERSION_FIELDS = ['key', 'version', 'writer'];
const MESSAGE_FIELDS: Readonly<Record<RepairMessage['type'], readonly string[]>> = {
  push: ['type', 'updates'],
  feedback: ['type', ...VERSION_FIELDS, 'news'],
  ping: ['type', 'seq', 'origin', 'updates'],
  'ping-req': ['type', 'seq', 'target', 'updates'],
  ack: ['type', 'seq', 'origin', 'updates'],
  digest: ['type', 'versions'],
  delta: ['type', 'updates', 'wanted'],
};
/** The fields of the objects in a message's arrays. */
const ENTRY_FIELDS = new Map([
  ['updates', ['key', 'value', 'version', 'writer']],
  ['versions', VERSION_FIELDS],
]);

export function isMessageType(type: unknown): boolean {
  return typeof type === 'string' && Object.hasOwn(MESSAGE_FIELDS, type);
}

export function withKnownFields(message: RepairMessage): RepairMessage {
  return pick(message, MESSAGE_FIELDS[message.type]) as RepairMessage;
}

function pick(source: unknown, fields: readonly string[]): unknown {
  if (typeof source !== 'object' || source === null) return source;
  const known: Record<string, unknown> = {};
  for (const field of fields) {
    const value = (source as Record<string, unknown>)[field];
    const entryFields = ENTRY_FIELDS.get(field);
    known[field] = entryFields && Array.isArray(value) ? value.map((entry) => pick(entry, entryFields)) : value;
  }
  return known;
}
