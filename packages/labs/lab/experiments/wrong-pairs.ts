import type { CreateNode, Message, NodeId } from '../../../../src/gossip/types.ts';
import type { Fault, Scenario } from '../../../../src/sim/scenario.ts';
import { Simulation } from '../../../../src/sim/simulate.ts';
import { stepWith, STORE_STEP } from '../../../../src/course/content/course-steps.ts';
import { standardScenario } from '../../../../src/course/content/step-runs.ts';
import { play, type Block, type Experiment, type Run } from './experiment.ts';

const COMPARED = [5, 6, 7];

/** The worlds with which lessons 06 and 07 open, and a node that comes back with all that it knew. */
const SLOW = standardScenario(stepWith('suspicion')).faults;
const CUT = standardScenario(STORE_STEP).faults;
const AWAY: readonly Fault[] = [{ type: 'crash', node: 17, at: 5 }, { type: 'recover', node: 17, at: 15 }];

function* pairs(createNode: CreateNode, faults: readonly Fault[], rounds: readonly number[], seed: number): Run {
  const scenario: Scenario = { ...standardScenario(STORE_STEP), faults, seed, rounds: rounds.at(-1)! };
  const pairs = new Map<number, number>();
  for (const playing = play(() => new Simulation<Message>(scenario, createNode), scenario.rounds); ; ) {
    const { done, value } = playing.next();
    if (done === true) return rounds.map((round) => pairs.get(round)!);
    if (rounds.includes(value.round)) pairs.set(value.round, wrongPairs(value, faults));
    yield value;
  }
}

/** It reads the nodes instead of listening to the trace: a listener would cost more than the run itself. */
function wrongPairs({ nodes, round }: Simulation<Message>, faults: readonly Fault[]): number {
  const changes = faults.flatMap((fault) => (fault.type !== 'link' && fault.at <= round ? [fault] : []));
  const isDown = (id: NodeId): boolean => changes.findLast(({ node }) => node === id)?.type === 'crash';
  return nodes.reduce((sum, { id, beliefs }) => sum + (isDown(id) ? 0 : [...(beliefs ?? [])].filter(([peer, belief]) => belief === 'dead' && !isDown(peer)).length), 0);
}

function world(title: string, faults: readonly Fault[], rounds: readonly number[]): Block {
  return {
    title,
    rowsAre: 'round',
    rows: rounds.map(String),
    series: COMPARED.map((step) => ({ label: `step 0${step}`, step, run: (createNode, seed) => pairs(createNode, faults, rounds, seed) })),
  };
}

export const WRONG_PAIRS: Experiment = {
  name: 'wrong-pairs',
  title: 'False positives: A considers live B dead, and each direction counts',
  about: ['Your steps 05, 06 and 07 in the same 40-node scenarios, counted after each round.'],
  nodes: 40,
  trials: 20,
  blocks: [
    world('slow node: from round 5, messages to and from node 17 take 600 ms', SLOW, [10, 20, 30, 40]),
    world('partition: nodes 0 to 19 cannot reach nodes 20 to 39 from round 5 to 20', CUT, [19, 20, 25, 30, 35, 40, 45]),
    world('outage: node 17 is down from round 5 to 15', AWAY, [14, 15, 20, 25, 30, 40]),
  ],
  notes: [],
};
