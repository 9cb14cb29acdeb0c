import type { NodeId, Update } from '../../../gossip/types.ts';
import { brief } from '../../../platform/text/brief.ts';
import { wordsOf, type Talk } from '../../../view/sequence/talk.ts';
import { heardIn, isSame, roundOf, sendsOf, wins, type Moment } from '../moment.ts';
import { sameData, type Promised } from './invariant.ts';
import { listOf } from './words.ts';

interface Sent {
  readonly to: NodeId;
  readonly message: Talk;
}

export const answers: Promised = {
  sentence: 'A node replies to exactly those messages that need a reply.',
  since: 2,
  isAboutTalk: true,
  broken(now, _given, step) {
    const { event } = now;
    if (event.type !== 'message') return undefined;
    const right = answersTo(now, event.from, event.message, step);
    const sent = sendsOf(now).map(({ to, message }) => ({ to, message: bare(message) }));
    if (sameData(sent, right)) return undefined;
    const among = [...now.before!.view.known.values(), ...heardIn(now)];
    const quote = ({ to, message }: Sent): string => wordsOf(message, now.node, to, among);
    const isAllBack = [...sent, ...right].every(({ to }) => to === event.from);
    const words = (all: readonly Sent[]): string =>
      listOf(all.map((each) => `"${quote(each)}"${isAllBack ? '' : ` to node ${each.to}`}`));
    // Where the difference is in a field that words leave out, show the fields.
    const tell =
      words(sent) === words(right)
        ? (all: readonly Sent[]): string => listOf(all.map(({ message }) => brief(message)))
        : words;
    const asked = `"${wordsOf(event.message, event.from, now.node)}" from node ${event.from}`;
    return {
      did: sent.length === 0 ? `does not reply to ${asked}` : `receives ${asked} and sends ${tell(sent)}`,
      right: right.length === 0 ? 'no reply' : `${tell(right)}${event.message.type === 'digest' ? DIFFERS : ''}`,
      rule: step < 4 ? undefined : RULES[event.message.type],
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

/** What a message must be answered with. */
function answersTo(now: Moment, from: NodeId, message: Talk, step: number): Sent[] {
  const { seq, origin } = message;
  switch (message.type) {
    case 'push':
      return step < 4 ? [] : (message.updates ?? []).map((update) => ({ to: from, message: feedbackTo(now, update) }));
    case 'ping':
      return [{ to: from, message: { type: 'ack', seq, origin } }];
    case 'ping-req':
      return [{ to: message.target!, message: { type: 'ping', seq, origin: from } }];
    case 'ack':
      return origin === now.node ? [] : [{ to: origin!, message: { type: 'ack', seq, origin } }];
    case 'digest':
      return differences(now, from, message);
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

/** It was news if nothing newer is known by now, unless it was known when the round began, or has cooled since. */
function feedbackTo(now: Moment, update: Update): Talk {
  const { key, version, writer } = update;
  const before = now.before!.view;
  const isNewest = ![before.known.get(key), ...heardIn(now).filter((other) => other.key === key)].some(
    (other) => other !== undefined && wins(other, update),
  );
  const wasKnown = isSame(before.known.get(key), update);
  const isFresh = !wasKnown || (before.hot.has(key) && !isSame(roundOf(now.before)?.view.known.get(key), update));
  return { type: 'feedback', key, version, writer, news: isNewest && isFresh };
}

function differences({ before }: Moment, from: NodeId, { versions = [] }: Talk): Sent[] {
  const { known } = before!.view;
  const there = new Map(versions.map((version) => [version.key, version]));
  const updates = [...known.values()].filter((update) => wins(update, there.get(update.key)));
  const wanted = versions.filter((version) => wins(version, known.get(version.key))).map(({ key }) => key);
  return updates.length + wanted.length === 0 ? [] : [{ to: from, message: { type: 'delta', updates, wanted } }];
}

/** What travels with pings and acks is for another promise. */
function bare(message: Talk): Talk {
  if (message.type !== 'ping' && message.type !== 'ack') return message;
  const { updates: _, ...rest } = message;
  return rest;
}
