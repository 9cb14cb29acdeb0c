/**
 * A claim is what a lesson, slide or incident says about a run, in a form that can be checked on any solution:
 * `<!-- claim: values = b; lastChange = 5..25 -->`. See docs/authoring.md.
 */
import type { CreateNode, GossipNode } from '../../gossip/types.ts';
import type { TraceListener } from '../../host/node/trace.ts';
import type { Scenario } from '../../sim/scenario.ts';
import { Refusal } from '../../platform/refusal.ts';
import { kindOf, type Step } from '../content/step.ts';
import { EvidenceCollector } from '../incidents/evidence.ts';
import type { Evidence } from '../incidents/tables.ts';
import { MeasuredRun, MEASURES, type Figure, type Measure } from './measures.ts';
import type { Workload } from '../../sim/clients/workloads.ts';

/** A measure, and when to take it. */
export interface Reading {
  readonly measure: Measure;
  /** Undefined for the end of the run. */
  readonly round: number | undefined;
}

export interface Condition extends Reading {
  readonly text: string;
  /** It applies to every seed, to the median over the seeds, or only to the seed that the page quotes. */
  readonly seeds: 'every' | 'median' | 'quoted';
  /** A value, or an inclusive range that may be open at one end. */
  readonly expected: string;
}

export interface Claim {
  /** The arguments of `play`, if the claim names its own run. */
  readonly play: string | undefined;
  readonly conditions: readonly Condition[];
}

interface RunToRead {
  readonly step: Step;
  readonly scenario: Scenario;
  readonly conditions: readonly Reading[];
  readonly hasEvidence?: boolean | undefined;
  /** The evidence is only for charts, so it needs no log. */
  readonly omitsLog?: boolean | undefined;
  readonly listener?: TraceListener;
}

export interface Observed {
  readonly figures: readonly Figure[];
  readonly evidence?: Evidence | undefined;
}

class ClaimError extends Refusal {}

const CLAIM = /^<!-- claim(?: play (.+?))?: (.+) -->\s*$/;
const CONDITION = /^(?:(median|quoted) )?(\w+)(?:@([1-9]\d*))? = (.+)$/;
const READING = /^(\w+)(?:@([1-9]\d*))?$/;
const RANGE = /^(?=.*\d)(\d*)\.\.(\d*)$/;

/** Returns undefined for a line that is not a claim, and throws for a malformed one. */
export function parseClaim(line: string): Claim | undefined {
  if (!/^\s*<!--\s*claim/.test(line)) return undefined;
  const [, play, conditions] = CLAIM.exec(line) ?? [];
  if (conditions === undefined) throw new ClaimError(`${line}: expected <!-- claim: MEASURE = VALUE -->`);
  return { play, conditions: conditions.split(';').map((text) => parseCondition(text.trim())) };
}

export function parseCondition(text: string): Condition {
  const [, scope = 'every', measure = '', round, expected = ''] = CONDITION.exec(text) ?? [];
  if (!Object.hasOwn(MEASURES, measure)) {
    const known = Object.keys(MEASURES).join(', ');
    throw new ClaimError(`claim "${text}": expected MEASURE = VALUE, with one of ${known}`);
  }
  const seeds = scope as Condition['seeds'];
  return { text, measure: measure as Measure, round: round ? Number(round) : undefined, seeds, expected };
}

/** Parses `missed` or `missed@50`. */
export function parseReading(text: string): Reading {
  const [, measure = '', round] = READING.exec(text) ?? [];
  if (!Object.hasOwn(MEASURES, measure)) {
    throw new ClaimError(`"${text}" is not a measure; expected one of ${Object.keys(MEASURES).join(', ')}`);
  }
  return { measure: measure as Measure, round: round ? Number(round) : undefined };
}

export function isMet({ expected }: Condition, figure: Figure): boolean {
  const range = RANGE.exec(expected);
  if (range === null) return String(figure) === expected;
  return typeof figure === 'number' && Number(range[1]) <= figure && figure <= Number(range[2] || Infinity);
}

/**
 * Returns each condition's figure in one run. A condition may name a round after the scenario's last, to check that
 * an outcome lasts. `guard` wraps every call into the step's code.
 */
export function measureRun(...args: Parameters<typeof measureByRound>): Figure[] {
  return [...measureByRound(...args)].at(-1) ?? [];
}

/** The same, and also the evidence that an operator would have at the end, if the run asks for it. */
export function observeRun(
  ...[run, createNode, guard = (work) => work(), workload]: Parameters<typeof measureByRound>
): Observed {
  if (run.hasEvidence !== true) return { figures: measureRun(run, createNode, guard, workload) };
  const collector = new EvidenceCollector(run.scenario);
  const nodes: GossipNode[] = [];
  const remembering: CreateNode = (setup) => (nodes[setup.id] = createNode(setup));
  let figures: Figure[] = [];
  let round = 0;
  for (figures of measureByRound({ ...run, listener: collector.listen }, remembering, guard, workload)) {
    round++;
    guard(() => collector.endRound(round, nodes), round);
  }
  const evidence = collector.finish();
  return { figures, evidence: run.omitsLog === true ? { ...evidence, log: [] } : evidence };
}

/** Wraps each stretch of work that calls the nodes. Round 0 creates them. */
export type Guard = <T>(work: () => T, round: number) => T;

/** A claim may continue a run beyond its last round. */
export function describeRound(round: number, { rounds }: Pick<Scenario, 'rounds'>): string {
  return `Simulating round ${Math.min(round, rounds)} of ${rounds}`;
}

/** Like `measureRun`, for a caller that must stay responsive. It yields the figures so far after each round. */
export function* measureByRound(
  { step, scenario, conditions, hasEvidence, listener }: RunToRead,
  createNode: CreateNode,
  guard: Guard = (work) => work(),
  workload?: Workload<unknown>,
): Generator<Figure[]> {
  const rounds = conditions.map(({ round }) => round ?? scenario.rounds);
  const run = guard(() => new MeasuredRun(scenario, createNode, kindOf(step).sendsJson, workload, listener), 0);
  const figures: Figure[] = [];
  for (let round = 1; round <= Math.max(...rounds, hasEvidence === true ? scenario.rounds : 0); round++) {
    guard(() => {
      run.playRound();
      for (const [index, { measure }] of conditions.entries()) {
        if (rounds[index] === round) figures[index] = MEASURES[measure](run);
      }
    }, round);
    yield figures;
  }
}
