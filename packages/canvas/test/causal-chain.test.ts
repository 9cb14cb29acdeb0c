import { expect, test } from 'vitest';
import { chainTo } from '../run/causal-chain.ts';
import { filmOf } from '../../../test/unit/terminal-viewer/films.ts';

const found = filmOf('detection', { nodes: 40, rounds: 15 });

test('a chain recognizes a probe by its messages, not by their labels', () => {
  const { arrows, origin } = chainTo(found, 5, 15);
  expect([...new Set(arrows.map(({ probe }) => probe))]).toEqual(['start', 'follow-up', undefined]);
  expect(origin).toContain('pinged 17');
  const rumor = { ...filmOf('decay'), key: 'ping:' };
  expect(chainTo(rumor, 12, rumor.frames.length - 1).origin).toBeUndefined();
});
