import { describe, expect, test } from 'vitest';
import type { Happening } from '../../../src/host/node/trace.ts';
import { packRecording, unpackRecording } from '../../../src/recording/packed-motion.ts';
import { Recorder } from '../../../src/recording/recorder.ts';
import type { Recording } from '../../../src/recording/recording.ts';
import { outcomeOf, rolesAfter, rolesAt, sceneOf } from '../../../src/recording/views/scene.ts';
import { warpOf } from '../../../src/recording/warp.ts';
import { defineScenario } from '../../../src/sim/scenario.ts';
import { halves, runOf } from './step-runs.ts';
import { storyOf } from '../../../src/recording/story/story.ts';

const [push, merge, crash, slow, partition] = await Promise.all([runOf(2), runOf(3), runOf(5), runOf(6), runOf(7)]);

function subjectIn(recording: Recording, round: number) {
  return sceneOf(recording, round).messages.filter(({ isFaint }) => !isFaint);
}

describe('the subject', () => {
  test('of step 02 is the pushes that are news, and redundant ones are faint', () => {
    for (const { round, now } of push.frames) {
      const { messages } = sceneOf(push, round);
      expect(subjectIn(push, round)).toHaveLength(now.news);
      expect(messages.filter(({ label }) => label === 'redundant')).toHaveLength(now.duplicates);
    }
  });

  test('of step 03 has the color that its receiver takes', () => {
    const scene = sceneOf(merge, 3);
    expect(new Set(subjectIn(merge, 3).map(({ role }) => role))).toEqual(new Set([0, 1]));
    for (const { flight, role } of subjectIn(merge, 3)) {
      expect(scene.changes).toContainEqual({ at: flight.arrive, node: flight.to, role });
    }
  });

  test('of step 05 is the failed ping, then the proxies, then the news', () => {
    const probe = subjectIn(crash, 5).map(({ flight, label }) => [flight.depart, label, flight.to === 17, flight.loss]);
    expect(probe).toEqual([
      [0, 'ping', true, 'crash'],
      ...Array.from({ length: 3 }, () => [300, 'indirect ping', false, undefined]),
      ...Array.from({ length: 3 }, () => [350, 'indirect ping', true, 'crash']),
    ]);
    expect(subjectIn(crash, 4)).toEqual([]);
    expect(subjectIn(crash, 6).map(({ label }) => label)).toEqual(['news of death', 'news of death']);
  });

  test('of step 06 includes a refutation that arrives before the suspicion', () => {
    const overtakes = slow.frames.some(({ round }) => {
      const { start } = sceneOf(slow, round);
      return subjectIn(slow, round).some(({ role, flight }) => role === 'refutation' && start[flight.to] === 'empty');
    });
    expect(overtakes).toBe(true);
    expect(subjectIn(slow, 9).map(({ label }) => label)).toEqual(expect.arrayContaining(['suspicion', 'refutation']));
  });

  test('of step 07 is the syncs that cross, once the partition has healed', () => {
    const crossing = subjectIn(partition, 20);
    expect(crossing.length).toBeGreaterThan(0);
    for (const { role, flight } of crossing) expect([role, flight.from < 20]).toEqual(['sync', flight.to >= 20]);
    expect([19, 20].map((round) => sceneOf(partition, round).side?.length)).toEqual([20, undefined]);
  });

  test('gives way to all the traffic of a selected node', () => {
    const own = crash.frames[7]!.motion!.flights.filter(({ from, to }) => from === 9 || to === 9);
    const { messages } = sceneOf(crash, 7, { selected: 9 });
    expect(messages.filter(({ isFaint }) => !isFaint).map(({ flight }) => flight)).toEqual(own);
  });
});

describe('time within a round', () => {
  test.each([push, merge, crash, slow, partition])('leads from one frame to the next in $title', (recording) => {
    for (const { round } of recording.frames) {
      const scene = sceneOf(recording, round);
      expect(rolesAt(scene, 1000)).toEqual(rolesAfter(scene.context));
    }
  });

  test('changes a node when its message arrives, however long that takes', async () => {
    const run = await runOf(2, { latency: [20, 900] });
    const scene = sceneOf(run, 4);
    expect(new Set(scene.changes.map(({ at }) => at)).size).toBeGreaterThan(2);
    for (const { flight } of subjectIn(run, 4)) {
      expect([flight.arrive - 1, flight.arrive].map((at) => rolesAt(scene, at)[flight.to])).toEqual(['empty', 'hot']);
    }
  });

  test('continues a message into the next round', async () => {
    const { frames } = await runOf(2, { latency: 1500 });
    const [sent, arrived] = [frames[1]!.motion!.flights[0]!, frames[2]!.motion!.flights[0]!];
    expect([sent.outcome, arrived.outcome, arrived.to, arrived.arrive]).toEqual(['under way', 'news', sent.to, 500]);
    expect(warpOf([sent]).progressOf(sent, 1)).toBe(warpOf([arrived]).progressOf(arrived, 0));
  });

  test('gives a ping, its timeout and each further hop an equal share of the screen time', () => {
    const warp = warpOf(subjectIn(crash, 5).map(({ flight }) => flight));
    expect([50, 300, 350, 400].map((at) => warp.phaseOf(at) / warp.phaseOf(400))).toEqual(
      [0.25, 0.5, 0.75, 1].map((share) => expect.closeTo(share)),
    );
  });
});

