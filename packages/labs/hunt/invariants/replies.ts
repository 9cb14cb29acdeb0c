import type { NodeId, Update } from '../../../../src/gossip/types.ts';
import { messageText, type StepMessage } from '../../../../src/host/node/notation.ts';
import { receivedUpdates, isSameVersion, roundStart, sendsOf, wins, type Snapshot } from '../node-snapshot.ts';
import { sameData, type Invariant } from './invariant.ts';
import { formatList } from './node-lists.ts';
import { hasFeature } from '../../../../src/course/content/course-steps.ts';

interface Sent {
  readonly to: NodeId;
  readonly message: StepMessage;
}

export const replies: Invariant = {
  description: 'A node replies to exactly those messages that need a reply.',
  isAboutMessages: true,
  check(now, _given, step) {
    const { event } = now;
    if (event.type !== 'message') return undefined;
    const expected = expectedReplies(now, event.from, event.message, step);
    const sent = sendsOf(now).map(({ to, message }) => ({ to, message: withoutPiggyback(message) }));
    if (sameData(sent, expected)) return undefined;
    const allToSender = [...sent, ...expected].every(({ to }) => to === event.from);
    const describe = (all: readonly Sent[]): string =>
      formatList(all.map(({ to, message }) => `${messageText(message)}${allToSender ? '' : ` to node ${to}`}`));
    const received = `${messageText(event.message)} from node ${event.from}`;
    return {
      actual: sent.length === 0 ? `does not reply to ${received}` : `receives ${received} and sends ${describe(sent)}`,
      expected:
        expected.length === 0 ? 'no reply' : `${describe(expected)}${event.message.type === 'digest' ? DIFFERS : ''}`,
      rule: !hasFeature(step, 'decay') ? undefined : RULES[event.message.type],
    };
  },
};

const DIFFERS = ' (each key where they differ)';

const RULES: Readonly<Record<string, string>> = {
  push: 'Each update gets one reply. It is news if the node first learned it in this round, and has nothing newer.',
  ping: 'An ack goes back to the node that sent the ping, with the same `seq` and `origin`.',
  'ping-req': 'A proxy pings the target, with the `seq` of the request and the requester as `origin`.',
  ack: 'A proxy forwards an ack to its `origin`. The origin itself does not reply.',
  digest: 'A node sends the keys where it is ahead and requests those where it is behind. Higher writer IDs win ties.',
  delta: 'A node replies to a delta with the requested updates and nothing else.',
};

function expectedReplies(now: Snapshot, from: NodeId, message: StepMessage, step: number): Sent[] {
  const { seq, origin } = message;
  switch (message.type) {
    case 'push':
      return !hasFeature(step, 'decay')
        ? []
        : (message.updates ?? []).map((update) => ({ to: from, message: expectedFeedback(now, update) }));
    case 'ping':
      return [{ to: from, message: { type: 'ack', seq, origin } }];
    case 'ping-req':
      return [{ to: message.target!, message: { type: 'ping', seq, origin: from } }];
    case 'ack':
      return origin === now.node ? [] : [{ to: origin!, message: { type: 'ack', seq, origin } }];
    case 'digest':
      return expectedDelta(now, from, message);
    case 'delta':
      return message.wanted!.length === 0
        ? []
        : [
            {
              to: from,
              message: {
                type: 'delta',
                updates: message.wanted!.flatMap((key) => now.view.known.get(key) ?? []),
                wanted: [],
              },
            },
          ];
    default:
      return [];
  }
}

/** An update is news if nothing newer is known, unless the node knew it when the round began or it has cooled since. */
function expectedFeedback(now: Snapshot, update: Update): StepMessage {
  const { key, version, writer } = update;
  const before = now.before!.view;
  const isNewest = ![before.known.get(key), ...receivedUpdates(now).filter((other) => other.key === key)].some(
    (other) => other !== undefined && wins(other, update),
  );
  const wasKnown = isSameVersion(before.known.get(key), update);
  const isFresh =
    !wasKnown || (before.hot.has(key) && !isSameVersion(roundStart(now.before)?.view.known.get(key), update));
  return { type: 'feedback', key, version, writer, news: isNewest && isFresh };
}

function expectedDelta({ before }: Snapshot, from: NodeId, { versions = [] }: StepMessage): Sent[] {
  const { known } = before!.view;
  const remote = new Map(versions.map((version) => [version.key, version]));
  const updates = [...known.values()].filter((update) => wins(update, remote.get(update.key)));
  const wanted = versions.filter((version) => wins(version, known.get(version.key))).map(({ key }) => key);
  return updates.length + wanted.length === 0 ? [] : [{ to: from, message: { type: 'delta', updates, wanted } }];
}

/** The refutation invariant checks the updates piggybacked on pings and acks. */
function withoutPiggyback(message: StepMessage): StepMessage {
  if (message.type !== 'ping' && message.type !== 'ack') return message;
  const { updates: _, ...rest } = message;
  return rest;
}
