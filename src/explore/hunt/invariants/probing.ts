import type { NodeId } from '../../../gossip/types.ts';
import { backFrom, sendsOf, timersOf, type Given, type Moment } from '../moment.ts';
import { openProbe, probesIn } from './probe.ts';
import type { Broken, Promised } from './invariant.ts';
import { livingFor, nodes } from './words.ts';

export const asks: Promised = {
  sentence: 'Each round, a node pings one live peer. If no ack arrives in time, it starts an indirect probe.',
  since: 5,
  isAboutTalk: true,
  broken(now, given) {
    if (now.event.type === 'round') return wrongPing(now, given) ?? wrongTurn(now, given);
    return now.event.type === 'timer' ? wrongHelp(now, given, now.event.id) : undefined;
  },
};

function wrongPing(now: Moment, given: Given): Broken | undefined {
  const living = livingFor(now, given);
  const probes = probesIn(now);
  const targets = probes.map(({ target }) => target);
  const count = Math.min(1, living.length);
  if (probes.length !== count || !targets.every((target) => living.includes(target))) {
    return {
      did: `pings ${nodes(targets)}`,
      right: count === 0 ? 'no ping: no live peers' : `a ping to a peer that it considers alive: ${nodes(living)}`,
    };
  }
  const [probe] = probes;
  if (probe === undefined) return undefined;
  const { seq } = probe;
  if ([...backFrom(now.before)].some((past) => probesIn(past).some((other) => other.seq === seq))) {
    return { did: `uses seq ${seq} for two different pings`, right: 'a new seq for each ping' };
  }
  const ping = sendsOf(now).find(({ message }) => message.type === 'ping' && message.seq === seq)!;
  if (ping.message.origin !== now.node)
    return {
      did: `names node ${ping.message.origin} as the origin of its ping`,
      right: `node ${now.node}, which started the probe`,
    };
  if (timersOf(now).some(({ after }) => after === given.pingTimeout)) return undefined;
  return { did: 'sets no timer for its ping', right: `one that fires after pingTimeout, ${given.pingTimeout} ms` };
}

/** Each peer once, before anybody has their second turn. Once somebody was accused, more than one order is right. */
function wrongTurn(now: Moment, { members, probeOrder }: Given): Broken | undefined {
  const past = [...backFrom(now)];
  if (probeOrder !== 'round-robin' || past.some(({ view }) => view.beliefs.size > 0)) return undefined;
  const targets = past
    .flatMap(probesIn)
    .map(({ target }) => target)
    .reverse();
  const others = members.filter((member) => member !== now.node);
  const turn = targets.slice(Math.floor((targets.length - 1) / others.length) * others.length);
  if (new Set(turn).size === turn.length) return undefined;
  return {
    did: `pings node ${turn.at(-1)} again`,
    right: `${nodes(others.filter((other) => !turn.includes(other)))} first, to finish the pass`,
  };
}

/** Helpers are asked when the timer of the open ping goes off, and only then. */
function wrongHelp(now: Moment, given: Given, timer: string): Broken | undefined {
  const probe = openProbe(now.before);
  const asked = sendsOf(now).filter(({ message }) => message.type === 'ping-req');
  const isDue = probe !== undefined && timerOf(now, probe.seq, given) === timer;
  // Once the target is believed dead, it is as right to give up as to go on.
  if (isDue && asked.length === 0 && now.before!.view.beliefs.get(probe.target) === 'dead') return undefined;
  const helpers = isDue ? livingFor(now, given).filter((peer) => peer !== probe.target) : [];
  const count = Math.min(given.proxies, helpers.length);
  const told = asked.map(({ to }) => to);
  if (told.length !== count || new Set(told).size !== count || !told.every((peer) => helpers.includes(peer))) {
    return {
      did: `sends a ping-req to ${nodes(told)}`,
      right: isDue ? helpWanted(count, helpers) : 'no ping-req: that ping was acked, or is from an earlier probe',
    };
  }
  const wrong = asked.find(({ message }) => message.seq !== probe!.seq || message.target !== probe!.target)?.message;
  return (
    wrong && {
      did: `requests a ping to node ${wrong.target} with seq ${wrong.seq}`,
      right: `to node ${probe!.target}, with seq ${probe!.seq}`,
    }
  );
}

function helpWanted(count: number, helpers: readonly NodeId[]): string {
  if (helpers.length === 0) return 'no ping-req: the target is the only peer left';
  if (count === 0) return 'no ping-req: proxies is 0';
  return `a ping-req to ${count === helpers.length ? '' : `${count} of these: `}${nodes(helpers)}`;
}

/** The timer that was set together with a ping. */
function timerOf(now: Moment, seq: number, { pingTimeout }: Given): string | undefined {
  const moment = [...backFrom(now)].find((past) => probesIn(past).some((probe) => probe.seq === seq));
  return moment && timersOf(moment).find(({ after }) => after === pingTimeout)?.id;
}
