/** The playground's sentence: the narrator's account of its state, and what a visitor can do about it. */
import type { NodeId } from '../../../src/gossip/types.ts';
import { percent } from '../../../src/platform/text/brief.ts';
import { counted } from '../../../src/recording/story/moment.ts';
import { narrate, type Fact } from '../../../src/recording/story/narrator.ts';
import { believedBy, believersOf, mistakenNodes, isEstranged, marksOf, sidesOf } from './beliefs.ts';
import { defeatIn, diedWithHolders, survivorsOf } from './outcome.ts';
import { holdersOf, missedBy } from './spread.ts';
import {
  currentDare,
  shownValues,
  workingNodes,
  type Defeat,
  type PlaygroundState,
  type Tool,
  type Topic,
} from './state.ts';
import { listText } from '../../../src/platform/text/list.ts';
import { revealedControls } from './dares.ts';

const INVITATIONS: Readonly<Record<Tool, string>> = {
  tell: 'Tap a node to tell it some news.',
  crash: 'Tap a node to crash it, or a crashed one to revive it.',
  look: 'Tap a node to see what it believes of the others.',
};

const TOPICS: Readonly<Record<Topic, (state: PlaygroundState) => string | undefined>> = {
  tool: () => undefined,
  spread: aboutSpread,
  crash: aboutCrash,
  revive: aboutRevival,
  cut: aboutCut,
  heal: aboutHealing,
  loss: aboutLoss,
  repair: aboutRepair,
};

/** A new fault is another story. */
const AFTER_CONFLICT: readonly Topic[] = ['tool', 'spread', 'heal', 'repair'];

export function sentenceOf(state: PlaygroundState): string {
  if (state.failure !== undefined) return state.failure;
  const { viewer, topic, tool, hasNewTool, defeat } = state;
  const verdict = defeat === undefined ? '' : aboutDefeat(state, defeat);
  const belief = viewer === undefined ? undefined : aboutViewer(state, viewer);
  const news = [belief, TOPICS[topic](state)].filter(Boolean).join(' ');
  const result = AFTER_CONFLICT.includes(topic) && !news.includes(verdict) ? verdict : '';
  const invitation = hasNewTool || news === '' ? INVITATIONS[tool] : '';
  return [news, result, invitation].filter(Boolean).join(' ');
}

function say(fact: Fact): string {
  return narrate(fact, 'everyday');
}

function aboutSpread(state: PlaygroundState): string | undefined {
  const { spread, nodes, down } = state;
  const pending = state.writes.findLast(({ node }) => !down.includes(node));
  if (pending !== undefined) return `Node ${pending.node} is told “${pending.value}”, and starts to pass it on.`;
  if (spread?.ignored !== undefined) return `That node ignored “${spread.ignored}”, and kept what it had.`;
  const defeat = defeatIn(state);
  const loss = aboutDeath(state) ?? (defeat && aboutDefeat(state, defeat));
  const survivors = survivorsOf(state);
  if (loss !== undefined || spread === undefined || survivors.length === 0) return loss;

  const values = [...new Set(survivors.map(({ value }) => value))].sort();
  const isQuiet = workingNodes(state).every((node) => !nodes[node]!.isHot);
  const live = workingNodes(state).length;
  if (values.length > 1) {
    if (!spread.isOver) return `${listText(values.map((value) => `“${value}”`))} race each other.`;
    const holders = (value: string): number =>
      survivors.flatMap((each) => (each.value === value ? holdersOf(each, nodes, down) : [])).length;
    const held = values.map((value) => ({ value: `“${value}”`, count: holders(value) }));
    const empty = workingNodes(state).filter((node) => nodes[node]!.update === undefined).length;
    return say({ kind: 'disagreement', held, empty });
  }
  const news = `“${values[0]}”`;
  const missed = missedBy(survivors, nodes, down).filter((node) => nodes[node]!.update?.value !== values[0]);
  if (missed.length === 0) return aboutSuccess(state, news);
  if (spread.isOver) {
    return say({ kind: isQuiet ? 'cooled' : 'stalled', subject: news, live, reached: live - missed.length });
  }
  if (spread.repaired > 0) return `${news} spreads as a rumor, and also through repair (green).`;
  if (isQuiet) return `No node is spreading ${news} anymore, but repair may still find those that lack it.`;
  if (state.code.ignoresFanout === true) return `${news} is spreading.`;
  const peers = counted(spread.fanout, 'other');
  return `${news} spreads: each node that has it tells ${peers} per round. That is the fanout.`;
}

