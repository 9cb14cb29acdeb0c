import type { CreateNode, Message, NodeId } from '../../gossip/types.ts';
import { ROUND } from '../../host/node/round.ts';
import { Simulation } from '../../sim/simulate.ts';
import { brief } from '../../platform/text/brief.ts';
import type { Film as TerminalFilm } from '../../view/film/film.ts';
import { topicOf } from '../../view/topics/topics.ts';
import { chainTo, type Chain } from './causal-chain.ts';
import { Diary } from './diary.ts';
import type { Film } from './film.ts';
import type { Flight, Frame } from './frame.ts';
import type { Run } from './run.ts';
import type { Asked } from './run-state.ts';
import type { Settings } from './settings.ts';
import { warpOf } from './warp.ts';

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
  readonly film: Film;
  readonly node: NodeId;
  /** The round that the answer is about. */
  round = -1;
  chain: Chain = { arrows: [] };
  #lines: readonly string[] = [];
  readonly #createNode: CreateNode;
  readonly #diary: Diary;
  #simulation: Simulation<Message> | undefined;

  constructor(film: Film, node: NodeId, createNode: CreateNode) {
    this.film = film;
    this.node = node;
    this.#createNode = createNode;
    this.#diary = new Diary(node);
  }

  /** What the node is at the end of `round`, in the words of the terminal, and what it knows and waits for. */
  after(round: number, settings: Settings): readonly string[] {
    if (round === this.round) return this.#lines;
    this.round = round;
    try {
      this.#simulation ??= new Simulation(this.film.scenario, this.#createNode, this.#diary.listen);
      while (this.#simulation.round < round) this.#simulation.playRound();
    } catch {
      // The code of a node has failed, which the picture says itself. What was known by then still holds.
    }
    const { inTerminal } = this.film;
    const known = settings.view === 'calls' ? [] : this.#diary.words(settings);
    this.chain = chainTo(inTerminal, this.node, round);
    this.#lines = describeNode(inTerminal, this.node, round, [...(this.chain.origin === undefined ? [] : [this.chain.origin]), ...known]);
    return this.#lines;
  }
}

/** The terminal's description of a node at the end of `round`, followed by `details`, as sentences. */
export function describeNode(film: TerminalFilm, node: NodeId, round: number, details: readonly string[]): string[] {
  const words = topicOf(film).nodeWords(film, film.frames[round]!, node);
  return [...words, ...details].map(([first = '', ...rest]) => `${first.toUpperCase()}${rest.join('')}.`);
}

/** Answers questions about a run, and remembers whom it asked. */
export class Answers {
  #interview: Interview | undefined;

  /** What the node that was asked says about the last round that is over, and about its messages in the round on screen. */
  to(run: Run): Answer | undefined {
    const { asked, film, createNode, settings, now } = run;
    if (asked === undefined || film === undefined || createNode === undefined) return undefined;
    const round = now.phase < 1 ? Math.max(0, now.round - 1) : now.round;
    const frame = film.frames[now.round - 1];
    const at = frame === undefined || now.phase >= 1 ? Infinity : warpOf(frame).timeOf(now.phase);
    const last = this.#interview;
    const goesOn = last !== undefined && last.film === film && last.node === asked.node && last.round <= round;
    this.#interview = goesOn ? last : new Interview(film, asked.node, createNode);
    return {
      title: `Node ${asked.node}, at the end of round ${round}`,
      lines: this.#interview.after(round, settings),
      chain: this.#interview.chain,
      messages: messagesOf(frame, asked.node, at),
      message: messageWords(frame, asked, at),
    };
  }
}

const OUTCOMES: Readonly<Record<Flight['outcome'], string>> = { news: 'new update', known: 'redundant', taken: 'arrived', lost: 'lost', 'under way': 'in flight' };

/** The messages of a node that are sent by `at`, and what has come of them by then. */
function messagesOf(frame: Frame | undefined, node: NodeId, at: number): Choice[] {
  return (frame?.flights ?? []).flatMap((flight, index) => {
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

function messageWords(frame: Frame | undefined, { message }: Asked, at: number): string | undefined {
  const flight = message === undefined ? undefined : frame?.flights[message];
  return flight === undefined || flight.depart > at ? undefined : describeFlight(flight, at);
}

/** A message, and what is known about it `at` milliseconds into its round. */
export function describeFlight(flight: Flight, at = Infinity): string {
  const { from, to, depart, arrive } = flight;
  const outcome = outcomeBy(flight, at);
  const way = outcome === 'lost' ? 'was lost' : outcome === 'under way' || arrive >= ROUND ? 'is still in flight' : `arrived at ${arrive} ms: ${OUTCOMES[outcome]}`;
  return `${flight.message.type} from ${from} to ${to}, sent at ${depart} ms, ${way}. ${contentWords(flight.message)}`;
}

/** What a message carries: its updates, or whatever else stands in it. */
function contentWords(message: Message): string {
  if (message.updates !== undefined) {
    const updates = message.updates.map(({ key, value, version, writer }) => `${key} “${value}”, version ${version}, writer ${writer}`);
    return updates.length === 0 ? 'It carries no updates.' : `It carries ${updates.join('; ')}.`;
  }
  const fields = Object.entries(message).filter(([name]) => name !== 'type');
  return fields.length === 0 ? '' : `Fields: ${fields.map(([name, value]) => `${name} ${typeof value === 'object' ? brief(value) : String(value)}`).join(', ')}.`;
}
