/** The sizing exercise after the overload: three predictions about the learner's code, and three for memberlist. */
import { KILOBYTES_PER_SECOND, PER_SECOND, SECONDS, type Quantity } from '../../platform/text/read-number.ts';
import { UsageError } from '../../platform/refusal.ts';
import { NOT_PUBLISHED, type Investigation, type Query } from './investigation.ts';
import { HEADINGS, type IncidentPage } from './pages.ts';
import type { Table } from './tables.ts';

type Range = readonly [number, number];

export interface SizingQuestion {
  /** The release record keeps each question's number under this name. */
  readonly name: string;
  readonly text: string;
  readonly quantity: Quantity;
  /** The answers that count as right, both included. */
  readonly range: Range;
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
  const large = memberlistFigures();
  const calculated = { perWrite: busy - idle, ceiling, doubled, ...large };
  const figures: Record<string, number | string> = {
    ...Object.fromEntries(Object.entries(calculated).map(([name, value]) => [name, Math.round(value * 10) / 10])),
    ...MEMBERLIST,
    nodes: NODES,
    moreNodes: MORE_NODES,
    bandwidth: BANDWIDTH,
    idle,
    busy,
    members: MEMBERS.toLocaleString('en-US'),
    updateBytes: UPDATE_BYTES,
    spread: SPREAD_SECONDS,
  };
  async function doubling(): Promise<Table> {
    const [after] = await figuresOf(MORE_NODES, 2);
    const rows = [
      [NODES, 1, busy],
      [MORE_NODES, 2, after],
    ];
    return { headings: ['Nodes', 'Writes/s', 'kB/s per node'], rows: rows.map((row) => row.map(String)) };
  }
  function question(name: string, quantity: Quantity, range: Range, measure?: () => Promise<Table>): SizingQuestion {
    const [text, working] = (investigation.attempt.incident.sizing[name] ?? []).map((paragraph) =>
      paragraph.replaceAll(/\{(\w+)\}/g, (placeholder, figure: string) => String(figures[figure] ?? placeholder)),
    );
    if (text === undefined || working === undefined) {
      throw new UsageError(`incidents/sizing.md needs a question and its answer under "${name}"`);
    }
    return { name, text, working, quantity, range, ...(measure && { measure }) };
  }
  return [
    question('write ceiling', PER_SECOND, [0.45 * ceiling, 1.1 * ceiling], () => ladder(NODES)),
    question('write ceiling after doubling', PER_SECOND, [0.4 * ceiling, 1.1 * ceiling], () => ladder(MORE_NODES)),
    question('memberlist spread', SECONDS, [0.6 * SPREAD_SECONDS, 1.4 * large.spreadInRounds]),
    question('memberlist timeout', SECONDS, around(large.timeout)),
    question('memberlist ceiling', PER_SECOND, around(large.updateCeiling)),
    question('traffic after doubling', KILOBYTES_PER_SECOND, around(doubled), doubling),
  ];
}

type MemberlistFigure = 'growing' | 'finishing' | 'spreadInRounds' | 'timeout' | 'budget' | 'copies';

function memberlistFigures(): Record<MemberlistFigure | 'updateCost' | 'updateCeiling', number> {
  const { peers, interval, packet, retransmitMult, suspicionMult } = MEMBERLIST;
  const growing = Math.log(MEMBERS) / Math.log(peers + 1);
  const finishing = Math.log(MEMBERS) / peers;
  const spreadInRounds = (growing + finishing) * interval;
  const timeout = suspicionMult * Math.log10(MEMBERS);
  const budget = (peers * packet) / interval;
  const copies = retransmitMult * Math.ceil(Math.log10(MEMBERS + 1));
  const updateCost = copies * UPDATE_BYTES;
  return {
    growing,
    finishing,
    spreadInRounds,
    timeout,
    budget,
    copies,
    updateCost,
    updateCeiling: budget / updateCost,
  };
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

function around(answer: number): Range {
  return [answer * (1 - TOLERANCE), answer * (1 + TOLERANCE)];
}
