import { expect, test } from 'vitest';
import type { CreateReplica } from '../../../src/course/challenge/json-node.ts';
import type { Update } from '../../../src/gossip/types.ts';
import type { TrafficChart } from '../../../src/recording/traffic-chart.ts';
import { textOf } from '../../../src/platform/text/line.ts';
import { drawTraffic } from '../../../src/terminal-viewer/close-up/traffic.ts';
import type { Explained } from '../../support/ensure.ts';
import { ensureLevel } from '../../support/level.ts';

/** Fails level 5 with a design that answers each summary with its whole store. */
function failureWith(summarize: (keys: string[]) => unknown): Explained {
  const create: CreateReplica = ({ id, members }) => {
    const known = new Map<string, Update>();
    const write = (update: Update) => void known.set(update.key, update);
    const send = (to: number, message: object) => [{ type: 'send', to, message }];
    function handle({ type, from, message }: { type: string; from: number; message: { updates?: Update[] } }) {
      if (type === 'round')
        return send((id + 1) % members.length, { type: 'hash', hash: summarize([...known.keys()]) });
      if (message.updates === undefined) return send(from, { type: 'state', updates: [...known.values()] });
      message.updates.forEach(write);
      return [];
    }
    return { write, handle, read: (key) => known.get(key) };
  };
  try {
    ensureLevel(5, create, [1]);
  } catch (error) {
    return error as Explained;
  }
  throw new Error('The level passed.');
}

test('a blown budget is charted, and points to summaries that differ between equal replicas', () => {
  const { explanation, input } = failureWith((keys) => keys[0]);
  expect(explanation.because).toContain('their "hash" messages differed, and got "state" replies');
  const { traffic } = input.picture as { traffic: TrafficChart };
  expect(drawTraffic(traffic, { columns: 81, rows: 8 }).map(textOf).join('\n')).toMatch(
    /# "state" +o "hash" +- budget, 450 B when idle[^]*\^ the replicas became equal in round 2\d/,
  );
});

test('summaries that match are not blamed', () => {
  expect(failureWith((keys) => keys.length).explanation.because).toMatch(/^the replicas already match/);
});
