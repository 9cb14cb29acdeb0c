/** Reads a walkthrough's script, and finds its events and cards in real runs. */
import { ALL_STEPS } from '../../course/content/steps.ts';
import type { CreateNode, NodeId } from '../../gossip/types.ts';
import { beliefText, messageLabel, updateText } from '../../host/node/notation.ts';
import type { TraceEvent } from '../../host/node/trace.ts';
import { withChanges, withoutRoutine, type Card, type CardField } from '../../recording/cards/card.ts';
import { readCard } from '../../recording/cards/read-card.ts';
import type { Cue, Row, Walkthrough } from '../../recording/walkthrough.ts';
import type { Scenario } from '../../sim/scenario.ts';
import { simulate, Simulation } from '../../sim/simulate.ts';
import { readSettings, scenarioOf, type Attributes, type Settings } from './settings.ts';

export interface Script {
  readonly attributes: Attributes;
  readonly cues: readonly Cue[];
}

/** A trace event, and the cards just before the simulator reported it. */
interface Entry {
  readonly event: TraceEvent;
  readonly cards: readonly Card[];
}

const EVENT = /([\w-]+)(?: ([a-z]+))? (?:(\d+) to|at) (\d+)/;
const CUE = new RegExp(`^(problem, )?round (\\d+)(?:, ${EVENT.source})?(?: \\(([\\w, ]+)\\))?: (.+)$`);
/** Events that the simulator records as a result of the event before them. */
const CONSEQUENCES: readonly TraceEvent['type'][] = ['learned', 'cooled', 'believes', 'sent', 'lost', 'doubled'];

/** The first walkthrough in a section of the deck. */
export function walkthroughIn(markdown: string): Script | undefined {
  const [, tag, script] = /<gossip-walkthrough( [^>]*)>([^<]*)</.exec(markdown) ?? [];
  if (tag === undefined || script === undefined) return undefined;
  const getAttribute = (name: string): string | null => new RegExp(` ${name}="([^"]*)"`).exec(tag)?.[1] ?? null;
  return { attributes: { getAttribute }, cues: parseScript(script) };
}

/** Parses lines such as `round 1, push 0 to 2 (handle): Caption` and `problem, round 2: Caption`. */
export function parseScript(script: string): Cue[] {
  const lines = script
    .split('\n')
    .map((line) => line.trim())
    .filter(Boolean);
  return lines.map((line) => {
    const [, problem, round, event = 'end', timer, from, node, gaps, caption] = CUE.exec(line) ?? [];
    if (caption === undefined) {
      throw new Error(`Cannot read “${line}”. Expected a line like “round 1, push 0 to 2: Caption”.`);
    }
    return {
      isProblem: problem === undefined ? undefined : true,
      round: Number(round),
      event,
      timer,
      from: from === undefined ? undefined : Number(from),
      node: node === undefined ? undefined : Number(node),
      caption,
      gaps: gaps?.match(/\w+/g) ?? undefined,
    };
  });
}

/** Runs the scenario and finds each cue in its trace, in order. Throws if the script describes a different run. */
export async function traceWalkthrough(
  { attributes, cues }: Script,
  loadNode: (settings: Settings) => Promise<CreateNode>,
): Promise<Walkthrough> {
  const rows: Row[] = [];
  for (const isProblem of [true, undefined]) {
    const own = cues.filter((cue) => cue.isProblem === isProblem);
    if (own.length === 0) continue;
    const run = isProblem === true ? problemAttributes(attributes) : attributes;
    const settings = readSettings(run);
    const entries = record(scenarioOf(settings), await loadNode(settings), fieldsOf(run, own), settings.node);
    rows.push(...rowsOf(entries, own, (cue) => cues.indexOf(cue) + 1));
  }
  return { nodes: readSettings(attributes).nodes, rows };
}

/** `problem-NAME` replaces the attribute `NAME`. */
function problemAttributes(attributes: Attributes): Attributes {
  const inherited = (name: string): string | null =>
    name === 'step' ? String(Math.max(1, readSettings(attributes).step - 1)) : attributes.getAttribute(name);
  return { getAttribute: (name) => attributes.getAttribute(`problem-${name}`) ?? inherited(name) };
}

/** The step's card, and anything else that the script is about. The attribute `card` selects among its fields. */
function fieldsOf(attributes: Attributes, cues: readonly Cue[]): CardField[] {
  // The one-file protocols store no membership updates.
  const isStandalone = attributes.getAttribute('standalone') !== null;
  const declared = isStandalone ? (['belief'] as const) : (ALL_STEPS[readSettings(attributes).step - 1]?.card ?? []);
  const implied: CardField[] = cues.some(({ event }) => event === 'cooled') ? ['update', 'heat'] : ['update'];
  const selected = attributes.getAttribute('card')?.split(' ');
  const all = [...new Set([...implied, ...declared])];
  return all.filter((field) => selected?.includes(typeof field === 'string' ? field : field.field) ?? true);
}

