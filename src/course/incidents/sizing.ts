/** The sizing exercise after the overload: three predictions about the learner's code, and three for memberlist. */
import { KILOBYTES_PER_SECOND, PER_SECOND, SECONDS, type Quantity } from '../../platform/text/read-number.ts';
import { UsageError } from '../../platform/refusal.ts';
import { NOT_PUBLISHED, type Investigation, type Query } from './investigation.ts';
import { HEADINGS, type IncidentPage } from './pages.ts';
import type { Table } from './tables.ts';

export interface SizingQuestion {
  /** The release record keeps each question's number under this name. */
  readonly name: string;
  readonly text: string;
  readonly quantity: Quantity;
  /** The answers that count as right, both included. */
  readonly range: readonly [number, number];
  readonly working: string;
  /** For a prediction, the runs that test it. */
  readonly measure?: () => Promise<Table>;
}

const SCENARIO = 'incidents/6-after-the-deploy/scenario.json';
const BANDWIDTH = 10;
const [NODES, MORE_NODES] = [24, 48];
const RATES = [1, 2, 3, 4];

/** memberlist's LAN defaults, from its config.go. */
const MEMBERLIST = { peers: 3, interval: 0.2, packet: 1400, retransmitMult: 4, suspicionMult: 4 };
const MEMBERS = 5000;
const UPDATE_BYTES = 200;
const TOLERANCE = 0.25;
/** The median of 21 simulated runs with independent timers. docs/real-systems.md has the method. */
const SPREAD_SECONDS = 1.2;

export const SIZING_QUESTIONS = 6;

function loadQuery(nodes: number, rate: number): Query {
  const run = `7 --scenario ${SCENARIO} --rounds 40 --nodes ${nodes} --write-rate ${rate}`;
  const conditions = (['traffic', 'recentlyDead'] as const).map((measure) => ({ measure, round: undefined }));
  return { run: run.split(' '), conditions };
}

export function sizingQueries(): Query[] {
  return [loadQuery(NODES, 0), ...[NODES, MORE_NODES].flatMap((nodes) => RATES.map((rate) => loadQuery(nodes, rate)))];
}

export async function sizingQuestions(investigation: Investigation): Promise<SizingQuestion[]> {
  const figuresOf = async (nodes: number, rate: number): Promise<number[]> => {
    const observation = await investigation.observe(loadQuery(nodes, rate));
    if (observation === undefined) throw new UsageError(NOT_PUBLISHED);
    return observation.figures.map(Number);
  };
  const ladder = async (nodes: number): Promise<Table> => {
    const rows: number[][] = [];
    for (const rate of RATES) {
      rows.push([rate, ...(await figuresOf(nodes, rate))]);
      if (rows.at(-1)![1]! > BANDWIDTH) break;
    }
    const headings = [`Writes/s on ${nodes} nodes`, 'kB/s per node', 'Dead in the last 10 s'];
    return { headings, rows: rows.map((row) => row.map(String)) };
  };
  const [idle = 0] = await figuresOf(NODES, 0);
  const [busy = 0] = await figuresOf(NODES, 1);
  const ceiling = (BANDWIDTH - idle) / (busy - idle);
  const doubled = idle + 2 * (busy - idle);
  return [
    {
      name: 'write ceiling',
      text:
        `In a healthy cluster of ${NODES}, each node sends ${idle} kB/s with no writes, and ${busy} kB/s at one ` +
        `write per second. A link carries ${BANDWIDTH} kB/s. How many writes per second can the whole cluster take?`,
      quantity: PER_SECOND,
      range: [0.45 * ceiling, 1.1 * ceiling],
      working:
        `Each write costs every node ${rounded(busy - idle)} kB, so the links are full at (${BANDWIDTH} - ${idle}) / ` +
        `${rounded(busy - idle)} = ${rounded(ceiling)} writes per second, at most.`,
      measure: () => ladder(NODES),
    },
    {
      name: 'write ceiling after doubling',
      text: `You double the cluster to ${MORE_NODES} nodes. How many writes per second can it take now?`,
      quantity: PER_SECOND,
      range: [0.4 * ceiling, 1.1 * ceiling],
      working:
        `Every node passes on every write, so more nodes add no capacity: the bound is still ${rounded(ceiling)}. ` +
        "It assumes that no queue ever fills. Below it, one full queue can start the incident's feedback " +
        'loop, so the table overloads sooner. To raise the bound, shrink the values, or ' +
        'shard the keys so that each write reaches only a few nodes.',
      measure: () => ladder(MORE_NODES),
    },
    ...memberlistQuestions(),
    {
      name: 'traffic after doubling',
      text:
        `Back to your ${NODES} nodes. Each publishes its own CPU load every ${NODES} s, and sends ${busy} kB/s, of ` +
        `which ${idle} are idle traffic. The cluster doubles, and the new nodes publish too. How many kB/s does each ` +
        'node send now?',
      quantity: KILOBYTES_PER_SECOND,
      range: around(doubled),
      working:
        'Twice the nodes make twice the writes, and every node passes on every write. So the traffic of each node ' +
        `about doubles, to ${idle} + 2 x ${rounded(busy - idle)} = ${rounded(doubled)} kB/s, and that of the ` +
        'cluster quadruples. memberlist also repeats each update more often at every power of ten.',
      async measure() {
        const [after] = await figuresOf(MORE_NODES, 2);
        const rows = [
          [NODES, 1, busy],
          [MORE_NODES, 2, after],
        ];
        return { headings: ['Nodes', 'Writes/s', 'kB/s per node'], rows: rows.map((row) => row.map(String)) };
      },
    },
  ];
}

