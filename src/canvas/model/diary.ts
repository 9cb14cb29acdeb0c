import type { NodeId, Update } from '../../gossip/types.ts';
import type { TraceEvent } from '../../host/node/trace.ts';
import type { Recording } from '../../recording/recording.ts';
import type { Session } from '../../recording/session.ts';

const MOST_KEYS = 3;
/** What only the messages of the steps say about themselves. */
interface Said {
  readonly type: string;
  readonly key?: string;
  readonly version?: number;
  readonly writer?: NodeId;
  readonly news?: boolean;
  readonly seq?: number;
  readonly origin?: NodeId;
  readonly target?: NodeId;
}

interface Known {
  readonly update: Update;
  readonly round: number;
  readonly from: NodeId | undefined;
  /** The round in which it lost interest. */
  cooled: number | undefined;
  /** Answers in a row that it was no news. */
  unnecessary: number;
  /** How often it was told to somebody. */
  told: number;
}

interface Probe {
  readonly target: NodeId;
  readonly seq: number;
  readonly round: number;
  readonly helpers: NodeId[];
  answered: { readonly round: number; readonly from: NodeId } | undefined;
}

export type StateRow = readonly [label: string, value: string];

/** What one node knows, tells and waits for, read off the trace. */
export class Diary {
  readonly #node: NodeId;
  readonly #known = new Map<string, Known>();
  #probe: Probe | undefined;
  #pinged = 0;

  constructor(node: NodeId) {
    this.#node = node;
  }

