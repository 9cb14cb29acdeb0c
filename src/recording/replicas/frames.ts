/**
 * Turns a history into frames. Reading a replica runs the learner's code, which could refresh a cache or write a key.
 * So each frame plays the history anew, and reads the replicas only at its end.
 */
import { FunctionFault } from '../../host/node/node-fault.ts';
import { brief } from '../../platform/text/brief.ts';
import { Cluster, type Replicas } from '../../sim/histories/cluster.ts';
import { Violation, type Move, type Rules } from '../../sim/histories/history.ts';
import { describePage } from '../../sim/histories/rules.ts';
import type { Conflict, Write } from '../../sim/histories/store-model.ts';
import { mainConflict } from '../../sim/histories/story.ts';
import { isChanged, type CardEntry } from '../cards/card.ts';
import type { ReplicaCard, ReplicaFrame } from './frame.ts';
import { asSentence } from '../../platform/text/sentence.ts';

const MAX_CARDS = 3;
const MAX_KEYS = 8;
const MAX_FRAMES = 40;
/** In characters: a key or value on a card, and a verdict. */
const MAX_TEXT = 48;
const MAX_VERDICT = 240;

interface Fault {
  readonly error: unknown;
  readonly node: number;
}

/** What the last move changed. */
interface Step {
  readonly sentences: readonly string[];
  readonly before: ReadonlySet<Write>[];
  readonly conflicts: readonly Conflict[];
  readonly fault: Fault | undefined;
}

/** One frame per event, up to the first violation. A long history starts with its later events. */
export function failureFrames<App, Change>(
  rules: Rules<App, Change>,
  open: () => Replicas<App, Change>,
  events: readonly Move[],
): ReplicaFrame[] {
  const moves: Move[] = [...events, { type: 'sync' }];
  const first = open();
  if (attempt(first, () => first.start?.()) !== undefined) return [];
  const last = moves.findIndex((move) => attempt(first, () => first.play(move)) !== undefined);
  const played = moves.slice(0, last + 1);
  const involved = played.flatMap((move) => [
    ...('from' in move ? [move.from] : []),
    ...('at' in move ? [move.at] : []),
  ]);
  const shown = [...new Set([first.current, ...involved.reverse(), 0, 1])].slice(0, MAX_CARDS);
  return [...played.keys()].slice(-MAX_FRAMES).flatMap((index) => {
    const replicas = open();
    const step = play(replicas, moves.slice(0, index + 1));
    if (step.sentences.length === 0 && index < last) return [];
    const frame = frameOf(rules, replicas, step);
    const cards = frame.cards.filter(({ node }) => shown.includes(node));
    const agreed = index === events.length && step.sentences.length > 0 ? frame.cards[first.current]?.shows : undefined;
    return {
      ...frame,
      cards: cards.map((card): ReplicaCard => (card.shows === agreed ? { ...card, state: 'wrong' } : card)),
    };
  });
}

/** Two replicas after these moves. Play goes on after a wrong answer, but not after the code has thrown. */
export function frameAfter<App, Change>(rules: Rules<App, Change>, moves: readonly Move[]): ReplicaFrame {
  const history = { replicas: 2, events: [] };
  const cluster = new Cluster(rules.judge(history), history);
  const step = play(cluster, moves);
  const { replicas, model } = cluster;
  const nodes = [...replicas.keys()];
  const lacks = (node: number, other: number): boolean =>
    model.missing(other, node).length > 0 ||
    [...replicas[other]!.received].some((each) => !replicas[node]!.received.has(each));
  const behind = nodes.filter((node) => nodes.some((other) => lacks(node, other)));
  const faults = nodes.flatMap((node) => attempt(cluster, () => cluster.inspect(node, behind.length === 0)) ?? []);
  const fault = step.fault ?? faults[0];
  const frame = frameOf(rules, cluster, { ...step, fault });
  const cards = frame.cards.map((card): ReplicaCard => {
    if (card.state === 'wrong' || faults.some(({ node }) => node === card.node)) return { ...card, state: 'wrong' };
    return behind.includes(card.node) ? { ...card, state: 'behind' } : card;
  });
  const agree = behind.length === 0 && new Set(cards.map(({ shows }) => shows)).size === 1;
  if (fault?.error instanceof Violation && agree && faults.length === nodes.length) {
    return {
      ...frame,
      cards,
      verdict: `The replicas agree on a wrong answer. Expected: ${fault.error.explanation.expected}.`,
    };
  }
  if (fault !== undefined || moves.length === 0) return { ...frame, cards };
  const loss = behind.length === 0 ? cluster.describeLoss() : undefined;
  if (loss !== undefined) return { ...frame, verdict: asSentence(shorten(loss, MAX_VERDICT)) };
  if (behind.length === 0)
    return { ...frame, verdict: `The replicas ${agree ? 'agree on the right answer' : 'hold the same keys'}.` };
  const who = behind.length === 1 ? `Replica ${behind[0]}` : 'Each replica';
  return { ...frame, cards, verdict: `${who} is behind the other, which is normal until they sync.` };
}

