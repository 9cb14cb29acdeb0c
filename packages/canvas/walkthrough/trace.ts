/** Finds a script's cues in real runs, and gives each row the events that explain its cards. */
import type { CreateNode, NodeId } from '../../../src/gossip/types.ts';
import { SeededRandom } from '../../../src/host/node/random.ts';
import { withChanges, type Card } from '../../../src/recording/cards/card.ts';
import type { Crowd, Row, RowEvent, Walkthrough } from '../../../src/recording/walkthrough.ts';
import { readSettings, type Attributes, type Settings } from '../run/settings.ts';
import { describeEntry, describeRead } from './labels.ts';
import { recordRun, type Entry } from './record.ts';
import { recordMembers, type Runtime } from './record-members.ts';
import type { Cue, Script } from './script.ts';
import { findStep } from '../../../src/course/content/course-steps.ts';

/** Beside those that the script names. A row that would need more skips time instead. */
const MAX_EVENTS = 5;

/** The part of a run from the previous row to a cue. */
interface Span {
  /** The index of its last entry, and the time at which it ends. */
  readonly end: number;
  readonly endsAt: number;
  /** The entries that the cue names, and those that change a card. */
  readonly named: readonly Entry[];
  readonly changes: readonly Entry[];
}

/** Throws if the script describes a different run. */
export async function traceWalkthrough(
  { attributes, cues }: Script,
  loadNode: (settings: Settings) => Promise<CreateNode>,
  loadRuntime?: () => Promise<Runtime>,
): Promise<Walkthrough> {
  const rows: Row[] = [];
  for (const isProblem of [true, undefined]) {
    const own = cues.filter((cue) => cue.isProblem === isProblem);
    if (own.length === 0) continue;
    const run = isProblem === true ? problemAttributes(attributes) : attributes;
    const isCluster = loadRuntime !== undefined && run.getAttribute('seeds') !== null;
    const entries = isCluster
      ? recordMembers(run, await loadRuntime())
      : recordRun(run, own, await loadNode(readSettings(run)));
    const reader = new RunReader(entries, own, attributes.getAttribute('everyday') !== null);
    for (const cue of own) {
      const row = reader.rowFor(cue, cues.indexOf(cue) + 1);
      const startsOver = cue === own[0] && rows.length > 0;
      rows.push(startsOver ? { ...row, skipsTo: 'start' } : row);
    }
  }
  return { nodes: readSettings(attributes).nodes, rows };
}

/** The last step that this one builds on, or else itself. */
function previousStep(number: number): number {
  return findStep(number)?.imports.at(-1) ?? number;
}

/** `problem-NAME` replaces the attribute `NAME`. */
function problemAttributes(attributes: Attributes): Attributes {
  const inherited = (name: string): string | null =>
    name === 'step' ? String(previousStep(readSettings(attributes).step)) : attributes.getAttribute(name);
  return { getAttribute: (name) => attributes.getAttribute(`problem-${name}`) ?? inherited(name) };
}

/** Moves forward through a run, one cue at a time. */
class RunReader {
  readonly #entries: readonly Entry[];
  readonly #timerCues: readonly Cue[];
  readonly #isEveryday: boolean;
  readonly #drawn = new Set<Entry>();
  /** The index of the last entry that a row has covered, and that row's round. */
  #position = 0;
  #round = 0;

  constructor(entries: readonly Entry[], cues: readonly Cue[], isEveryday: boolean) {
    this.#entries = entries;
    this.#isEveryday = isEveryday;
    this.#timerCues = cues.filter(({ event }) => event === 'timer');
  }

