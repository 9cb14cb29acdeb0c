import { expect, test } from 'vitest';
import { createNode } from '../../../../solutions/04-rumor-decay/rumor-decay.ts';
import { concludeFinale, FINALE } from '../../../../src/course/content/finale.ts';
import { runForArguments } from '../../../../src/course/scenario/wanted-run.ts';
import { Session } from '../../../../src/recording/session.ts';

function rumorsAlone(seed: number) {
  const { scenario } = runForArguments(FINALE.baseline.split(' '), 'solutions').request;
  const session = new Session({ scenario: { ...scenario, seed }, view: 'rumor' }, createNode);
  session.record(scenario.rounds);
  return session.recording;
}

test('the finale calls it luck only if rumors alone reached every node', () => {
  const complete = rumorsAlone(3);
  expect(concludeFinale(complete, rumorsAlone(11))).toMatch(/reached 94 of 97 live nodes\.$/);
  expect(concludeFinale(complete, complete)).toContain('reached all 97 live nodes. That was luck');
});
