/** Finds a script's cues in real runs, and gives each row the events that explain its cards. */
import type { CreateNode, NodeId } from '../../gossip/types.ts';
import { SeededRandom } from '../../host/node/random.ts';
import { withChanges, type Card } from '../../recording/cards/card.ts';
import type { Crowd, Row, RowEvent, Walkthrough } from '../../recording/walkthrough.ts';
import { readSettings, type Attributes, type Settings } from '../model/settings.ts';
import { describeEntry, describeRead } from './labels.ts';
import { recordRun, type Entry } from './record.ts';
import type { Cue, Script } from './script.ts';

/** Beside those that the script names. A row that would need more skips time instead. */
const MAX_EVENTS = 5;

/** Throws if the script describes a different run. */
export async function traceWalkthrough(
  { attributes, cues }: Script,
  loadNode: (settings: Settings) => Promise<CreateNode>,
): Promise<Walkthrough> {
  const rows: Row[] = [];
  for (const isProblem of [true, undefined]) {
    const own = cues.filter((cue) => cue.isProblem === isProblem);
    if (own.length === 0) continue;
    const run = isProblem === true ? problemAttributes(attributes) : attributes;
    const reader = new RunReader(recordRun(run, own, await loadNode(readSettings(run))), own);
    rows.push(...own.map((cue) => reader.rowFor(cue, cues.indexOf(cue) + 1)));
  }
  return { nodes: readSettings(attributes).nodes, rows };
}

/** `problem-NAME` replaces the attribute `NAME`. */
function problemAttributes(attributes: Attributes): Attributes {
  const inherited = (name: string): string | null =>
    name === 'step' ? String(Math.max(1, readSettings(attributes).step - 1)) : attributes.getAttribute(name);
  return { getAttribute: (name) => attributes.getAttribute(`problem-${name}`) ?? inherited(name) };
}

/** Moves forward through a run, one cue at a time. */
class RunReader {
  readonly #entries: readonly Entry[];
  readonly #timerCues: readonly Cue[];
  readonly #drawn = new Set<Entry>();
  /** The index of the last entry that a row has covered, and that row's round. */
  #position = 0;
  #round = 0;

  constructor(entries: readonly Entry[], cues: readonly Cue[]) {
    this.#entries = entries;
    this.#timerCues = cues.filter(({ event }) => event === 'timer');
  }