  rowFor(cue: Cue, line: number): Row {
    const { isProblem, round, caption, gaps, fanout } = cue;
    const heading = { isProblem, round, caption, gaps };
    const span = this.#spanTo(cue);
    if (span === undefined) throw new Error(`Line ${line}: this run has no matching ${cue.event} in round ${round}.`);
    if (fanout !== undefined) return { ...heading, events: [], cards: [], crowd: this.#crowdIn(round, fanout) };

    const drawn = this.#entriesToDraw(cue, span);
    const events = this.#eventsOf(drawn, span.named);
    if (cue.event === 'read') events.push(describeRead(this.#entries[span.end]!, cue.node as NodeId));
    const skipsTo = this.#skipOf(cue, span, drawn, events);
    const cards = this.#cardsAfter(span, events);

    for (const entry of drawn) this.#drawn.add(entry);
    this.#position = span.end;
    this.#round = round;
    return { ...heading, skipsTo, events, cards };
  }

  /** Returns undefined if the rest of the run has no event that matches the cue. */
  #spanTo(cue: Cue): Span | undefined {
    const found = this.#find(cue);
    const last = found.at(-1);
    if (last === undefined) return undefined;
    if (typeof cue.node === 'number' && cue.node >= last.cards.length) return undefined;
    // The end of a round matches the first entry of the next round, which is not part of the span.
    const end = this.#entries.indexOf(last) - (cue.event === 'end' ? 1 : 0);
    const named = cue.event === 'end' || cue.event === 'read' ? [] : found;
    const changes = this.#entries.slice(this.#position + 1, end + 1).filter((entry) => this.#changesCard(entry));
    return { end, endsAt: last.event.at, named, changes };
  }

  /** The named entries, with as many changes as fit: all of them, those of the cue's round, or none. */
  #entriesToDraw(cue: Cue, { named, changes }: Span): Entry[] {
    const all = this.#withCauses([...changes, ...named]);
    if (!cue.skips && this.#fitsInRow(all, named)) return all;
    const thisRound = this.#withCauses([...changes.filter(({ event }) => event.round === cue.round), ...named]);
    if (cue.event !== 'end' && this.#fitsInRow(thisRound, named)) return thisRound;
    return this.#withCauses(named);
  }

  #fitsInRow(drawn: readonly Entry[], named: readonly Entry[]): boolean {
    return this.#eventsOf(drawn, named).filter(({ label, isNamed }) => label !== '' && !isNamed).length <= MAX_EVENTS;
  }

  #skipOf(cue: Cue, { changes }: Span, drawn: readonly Entry[], events: readonly RowEvent[]): Row['skipsTo'] {
    const omitsChange = changes.some((entry) => !drawn.includes(entry));
    const omitsRound = (events[0]?.round ?? cue.round) > this.#round + 1;
    if (!omitsChange && !omitsRound) return undefined;
    return events.length === 0 ? 'end' : 'event';
  }

  /** Marks what the events changed. A row without events marks what has changed since the previous row. */
  #cardsAfter({ end, endsAt }: Span, events: readonly RowEvent[]): Card[] {
    const isJump = events.length === 0 && this.#round > 0;
    const earlier = isJump ? this.#entries[this.#position]!.cards : events.flatMap(({ before }) => before ?? []);
    return this.#cardsAt(end, endsAt).map((card) => {
      const before = earlier.find(({ node }) => node === card.node) ?? card;
      return { ...card, entries: withChanges(before.entries, card.entries) };
    });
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
      const event = { ...describeEntry(entry, this.#entries, this.#isEveryday), role: entry.role, isNamed };
      const isNew = index > this.#position;
      const [before, after] = [index - 1, index].map((each) => this.#cardsAt(each, now)[event.node]!);
      const changed = isNew && !isSame(before!, after!) ? { ...event, before } : event;
      if (!this.#onlySends(entry, drawn)) return changed;
      return 'before' in changed ? { ...changed, label: '', shortLabel: '' } : [];
    });
  }

  /** A node's start of a round needs no label if a drawn message shows it, and it changed no belief. */
  #onlySends(entry: Entry, drawn: readonly Entry[]): boolean {
    if (entry.event.type !== 'turn') return false;
    const results = this.#entries.filter(({ cause }) => cause === entry);
    return results.some((each) => drawn.includes(each)) && results.every(({ event }) => 'message' in event);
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
