/**
 * The checks for steps 04 to 08; see `gap-checks.ts`. They cover only what can surface in another gap's test. A gap is
 * judged by what it was given, so that it is not blamed for passing on another gap's result.
 */
import type {
  Effect,
  GossipEvent,
  GossipNode,
  NodeId,
  NodeSetup,
  StoringNode,
  Update,
} from '../../src/gossip/types.ts';
import { brief } from '../../src/platform/text/brief.ts';
import { sortsAfter } from '../../src/platform/tuple-order.ts';
import type { GapCall, GapChecks, Problem } from './gap-checks.ts';

type Version = Omit<Update, 'value'>;

interface Difference {
  readonly updates: readonly Update[];
  readonly wanted: readonly string[];
}

/** The messages of one type that a call returned, each with its receiver. */
function sentBy<M>({ result }: GapCall, type: string): (M & { readonly to: NodeId })[] {
  return (result as Effect[]).flatMap((effect) =>
    effect.type === 'send' && effect.message.type === type ? [{ ...(effect.message as M), to: effect.to }] : [],
  );
}

const lastCallOf = (gap: string, { calls }: GapCall): GapCall | undefined => calls.findLast((call) => call.gap === gap);

const keysOf = (entries: readonly Version[]): string[] => entries.map(({ key }) => key);

const idOf = ({ key, version, writer }: Version): string => `${version} ${writer} ${key}`;

const contentOf = (update: Update): string => `${idOf(update)} ${update.value}`;

function firstMissing(keys: readonly string[], from: readonly string[]): string | undefined {
  const present = new Set(from);
  return keys.find((key) => !present.has(key));
}

interface Rumor {
  readonly update: Update;
  readonly unnecessary: number;
}

/** Each rumor's counter when `losesInterest` was last asked about it. */
const countersWhenAsked = new WeakMap<Rumor, number>();

interface RumorState extends GossipNode {
  readonly setup: NodeSetup;
  readonly hot: readonly Rumor[];
}

export const RUMOR_CHECKS: GapChecks<RumorState> = {
  spread: {
    returnsArray: true,
    checkCall(self) {
      const hot = self.hot.map(({ update }) => update.key);
      return (call) => {
        const pushed = sentBy<Difference>(call, 'push').flatMap(({ updates }) => keysOf(updates));
        const cooled = firstMissing(pushed, hot);
        if (cooled !== undefined) return `pushed '${cooled}', which is not in \`this.hot\``;
        const missing = self.setup.members.length > 1 ? firstMissing(hot, pushed) : undefined;
        return missing && `did not push '${missing}', which is in \`this.hot\``;
      };
    },
  },
  hear: { returnsArray: true },
  judge: {
    checkCall(self, feedback: Version & { readonly news: boolean }) {
      const isAbout = ({ update }: Rumor): boolean => idOf(update) === idOf(feedback);
      const isHot = (): boolean => self.hot.some(isAbout);
      const rumor = self.hot.find(isAbout);
      const counter = rumor?.unnecessary;
      return (call) => {
        if (rumor === undefined || feedback.news) return undefined;
        const asked = lastCallOf('losesInterest', call);
        if (asked === undefined) return 'got news: false for a hot rumor, and did not ask `losesInterest`';
        if (asked.args[0] !== rumor) return 'must pass `losesInterest` the rumor that `rumorAbout` finds';
        if (countersWhenAsked.get(rumor) !== counter)
          return 'changed the counter on news: false. `losesInterest` does the counting';
        if (asked.result !== isHot()) return undefined;
        return `${isHot() ? 'kept' : 'dropped'} the hot rumor although \`losesInterest\` returned ${isHot()}`;
      };
    },
  },
  losesInterest: {
    checkArguments: (rumor: unknown) =>
      rumor === undefined ? 'passed undefined to `losesInterest`. Late feedback has no hot rumor' : undefined,
    checkCall(_self, rumor: Rumor) {
      countersWhenAsked.set(rumor, rumor.unnecessary);
      return () => undefined;
    },
  },
};

interface Probe {
  readonly target: NodeId;
  readonly seq: number;
}

interface DetectorState extends GossipNode {
  readonly alive: readonly NodeId[];
  readonly probe: Probe | undefined;
}

export const DETECTOR_CHECKS: GapChecks<DetectorState> = {
  startProbe: {
    returnsArray: true,
    checkCall: (self) => (call) => {
      const [ping] = sentBy<Pick<Probe, 'seq'>>(call, 'ping');
      if (ping === undefined) return undefined;
      if ('nextTarget' in self && call.calls.length === 0) return 'picked its target without calling `nextTarget`';
      if (!self.probe || (self.probe.target === ping.to && self.probe.seq === ping.seq)) return undefined;
      return `pinged node ${ping.to} with seq ${ping.seq}, but left ${brief(self.probe)} in \`this.probe\``;
    },
  },
  nextTarget: {
    checkCall(self) {
      const members = [...self.alive];
      return ({ result }) => {
        if (members.some((peer) => peer !== self.id && !self.alive.includes(peer))) {
          return 'removed a peer from `this.alive`, perhaps through another variable. Rumors use that array, too';
        }
        if (result === self.id) return "returned the node's own ID. `this.alive` includes the node itself";
        if (typeof result === 'number' && !members.includes(result))
          return `returned ${result}, which is not in \`this.alive\``;
        const hasPeer = members.some((member) => member !== self.id);
        if (hasPeer ? typeof result === 'number' : result === undefined) return undefined;
        return `returned ${brief(result)} when ${hasPeer ? 'there was a live peer to probe' : 'no peer was alive'}`;
      };
    },
  },
  answer: { returnsArray: true },
  askOthers: {
    returnsArray: true,
    checkCall: (self) => (call) =>
      'probe' in self && self.probe === undefined && sentBy(call, 'ping-req').length > 0
        ? 'sent a ping-req although `this.probe` held no probe in progress'
        : undefined,
  },
  declareDead: {
    checkCall: (self, peer: NodeId) => () =>
      self.alive.includes(peer) ? `left node ${peer} in the live list. \`this.bury\` removes it` : undefined,
  },
};