function attempt<App, Change>(replicas: Replicas<App, Change>, action: () => unknown): Fault | undefined {
  try {
    action();
    return undefined;
  } catch (error) {
    return { error, node: replicas.current };
  }
}

function play<App, Change>(replicas: Replicas<App, Change>, moves: readonly Move[]): Step {
  const { story, conflicts } = replicas;
  let step: Step = {
    sentences: ['the replicas start'],
    before: [],
    conflicts: [],
    fault: attempt(replicas, () => replicas.start?.()),
  };
  for (const move of moves) {
    if (step.fault !== undefined && !(step.fault.error instanceof Violation)) break;
    const before = replicas.replicas.map((_, node) => new Set(replicas.heldBy(node)));
    const lengths = { story: story.length, conflicts: conflicts.length };
    for (const replica of replicas.replicas) replica.reply = undefined;
    const fault = attempt(replicas, () => replicas.play(move));
    const sentences = story.slice(lengths.story).map(({ sentence }) => sentence);
    const reply =
      move.type === 'request' ? replicas.replicas.find((each) => each.reply !== undefined)?.reply : undefined;
    if (reply !== undefined) {
      const token = reply === 'refused' || reply.token === '' ? '' : ` with the token '${shorten(reply.token)}'`;
      sentences.push(`${sentences.pop()}, and gets ${shorten(describePage(reply))}${token}`);
    }
    step = { sentences, before, conflicts: conflicts.slice(lengths.conflicts), fault };
  }
  return step;
}

function frameOf<App, Change>(rules: Rules<App, Change>, replicas: Replicas<App, Change>, step: Step): ReplicaFrame {
  const { sentences, before, conflicts, fault } = step;
  // Among three replicas, a write can win one conflict and then lose the next.
  const losers = new Set(conflicts.map(({ loser }) => loser));
  const conflict = mainConflict(conflicts.filter(({ winner }) => !losers.has(winner)));
  const cards = replicas.replicas.map(({ name, app }, node): ReplicaCard => {
    const held = replicas.heldBy(node);
    const lost = new Map(
      conflicts.filter(({ loser }) => before[node]?.has(loser)).map(({ loser }) => [loser.key, loser]),
    );
    const hasLost =
      conflict !== undefined && before[node]?.has(conflict.loser) === true && held.includes(conflict.winner);
    const ordered = hasLost ? [...new Set([conflict.winner, ...held])] : held;
    const entries = ordered.map((write): CardEntry => {
      const entry = { name: 'key', text: `${shorten(write.key)} = ${shorten(write.value)}` };
      const loser = lost.get(write.key);
      return before[node]?.has(write) ? entry : { ...entry, was: loser === undefined ? '' : shorten(loser.value) };
    });
    const rank = (entry: CardEntry): number => (entry.was ? 2 : Number(isChanged(entry)));
    entries.sort((a, b) => rank(b) - rank(a));
    let shows = 'an error';
    attempt(replicas, () => (shows = shorten(rules.show(app))));
    return {
      node,
      name,
      shows,
      entries: entries.slice(0, MAX_KEYS),
      keyCount: held.length,
      decision: hasLost ? describeDecision(conflict) : undefined,
      state: fault?.node === node ? 'wrong' : undefined,
    };
  });
  const caption = [
    ...sentences.map((each) => shorten(each, MAX_VERDICT)),
    ...(conflict === undefined ? [] : [describeConflict(conflict)]),
  ];
  return {
    caption: caption.map(asSentence).join(' ') || 'A user looks at the result.',
    cards,
    verdict: fault === undefined ? '' : asSentence(shorten(describeError(fault.error), MAX_VERDICT)),
    isWrong: fault !== undefined,
  };
}

function describeConflict({ winner, loser }: Conflict): string {
  const write = `write to "${shorten(winner.key)}"`;
  if (winner.node !== loser.node) return `replica ${winner.node}'s ${write} overwrites replica ${loser.node}'s`;
  const [kept, lost] = winner.writer > loser.writer ? ['after', 'before'] : ['before', 'after'];
  return `replica ${winner.node}'s ${write} ${kept} its restart overwrites the one ${lost}`;
}

function describeDecision({ winner, loser }: Conflict): string {
  return `store: v${winner.version} by p${winner.writer} beats v${loser.version} by p${loser.writer}`;
}

function describeError(error: unknown): string {
  if (error instanceof Violation) return `${error.explanation.did}. Expected: ${error.explanation.expected}`;
  return error instanceof FunctionFault
    ? `your code failed: ${error.message}`
    : `your code threw ${brief(error, MAX_VERDICT)}`;
}

/** Keeps both ends, because long keys often differ only in their last characters. */
function shorten(text: string, length = MAX_TEXT): string {
  const kept = text.length <= length ? text : `${text.slice(0, length / 2)}…${text.slice(1 - length / 2)}`;
  return kept.replaceAll('\n', '\\n') || "''";
}