function memberlistQuestions(): SizingQuestion[] {
  const { peers, interval, packet, retransmitMult, suspicionMult } = MEMBERLIST;
  const members = MEMBERS.toLocaleString('en-US');
  const growing = Math.log(MEMBERS) / Math.log(peers + 1);
  const finishing = Math.log(MEMBERS) / peers;
  const spread = (growing + finishing) * interval;
  const timeout = suspicionMult * Math.log10(MEMBERS);
  const budget = (peers * packet) / interval;
  const copies = retransmitMult * Math.ceil(Math.log10(MEMBERS + 1));
  const ceiling = budget / (copies * UPDATE_BYTES);
  return [
    {
      name: 'memberlist spread',
      text:
        `Now size ${members} members with memberlist's defaults. Each gossips to ${peers} peers every ` +
        `${interval} s. About how many seconds does an update take to reach all of them?`,
      quantity: SECONDS,
      range: [0.6 * SPREAD_SECONDS, 1.4 * spread],
      working:
        `It takes about ${SPREAD_SECONDS} s. In shared rounds, as in your simulator, it would be ` +
        `${rounded(spread)} s: log4(${members}) = ${rounded(growing)} rounds of fourfold growth, and ` +
        `${rounded(finishing)} for the last few. But real members have their own timers, so an update waits only ` +
        'half an interval for its first send.',
    },
    {
      name: 'memberlist timeout',
      text:
        `memberlist waits at least ${suspicionMult} probe intervals of 1 s for a refutation in a cluster of 10, ` +
        `and scales that by log10 of the size. What is its minimum wait with ${members} members, in seconds?`,
      quantity: SECONDS,
      range: around(timeout),
      working:
        `${suspicionMult} x log10(${members}) x 1 s = ${rounded(timeout)} s. That applies once two other members ` +
        'confirm the suspicion. One that no other member confirms lasts six times as long.',
    },
    {
      name: 'memberlist ceiling',
      text:
        `A member sends at most ${peers} packets of ${packet} bytes every ${interval} s, and sends each update ` +
        `${copies} times at this size. How many ${UPDATE_BYTES}-byte updates per second can the whole cluster gossip?`,
      quantity: PER_SECOND,
      range: around(ceiling),
      working:
        `A member can send ${peers} x ${packet} / ${interval} = ${budget} bytes per second. Each update costs it ` +
        `${copies} x ${UPDATE_BYTES} = ${copies * UPDATE_BYTES} bytes, so the ceiling is ${rounded(ceiling)} updates ` +
        'per second, even with a fast network or compression. Beyond it, updates wait. ' +
        "memberlist queues at most one per member, but Serf's own queues grow: every 30 s it cuts them to 4,096 " +
        "messages, or in Consul to twice the members if that is more. Consul's key-value writes are not gossiped: " +
        'they go through Raft.',
    },
  ];
}

export function isEstimate(value: number): boolean {
  return value >= 0 && Number.isFinite(value);
}

export function sizingPage(questions: readonly SizingQuestion[], index: number): IncidentPage {
  const title = `${HEADINGS.sizing}: question ${index + 1} of ${questions.length}`;
  return { title, paragraphs: [questions[index]!.text] };
}

export async function checkSizing(
  { quantity, range, working, measure }: SizingQuestion,
  answer: number,
): Promise<Pick<IncidentPage, 'paragraphs' | 'table'>> {
  const table = await measure?.();
  const ladder = quantity === PER_SECOND ? table?.rows : undefined;
  const overloadedAt = Number(ladder?.find(([, traffic]) => Number(traffic) > BANDWIDTH)?.[0] ?? Infinity);
  let verdict = 'is a good estimate';
  if (answer >= overloadedAt)
    verdict = `fits the arithmetic, but needs a margin: this run overloads at ${overloadedAt}`;
  if (answer < range[0]) verdict = 'is too low';
  if (answer > range[1]) verdict = 'is too high';
  return { paragraphs: [`${answer} ${verdict}. ${working}`], table };
}

function around(answer: number): [number, number] {
  return [answer * (1 - TOLERANCE), answer * (1 + TOLERANCE)];
}

function rounded(value: number): number {
  return Math.round(value * 10) / 10;
}