function aboutSuccess(state: PlaygroundState, news: string): string {
  const { writes, rounds, repaired } = state.spread!;
  const when = writes > 0 ? `after ${counted(rounds, 'round')}` : 'now';
  const all = say({ kind: 'reached all', subject: news, live: workingNodes(state).length, when });
  return repaired > 0 ? `${all} Repair reached ${repaired} of them.` : all;
}

function aboutDeath(state: PlaygroundState): string | undefined {
  const value = diedWithHolders(state);
  if (value === undefined) return undefined;
  const holders = shownValues(state).filter((each) => each === value).length;
  const cause =
    holders === 1 ? 'the only node that had it has crashed' : `all ${holders} nodes that had it have crashed`;
  return `“${value}” is lost: ${cause}.`;
}

function aboutDefeat({ code }: PlaygroundState, { winner, loser, wasByChance }: Defeat): string {
  const lost = `“${loser.value}” is lost`;
  if (wasByChance) return `${lost} by chance: nodes switched both to and from “${winner.value}”.`;
  if (winner.version !== loser.version) {
    return `${lost}: “${winner.value}” is version ${winner.version}, which beats version ${loser.version}.`;
  }
  const rule =
    code.isStandIn === true
      ? `“${winner.value}” wins by coming later in the alphabet`
      : `node ${winner.writer}’s “${winner.value}” beats node ${loser.writer}’s`;
  const order =
    code.isStandIn === true
      ? ''
      : `, because the ${winner.writer > loser.writer ? 'higher' : 'lower'} node ID breaks the tie`;
  return `${lost}. Both were version ${winner.version}, and ${rule}${order}.`;
}

function aboutCrash(state: PlaygroundState): string | undefined {
  const node = state.down.at(-1);
  const working = workingNodes(state).length;
  if (node === undefined) return undefined;
  const lost = diedWithHolders(state);
  if (lost !== undefined && shownValues(state)[node] === lost) return aboutDeath(state);
  if (working === 0) return 'Every node has crashed. Tap one to revive it.';
  if (!state.code.features.includes('probes')) return `Node ${node} has crashed. These nodes have no way to notice.`;
  const aware = believersOf(state, node, 'dead').length;
  if (aware === working) return say({ kind: 'detected', nodes: [node], live: working });
  const undetected = say({ kind: 'undetected', node, aware, live: working, isUnderWay: true });
  if (aware > 0) return `${undetected} That news is a rumor too.`;
  if (believersOf(state, node, 'suspect').length === 0) return undetected;
  return `Node ${node} does not answer pings, so the others suspect it. They wait before they declare it down.`;
}

function aboutRevival(state: PlaygroundState): string {
  const mistake = describeMistake(state);
  if (mistake !== undefined) return `The node is back, but ${mistake}.`;
  return aboutUnfinishedSpread(state) ?? 'The node is back, with what it knew before.';
}

function aboutCut(state: PlaygroundState): string {
  if (isEstranged(state, 0.9)) {
    const split = say({ kind: 'split', state: 'partitioned', isComplete: isEstranged(state, 1) });
    return `${split} Both are wrong, and neither can tell.`;
  }
  const isNoticed = marksOf(state).some((mark) => mark !== undefined);
  if (isNoticed)
    return 'No answer crosses the cut, so nodes suspect those on the other side, and then declare them down.';
  const sizes = sidesOf(state)?.map(({ size }) => size);
  const parts = sizes === undefined ? '' : ` into ${sizes[0]} and ${sizes[1]} nodes`;
  return `The network is cut${parts}. No message can cross.`;
}

