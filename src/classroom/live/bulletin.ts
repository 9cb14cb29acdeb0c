/**
 * During a demonstration, the projector sends each member a bulletin every second, and the member replies with a
 * report. Both bypass the learner's code and any injected fault. Each repeats the whole state, so a lost one is
 * harmless.
 */
import type { NodeId } from '../../gossip/types.ts';
import { parseFields } from './badge.ts';
import { isFault, isQuestion, type Notice } from './notice.ts';

export const BULLETIN_INTERVAL_MS = 1_000;
export const MAX_PROXIES = 4;
const MAX_BYTES = 4_096;

export interface Bulletin extends Notice {
  /** Identifies the demonstration, and is the version of the updates that it writes. */
  readonly run: number;
  /** By the projector's clock. The report echoes it. */
  readonly sentAt: number;
  /** Sentences about this member's part. The projector writes them, because only it knows which names are hidden. */
  readonly lines: readonly string[];
  /** The member whose failure to report on. */
  readonly subject?: NodeId;
  /** A lunch plan for this member to write. */
  readonly write?: string;
}

/** How a node learned something. Both fields are absent if it drew the conclusion itself. */
export interface Source {
  readonly via?: NodeId;
  /** The type of the message that carried it. */
  readonly by?: string;
}

export interface Change extends Source {
  /** By the member's clock. */
  readonly at: number;
}

/** What one node saw of a member's failure. The member's own record has only `alive`, which is its refutation. */
export interface Outage {
  /** The node's first probe that got no ack. */
  readonly probe?: { readonly at: number; readonly proxies: readonly NodeId[] };
  /** The nodes for which it pinged the member as a proxy. */
  readonly relayedFor?: readonly NodeId[];
  readonly suspect?: Change;
  readonly dead?: Change;
  readonly alive?: Change;
}

/** The source is absent until the node has stored the rumor. */
export interface RumorTally extends Source {
  readonly received: number;
  readonly pushed: number;
}

export interface Report extends Pick<Bulletin, 'run' | 'sentAt' | 'subject'> {
  /** The member's clock, against which the report's other times are read. */
  readonly now: number;
  /** Changes when the node restarts, as it does after each save. */
  readonly life?: number;
  /** Absent for a node on a learner's laptop, which is the only kind that runs their code. */
  readonly isPhone?: boolean;
  readonly guess?: string;
  /** Whether the learner wrote the code that sends this node's pushes. */
  readonly hasOwnPush?: boolean;
  readonly rumor?: RumorTally;
  readonly lunch?: string;
  readonly outage?: Outage;
}

interface Messages {
  bulletin: Bulletin;
  report: Report;
  /** Sent as soon as the rumor arrives. Members that do not know bulletins send only this, and without `by`. */
  heard: Source & { readonly version: number; readonly ago: number };
}

export type RoomMessage = { [Type in keyof Messages]: { readonly type: Type } & Messages[Type] }[keyof Messages];

type Check = (value: unknown) => boolean;

const isNumber: Check = Number.isFinite;
const isString: Check = (value) => typeof value === 'string';

function listOf(check: Check, maxLength: number): Check {
  return (value) => Array.isArray(value) && value.length <= maxLength && value.every(check);
}

function objectWith(required: Record<string, Check>, optional: Record<string, Check> = {}): Check {
  return (value) => {
    if (typeof value !== 'object' || value === null) return false;
    const fields = value as Record<string, unknown>;
    return (
      Object.entries(required).every(([name, check]) => check(fields[name])) &&
      Object.entries(optional).every(([name, check]) => fields[name] === undefined || check(fields[name]))
    );
  };
}

const SOURCE = { via: isNumber, by: isString };
const isChange = objectWith({ at: isNumber }, SOURCE);
const isNodeList = listOf(isNumber, MAX_PROXIES);
const isProbe = objectWith({ at: isNumber, proxies: isNodeList });
const CHECKS: Readonly<Record<string, Check>> = {
  heard: objectWith({ version: isNumber, ago: isNumber }, SOURCE),
  bulletin: objectWith(
    { run: Number.isSafeInteger, sentAt: isNumber, lines: listOf(isString, 8) },
    { question: isQuestion, fault: isFault, subject: isNumber, write: isString },
  ),
  report: objectWith(
    { run: isNumber, sentAt: isNumber, now: isNumber },
    {
      guess: isString,
      lunch: isString,
      rumor: objectWith({ received: isNumber, pushed: isNumber }, SOURCE),
      outage: objectWith(
        {},
        { probe: isProbe, relayedFor: isNodeList, suspect: isChange, dead: isChange, alive: isChange },
      ),
    },
  ),
};

export function encodeMessage({ type, ...fields }: RoomMessage): Uint8Array {
  return new TextEncoder().encode(JSON.stringify({ type, ...fields }));
}

/** Returns undefined for a gossip message, and for an invalid one. */
export function decodeMessage(bytes: Uint8Array): RoomMessage | undefined {
  if (bytes.length > MAX_BYTES) return undefined;
  const text = new TextDecoder().decode(bytes);
  // Most datagrams are gossip, which need not be parsed twice.
  const type = Object.keys(CHECKS).find((each) => text.startsWith(`{"type":"${each}"`));
  if (type === undefined) return undefined;
  const message = { ...parseFields(text), type };
  return CHECKS[type]!(message) ? (message as RoomMessage) : undefined;
}
