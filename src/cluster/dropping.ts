import type { Dropping } from './ipc-messages.ts';

const REASONS: Readonly<Record<Dropping['why'], string | undefined>> = {
  key: 'authentication failed (different secret or label, or corrupted in transit)',
  version: 'unknown format (a different workshop version, or another program)',
  short: 'the datagram is too short',
  large: 'the datagram is too large',
  form: 'the datagram is authentic but malformed',
  flood: 'rate limit exceeded',
  update: 'an update exceeds the size limit',
  badge: 'a badge is too long, or was not written by its owner',
  keys: 'the key limit has been reached',
  members: 'the member limit has been reached',
  // Nothing is wrong: a node has moved, and somebody has not heard of it yet.
  other: undefined,
};

/** Says it for people; undefined for what need not be told. */
export function tellDropping(member: number, { why, from }: Dropping): string | undefined {
  const reason = REASONS[why];
  return reason === undefined ? undefined : `member ${member} is dropping data from ${typeof from === 'number' ? `node ${from}` : from}: ${reason}. Further drops are only counted.`;
}
