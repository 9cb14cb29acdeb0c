import { expect, test } from 'vitest';
import { findCounterexample } from '../../hunt/find-counterexample.ts';
import { recordEvents } from '../../hunt/record-events.ts';
import { indexOfJump } from '../../../../src/recording/events/history.ts';
import { solutionWith } from '../../../../test/unit/recording/events/load-source.ts';

test.each([
  [4, 'rumor.unnecessary = 0;', 'return;'],
  [5, 'message.seq === this.probe?.seq', 'true'],
  [6, 'if (this.versionOf(peer) !== version) return [];', ''],
])("the events of step %i's counterexample are those of its trace", async (step, original, replacement) => {
  const createNode = solutionWith(step, original, replacement);
  const failure = (await findCounterexample(createNode, step)).failure!;
  const histories = recordEvents(createNode, failure, (work) => work());
  expect(histories.at(-1)!.node).toBe(failure.trace.at(-1)!.transition.node);
  for (const { node, events } of histories) {
    const expected = failure.trace.flatMap(({ snapshot }) =>
      snapshot?.node === node ? [snapshot.effects.length] : [],
    );
    const handled = events.filter(({ title }) => title !== 'created' && title !== 'crashed');
    expect(handled.map(({ details }) => details.filter(({ kind }) => kind === 'effect').length)).toEqual(expected);
    for (const { cause } of events.filter(({ title }) => / from \d/.test(title))) {
      const sender = histories.find((history) => history.node === cause!.node)!;
      expect(indexOfJump(sender, { ...cause!, to: 'sender' })).toBeGreaterThan(0);
    }
  }
});