function aboutHealing(state: PlaygroundState): string {
  if (isEstranged(state, 0.5) && !state.hasRepair) {
    const stalemate = 'The network is whole, but the sides stay apart: each ignores the nodes that it thinks are down.';
    const isRiddle = currentDare(state) === 'reunited' || !state.code.features.includes('sync');
    return isRiddle ? stalemate : `${stalemate} Only repair tries them again.`;
  }
  const news = aboutUnfinishedSpread(state);
  const mistake = describeMistake(state);
  if (news !== undefined) return `The network is whole. ${news} ${adviceAfterHealing(state)}`.trimEnd();
  if (mistake !== undefined) return `The network is whole, but ${mistake}. ${adviceOnMistakes(state)}`.trimEnd();
  const hasProbes = state.code.features.includes('probes');
  return hasProbes ? 'The network is whole, and no working node is thought to be down.' : 'The network is whole.';
}

/** A rumor that cooled during the cut does not start again by itself. */
function adviceAfterHealing(state: PlaygroundState): string {
  if (state.spread?.isOver !== true || state.hasRepair) return '';
  return revealedControls(state).includes('repair')
    ? 'To make them all agree, turn on Repair.'
    : 'To make them all agree, start a new rumor on a node that has the latest one.';
}

/** Without repair, a refutation may cool before it has reached every node. */
function adviceOnMistakes(state: PlaygroundState): string {
  if (state.hasRepair) return '';
  return revealedControls(state).includes('repair')
    ? 'If that lasts, turn on Repair.'
    : 'Rumors alone may never correct that.';
}

function aboutLoss(state: PlaygroundState): string {
  const mistake = describeMistake(state);
  const setting = state.loss === 0 ? 'No message is lost' : `The network loses ${percent(state.loss)} of all messages`;
  return mistake === undefined ? `${setting}.` : `${setting}. Now ${mistake}.`;
}

function aboutRepair(state: PlaygroundState): string {
  const { spread, cut } = state;
  // The switch is there to change this outcome, so it stays in view.
  const afterOutcome = (text: string): string => [spread?.isOver && aboutSpread(state), text].filter(Boolean).join(' ');
  if (!state.hasRepair) return afterOutcome('Repair is off: only rumors carry the news.');
  if (spread?.writes === 0 && spread.repaired > 0 && !isEstranged(state, 0.5)) {
    const news = aboutSpread(state);
    if (news !== undefined) return news;
  }
  if (state.wasEstranged && cut === undefined) {
    if (mistakenNodes(state).length === 0) return 'The sides are reunited: no working node is thought to be down.';
    return 'Repair also contacts nodes that are thought to be down, and they answer that they are alive.';
  }
  return afterOutcome('Repair is on: every other round, each node compares notes with a random one.');
}

function aboutUnfinishedSpread(state: PlaygroundState): string | undefined {
  const { spread, nodes, down } = state;
  if (spread === undefined) return undefined;
  return !spread.isOver || missedBy(spread.contenders, nodes, down).length > 0 ? aboutSpread(state) : undefined;
}

function aboutViewer(state: PlaygroundState, viewer: NodeId): string {
  const dead = believedBy(state, viewer, 'dead');
  const working = dead.filter((node) => !state.down.includes(node)).length;
  const unnoticed = state.down.filter((node) => node !== viewer && !dead.includes(node)).length;
  const subject = `Node ${viewer} ${state.down.includes(viewer) ? 'has crashed. It last thought' : 'thinks'} that`;
  const belief =
    dead.length === 0 ? 'no node is down' : `${counted(dead.length, 'node')} ${dead.length === 1 ? 'is' : 'are'} down`;
  const wrong = working === dead.length && working > 1 ? 'all' : String(working);
  if (working > 0)
    return `${subject} ${belief}. ${dead.length === 1 ? 'It is wrong' : `It is wrong about ${wrong} of them`}.`;
  if (unnoticed > 0) return `${subject} ${belief}. It has not heard of ${counted(unnoticed, 'crash', 'crashes')}.`;
  return `${subject} ${belief}, which is right.`;
}

function describeMistake(state: PlaygroundState): string | undefined {
  const count = mistakenNodes(state).length;
  return count === 0 ? undefined : `${counted(count, 'node thinks', 'nodes think')} that a working node is down`;
}
