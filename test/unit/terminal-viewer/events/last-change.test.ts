import { expect, test } from 'vitest';
import { EventRecorder } from '../../../../src/recording/events/event-recorder.ts';
import { goToLastChange, moveTo, openFailure } from '../../../../src/playback/events/navigation.ts';

test('the last change of a field may be the current event, but never a later one', () => {
  const increments = [1, 0, 1, 1, 0];
  class Counter {
    count = 0;
    handle(event: { type: string }) {
      if (event.type === 'round') this.count += increments.shift()!;
      return [];
    }
    write() {}
  }
  const recorder = new EventRecorder(0, { now: () => 0 });
  const node = recorder.create(() => new Counter());
  while (increments.length > 0) node.handle({ type: 'round' });
  const { history } = recorder;
  const from = (index: number) => goToLastChange(moveTo(openFailure([history]), history, index), 'count').at!.index;
  expect([0, 1, 2, 3, 4, 5].map(from)).toEqual([0, 1, 1, 3, 4, 4]);
});