export const SUSPICION_CHECKS: GapChecks<GossipNode> = {
  suspect: { returnsArray: true },
  condemn: { returnsArray: true },
  hear: { returnsArray: true },
  alongWith: {
    checkCall: () => (call) =>
      call.result === undefined || typeof (call.result as Update | null)?.key === 'string'
        ? undefined
        : `returned ${brief(call.result)} instead of one update or undefined`,
  },
};

/** The keys for which `entries` are ahead of `others`. */
function keysAhead(entries: readonly Version[], others: readonly Version[]): string[] {
  const ranks = new Map(others.map(({ key, version, writer }) => [key, [version, writer]]));
  return keysOf(entries.filter(({ key, version, writer }) => sortsAfter([version, writer], ranks.get(key) ?? [0, 0])));
}

/** The first key on which `actual` differs from the given keys. */
function describeMismatch(actual: Difference, updates: readonly string[], wanted: readonly string[]): Problem {
  for (const [field, keys, expected] of [
    ['updates', keysOf(actual.updates ?? []), updates],
    ['wanted', actual.wanted ?? [], wanted],
  ] as const) {
    const missing = firstMissing(expected, keys);
    if (missing !== undefined) return `left “${missing}” out of \`${field}\``;
    const extra = firstMissing(keys, expected);
    if (extra !== undefined) return `added “${extra}” to \`${field}\``;
  }
  return undefined;
}

/** Checks that a call returned a delta with what it got from `source`, or nothing if that is empty. */
function checkDelta(call: GapCall, to: NodeId, { updates, wanted }: Difference, source: string): Problem {
  const deltas = sentBy<Difference>(call, 'delta');
  if (updates.length + wanted.length === 0) return deltas.length > 0 ? 'sent a delta when none was needed' : undefined;
  if (deltas.length !== 1 || deltas[0]!.to !== to) {
    const contents = updates.length > 0 ? 'updates' : 'wanted keys';
    return `got ${contents} from ${source}, and must return one delta for node ${to}`;
  }
  const given = new Set(updates.map(contentOf));
  const isSame =
    describeMismatch(deltas[0]!, keysOf(updates), wanted) === undefined &&
    deltas[0]!.updates.every((update) => given.has(contentOf(update)));
  return isSame ? undefined : `must send the same \`updates\` and \`wanted\` that it got from ${source}`;
}

export const REPAIR_CHECKS: GapChecks<StoringNode> = {
  offered: {
    returnsArray: true,
    // No tombstone expires in a required test.
    checkCall: (self) => (call) => {
      const offered = call.result as Update[];
      if (offered.some((update) => update?.value === undefined)) return 'must return whole updates, with their values';
      const missing = firstMissing(keysOf(self.readAll()), keysOf(offered));
      return missing && `left out “${missing}”. Only an expired tombstone may be left out`;
    },
  },
  repair: { returnsArray: true },
  compare: {
    checkArguments: (versions: unknown) =>
      Array.isArray(versions) ? undefined : "must pass `compare` a digest's `versions`. A delta has none",
    checkCall: (self, versions: readonly Version[]) => (call) => {
      const found = call.result as Difference | undefined;
      if (!Array.isArray(found?.updates) || !Array.isArray(found.wanted)) {
        return 'must return an object with two arrays, `updates` and `wanted`';
      }
      const known = self.readAll();
      const mismatch = describeMismatch(found, keysAhead(known, versions), keysAhead(versions, known));
      return mismatch && `${mismatch}. Which side is behind on that key, if any?`;
    },
  },
  answer: {
    returnsArray: true,
    checkCall: (_self, from: NodeId, message: { readonly type: string }) => (call) => {
      if (message.type !== 'digest') return undefined;
      const compared = lastCallOf('compare', call);
      if (compared === undefined) return 'got a digest, and did not pass it to `compare`';
      return checkDelta(call, from, compared.result as Difference, '`compare`');
    },
  },
  delta: {
    returnsArray: true,
    checkArguments(_to: NodeId, updates: unknown, wanted: unknown) {
      if (!Array.isArray(updates) || !Array.isArray(wanted)) return 'must pass `delta` a node ID and two arrays';
      return updates.includes(undefined)
        ? 'passed undefined as an update. `read` returns that for an unknown key'
        : undefined;
    },
    checkCall: (_self, to: NodeId, updates: readonly Update[], wanted: readonly string[]) => (call) =>
      checkDelta(call, to, { updates, wanted }, 'its caller'),
  },
};

interface MemberState {
  readonly node: GossipNode;
  readonly left: boolean;
}

export const MEMBER_CHECKS: GapChecks<MemberState> = {
  happen: {
    checkCall({ node, left }, { type }: GossipEvent) {
      const { handle } = node;
      let count = 0;
      node.handle = (event) => {
        if (event.type === type) count++;
        return handle.call(node, event);
      };
      return () => {
        node.handle = handle;
        if (left !== false || count === 1) return undefined;
        const action = count === 0 ? 'did not pass it' : `passed it ${count} times`;
        return `got a ${type} event, and ${action} to \`this.node.handle\``;
      };
    },
  },
  leave: {
    checkCall: (self) => () =>
      self.left === false ? 'did not set `this.left`, which tells your other methods to stop' : undefined,
  },
};
