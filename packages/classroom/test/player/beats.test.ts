import { expect, test } from 'vitest';
import { beatsOf, cueBeat, showBeat } from '../../player/model/beats.ts';
import { runOf } from '../../../canvas/test/runs.ts';

function scripted(changes: string, attributes: Record<string, string> = {}) {
  const run = runOf({ step: '2', nodes: '10', rounds: '20', fanout: '1', stops: '3: First.', ...attributes });
  return { run, beats: beatsOf(run.settings, changes) };
}

test('a setting restarts the run, a fault continues it, and going back undoes both', () => {
  const { run, beats } = scripted('fanout=3 to 2: Wider. | kill=4,5 to 6: Crashed.');
  cueBeat(run, beats, 1);
  expect([run.head.position, run.film!.scenario.fanout]).toEqual([0, 3]);
  showBeat(run, beats, 2);
  expect([run.head.position, run.caption, run.frame!.crashed]).toEqual([6, 'Crashed.', 2]);
  expect(run.film!.scenario.faults.map(({ at }) => at)).toEqual([3, 3]);
  showBeat(run, beats, 0);
  expect([run.caption, run.film!.scenario.fanout, run.film!.scenario.faults]).toEqual(['First.', 1, []]);
});

test("the speaker's own change lasts until a scripted one, and never gets the script's caption", () => {
  const { run, beats } = scripted('heal to 9: Healed.', { cut: '5@1' });
  run.turn('fanout', 4);
  run.restart();
  cueBeat(run, beats, 0);
  run.seek(3);
  expect([run.film!.scenario.fanout, run.caption]).toEqual([4, '']);
  showBeat(run, beats, 1);
  expect([run.film!.scenario.fanout, run.caption, run.isCut(4)]).toEqual([1, 'Healed.', false]);
});

test('a setting that the run refuses is explained instead of captioned', () => {
  const { run, beats } = scripted('loss=30 to 5: Lossy.');
  showBeat(run, beats, 1);
  expect([run.said, run.caption]).toEqual([expect.stringContaining('loss is 30'), '']);
});

test.each([
  ['fanout 3: Wider.', 'expected fanout=N'],
  ['kill=10 to 5: Crashed.', 'expected nodes from 0 to 9'],
])('changes="%s" is refused', (changes, message) => {
  expect(() => scripted(changes)).toThrow(message);
});
