import { expect, test } from 'vitest';
import { createNode as push } from '../../../solutions/02-push/push.ts';
import type { CreateNode, GossipNode } from '../../../src/gossip/types.ts';
import { defineScenario, type Scenario } from '../../../src/sim/scenario.ts';
import { Session } from '../../../src/recording/session.ts';
import { INSTRUMENTS } from '../../../src/recording/instruments.ts';

function end(createNode: CreateNode<never>, changes: Partial<Scenario>, minRounds = 0) {
  const options = { scenario: defineScenario(changes), view: 'rumor', endsEarly: true, minRounds } as const;
  const session = new Session(options, createNode as CreateNode, INSTRUMENTS);
  const round = session.record();
  const { ending, fault, frames } = session.recording;
  return { round, ending, fault, knowing: frames[round]!.knowing };
}

test('a run continues while nodes are sending, even if none has learned anything for a long time', () => {
  for (let seed = 1; seed <= 20; seed++) {
    const { ending, knowing } = end(push as CreateNode<never>, { nodes: 40, rounds: 100, seed });
    expect({ ending, knowing }).toEqual({ ending: 'agreed', knowing: 40 });
  }
  // One message in a hundred arrives, so nobody learns anything for long stretches.
  expect(end(push as CreateNode<never>, { nodes: 4, rounds: 10_000, loss: 0.99 })).toMatchObject({
    ending: 'agreed',
    knowing: 4,
  });
});

test('a run ends when the nodes stop sending, even if they are not idle', () => {
  const mute: CreateNode<never> = (setup) => {
    const node = push(setup);
    return {
      id: node.id,
      handle: () => [],
      write: (update) => node.write(update),
      read: (key) => node.read(key),
      isHot: () => true,
    };
  };
  expect(end(mute, { rounds: 100 })).toEqual({ round: 6, ending: 'silent', knowing: 1 });
  expect(end(mute, { rounds: 100, repairEvery: 12 })).toEqual({ round: 13, ending: 'silent', knowing: 1 });
});

test('a run without a write does not converge', () => {
  expect(end(push as CreateNode<never>, { rounds: 12, writes: [] })).toMatchObject({
    round: 0,
    ending: 'quiet',
    knowing: 0,
  });
});

test('convergence ignores a crashed node, and waits for a restarted one', () => {
  const crashed = { node: 3, at: 1, type: 'crash' } as const;
  expect(end(push as CreateNode<never>, { nodes: 4, faults: [crashed] })).toMatchObject({
    ending: 'agreed',
    knowing: 3,
  });
  const anew = end(push as CreateNode<never>, { nodes: 4, rounds: 60, faults: [{ node: 3, at: 20, type: 'restart' }] });
  expect(anew).toMatchObject({ ending: 'agreed', knowing: 4 });
  expect(anew.round).toBeGreaterThanOrEqual(20);
});

test('a run continues while there is a false positive', () => {
  const accusing: CreateNode<never> = (setup) =>
    Object.assign(push(setup) as GossipNode<never>, { beliefs: new Map([[1 - setup.id, 'dead']]) });
  expect(end(accusing, { nodes: 2, rounds: 12 })).toMatchObject({ ending: 'rounds', knowing: 2 });
});

test('a run lasts at least its minimum, even if it converges or goes idle sooner', () => {
  expect(end(push as CreateNode<never>, { nodes: 2, rounds: 30 }, 20)).toMatchObject({ round: 20, ending: 'agreed' });
  expect(end(push as CreateNode<never>, { writes: [], rounds: 30 }, 50)).toMatchObject({ round: 30 });
});

test('a run ends in the round in which the code fails', () => {
  const failing: CreateNode<never> = (setup) =>
    Object.assign(push(setup), {
      handle(): never {
        throw new Error('broken');
      },
    });
  expect(end(failing, {})).toMatchObject({
    round: 1,
    fault: { round: 1, sentence: expect.stringContaining('broken') },
  });
});

test('a run can have more writes than a call can take arguments', () => {
  const write = { round: 1, node: 0, key: 'rumor', value: 'a' };
  const writes = Array.from({ length: 150_000 }, (_, i) => ({ ...write, version: i + 1 }));
  expect(end(push as CreateNode<never>, { nodes: 2, writes }).ending).toBe('agreed');
});