  rowFor(cue: Cue, line: number): Row {
    const { isProblem, round, caption, gaps, fanout } = cue;
    const heading = { isProblem, round, caption, gaps };
    const found = this.#find(cue);
    if (found.length === 0 || (typeof cue.node === 'number' && cue.node >= this.#entries[0]!.cards.length)) {
      throw new Error(`Line ${line}: this run has no matching ${cue.event} in round ${round}.`);
    }
    if (fanout !== undefined) return { ...heading, events: [], cards: [], crowd: this.#crowdIn(round, fanout) };

    const end = this.#entries.indexOf(found.at(-1)!) - (cue.event === 'end' ? 1 : 0);
    const named = cue.event === 'end' || cue.event === 'read' ? [] : found;
    const changes = this.#entries.slice(this.#position + 1, end + 1).filter((entry) => this.#changesCard(entry));
    const lastRound = cue.event === 'end' ? [] : changes.filter(({ event }) => event.round === round);
    const choices = [changes, lastRound, []].map((some) => this.#withCauses([...some, ...named]));
    const isFew = (some: Entry[]): boolean =>
      this.#eventsOf(some, named).filter(({ label, isNamed }) => label !== '' && !isNamed).length <= MAX_EVENTS;
    const drawn = choices.find(isFew) ?? choices.at(-1)!;
    const events = this.#eventsOf(drawn, named);
    if (cue.event === 'read') events.push(describeRead(this.#entries[end]!, cue.node as NodeId));

    const skips = changes.some((entry) => !drawn.includes(entry)) || (events[0]?.round ?? round) > this.#round + 1;
    const cards = this.#cardsAt(end, found.at(-1)!.event.at).map((card) => {
      // A jump to the end of a round has no events, and shows what has changed since the previous row.
      const previous = events.length === 0 && this.#round > 0 ? this.#entries[this.#position]!.cards[card.node]! : card;
      const before = events.find((event) => event.before?.node === card.node)?.before ?? previous;
      return { ...card, entries: withChanges(before.entries, card.entries) };
    });
    for (const entry of drawn) this.#drawn.add(entry);
    this.#position = end;
    this.#round = round;
    return { ...heading, skipsTo: skips ? (events.length === 0 ? 'end' : 'event') : undefined, events, cards };
  }

  /** The next entry that matches, or for `all`, every such entry. */
  #find(cue: Cue): Entry[] {
    // A read is not an event, so it may share its position with the previous row.
    const start = cue.event === 'read' ? this.#position : this.#position + 1;
    const found = this.#entries.slice(start).filter(({ event }) => matches(cue, event));
    return cue.from === 'all' || cue.node === 'all' ? found : found.slice(0, 1);
  }

  /** The messages are shuffled, so that a smaller fanout takes a random sample of them. */
  #crowdIn(round: number, fanout: number): Crowd {
    const random = new SeededRandom(round);
    const peers = this.#entries[0]!.cards.map((): NodeId[] => []);
    for (const { event, sent } of this.#entries) {
      if (event.type !== 'turn' || event.round !== round) continue;
      for (const [count, peer] of sent.entries()) peers[event.node]!.splice(random.int(count + 1), 0, peer);
    }
    return { peers, fanout };
  }

  #changesCard(entry: Entry): boolean {
    return entry.cards.some(
      (card, node) => !isSame(card, this.#entries[this.#entries.indexOf(entry) - 1]!.cards[node]!),
    );
  }

  /** A reply is drawn with the event that it answers, unless an earlier row has drawn that. */
  #withCauses(entries: readonly Entry[]): Entry[] {
    const all = new Set(entries);
    for (const { cause } of all) if (cause !== undefined && !this.#drawn.has(cause)) all.add(cause);
    return this.#entries.filter((entry) => all.has(entry));
  }

  #eventsOf(drawn: readonly Entry[], named: readonly Entry[]): RowEvent[] {
    const now = this.#entries[this.#position]!.event.at;
    return drawn.flatMap((entry) => {
      const index = this.#entries.indexOf(entry);
      const isNamed = named.includes(entry) || undefined;
      const event = { ...describeEntry(entry, this.#entries), role: entry.role, isNamed };
      const isNew = index > this.#position;
      const [before, after] = [index - 1, index].map((each) => this.#cardsAt(each, now)[event.node]!);
      const changed = isNew && !isSame(before!, after!) ? { ...event, before } : event;
      const results = drawn.filter(({ cause }) => cause === entry);
      // The start of a round needs no label of its own if all that it led to is a message.
      const isPlain =
        entry.event.type === 'turn' && results.length > 0 && results.every((each) => 'message' in each.event);
      if (!isPlain) return changed;
      return 'before' in changed ? { ...changed, label: '', shortLabel: '' } : [];
    });
  }

  /** The cards after an entry. Each has the share that is left, at time `now`, of a timer that the script is about. */
  #cardsAt(index: number, now: number): Card[] {
    const timers = new Map<NodeId, { id: string; due: number; after: number }[]>();
    for (const { event, timers: started } of this.#entries.slice(0, index + 1)) {
      if (event.type === 'crashed' || event.type === 'restarted') timers.delete(event.node);
      if (event.type === 'timer') {
        const remaining = (timers.get(event.node) ?? []).filter(({ id }) => id !== event.id);
        timers.set(event.node, remaining);
      }
      for (const { node, id, after } of started) {
        const isShown = this.#timerCues.some((cue) =>
          cue.timer === undefined ? cue.node === node : id.startsWith(cue.timer),
        );
        if (isShown) timers.set(node, [...(timers.get(node) ?? []), { id, after, due: event.at + after }]);
      }
    }
    return this.#entries[index]!.cards.map((card) => {
      const [timer] = timers.get(card.node) ?? [];
      return timer === undefined
        ? card
        : { ...card, timer: Number(Math.min(1, (timer.due - now) / timer.after).toFixed(2)) };
    });
  }
}

function isSame(a: Card, b: Card): boolean {
  return a === b || JSON.stringify(a) === JSON.stringify(b);
}

function matches(cue: Cue, event: Entry['event']): boolean {
  if (cue.event === 'end') return event.type === 'round' && event.round === cue.round + 1;
  if (event.round !== cue.round) return false;
  if (cue.from !== undefined) {
    if (!('message' in event) || event.message.type !== cue.event) return false;
    return (cue.from === 'all' || cue.from === event.from) && (cue.node === 'all' || cue.node === event.to);
  }
  if (cue.event === 'read') return true;
  if (event.type === 'timer' && !event.id.startsWith(cue.timer ?? '')) return false;
  const type = cue.event === 'write' ? 'wrote' : cue.event;
  return event.type === type && 'node' in event && event.node === cue.node;
}
