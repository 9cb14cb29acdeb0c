/** The process in which the lab runs somebody's step 04: it plays row after row, reports each, and is gone. */
import type { CreateNode, Decay, Message } from '../../gossip/types.ts';
import { faultOf, faultOutside, guarded, hasDecay, loadGuarded } from '../../runner/jobs/guard.ts';
import { STEPS } from '../../course/content/steps.ts';
import { MOST_K, POPULATION, type Figure } from './tables.ts';
import { Epidemic } from '../../sim/epidemic.ts';
import { defineScenario } from '../../sim/scenario.ts';
import { quietConsoleWhenFull, reporting, type LabProgress } from './reporting.ts';
import type { RunFault } from '../../runner/jobs/job.ts';
import { serveJob, reportProgress } from '../../runner/jobs/serve-job.ts';

/** What the child of the lab is asked to do. */
export interface Request {
  /** The absolute path of the folder the code is loaded from. */
  readonly code: string;
  readonly decays: readonly Decay[];
  /** How many runs each row is the mean of. Trial i of every row has the seed `seed` + i, i from 0. */
  readonly trials: number;
  readonly seed: number;
}

/** What became of the rumor in one run. */
export type Outcome = Readonly<Record<Figure, number>>;

/** What the child says. `playing` comes every now and then, so that an endless loop is noticed from outside, too. */
export type Report =
  | LabProgress
  /** The code does not do this variant, so there is nothing to measure. */
  | { readonly type: 'unwritten'; readonly decay: Decay }
  | { readonly type: 'row'; readonly decay: Decay; readonly k: number; readonly outcomes: readonly Outcome[] };

export interface LabJob {
  readonly request: Request;
  readonly progress: Report;
  readonly result: RunFault | undefined;
}

const report = reportProgress<LabJob>;
const { reportRound, advance } = reporting();

quietConsoleWhenFull();
/** Longer than any rumor of the tables lives: with k = 5, blind and coin, it is over well before round 100. */
const MOST_ROUNDS = 300;
/** For each node and round. Right code makes one at most; pushes that answer pushes grow without end. */
const MOST_PUSHES = 5;

serveJob<LabJob>(play);

async function play(request: Request): Promise<RunFault | undefined> {
  let fault: RunFault | undefined;
  try {
    const createNode = await loadGuarded(request.code, STEPS[3]!, POPULATION);
    fault = playRows(request, createNode);
  } catch (error) {
    fault = faultOutside(error, request.code);
  }
  return fault && { ...fault, sentence: `step 04, ${fault.sentence}` };
}

function playRows(request: Request, createNode: CreateNode): RunFault | undefined {
  // Loading is over: asking for a decay plays a round.
  reportRound(1);
  const written = request.decays.filter((decay) => hasDecay(createNode, decay));
  // The traffic of a run, and so its time, grows about as k does.
  const work = (written.length * request.trials * MOST_K * (MOST_K + 1)) / 2;
  for (const decay of request.decays) {
    if (!written.includes(decay)) {
      report({ type: 'unwritten', decay });
      continue;
    }
    for (let k = 1; k <= MOST_K; k++) {
      const outcomes: Outcome[] = [];
      for (let trial = 0; trial < request.trials; trial++) {
        const result = playTrial(request.code, createNode, decay, k, request.seed + trial);
        if ('sentence' in result) return result;
        outcomes.push(result);
        advance(k / work);
      }
      report({ type: 'row', decay, k, outcomes });
    }
  }
  return undefined;
}

function playTrial(code: string, createNode: CreateNode, decay: Decay, k: number, seed: number): Outcome | RunFault {
  const scenario = defineScenario({ nodes: POPULATION, rounds: MOST_ROUNDS, fanout: 1, decay, k, seed });
  let trial: Epidemic<Message> | undefined;
  try {
    const playing = guarded(scenario, () => new Epidemic(scenario, createNode));
    trial = playing;
    for (let round = 1; round <= scenario.rounds; round++) {
      reportRound(round);
      const isOver = guarded(scenario, () => {
        playing.simulation.playRound();
        return playing.isOver;
      });
      if (playing.outcome.traffic > MOST_PUSHES * round) {
        return { sentence: `round ${round}: a node should push once per round, but yours push continuously`, round };
      }
      if (!isOver) continue;
      const { residue, traffic, lastHeard } = playing.outcome;
      return { s: residue, m: traffic, t_last: lastHeard };
    }
    const sentence = `with ${decay}, k ${k} and seed ${seed}, the rumor is still hot after ${scenario.rounds} rounds: it never cools`;
    return { sentence, round: scenario.rounds };
  } catch (error) {
    return faultOf(error, trial?.simulation, code);
  }
}
