import { gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { createNode } from '../../../../solutions/07-anti-entropy/anti-entropy.ts';
import { JsonPacker, unpackJson } from '../../../../src/course/source/packed-json.ts';
import { recordNodes, replayNodes } from '../../../../src/course/source/recorded-nodes.ts';
import type { CreateNode } from '../../../../src/gossip/types.ts';
import { defineScenario } from '../../../../src/sim/scenario.ts';
import { Simulation } from '../../../../src/sim/simulate.ts';

const scenario = defineScenario({ nodes: 16, rounds: 15, loss: 0.3 });
const packed = recordNodes(scenario, createNode as CreateNode);
const unpacked = unpackJson(packed);

function traceOf(create: CreateNode): string[] {
  const events: string[] = [];
  const simulation = new Simulation(scenario, create, (event) => events.push(JSON.stringify(event)));
  while (simulation.round < scenario.rounds) simulation.playRound();
  return events;
}

test('packed recordings, and the unpacked ones of older editions, replay the original trace', () => {
  const original = traceOf(createNode as CreateNode);
  expect(traceOf(replayNodes(packed))).toEqual(original);
  expect(traceOf(replayNodes(unpacked))).toEqual(original);
});

test('a packed recording compresses better', () => {
  expect(gzipSync(JSON.stringify(packed)).length).toBeLessThan(0.9 * gzipSync(JSON.stringify(unpacked)).length);
});

test('packing keeps values that look like its own encoding', () => {
  const data = [[], {}, '0', 0, null, 'null', [0, '1'], { key: '', nested: [false] }, { table: ['a'] }];
  const packer = new JsonPacker();
  expect(unpackJson(packer.finish(packer.pack(data)))).toStrictEqual(data);
});
