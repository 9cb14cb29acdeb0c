import type { CreateNode, Message, NodeId } from '../../../src/gossip/types.ts';
import { ROUND } from '../../../src/host/node/round.ts';
import { brief } from '../../../src/platform/text/brief.ts';
import { topicOf } from '../../../src/view/topics/topics.ts';
import { chainTo, type Chain } from './causal-chain.ts';
import { fieldsAfter, indexOfChange, type NodeHistory } from '../../../src/recording/events/history.ts';
import type { Flight, Recording, Motion } from '../../../src/recording/recording.ts';
import type { Run } from './run.ts';
import type { Asked } from './run-state.ts';
import { warpOf } from '../../../src/recording/warp.ts';
import { Session } from '../../../src/recording/session.ts';
import { messageText } from '../../../src/host/node/notation.ts';
import { INSTRUMENTS } from '../../../src/recording/instruments.ts';

/** A message in a list to choose from. */
interface Choice {
  /** Its place among the messages of the round. */
  readonly index: number;
  readonly words: string;
}

/** What a node says of itself. */
export interface Answer {
  readonly title: string;
  readonly lines: readonly string[];
  readonly chain: Chain;
  readonly messages: readonly Choice[];
  /** More about the one message that was asked. */
  readonly message: string | undefined;
}

/** Asks one node of a run. It plays the run once more and listens, so a run of which nobody asks costs nothing. */
class Interview {
  readonly film: Recording;
  readonly node: NodeId;
  /** The round that the answer is about. */
  round = -1;
  chain: Chain = { arrows: [] };
  #lines: readonly string[] = [];
  readonly #session: Session;

  constructor(film: Recording, node: NodeId, createNode: CreateNode) {
    this.film = film;
    this.node = node;
    this.#session = new Session({ ...film, minRounds: Infinity, inspect: { node } }, createNode, INSTRUMENTS);
  }

  /** What the node is at the end of `round`, in the words of the terminal, and the fields that changed last. */
  after(round: number): readonly string[] {
    if (round === this.round) return this.#lines;
    this.round = this.#session.record(round);
    const { recording } = this.#session;
    this.chain = chainTo(recording, this.node, this.round);
    const origin = this.chain.origin === undefined ? [] : [this.chain.origin];
    this.#lines = [...describeNode(recording, this.node, this.round, origin), ...latestFields(this.#session.history!)];
    return this.#lines;
  }
}

const MAX_FIELDS = 3;
const MAX_FIELD_LENGTH = 90;

/** A slide has room for only a few of the node's fields: those that changed most recently, in their usual order. */
function latestFields(history: NodeHistory): string[] {
  const { events } = history;
  const changed = fieldsAfter(events.at(-1)!)
    .map((field) => ({ ...field, changedAt: indexOfChange(history, events.length, -1, field.path) }))
    .filter(({ changedAt }) => changedAt > 0);
  const latest = changed.toSorted((a, b) => b.changedAt - a.changedAt).slice(0, MAX_FIELDS);
  const lines = changed.filter((field) => latest.includes(field)).map(({ path, text }) => `${path} = ${text}`);
  const shown = lines.map((line) => (line.length > MAX_FIELD_LENGTH ? `${line.slice(0, MAX_FIELD_LENGTH)}…` : line));
  return changed.length > MAX_FIELDS ? [...shown, `Other changed fields: ${changed.length - MAX_FIELDS}.`] : shown;
}

/** The terminal's description of a node at the end of `round`, followed by `details`, as sentences. */
function describeNode(film: Recording, node: NodeId, round: number, details: readonly string[]): string[] {
  const words = topicOf(film).nodeWords(film, film.frames[round]!, node);
  return [...words, ...details].map(([first = '', ...rest]) => `${first.toUpperCase()}${rest.join('')}.`);
}

/** Answers questions about a run, and remembers whom it asked. */
export class Answers {
  #interview: Interview | undefined;

  /** What the node that was asked says about the last round that is over, and about its messages in the round on screen. */
  to(run: Run): Answer | undefined {
    const { asked, film, createNode, now } = run;
    if (asked === undefined || film === undefined || createNode === undefined) return undefined;
    const round = now.phase < 1 ? Math.max(0, now.round - 1) : now.round;
    const motion = film.frames[now.round]?.motion;
    const at = motion === undefined || now.phase >= 1 ? Infinity : warpOf(motion.flights).timeOf(now.phase);
    const last = this.#interview;
    const goesOn = last !== undefined && last.film.scenario === film.scenario && last.node === asked.node && last.round <= round;
    this.#interview = goesOn ? last : new Interview(film, asked.node, createNode);
    return {
      title: `Node ${asked.node}, at the end of round ${round}`,
      lines: this.#interview.after(round),
      chain: this.#interview.chain,
      messages: messagesOf(motion, asked.node, at),
      message: messageWords(motion, asked, at),
    };
  }
}

const OUTCOMES: Readonly<Record<Flight['outcome'], string>> = { news: 'new update', known: 'redundant', taken: 'arrived', lost: 'lost', 'under way': 'in flight' };

/** The messages of a node that are sent by `at`, and what has come of them by then. */
function messagesOf(motion: Motion | undefined, node: NodeId, at: number): Choice[] {
  return (motion?.flights ?? []).flatMap((flight, index) => {
    const { from, to, message, depart } = flight;
    if ((from !== node && to !== node) || depart > at) return [];
    const whom = from === node ? `to ${to}` : `from ${from}`;
    return [{ index, words: `${message.type} ${whom}: ${OUTCOMES[outcomeBy(flight, at)]}` }];
  });
}

/** While a message is under way, nobody knows what will come of it. */
function outcomeBy({ arrive, outcome }: Flight, at: number): Flight['outcome'] {
  return arrive > at ? 'under way' : outcome;
}

function messageWords(motion: Motion | undefined, { message }: Asked, at: number): string | undefined {
  const flight = message === undefined ? undefined : motion?.flights[message];
  return flight === undefined || flight.depart > at ? undefined : describeFlight(flight, at);
}

/** A message, and what is known about it `at` milliseconds into its round. */
export function describeFlight(flight: Flight, at = Infinity): string {
  const { from, to, depart, arrive } = flight;
  const outcome = outcomeBy(flight, at);
  const way = outcome === 'lost' ? 'was lost' : outcome === 'under way' || arrive >= ROUND ? 'is still in flight' : `arrived at ${arrive} ms: ${OUTCOMES[outcome]}`;
  return `${messageText(flight.message)} from ${from} to ${to}, sent ${depart < 0 ? 'in an earlier round' : `at ${depart} ms`}, ${way}.`;
}
