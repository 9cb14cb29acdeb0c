/** Reads each sentence of a story back, and checks what it says against the trace. It never looks at a recording. */
import type { Scenario } from '../../../../src/sim/scenario.ts';

type Event = Record<string, any>;
type Rule = readonly [pattern: string, isTrue: (...groups: any[]) => unknown];

const PLACEHOLDERS: Record<string, string> = {
  '#': String.raw`(\d+(?:[.,]\d+)*)`,
  '@': String.raw`((?:[Nn]odes? [\d, and]*\d)|\d+ nodes)`,
  '%': '("[^"]*"|(?:the|a) tombstone)',
};

function matches(event: Event, wanted: Event): boolean {
  const fieldOf = (name: string) => (name === 'kind' ? event.message?.type : (event[name] ?? event.update?.[name]));
  return Object.entries(wanted).every(([name, value]) => fieldOf(name) === value);
}

function names(phrase: string, nodes: number[]): boolean {
  const numbers = phrase.match(/\d+/g)!.map(Number);
  const distinct = new Set(nodes);
  if (/^\d/.test(phrase)) return numbers[0] === distinct.size;
  return numbers.length === distinct.size && numbers.every((node) => distinct.has(node));
}

/** The cluster after `events`. */
function replay(events: Event[], { nodes }: Scenario) {
  const all = Array.from({ length: nodes }, (_, id) => ({
    id,
    isUp: true,
    isHot: false,
    picks: 0,
    value: undefined as string | undefined,
    beliefs: new Map(),
  }));
  const wronged = new Set();
  for (const event of events) {
    const node = all[event.node]!;
    if (event.type === 'sent') all[event.to]!.picks++;
    if (event.type === 'crashed' || event.type === 'recovered') node.isUp = event.type === 'recovered';
    if (event.type === 'restarted') Object.assign(node, { isUp: true, isHot: false, value: undefined });
    if (event.type === 'empty') Object.assign(node, { isHot: false, value: undefined });
    if (event.type === 'cooled' && event.key === 'rumor') node.isHot = false;
    if (event.type === 'learned' && event.update.key === 'rumor')
      Object.assign(node, { isHot: true, value: event.update.value });
    if (event.type === 'believes') node.beliefs.set(event.peer, event.belief);
    if (event.belief === 'dead' && all[event.peer]!.isUp) wronged.add(event.peer);
  }
  const live = all.filter(({ isUp }) => isUp);
  const holding = (value: string | undefined) => live.filter((node) => node.value === value).length;
  const aware = (peer: number) => live.filter(({ beliefs }) => beliefs.get(peer) === 'dead').length;
  return {
    all,
    holding,
    aware,
    live: live.length,
    reached: live.length - holding(undefined),
    hot: live.filter(({ isHot }) => isHot).length,
    wronged: wronged.size,

    falselyDead: live.filter(({ id }) => aware(id) > 0).length,
  };
}

/** What had become of the peer's refutation when the event `death` declared it dead. */
function refutationAt(trace: Event[], death: Event, scenario: Scenario) {
  const events = trace.slice(0, trace.indexOf(death));
  const key = `member/${death.peer}`;
  const incarnation = (update?: Event) => Math.floor(((update?.version ?? 1) - 1) / 3);
  const sinceRestart = (node: number) =>
    events.slice(events.findLastIndex((event) => matches(event, { type: 'restarted', node })) + 1);
  const storedAt = (node: number) =>
    sinceRestart(node).findLast((event) => matches(event, { type: 'learned', node, key }))?.update;
  const belief = events.findLast((event) => matches(event, { node: death.node, peer: death.peer }))?.belief;
  const refutes = (update?: Event) =>
    update?.key === key && incarnation(update) > (belief === 'suspect' ? incarnation(storedAt(death.node)) : 0);
  const informed = replay(events, scenario).all.filter(({ id, isUp }) => isUp && refutes(storedAt(id)));
  return {
    hasRefuted: events.some((event) => matches(event, { node: death.peer, value: 'alive' }) && refutes(event.update)),
    wasDelivered: sinceRestart(death.node).some(
      (event) => matches(event, { type: 'delivered', to: death.node }) && event.message.updates?.some(refutes),
    ),
    informed: informed.length,
    isHot: informed.some(({ id }) => events.findLast((event) => matches(event, { node: id, key }))!.type === 'learned'),
  };
}

