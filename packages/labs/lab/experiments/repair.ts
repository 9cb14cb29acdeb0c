import type { CreateNode, Effect, GossipEvent, Message } from '../../../../src/gossip/types.ts';
import { withHandle } from '../../../../src/host/node/with-handle.ts';
import { defineScenario } from '../../../../src/sim/scenario.ts';
import { Simulation } from '../../../../src/sim/simulate.ts';
import { repairCurve, type Way } from '../../../../src/sim/theory.ts';
import { play, type Block, type Experiment, type Run } from './experiment.ts';

const NODES = 1000;
const MISSED = 100;
const UPDATE = { key: 'rumor', value: 'a', version: 1, writer: NODES - 1 };

/** A delta of step 07, as far as this is about it. */
interface Delta extends Message {
  readonly updates: readonly [];
  readonly wanted: readonly string[];
}

/** All but the first hundred know; everybody compares with one other a round, and nothing else spreads it. */
function* shares(createNode: CreateNode, way: Way, rounds: number, seed: number): Run {
  const scenario = defineScenario({ nodes: NODES, rounds, writes: [], repairEvery: 1, seed });
  const missed: number[] = [];
  const make = (): Simulation<Message> =>
    new Simulation<Message>(scenario, (setup) => {
      const node = createNode(setup);
      if (setup.id >= MISSED) node.write({ ...UPDATE });
      return withHandle(node, (event) => left(node.handle(event), event, way));
    });
  for (const playing = play(make, rounds); ; ) {
    const { done, value } = playing.next();
    if (done === true) return missed;
    if (value.round > 0) missed.push(value.nodes.filter((each) => each.read(UPDATE.key) === undefined).length / NODES);
    yield value;
  }
}

/**
 * What is left of the answer to an event, without rumors. Who is asked answers a digest with what is newer
 * here, which whoever began *pulls*, and with what it wants itself, which whoever began *pushes*. Of those
 * two only what belongs to the way is left.
 */
function left(effects: Effect[], event: GossipEvent, way: Way): Effect[] {
  // What is no list is left for the simulation to refuse.
  if (!Array.isArray(effects)) return effects;
  const asked = event.type === 'message' && event.message.type === 'digest';
  return (effects as Effect[]).flatMap((effect): Effect[] => {
    if (effect?.type !== 'send') return [effect];
    if (effect.message?.type === 'push') return [];
    if (!asked || way === 'both' || effect.message?.type !== 'delta') return [effect];
    const delta = effect.message as Delta;
    const message = way === 'push' ? { ...delta, updates: [] } : { ...delta, wanted: [] };
    return message.updates.length + message.wanted.length === 0 ? [] : [{ ...effect, message }];
  });
}

/** As many rounds as there is somebody left to find. */
function byWay(way: Way, rounds: number, title: string): Block {
  return {
    title,
    rowsAre: 'round',
    rows: Array.from({ length: rounds }, (_, i) => String(i + 1)),
    theory: { label: 'recurrence', values: repairCurve(NODES, MISSED / NODES, way, rounds) },
    series: [{ label: '07', step: 7, run: (createNode, seed) => shares(createNode, way, rounds, seed) }],
  };
}

export const REPAIR: Experiment = {
  name: 'repair',
  title: 'How fast anti-entropy repairs what rumors missed',
  about: [
    `Your step 07 on ${NODES.toLocaleString('en')} nodes, of which ${MISSED} missed an update: p = 0.1.`,
    'Each syncs with one peer per round, with rumors off. Rows show p after a round.',
    'recurrence (the predicted value): p′ = p² for pull, p′ = p·(1−1/n)^(n(1−p))',
    'for push, and p′ = p²·(1−1/n)^(n(1−p)) for push-pull.',
  ],
  nodes: NODES,
  trials: 10,
  blocks: [byWay('pull', 2, "pull: the initiator fetches the peer's newer updates"), byWay('push', 3, 'push: the initiator sends its own newer updates'), byWay('both', 2, 'push-pull: both directions, as in your step 07')],
  notes: ['Below one node in 1,000, the measurement is mostly noise.'],
};