function record(
  scenario: Scenario,
  createNode: CreateNode,
  fields: readonly CardField[],
  followed: NodeId | undefined,
): Entry[] {
  const keys = [...new Set(scenario.writes.map(({ key }) => key))];
  const topic = { keys, values: scenario.writes.map(({ value }) => value) };
  const members = subjectOf(scenario, createNode);
  const entries: Entry[] = [];
  let cards: Card[] = [];
  const refresh = (node: NodeId, isDown = false): void => {
    const all = readCard(simulation.nodes[node]!, fields, topic, members);
    const shown = (followed ?? node) === node ? all : withoutRoutine(all);
    cards = cards.toSpliced(node, 1, { node, entries: shown, ...(isDown && { isDown }) });
  };
  const simulation = new Simulation(scenario, createNode, (event) => {
    entries.push({ event: structuredClone(event), cards });
    if (event.type === 'crashed' || event.type === 'recovered' || event.type === 'restarted') {
      refresh(event.node, event.type === 'crashed');
    }
  });
  simulation.onHandled = (node) => refresh(node);
  for (let node = 0; node < scenario.nodes; node++) refresh(node);
  while (simulation.round < scenario.rounds) simulation.playRound();
  // This closes the last round.
  entries.push({ event: { type: 'round', round: scenario.rounds + 1, at: simulation.now }, cards });
  return entries;
}

/** The member that the cards are about: the first one that crashes, or else the first one that a peer doubts. */
function subjectOf(scenario: Scenario, createNode: CreateNode): NodeId[] {
  const subjects = scenario.faults.flatMap((fault) => (fault.type === 'link' ? [] : fault.node));
  simulate(scenario, createNode, (event) => {
    if (event.type === 'believes') subjects.push(event.peer);
  });
  return subjects.slice(0, 1);
}

function rowsOf(entries: readonly Entry[], cues: readonly Cue[], lineOf: (cue: Cue) => number): Row[] {
  let position = -1;
  let previous: readonly Card[] | undefined;
  return cues.map((cue) => {
    // A read is not an event in the trace, so it may share its position with the previous row.
    const start = cue.event === 'read' ? position : position + 1;
    position = entries.findIndex(({ event }, index) => index >= start && matches(cue, event));
    if (position === -1 || (cue.node ?? 0) >= entries[0]!.cards.length) {
      throw new Error(`Line ${lineOf(cue)}: this run has no matching ${cue.event} in round ${cue.round}.`);
    }
    const { event } = entries[position]!;
    const next = entries.find((each, index) => index > position && !CONSEQUENCES.includes(each.event.type));
    // The end of a round is the start of the next one, which a later row may need again.
    const after = (cue.event === 'end' ? entries[position--]! : next!).cards;
    const roundStart = entries.find((each) => each.event.round === event.round)!.cards;
    const before = previous ?? roundStart;
    const cards = after.map((card) => {
      // What changes in every round stands out only on the nodes of the message.
      const isParty = cue.from !== undefined && (card.node === cue.from || card.node === cue.node);
      const marked = withChanges(before[card.node]!.entries, card.entries);
      return { ...card, entries: marked.map((entry, i) => (entry.isRoutine && !isParty ? card.entries[i]! : entry)) };
    });
    previous = after;
    return { ...cue, label: labelOf(cue, event, cards), lost: event.type === 'lost', cards };
  });
}

function matches(cue: Cue, event: TraceEvent): boolean {
  if (cue.event === 'end') return event.type === 'round' && event.round === cue.round + 1;
  if (event.round !== cue.round) return false;
  if (cue.from !== undefined) {
    if (event.type !== 'delivered' && event.type !== 'lost') return false;
    return event.message.type === cue.event && event.from === cue.from && event.to === cue.node;
  }
  if (cue.event === 'read') return true;
  if (event.type === 'timer' && !event.id.startsWith(cue.timer ?? '')) return false;
  const type = cue.event === 'write' ? 'wrote' : cue.event;
  return event.type === type && 'node' in event && event.node === cue.node;
}

function labelOf(cue: Cue, event: TraceEvent, cards: readonly Card[]): string {
  if (event.type === 'believes') {
    const isOnCard = cards[event.node]!.entries.some(({ name }) => name === `member ${event.peer}`);
    return isOnCard ? '' : beliefText(event.peer, event.belief);
  }
  if (cue.event === 'read') return 'read';
  if (event.type === 'wrote') return `write ${updateText(event.update)}`;
  if (event.type === 'timer') return 'timer fires';
  if (event.type !== 'delivered' && event.type !== 'lost') return '';
  // Step 01 has no messages of its own. Its picks are sent as empty ones.
  return event.message.type === 'call' ? 'pick' : messageLabel(event.message);
}
