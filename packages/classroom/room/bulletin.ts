/**
 * During a demonstration, the projector sends each member a bulletin every second, and the member replies with a
 * report. Both bypass the learner's code and any injected fault. Each repeats the whole state, so a lost one is
 * harmless.
 */
import * as v from 'valibot';
import { NetworkFault, Question } from './notice.ts';
import { Finite, Integer, listOf, readJson, type Shape } from '../../../src/platform/schema.ts';

export const BULLETIN_INTERVAL_MS = 1_000;
export const MAX_PROXIES = 4;
const MAX_LINES = 8;
const MAX_BYTES = 4_096;

const Text = v.optional(v.string());

const Bulletin = v.object({
  /** Identifies the demonstration, and is the version of the updates that it writes. */
  run: Integer,
  /** By the projector's clock. The report echoes it. */
  sentAt: Finite,
  /** Sentences about this member's part. The projector writes them, because only it knows which names are hidden. */
  lines: listOf(v.string(), MAX_LINES),
  question: v.optional(Question),
  fault: v.optional(NetworkFault),
  /** The member whose failure to report on. */
  subject: v.optional(Finite),
  /** A lunch plan for this member to write. */
  write: Text,
});
export type Bulletin = Shape<typeof Bulletin>;

/** How a node learned something. Both fields are absent if it drew the conclusion itself. */
const Source = v.object({
  via: v.optional(Finite),
  /** The type of the message that carried it. */
  by: Text,
});
export type Source = Shape<typeof Source>;

/** `at` is by the member's clock. */
const Change = v.object({ ...Source.entries, at: Finite });
export type Change = Shape<typeof Change>;

/** What one node saw of a member's failure. The member's own record has only `alive`, which is its refutation. */
const Outage = v.object({
  /** The node's first probe that got no ack. */
  probe: v.optional(v.object({ at: Finite, proxies: listOf(Finite, MAX_PROXIES) })),
  /** The nodes for which it pinged the member as a proxy. */
  relayedFor: v.optional(listOf(Finite, MAX_PROXIES)),
  suspect: v.optional(Change),
  dead: v.optional(Change),
  alive: v.optional(Change),
});
export type Outage = Shape<typeof Outage>;

/** The source is absent until the node has stored the rumor. */
const RumorTally = v.object({ ...Source.entries, received: Finite, pushed: Finite });
export type RumorTally = Shape<typeof RumorTally>;

const Report = v.object({
  ...v.pick(Bulletin, ['run', 'sentAt', 'subject']).entries,
  /** The member's clock, against which the report's other times are read. */
  now: Finite,
  /** Changes when the node restarts, as it does after each save. */
  life: v.optional(Finite),
  /** Absent for a node on a learner's laptop, which is the only kind that runs their code. */
  isPhone: v.optional(v.boolean()),
  guess: Text,
  /** Whether the learner wrote the code that sends this node's pushes. */
  hasOwnPush: v.optional(v.boolean()),
  rumor: v.optional(RumorTally),
  lunch: Text,
  outage: v.optional(Outage),
});
export type Report = Shape<typeof Report>;

const RoomMessage = v.variant('type', [
  v.object({ type: v.literal('bulletin'), ...Bulletin.entries }),
  v.object({ type: v.literal('report'), ...Report.entries }),
  // Sent as soon as the rumor arrives, so that the picture need not wait for the next report.
  v.object({ type: v.literal('heard'), ...Source.entries, version: Finite }),
]);
export type RoomMessage = Shape<typeof RoomMessage>;
const PREFIXES = RoomMessage.options.map(({ entries }) => `{"type":"${entries.type.literal}"`);

export function encodeMessage({ type, ...fields }: RoomMessage): Uint8Array {
  return new TextEncoder().encode(JSON.stringify({ type, ...fields }));
}

/** Returns undefined for a gossip message, and for an invalid one. */
export function decodeMessage(bytes: Uint8Array): RoomMessage | undefined {
  if (bytes.length > MAX_BYTES) return undefined;
  const text = new TextDecoder().decode(bytes);
  // Most datagrams are gossip, which need not be parsed twice.
  return PREFIXES.some((prefix) => text.startsWith(prefix)) ? readJson(RoomMessage, text) : undefined;
}
