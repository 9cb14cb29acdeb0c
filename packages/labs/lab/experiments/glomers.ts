import { broadcastRun, NODES, type Cut, type Pace } from './broadcast-run.ts';
import type { Block, Experiment, Series } from './experiment.ts';

/** A message takes 100 ms. With rounds a little longer than that, what was heard in one is told in the next. */
const SHORT = 110;
/** A probe takes six messages when others help, one after the other: the rounds of step 07 are longer than that. */
const LONG = 700;

const FEEDBACK: Pace = { round: SHORT, knobs: { fanout: 2, k: 2, decay: 'feedback-counter' } };
const BLIND: Pace = { round: SHORT, knobs: { fanout: 6, k: 18, decay: 'blind-counter' } };
const REPAIRED: Pace = { round: LONG, knobs: { fanout: 20, k: 60, decay: 'blind-counter', repairEvery: 2 } };

const CUT: Cut = { from: 5_000, until: 15_000 };

function series(label: string, step: number, pace: Pace, cut: Cut | undefined): Series {
  return { label, step, decay: pace.knobs.decay, run: (createNode, seed) => broadcastRun(createNode, pace, cut, seed) };
}

function world(title: string, cut: Cut | undefined): Block {
  return {
    title,
    rowsAre: '',
    rows: ['messages per operation', 'median latency, ms', 'maximum latency, ms', 'lost values', 'stale values', 'missing at the end'],
    beside: [
      { label: '3d', values: ['< 30', '< 400', '< 600', '0', '', '0'] },
      { label: '3e', values: ['< 20', '< 1000', '< 2000', '0', '', '0'] },
    ],
    series: [series('feedback', 4, FEEDBACK, cut), series('blind', 4, BLIND, cut), series('step 07', 7, REPAIRED, cut)],
  };
}

export const GLOMERS: Experiment = {
  name: 'glomers',
  title: "Gossip Glomers 3d and 3e (fly.io), scored by Maelstrom's rules",
  about: [
    '25 nodes, 100 ms latency, 100 operations per second for 20 s: half broadcasts,',
    'half reads. Every node is read once more ten seconds later.',
    'messages per operation: messages between nodes, divided by all operations.',
    'latency: time until every read has the value. lost: absent from the last read.',
    "missing at the end: absent from any node's final read (stricter than Maelstrom).",
    `feedback: your step 04 with ${SHORT} ms rounds, fanout 2 and k 2.`,
    'blind: the same with blind-counter decay, fanout 6 and k 18.',
    `step 07: blind-counter decay, ${LONG} ms rounds and fanout 20.`,
  ],
  nodes: NODES,
  keys: 1_000,
  trials: 2,
  blocks: [world('healthy network', undefined), world('partitioned into 12 and 13 nodes from second 5 to 15', CUT)],
  notes: [
    'With feedback, every update gets its own reply. That exceeds the message limit',
    'even with fanout 1 and k 1.',
    'Blind decay sends one message per peer and round, and meets every limit.',
    'Step 07 meets 3e by gossiping to almost every peer. It cannot meet 3d: a value',
    `waits for the next round, and a round lasts ${LONG} ms because a probe with proxies`,
    'takes up to six message delays.',
    'No protocol can meet the latency limits during a partition, so read the last row:',
    'rumors cool before the partition heals, and only anti-entropy delivers them.',
    'Simulated rounds are synchronized. Between real processes a hop takes longer.',
  ],
};
