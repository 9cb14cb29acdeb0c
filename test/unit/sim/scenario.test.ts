import { describe, expect, it } from 'vitest';
import { ScenarioError } from '../../../src/sim/checks.ts';
import { DEFAULTS, defineScenario } from '../../../src/sim/scenario.ts';

const write = { round: 1, node: 0, key: 'rumor', value: 'a', version: 1 };
const link = { type: 'link', from: [0], to: 'all', loss: 1, at: 1 };

/** What was wanted, and the whole sentence that refuses it. */
const REFUSED: [unknown, string][] = [
  [null, 'a scenario is null; expected an object'],
  ['x', 'a scenario is "x"; expected an object'],
  [[], 'a scenario is []; expected an object'],
  [{ nodes: 1 }, 'nodes is 1; expected an integer from 2 to 2000000'],
  [{ nodes: undefined }, 'nodes is missing; expected an integer from 2 to 2000000'],
  [{ nodes: '40' }, 'nodes is "40"; expected an integer from 2 to 2000000'],
  [{ nodes: 5n }, 'nodes is 5n; expected an integer from 2 to 2000000'],
  [{ rounds: -3 }, 'rounds is -3; expected an integer from 1 to 100000'],
  [{ rounds: Infinity }, 'rounds is Infinity; expected an integer from 1 to 100000'],
  [{ seed: -1 }, 'seed is -1; expected an integer of at least 0'],
  [{ seed: 0.5 }, 'seed is 0.5; expected an integer of at least 0'],
  [{ fanout: 0 }, 'fanout is 0; expected an integer from 1 to 2000000'],
  [{ fanout: NaN }, 'fanout is NaN; expected an integer from 1 to 2000000'],
  [{ k: 0 }, 'k is 0; expected an integer from 1 to 1000'],
  [{ proxies: -1 }, 'proxies is -1; expected an integer from 0 to 2000000'],
  [{ pingTimeout: 1000 }, 'pingTimeout is 1000; expected an integer from 1 to 999'],
  [{ loss: 1.5 }, 'loss is 1.5; expected a probability from 0 to 1'],
  [{ loss: NaN }, 'loss is NaN; expected a probability from 0 to 1'],
  [{ latency: 0 }, 'latency is 0; expected an integer from 1 to 1000000'],
  [{ latency: [5] }, 'latency is [5]; expected a number of milliseconds, or a pair [min, max]'],
  [{ latency: [9, 2] }, 'latency[1] is 2; expected an integer from 9 to 1000000'],
  [{ latency: [NaN, 2] }, 'latency[0] is NaN; expected an integer from 1 to 1000000'],
  [{ decay: 'slow' }, 'decay is "slow"; expected one of feedback-counter, feedback-coin, blind-counter, blind-coin'],
  [{ probeOrder: 1 }, 'probeOrder is 1; expected one of round-robin, random'],
  [{ fan: 2 }, `unknown field fan; valid fields are ${Object.keys(DEFAULTS).join(', ')}`],
  [{ toString: 2 }, `unknown field toString; valid fields are ${Object.keys(DEFAULTS).join(', ')}`],
  [{ writes: {} }, 'writes is {}; expected an array of writes'],
  [{ writes: [null] }, 'writes[0] is null; expected an object'],
  [{ writes: [write, { ...write, node: 40 }] }, 'writes[1].node is 40; expected a node ID from 0 to 39'],
  [{ writes: [{ ...write, round: 31 }] }, 'writes[0].round is 31; expected an integer from 1 to 30'],
  [{ writes: [{ ...write, version: 0 }] }, 'writes[0].version is 0; expected an integer of at least 1'],
  [{ writes: [{ ...write, key: '' }] }, 'writes[0].key is ""; expected a non-empty string'],
  [{ writes: [{ ...write, value: 7 }] }, 'writes[0].value is 7; expected a string'],
  [{ writes: [{ ...write, writer: 1 }] }, 'unknown field writes[0].writer; valid fields are round, node, key, value, version'],
  [{ faults: 'crash' }, 'faults is "crash"; expected an array of faults'],
  [{ faults: [5] }, 'faults[0] is 5; expected an object'],
  [{ faults: [{ type: 'fire', at: 1 }] }, 'faults[0].type is "fire"; expected one of crash, recover, restart, join, leave, forget, link'],
  [{ faults: [{ type: 'crash', node: -1, at: 1 }] }, 'faults[0].node is -1; expected a node ID from 0 to 39'],
  [{ faults: [{ type: 'crash', node: 1, at: 0 }] }, 'faults[0].at is 0; expected an integer from 1 to 30'],
  [{ faults: [{ type: 'recover', node: 1, at: 1, until: 2 }] }, 'unknown field faults[0].until; valid fields are type, node, at'],
  [{ faults: [{ ...link, from: [] }] }, "faults[0].from is []; expected an array of node IDs, or 'all'"],
  [{ faults: [{ ...link, to: [40] }] }, 'faults[0].to is 40; expected a node ID from 0 to 39'],
  [{ faults: [{ ...link, at: 3, until: 3 }] }, 'faults[0].until is 3; expected an integer of at least 4'],
  [{ faults: [{ ...link, loss: 2 }] }, 'faults[0].loss is 2; expected a probability from 0 to 1'],
  [{ faults: [{ ...link, latency: 0 }] }, 'faults[0].latency is 0; expected an integer from 1 to 1000000'],
  [{ faults: [{ ...link, oneWay: 'no' }] }, 'faults[0].oneWay is "no"; expected true or false'],
  [{ faults: [{ ...link, oneway: true }] }, 'unknown field faults[0].oneway; valid fields are type, from, to, oneWay, loss, latency, at, until'],
  [{ faults: [{ type: 'link', from: 'all', to: 'all', at: 1 }] }, "faults[0] is { type: 'link', from: 'all', to: 'all', at: 1 }; expected a link with loss, latency or both"],
];

describe('a scenario', () => {
  it('is filled in with the defaults', () => {
    expect(defineScenario()).toEqual(DEFAULTS);
    expect(defineScenario({ nodes: 7, latency: [1, 9] })).toEqual({ ...DEFAULTS, nodes: 7, latency: [1, 9] });
  });

  it.each(REFUSED)('is refused: $1', (wanted, sentence) => {
    let refusal: unknown;
    try {
      defineScenario(wanted as object);
    } catch (error) {
      refusal = error;
    }
    expect(refusal).toBeInstanceOf(ScenarioError);
    expect((refusal as Error).message).toBe(sentence);
  });
});
