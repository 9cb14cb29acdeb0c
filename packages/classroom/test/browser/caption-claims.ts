import type { Counters, Frame } from '../../../../src/recording/recording.ts';

/** A round at which a slide's simulation pauses, with its caption. */
export interface Moment extends Counters, Pick<Frame, 'knowing' | 'holders' | 'falsePositives' | 'clients'> {
  readonly hot: number;
  readonly suspecting: number;
  readonly believers: number;
  readonly accused: number;
  readonly words: string;
  readonly nodes: number;
  readonly calls: readonly number[];
}

/** A check for each claim. Every caption with a number, or about all nodes or none, needs an entry. */
const FACTS: readonly (readonly [part: string, isTrue: (moment: Moment) => boolean])[] = [
  ['1,560 messages in one round.', ({ sent }) => sent === 1560],
  ['5 nodes were missed', ({ calls }) => calls.filter((count) => count === 0).length === 5],
  ['node 1 is picked 415 times, node 9 only 216', ({ calls }) => calls[1] === 415 && calls[9] === 216],
  ['every node is picked about 300', ({ calls }) => calls.every((count) => Math.abs(count - 300) < 50)],
  ['200 messages, none of them carrying data', ({ sent, holders }) => sent === 200 && holders.length === 0],
  ['every node has', ({ knowing, nodes }) => knowing === nodes],
  ['57,380 messages', ({ sent }) => sent === 57_380],
  ['After four rounds, 15 nodes', ({ knowing }) => knowing === 15],
  ['After 319 messages', ({ sent }) => sent === 319],
  ['next round: 319 messages', ({ sent }) => sent === 319],
  ['reaches 30 nodes in', ({ knowing }) => knowing === 30],
  ['reaches 300 nodes in', ({ knowing }) => knowing === 300],
  ['Gossip still needs only 7 rounds', ({ knowing }) => knowing === 299],
  ['The other 282 nodes never hear', ({ knowing }) => knowing === 299 - 282],
  ['10 healthy nodes are declared dead', ({ accused }) => accused === 10],
  ['With two deploys, no node', ({ accused }) => accused === 0],
  ['The nodes disagree', ({ holders }) => holders.every((count) => count > 10) && holders[0]! + holders[1]! === 40],
  [
    'agree, but they count only 59 of the 200 likes',
    ({ clients }) => clients?.truth === '200' && clients.isConverged && Number(clients.shown[0]) === 59,
  ],
  ['20 replicas still return “a”', ({ holders }) => holders[0] === 20],
  ['and all have been declared dead', ({ accused }) => accused === 40],
  ['flipping back and forth', ({ holders }) => holders.every((count) => count > 3)],
  ['“b” wins', ({ holders }) => holders[1] === 40],
  ['the old value survives', ({ holders }) => holders[0] === 40],
  ['all replicas get the new value', ({ holders }) => holders[1] === 40],
  ['Another 600 messages, all of them redundant', ({ sent, duplicates }) => sent === 919 && duplicates === 880],
  ['182 nodes never heard it', ({ knowing, hot, nodes }) => nodes - knowing === 182 && hot === 0],
  ['get reinfected', ({ hot }) => hot > 50],
  ['Gossip ends with 97 of 100', ({ knowing, hot }) => knowing === 97 && hot === 0],
  ['Six messages to it were lost, and no node', ({ lost, believers }) => lost === 6 && believers === 0],
  ['three nodes have detected', ({ believers }) => believers === 3],
  ['398 of its 399 peers know', ({ believers }) => believers === 398],
  ['most pushes brought no news', ({ nodes, duplicates, knowing }) => knowing === nodes && duplicates > 2 * knowing],
  ['misses a probe, and is suspected', ({ suspecting, believers }) => suspecting > 0 && believers === 0],
  ['Its peers have declared it dead', ({ believers, nodes }) => believers === nodes - 1],
  ['Each side has its own plan', ({ holders }) => holders[0] === 15 && holders[1] === 15],
  ['the later write, sushi, is lost', ({ holders, nodes }) => holders[0] === nodes],
  ['18 live nodes declared dead', ({ accused }) => accused === 18],
  ['probe: no false positives', ({ accused }) => accused === 0],
  ['36 live nodes have been declared dead', ({ accused }) => accused === 36],
  ['32 live nodes declared dead', ({ accused }) => accused === 32],
  ['false positives are rare', ({ falsePositives }) => falsePositives === 0],
  ['no false positives remain', ({ falsePositives }) => falsePositives === 0],
  ['Each half has declared the other dead', ({ falsePositives }) => falsePositives === 800],
  ['nothing has changed', ({ falsePositives }) => falsePositives === 800],
  ['Before the heal: 800 pairs', ({ falsePositives }) => falsePositives === 800],
  ['After the first sync: 1,370', ({ falsePositives }) => falsePositives === 1370],
  ['the cluster stays split', ({ falsePositives }) => falsePositives === 800],
  ['the cluster recovers', ({ falsePositives }) => falsePositives === 0],
  ['the tombstone has expired', ({ holders }) => holders[1] === 0],
  ['back on both nodes', ({ holders }) => holders[0] === 2],
  ['Seven seconds later, all peers', ({ believers, nodes }) => believers === nodes - 1],
  ['All servers hold the correct state', ({ holders, nodes }) => holders[0] === nodes],
  ['all 100 nodes', ({ knowing }) => knowing === 100],
  ['picks three different peers', ({ sent, knowing }) => sent === 3 && knowing === 4],
  ['Both spread', ({ holders }) => holders.every((count) => count > 1)],
  ['and writer 12 wrote “b”', ({ holders }) => holders.every((count) => count > 1)],
  ['writer 12 wins everywhere', ({ holders, nodes }) => holders[1] === nodes],
  ['One node was missed', ({ knowing, hot, nodes }) => knowing === nodes - 1 && hot === 0],
  ['cooled on one side', ({ knowing, hot }) => knowing === 20 && hot === 0],
  ['20 nodes never hear it', ({ knowing, hot }) => knowing === 20 && hot === 0],
  ['syncs carry it to all 40', ({ knowing }) => knowing === 40],
  ['20 nodes never get the update', ({ knowing, hot }) => knowing === 20 && hot === 0],
  ['The first sync (green) crosses', ({ knowing, hot }) => knowing === 21 && hot === 1],
  ['reaches all 40 nodes', ({ knowing }) => knowing === 40],
  ['All 7 peers suspect', ({ suspecting }) => suspecting === 7],
  ['all 7 have declared it dead', ({ believers, accused }) => believers === 7 && accused === 0],
  ['is down, and declared dead', ({ believers }) => believers === 11],
  ['only paused, but is suspected', ({ suspecting }) => suspecting > 0],
  ['and refutes (green)', ({ suspecting }) => suspecting === 5],
  ['Each hot node pushes', ({ sent }) => sent === 3 + 4 * 3],
  ['syncs cannot cross', ({ knowing, hot }) => knowing === 20 && hot === 0],
  ['every peer sees it alive', ({ suspecting, believers }) => suspecting + believers === 0],
  ['reach all 990 working machines', ({ knowing }) => knowing === 990],
  ['converge on the corrupted state', ({ holders, nodes }) => holders[1] === nodes],
];
const CLAIM = /\d\d|\b(every|no node|no false|everybody|nobody|none|all)\b/i;

/** Describes the problem if a caption is false or has no check. */
export function checkCaption({ words, ...moment }: Moment): string | undefined {
  const facts = FACTS.filter(([part]) => words.includes(part));
  const isClaim = CLAIM.test(words.replace(/[Nn]ode \d+/g, ''));
  if (facts.length === 0) return isClaim ? `${words} (has no row in caption-claims.ts)` : undefined;
  const isTrue = facts.every(([, holds]) => holds({ words, ...moment }));
  return isTrue ? undefined : `${words} ${JSON.stringify({ ...moment, calls: undefined })}`;
}