/** The facts of a finished run, and a pattern for each failure that its ending must mention. */
export function outcomeOf(trace: Event[], scenario: Scenario, hasProbes: boolean) {
  const { all, live, reached, aware, wronged, falselyDead } = replay(trace, scenario);
  const crashes = all.filter(({ isUp }) => hasProbes && !isUp).map(({ id }) => ({ node: id, aware: aware(id) }));
  const values = new Set(all.filter(({ isUp }) => isUp).map(({ value }) => value || undefined));
  const failures = [
    values.size > 1 && /disagree|\d+ of \d+ nodes/,
    wronged > 0 && /wrongly declared|each side considers/,
    falselyDead > 0 && /considered dead by|each side considers/,
    crashes.some((crash) => crash.aware < live) && /is down, but|found out/,
  ];
  return {
    facts: {
      live,
      reached,
      missed: live - reached,
      crashes,
      stillDead: falselyDead,
      falseDeaths: Array(wronged).fill({}),
    },
    failures: failures.filter((pattern) => pattern !== false),
  };
}

function rulesFor(trace: Event[], scenario: Scenario, round: number): Rule[] {
  const upTo = (last: number) => trace.filter((event) => event.round <= last);
  const after = (last: number) => replay(upTo(last), scenario);
  const [before, now] = [after(round - 1), after(round)];
  const ever = (type: string, wanted: Event = {}) =>
    upTo(round).filter((event) => event.type === type && matches(event, wanted));
  const all = (type: string, wanted: Event = {}) => ever(type, { round, ...wanted });
  const has = (type: string, wanted: Event = {}) => all(type, wanted).length > 0;
  const receivers = (wanted: Event) => all('sent', wanted).map(({ to }) => to);
  const happensTo = (type: string) => (phrase: string) =>
    names(
      phrase,
      all(type).map(({ node }) => node),
    );
  const hasFault = (wanted: Event) => scenario.faults.some((fault) => matches(fault, wanted));
  const acksOf = (node: number, peer: number, when: number) => {
    const pings = all('sent', { round: when, from: node, to: peer, kind: 'ping' });
    const { seq } = pings.find(({ message }) => message.origin === node)!.message;
    return all('delivered', { round: when, to: node, kind: 'ack' }).filter(
      ({ message }) => message.seq === seq && message.origin === node,
    );
  };
  const compares = (winner: string, loser: string, reason?: string) => {
    const [won, lost] = [winner, loser].map((value) => ever('wrote', { value })[0]!.update);
    if (reason === undefined) return true;
    const difference = reason.includes('tie')
      ? won.version === lost.version && won.writer - lost.writer
      : won.version - lost.version;
    return reason.includes('higher') ? Number(difference) > 0 : Number(difference) < 0;
  };
  const picks = now.all.map((node) => node.picks);
  const unpicked = ({ all: nodes }: typeof now) => nodes.filter((node) => node.picks === 0).map(({ id }) => id);
  return [
    ['@ crash', happensTo('crashed')],
    ['@ restarts? with', happensTo('restarted')],
    ['@ comes? back', happensTo('recovered')],
    [
      'A partition splits the network: # nodes cannot reach the other #',
      (a, b) => hasFault({ at: round, loss: 1 }) && a + b === scenario.nodes,
    ],
    [
      'one-way partition begins: nodes # to # cannot reach nodes # to #',
      (first, last, low, high) =>
        hasFault({ at: round, oneWay: true }) &&
        all('lost', { reason: 'cut' }).every(
          ({ from, to }) => first <= from && from <= last && low <= to && to <= high,
        ),
    ],
    ['The partition heals', () => hasFault({ until: round }) && !has('lost', { reason: 'cut' })],
    ['some nodes still consider live peers dead', () => before.falselyDead > 0],
    ['becomes slow: its messages now take # ms', (latency) => hasFault({ at: round, latency })],

    ['ode # picks @', (from, peers) => names(peers, receivers({ from }))],
    [
      '# nodes? picks? peers in this round, and #',
      (count, missed) => new Set(all('sent').map(({ from }) => from)).size === count && unpicked(now).length === missed,
    ],
    ['It took longest for @', (nodes) => names(nodes, unpicked(before)) && unpicked(now).length === 0],
    [
      'each node was picked #(?: to #)? times',
      (least, most = least) => least === Math.min(...picks) && most === Math.max(...picks),
    ],
    ['The run stalls', () => ever('sent').length === 0],

    ['A client starts a rumor on node #', (node) => has('wrote', { node })],
    ['A client writes % on node #', (value, node) => has('wrote', { node, value })],
    [
      'on node #, which pushes it to @',
      (from, peers) => {
        const pushes = all('sent', { from, kind: 'push', at: all('round')[0]!.at });
        const withRumor = pushes.filter(({ message }) => message.updates.some(({ key }: Event) => key === 'rumor'));
        return names(
          peers,
          withRumor.map(({ to }) => to),
        );
      },
    ],
    [
      'at once: % on node #, and % on node #',
      (a, first, b, second) => has('wrote', { node: first, value: a }) && has('wrote', { node: second, value: b }),
    ],
    [
      '^(?:In a sync, n|N)ode # (?:now spreads the rumor too, and )?tells node #',
      (from, node) => has('learned', { from, node }),
    ],
    [
      '# nodes? had it, but lost it',
      (count) =>
        now.all.filter(({ id, isUp, value }) => isUp && !value && ever('learned', { node: id }).length > 0).length ===
        count,
    ],
    ['the last live node to hear', () => now.reached === now.live && before.reached < now.live],
    ["Node #'s (\\S+) to node # (?:is lost|stops)", (from, kind, to) => has('lost', { from, to, kind })],
    [
      'Node # pushes to node #, which already knows',
      (from, to) => has('delivered', { from, to, news: 0 }) && before.all[to]!.value !== undefined,
    ],
    ['Node # pushes to node #.*sends a reply', (to, from) => has('sent', { from, to, kind: 'feedback' })],
    [
      '(?:rumor (?:has )?reached|reaches only|rumor on) # of # nodes',
      (reached, live) => now.reached === reached && now.live === live,
    ],
    ['cools on node #', (node) => has('cooled', { node })],
    [
      'After # redundant push(?:es in a row)?, the rumor cools on node #',
      (count, to) => {
        const cooled = all('cooled', { node: to }).at(-1)!;
        const replies = ever('delivered', { to, kind: 'feedback' }).filter(({ at }) => at <= cooled.at);
        // Of the replies that arrive in the same instant, any may have been the last to count.
        return replies.some(({ at }, index) => {
          const lastNews = replies.slice(0, index + 1).findLastIndex(({ message }) => message.news);
          return at === replies.at(-1)!.at && index - lastNews === count;
        });
      },
    ],
    [
      'node #, which stops pushing',
      (from) =>
        !trace.some(
          (event) =>
            matches(event, { round: round + 1, type: 'sent', from, kind: 'push' }) && event.message.updates.length > 0,
        ),
    ],
    ['# nodes? (?:is|are) still spreading it', (count) => now.hot === count],
    ['still hot on #', (count) => now.hot === count],
    ['they all stopped spreading it|no node spreads it anymore', () => now.hot === 0],
    ['It missed #', (count) => now.holding(undefined) === count],
    ['no live node has the rumor', () => now.reached === 0],
    [
      'The (?:write of %|delete) was lost',
      (value = '') => ever('wrote', { value }).length > 0 && now.holding(value) === 0,
    ],
    ['Node # discards its tombstone', (node) => before.all[node]!.value === '' && now.all[node]!.value === undefined],
    [
      'All # live nodes? know the rumor (?:after|by round) #',
      (live, when) => now.reached === live && now.live === live && after(when).holding(undefined) === 0,
    ],

    [
      'Node # replaces % with %.(?: (.+))?',
      (node, loser, value, reason) =>
        before.all[node]!.value === loser && has('learned', { node, value }) && compares(value, loser, reason),
    ],
    [
      'Node # gets %, but keeps %.(?: (.+))?',
      (to, loser, value, reason) =>
        all('delivered', { to }).some(({ message }) =>
          message.updates?.some((update: Event) => update.value === loser),
        ) &&
        now.all[to]!.value === value &&
        compares(value, loser, reason),
    ],
    [
      'A (sync|push) carries (?:%|the rumor) to the other side, from node # to node #',
      (carrier, value = 'a', from, node) =>
        has('learned', { from, node, value }) &&
        has('delivered', { from, to: node, kind: carrier === 'sync' ? 'delta' : 'push' }),
    ],
    ['Now # of # live nodes hold %', (count, live, value) => now.holding(value) === count && now.live === live],
    ['every live node holds %', (value) => now.holding(value) === now.live],
    ['still disagree: # nodes? holds? %', (count, value) => now.holding(value) === count && count < now.live],
    ['no live node holds a value', () => now.reached === now.holding('')],

    [
      'ode # pings node #, (.*)',
      (node, peer, outcome) =>
        acksOf(node, peer, round).some(({ from }) => from === peer) === outcome.includes('gets an ack'),
    ],
    ['Node # asks @ to ping', (from, proxies) => names(proxies, receivers({ from, kind: 'ping-req' }))],
    [
      '(No|Despite an) ack(?: has arrived, so|,) node # \\D+ #',
      (claim, node, peer) => (acksOf(node, peer, round - 1).length === 0) === (claim === 'No'),
    ],
    [
      'ode # (wrongly )?declares node # dead',
      (node, wrongly, peer) =>
        has('believes', { node, peer, belief: 'dead' }) && now.all[peer]!.isUp === (wrongly !== undefined),
    ],
    ['ode # suspects node #', (node, peer) => has('believes', { node, peer, belief: 'suspect' })],
    [
      '(?:is late, so|also reach) node # (?:too late, so it )?suspects (?:healthy )?node #',
      (node, peer) =>
        has('believes', { node, peer, belief: 'suspect' }) &&
        acksOf(node, peer, round - 1).length === 0 &&
        all('sent', { round: round - 1, from: peer, kind: 'ack' }).some(({ message }) => message.origin === node),
    ],
    [
      'Node # wrongly declares node # dead: (.+)',
      (node, peer, reason) => {
        const death = all('believes', { node, peer, belief: 'dead' })[0]!;
        const { hasRefuted, wasDelivered, informed, isHot } = refutationAt(trace, death, scenario);
        if (reason.includes('disregards')) return wasDelivered;
        const suspicion = trace
          .slice(0, trace.indexOf(death))
          .findLast(
            (event) =>
              matches(event, { node, peer, belief: 'suspect' }) ||
              matches(event, { node, writer: peer, value: 'suspect' }),
          )!;
        if (death.at - suspicion.at < scenario.suspicionTimeout) return reason.includes('does not wait');
        if (reason.includes('has not refuted')) return !hasRefuted;
        if (!hasRefuted || wasDelivered) return false;
        if (reason.includes('cannot reach')) return has('lost', { reason: 'cut' });
        return reason.includes(` ${informed} of ${now.live} `) && reason.includes(isHot ? 'on its way' : 'cooled');
      },
    ],
    [
      'The other side tells node # that its neighbor, node #, is dead',
      (node, peer) => {
        const side = scenario.faults.find((fault) => fault.type === 'link')!.from as number[];
        const isAcross = ({ from }: Event) => side.includes(from) !== side.includes(node);
        const isNeighbor = side.includes(peer) === side.includes(node);
        return (
          isNeighbor && has('believes', { node, peer, belief: 'dead' }) && all('delivered', { to: node }).some(isAcross)
        );
      },
    ],
    [
      'After # rounds? of suspicion, node # \\D+ #',
      (rounds, node, peer) => {
        const { at } = all('believes', { node, peer, belief: 'dead' })[0]!;
        return ever('believes', { node, peer, belief: 'suspect' }).some(
          (event) => Math.abs(at - event.at - 1000 * rounds) <= 50,
        );
      },
    ],
    [
      'as a rumor: node # tells nodes? #',
      (from, node) => has('delivered', { from, to: node }) && has('believes', { node, belief: 'dead' }),
    ],
    [
      'Node # syncs with node #(, which)?',
      (from, to, isDead) =>
        has('delivered', { from, to, kind: 'digest' }) && (!isDead || before.all[from]!.beliefs.get(to) === 'dead'),
    ],
    ['Node # hears .* refutes it', (node) => has('learned', { node, key: `member/${node}`, value: 'alive' })],
    [
      'Node # hears that it .*(suspect|dead)',
      (to, value) =>
        all('delivered', { to }).some(({ message }) =>
          message.updates?.some((update: Event) => matches(update, { key: `member/${to}`, value })),
        ),
    ],
    ['node # considers node # alive again', (node, peer) => has('believes', { node, peer, belief: 'alive' })],
    ['live node # is considered dead by #', (node, peers) => now.falselyDead === 1 && now.aware(node) === peers],
    ['(?:[Aa]t the end|so far), # live node', (count) => now.falselyDead === count],
    ['partition healed in round #', (until) => hasFault({ until, loss: 1 })],
    [
      'from round # on, no live node was considered dead',
      (when) => after(when).falselyDead === 0 && now.falselyDead === 0,
    ],
    [
      'all # live nodes know that nodes # and # are dead',
      (live, a, b) => now.aware(a) === live && now.aware(b) === live,
    ],
    [
      'By round #, all # live nodes know that node #',
      (when, live, peer) =>
        now.aware(peer) === live && now.live === live && after(when).aware(peer) === after(when).live,
    ],
    [
      '[Oo]nly # of # live nodes (?:have )?found out that node #',
      (count, live, peer) => now.aware(peer) === count && now.live === live,
    ],
    ['Node # is (down|back)\\b', (node, state) => now.aware(node) === 0 && now.all[node]!.isUp === (state === 'back')],
    ['# live nodes? (?:was|were) wrongly declared', (count) => now.wronged === count],
    ['no live node is considered dead anymore', () => now.falselyDead === 0],
    [
      'each side (still )?considers (most of the|the) other',
      (isHealing, share) => {
        const side = scenario.faults.find((fault) => fault.type === 'link')!.from as number[];
        const beliefs = (isHealing ? before : now).all.flatMap((node) =>
          now.all
            .filter(({ id }) => side.includes(id) !== side.includes(node.id))
            .map(({ id }) => node.beliefs.get(id)),
        );
        const dead = beliefs.filter((belief) => belief === 'dead').length;
        return share === 'the' ? dead === beliefs.length : dead > beliefs.length / 2;
      },
    ],
    ['Node # refuted .* never declared dead', (peer) => ever('believes', { peer, belief: 'dead' }).length === 0],
    ['Node # restarted in round #', (node, round) => ever('restarted', { node, round }).length > 0],
    ['[Nn]o live node was declared dead', () => now.wronged === 0 && now.falselyDead === 0],
    [
      'floods the network: it sends # (\\S+) messages',
      (count, kind) => ever('round').some((event) => all('sent', { round: event.round, kind }).length === count),
    ],
  ];
}

function parse(group: string | undefined) {
  if (group === undefined) return group;
  if (group.endsWith(' tombstone')) return '';
  if (/^[\d,]+$/.test(group)) return Number(group.replaceAll(',', ''));
  return /^[\d."]/.test(group) && !group.endsWith(' nodes') ? JSON.parse(group) : group;
}

/** A sentence that no rule understands counts as false, so a new sentence needs a new rule. */
export function isTrue(sentence: string, round: number, trace: Event[], scenario: Scenario): boolean {
  const verdicts = rulesFor(trace, scenario, round).flatMap(([pattern, check]) => {
    const match = new RegExp(pattern.replaceAll(/[#@%]/g, (sign) => PLACEHOLDERS[sign]!)).exec(sentence);
    return match === null ? [] : [Boolean(check(...match.slice(1).map(parse)))];
  });
  return verdicts.length > 0 && !verdicts.includes(false);
}