  readonly listen = (event: TraceEvent): void => {
    switch (event.type) {
      case 'learned':
        if (event.node === this.#node) this.#known.set(event.update.key, { update: event.update, round: event.round, from: event.from, cooled: undefined, unnecessary: 0, told: 0 });
        break;
      case 'cooled': {
        const known = event.node === this.#node ? this.#known.get(event.key) : undefined;
        if (known !== undefined) known.cooled = event.round;
        break;
      }
      case 'restarted':
        if (event.node !== this.#node) break;
        this.#known.clear();
        this.#probe = undefined;
        break;
      case 'sent':
        if (event.from === this.#node) this.#sends(event.round, event.to, event.message, event.message.updates ?? []);
        break;
      case 'delivered':
        if (event.to === this.#node) this.#hears(event.round, event.from, event.message);
        break;
    }
  };

  /** In words: what it knows and whether it still spreads it, and whom it is looking after. */
  words(session: Session): string[] {
    const { recording } = session;
    const all = this.#stored(session);
    const lines = all.slice(0, MOST_KEYS).map((known) => knownWords(known, recording, all.length > 1));
    const shown = all.length > MOST_KEYS ? [...lines, `and ${all.length - MOST_KEYS} more`] : lines;
    return [...(shown.length === 0 ? [] : [`knows ${shown.join('; ')}`]), ...(recording.features.includes('probes') ? [this.#probeWords()] : [])];
  }

  /** The same as a table: the watched key in full, and a few others briefly. */
  rows(session: Session): StateRow[] {
    const { key, features, scenario } = session.recording;
    const others = this.#stored(session).filter(({ update }) => update.key !== key);
    const watched = this.#known.get(key);
    const rows: StateRow[] = [];
    if (watched !== undefined) {
      const { update, from, round, cooled } = watched;
      const hot = features.includes('decay') ? `hot, ${counterWords(watched, scenario)}` : 'hot';
      rows.push(
        ['Holds', quoted(update)],
        ['Version', `${update.version}, writer ${update.writer}`],
        ['Learned', `round ${round}, from ${from ?? 'a client'}`],
        ['Rumor', cooled === undefined ? hot : `cooled in round ${cooled}`],
      );
    } else if (scenario.writes.length > 0) {
      rows.push(['Holds', 'no value']);
    }
    for (const { update, cooled } of others.slice(0, MOST_KEYS)) {
      rows.push([update.key, `${quoted(update)} v${update.version}${cooled === undefined ? ', hot' : ''}`]);
    }
    if (others.length > MOST_KEYS) rows.push(['Other keys', String(others.length - MOST_KEYS)]);
    if (this.#probe !== undefined) rows.push(['Last probe', `${this.#probe.target}, ${probeOutcome(this.#probe)}`]);
    return rows;
  }

  #stored(session: Session): Known[] {
    // The trace does not show a key being dropped, as an expired tombstone is.
    for (const key of this.#known.keys()) if (session.read(this.#node, key) === undefined) this.#known.delete(key);
    // What is hot is told first, and of that the latest.
    return [...this.#known.values()].reverse().sort((a, b) => Number(a.cooled !== undefined) - Number(b.cooled !== undefined));
  }

  #sends(round: number, to: NodeId, message: Said, updates: readonly Update[]): void {
    for (const update of updates) {
      const known = this.#known.get(update.key);
      if (known !== undefined) known.told++;
    }
    if (message.type === 'ping' && message.origin === this.#node) {
      this.#pinged++;
      this.#probe = { target: to, seq: message.seq ?? this.#pinged, round, helpers: [], answered: undefined };
    }
    if (message.type === 'ping-req' && message.seq === this.#probe?.seq) this.#probe?.helpers.push(to);
  }

  #hears(round: number, from: NodeId, message: Said): void {
    if (message.type === 'feedback') {
      const known = this.#known.get(message.key ?? '');
      if (known === undefined || known.update.version !== message.version || known.update.writer !== message.writer) return;
      known.unnecessary = message.news === true ? 0 : known.unnecessary + 1;
    }
    const probe = this.#probe;
    if (message.type === 'ack' && probe !== undefined && message.origin === this.#node && message.seq === probe.seq) probe.answered ??= { round, from };
  }

  #probeWords(): string {
    const probe = this.#probe;
    if (probe === undefined) return 'has not probed a peer yet';
    const asked = probe.helpers.length === 0 ? '' : `, timed out, sent ping-req to ${probe.helpers.join(' ')}`;
    const { answered } = probe;
    const end = answered === undefined ? ', no ack yet' : answered.from === probe.target ? ', acked' : `, acked via ${answered.from}`;
    return `probe: pinged ${probe.target} in round ${probe.round}${asked}${end}`;
  }
}

function quoted({ value }: Update): string {
  return value === '' ? 'a tombstone' : `“${value}”`;
}

function probeOutcome({ target, helpers, answered }: Probe): string {
  if (answered !== undefined) return answered.from === target ? 'acked' : `acked via ${answered.from}`;
  return helpers.length === 0 ? 'no ack' : `no ack via ${helpers.join(', ')}`;
}

/** `briefly`: among others, where there is no room to explain the counter each time. */
function knownWords(known: Known, { features, scenario: settings }: Recording, briefly: boolean): string {
  const { update, round, from, cooled } = known;
  const source = from === undefined ? 'written locally' : `from ${from}`;
  const what = `${update.key} “${update.value}”, version ${update.version} (${source}, round ${round})`;
  if (cooled !== undefined) return `${what}, cooled in round ${cooled}`;
  if (!features.includes('decay')) return `${what}, hot`;
  return `${what}, hot: ${briefly && settings.decay === 'feedback-counter' ? `counter ${known.unnecessary} of ${settings.k}` : counterWords(known, settings)}`;
}

function counterWords({ unnecessary, told }: Known, { decay, k }: Recording['scenario']): string {
  switch (decay) {
    case 'feedback-counter':
      return `counter ${unnecessary} of ${k} redundant pushes in a row`;
    case 'feedback-coin':
      return `each redundant push cools it with probability 1/${k}`;
    case 'blind-counter':
      return `counter ${told} of ${k} pushes`;
    case 'blind-coin':
      return `each push cools it with probability 1/${k}`;
  }
}
