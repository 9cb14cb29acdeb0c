import { expect, test } from 'vitest';
import { runForArguments } from '../../../../src/course/scenario/command-line.ts';
import { describeIdleEvents } from '../../../../src/course/scenario/idle-events.ts';
import { rumorHere } from '../../support/cli.ts';

const scenarioOf = (line: string) => runForArguments(line.split(' ')).request.scenario;

test.each([
  [
    '8 --leave 5@3 --revive 5@6',
    ['--revive has no effect on node 5 in round 6, when it has left. To bring it back, use --join.'],
  ],
  ['8 --kill 5@3 --leave 5@9', ['--leave has no effect on node 5 in round 9, when it has crashed.']],
  ['8 --join 5@9 --write 5=a@3', ['--write has no effect on node 5 in round 3, when it has not joined.']],
  ['4 --revive 5@3', ['--revive has no effect on node 5 in round 3, when it is running.']],
  ['4 --kill 5@3 --revive 5@6 --write 5=a@6', []],
  ['8 --leave 5@3 --join 5@9 --kill 5@12', []],
])('play %s warns of %j', (line, warnings) => {
  expect(describeIdleEvents(scenarioOf(line), () => true)).toEqual(warnings);
});

test.each([
  ['2 --nodes 0', 'from 2 to 500000 in step 02'],
  ['10 --nodes 9999999', 'from 2 to 200 in step 10'],
  ['8 --join 99@3', 'expected 0 to 40, the next unused ID'],
])('play %s is refused with the real range', (line, range) => {
  expect(() => scenarioOf(line)).toThrow(range);
});

test('a run says that it skips an event, and that no node is left', async () => {
  const { stdout, stderr } = await rumorHere(
    'play 8 --nodes 3 --leave 0-2@3 --revive 1@4 --code solutions --plain'.split(' '),
  );
  expect(stderr).toContain('Warning: --revive has no effect on node 1');
  expect([stdout.includes('No node is running'), stdout.includes('knows every other')]).toEqual([true, false]);
});