describe('the outcome', () => {
  test.each([push, merge, crash])('of $title is a tree, in which no node tells before it knows', (recording) => {
    const told = new Set<number | undefined>([undefined]);
    for (const { from, to } of outcomeOf(recording)!.links) {
      expect([told.has(from), told.has(to)]).toEqual([true, false]);
      told.add(to);
    }
    expect(told.size).toBeGreaterThan(35);
  });

  test('is not about a crash if most live nodes were declared dead too', async () => {
    expect(outcomeOf(await runOf(5, { latency: 600 }))).toBeUndefined();
  });

  test.each([1, 2, 3, 4])('of a long partition without anti-entropy is two camps, on seed %i', async (seed) => {
    const { context } = sceneOf(await runOf(6, { seed, rounds: 30, faults: [halves(5, 20)] }), 30);
    expect(rolesAfter(context)).toEqual([...Array(20).fill('firstCamp'), ...Array(20).fill('secondCamp')]);
  });

  test('of two crashes is about the same node as the last sentence', async () => {
    const recording = await runOf(5, {
      faults: [
        { type: 'crash', node: 3, at: 2 },
        { type: 'crash', node: 9, at: 6 },
      ],
    });
    expect(storyOf(recording).ending).toContain(`nodes 3 and ${sceneOf(recording, 20).context.subject} are dead`);
  });

  test('has no camps if the cluster healed, or if each side also declared its own nodes dead', async () => {
    expect(sceneOf(partition, 45).context.split).toBeUndefined();
    expect(sceneOf(await runOf(5, { latency: 600, faults: [halves(5, 10)] }), 20).context.split).toBeUndefined();
  });

  test('of a partition is the first syncs across it, if there were any', async () => {
    expect(outcomeOf(partition)).toMatchObject({ kind: 'crossing', title: expect.stringContaining('round 20') });
    expect(outcomeOf(await runOf(6, { rounds: 25, faults: [halves(5, 20)] }))).toBeUndefined();
  });
});

test('motion survives packing', () => {
  for (const recording of [merge, slow, partition]) {
    const copy = unpackRecording(structuredClone(packRecording(recording)));
    for (const round of [1, 6, 9]) expect(copy.frames[round]!.motion).toEqual(recording.frames[round]!.motion);
  }
});

test('a storm is counted beyond the limit', async () => {
  const { frames } = await runOf(1, { nodes: 100, fanout: 99, rounds: 1 });
  expect([frames[1]!.motion!.flights.length, frames[1]!.motion!.omitted]).toEqual([5000, 4900]);
});

describe('real processes', () => {
  const ping = { type: 'ping', seq: 1, origin: 0 };
  const ack = { ...ping, type: 'ack' };

  function liveRound(...events: [at: number, event: Happening][]): Recording {
    const recorder = new Recorder({ scenario: defineScenario({ nodes: 4 }), view: 'beliefs', motion: 'live' });
    recorder.listen({ type: 'round', round: 1, at: 500 });
    for (const [at, event] of events) recorder.listen({ ...event, round: 1, at: 500 + at });
    recorder.closeRound();
    return { ...recorder.soFar(), cluster: { paused: [] } };
  }

  test('answer after a message has arrived, even if its sender reports late', () => {
    const { frames } = liveRound(
      [10, { type: 'delivered', from: 0, to: 1, message: ping, news: 0 }],
      [10, { type: 'sent', from: 1, to: 0, message: ack }],
      [12, { type: 'sent', from: 0, to: 1, message: ping }],
      [13, { type: 'delivered', from: 1, to: 0, message: ack, news: 0 }],
    );
    const times = frames[1]!.motion!.flights.map(({ message, depart, arrive }) => [message.type, depart, arrive]);
    expect(times).toEqual([
      ['ping', 10, 160],
      ['ack', 160, 310],
    ]);
  });

  test('forget their beliefs when they restart', () => {
    const { frames } = liveRound(
      [1, { type: 'believes', node: 1, peer: 2, belief: 'dead' }],
      [2, { type: 'restarted', node: 1 }],
    );
    expect(frames[1]!.falsePositives).toBe(0);
  });

  test('lose what they send to a dead process or across a partition', () => {
    const sent = (to: number): [number, Happening] => [5, { type: 'sent', from: 0, to, message: ping }];
    const recording = {
      ...liveRound([0, { type: 'crashed', node: 1 }], sent(1), sent(2)),
      cluster: { paused: [], partitioned: [0, 1] },
    };
    expect(sceneOf(recording, 1).messages.map(({ flight }) => flight.loss)).toEqual(['crash', 'cut']);
  });
});
