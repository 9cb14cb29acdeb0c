import type { CreateNode, Decay } from '../../../../src/gossip/types.ts';
import { Epidemic } from '../../../../src/sim/epidemic.ts';
import { defineScenario } from '../../../../src/sim/scenario.ts';
import { FIGURES, MOST_K, POPULATION, SOURCE, TABLES } from '../tables.ts';
import { Unfit, type Block, type Experiment, type Run } from './experiment.ts';

/** The longest-lived rumor in the tables, blind-coin with k = 5, cools well before round 100. */
const MAX_ROUNDS = 300;
/** Per node and round. Correct code sends at most one, and pushes that trigger pushes grow without bound. */
const MAX_PUSHES = 5;

/** The default experiment: the rumor mongering tables of Demers et al., with one block for each decay variant. */
export function demersExperiment(decays: readonly Decay[] = TABLES.map(({ decay }) => decay)): Experiment {
  return {
    name: '',
    title: 'Rumor mongering, compared with the 1987 paper',
    about: [`Paper: ${SOURCE}.`],
    nodes: POPULATION,
    trials: 50,
    blocks: decays.map(blockOf),
    notes: [],
  };
}

function blockOf(decay: Decay): Block {
  const ks = Array.from({ length: MOST_K }, (_, index) => index + 1);
  return {
    title: TABLES.find((table) => table.decay === decay)?.title ?? `push, ${decay.replace('-', ' and ')}`,
    rowsAre: '',
    rows: Object.keys(FIGURES),
    series: ks.map((k) => ({
      label: `k = ${k}`,
      step: 4,
      decay,
      cost: k,
      run: (createNode, seed) => spread(createNode, decay, k, seed),
    })),
  };
}

function* spread(createNode: CreateNode, decay: Decay, k: number, seed: number): Run {
  const scenario = defineScenario({ nodes: POPULATION, rounds: MAX_ROUNDS, fanout: 1, decay, k, seed });
  const epidemic = new Epidemic(scenario, createNode);
  for (let round = 1; round <= MAX_ROUNDS; round++) {
    yield epidemic.simulation;
    epidemic.simulation.playRound();
    const { residue, traffic, lastHeard } = epidemic.outcome;
    if (traffic > MAX_PUSHES * round) {
      throw new Unfit(`round ${round}: a node should push once per round, but yours push continuously`);
    }
    if (epidemic.isOver) return [residue, traffic, lastHeard];
  }
  const run = `with ${decay}, k ${k} and seed ${seed}`;
  throw new Unfit(`${run}, the rumor is still hot after ${MAX_ROUNDS} rounds: it never cools`);
}
