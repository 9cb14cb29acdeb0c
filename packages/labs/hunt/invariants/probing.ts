import type { NodeId } from '../../../../src/gossip/types.ts';
import { historyOf, sendsOf, timersOf, type NodeConfig, type Snapshot } from '../node-snapshot.ts';
import { pendingProbe, probesIn } from './probe-history.ts';
import type { Mismatch, Invariant } from './invariant.ts';
import { livePeers, formatNodes } from './node-lists.ts';

export const probing: Invariant = {
  description: 'Each round, a node pings one live peer. If no ack arrives in time, it starts an indirect probe.',
  needs: 'probes',
  isAboutMessages: true,
  check(now, config) {
    if (now.event.type === 'round') return checkPing(now, config) ?? checkProbeOrder(now, config);
    return now.event.type === 'timer' ? checkIndirectProbe(now, config, now.event.id) : undefined;
  },
};

function checkPing(now: Snapshot, config: NodeConfig): Mismatch | undefined {
  const live = livePeers(now, config);
  const probes = probesIn(now);
  const targets = probes.map(({ target }) => target);
  const count = Math.min(1, live.length);
  if (probes.length !== count || !targets.every((target) => live.includes(target))) {
    return {
      actual: `pings ${formatNodes(targets)}`,
      expected:
        count === 0 ? 'no ping: no live peers' : `a ping to a peer that it considers alive: ${formatNodes(live)}`,
    };
  }
  const [probe] = probes;
  if (probe === undefined) return undefined;
  const { seq } = probe;
  if ([...historyOf(now.before)].some((past) => probesIn(past).some((other) => other.seq === seq))) {
    return { actual: `uses seq ${seq} for two different pings`, expected: 'a new seq for each ping' };
  }
  const ping = sendsOf(now).find(({ message }) => message.type === 'ping' && message.seq === seq)!;
  if (ping.message.origin !== now.node)
    return {
      actual: `names node ${ping.message.origin} as the origin of its ping`,
      expected: `node ${now.node}, which started the probe`,
    };
  if (timersOf(now).some(({ after }) => after === config.pingTimeout)) return undefined;
  return {
    actual: 'sets no timer for its ping',
    expected: `one that fires after pingTimeout, ${config.pingTimeout} ms`,
  };
}

/** Round-robin probes every peer once per pass. After any suspicion, several orders are valid, so the check stops. */
function checkProbeOrder(now: Snapshot, { members, probeOrder }: NodeConfig): Mismatch | undefined {
  const past = [...historyOf(now)];
  if (probeOrder !== 'round-robin' || past.some(({ view }) => view.beliefs.size > 0)) return undefined;
  const targets = past
    .flatMap(probesIn)
    .map(({ target }) => target)
    .reverse();
  const others = members.filter((member) => member !== now.node);
  const pass = targets.slice(Math.floor((targets.length - 1) / others.length) * others.length);
  if (new Set(pass).size === pass.length) return undefined;
  return {
    actual: `pings node ${pass.at(-1)} again`,
    expected: `${formatNodes(others.filter((other) => !pass.includes(other)))} first, to finish the pass`,
  };
}

/** Ping-reqs must be sent when the pending probe's timer fires, and only then. */
function checkIndirectProbe(now: Snapshot, config: NodeConfig, timer: string): Mismatch | undefined {
  const probe = pendingProbe(now.before);
  const requests = sendsOf(now).filter(({ message }) => message.type === 'ping-req');
  const isDue = probe !== undefined && timerOf(now, probe.seq, config) === timer;
  // Once the target is considered dead, giving up and continuing are both valid.
  if (isDue && requests.length === 0 && now.before!.view.beliefs.get(probe.target) === 'dead') return undefined;
  const proxies = isDue ? livePeers(now, config).filter((peer) => peer !== probe.target) : [];
  const count = Math.min(config.proxies, proxies.length);
  const recipients = requests.map(({ to }) => to);
  if (
    recipients.length !== count ||
    new Set(recipients).size !== count ||
    !recipients.every((peer) => proxies.includes(peer))
  ) {
    return {
      actual: `sends a ping-req to ${formatNodes(recipients)}`,
      expected: isDue
        ? describePingReqs(count, proxies)
        : 'no ping-req: that ping was acked, or is from an earlier probe',
    };
  }
  const wrong = requests.find(({ message }) => message.seq !== probe!.seq || message.target !== probe!.target)?.message;
  return (
    wrong && {
      actual: `requests a ping to node ${wrong.target} with seq ${wrong.seq}`,
      expected: `to node ${probe!.target}, with seq ${probe!.seq}`,
    }
  );
}

function describePingReqs(count: number, proxies: readonly NodeId[]): string {
  if (proxies.length === 0) return 'no ping-req: the target is the only peer left';
  if (count === 0) return 'no ping-req: proxies is 0';
  return `a ping-req to ${count === proxies.length ? '' : `${count} of these: `}${formatNodes(proxies)}`;
}

/** The timer that was set together with a ping. */
function timerOf(now: Snapshot, seq: number, { pingTimeout }: NodeConfig): string | undefined {
  const snapshot = [...historyOf(now)].find((past) => probesIn(past).some((probe) => probe.seq === seq));
  return snapshot && timersOf(snapshot).find(({ after }) => after === pingTimeout)?.id;
}
