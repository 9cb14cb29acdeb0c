import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { measureRun, parseReading } from '../../../src/course/claims/claims.ts';
import { CLUSTER_STEP } from '../../../src/course/content/course-steps.ts';
import { runForArguments } from '../../../src/course/scenario/command-line.ts';
import { runCommand } from '../../../src/course/scenario/link.ts';
import { loadCode } from '../../../src/course/source/load-code.ts';
import { recordNodes, replayNodes } from '../../../src/course/source/recorded-nodes.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';
import { Session } from '../../../src/recording/session.ts';
import { storyOf } from '../../../src/recording/story/story.ts';
import { placementOf } from '../../../src/recording/views/placement.ts';
import { rolesAfter, contextOf } from '../../../src/recording/views/scene.ts';
import { toggleNode } from '../../../src/sim/changes.ts';
import { simulate } from '../../../src/sim/simulate.ts';
import { inspect, solutionWith } from '../recording/events/load-source.ts';

const reference = await loadCode(join(ROOT, 'solutions'), CLUSTER_STEP);

function scenarioOf(args: string) {
  return runForArguments(args.split(' '), 'solutions').request.scenario;
}

function measure(args: string, measures: string, createNode = reference) {
  const conditions = measures.split(' ').map(parseReading);
  return measureRun({ step: CLUSTER_STEP, scenario: scenarioOf(args), conditions }, createNode);
}

function record(args: string, createNode = reference) {
  const options = { scenario: scenarioOf(args), features: CLUSTER_STEP.features };
  const session = new Session({ ...options, view: 'members', motion: 'full' }, createNode);
  session.record();
  return session.recording;
}

describe('flags', () => {
  test('a range fails at once, or one node after another', () => {
    const turns = (args: string) => scenarioOf(args).faults.map((fault) => 'node' in fault && [fault.node, fault.at]);
    expect(turns('5 --kill 20-21@5').join(' ')).toBe('20,5 21,5');
    expect(turns('5 --kill 20-22@5+2').join(' ')).toBe('20,5 21,7 22,9');
  });

  test('newcomers take the next unused IDs, and the command for the run says the same', () => {
    const scenario = scenarioOf('8 --nodes 4 --replace 1-6@2+3');
    const command = runCommand(CLUSTER_STEP, scenario)!;
    expect(command).toBe('node rumor play 8 --nodes 10 --join 4-9@2+3 --leave 1-6@2+3');
    expect(scenarioOf(command.replace('node rumor play ', ''))).toEqual(scenario);
  });

  test.each([
    ['7 --join 39@3', '--join applies only to step 08'],
    ['7 --remember-dead 30', '--remember-dead applies only to step 08'],
    ['8 --nodes 8 --join 20@3', 'there is no node 20'],
    ['8 --nodes 8 --seed-nodes 0,8', 'there is no node 8'],
    ['8 --kill 9-3@5', 'must not be above the last'],
    ['8 --leave 0-30@5+2', 'this run has rounds 1 to 40'],
    ['8 --nodes 200 --replace 3@5', 'at most 200 nodes, including newcomers'],
  ])('%s is refused', (args, message) => {
    expect(() => scenarioOf(args)).toThrow(message);
  });

  test('a write reaches the last node, which would otherwise be the newcomer', () => {
    expect(measure('8 --nodes 8 --write 0=a@1 --write 7=b@1', 'values')).toEqual(['b']);
  });

  test("a cluster past the limit runs step 07's node, without the default join and leave", () => {
    expect(measure('8 --nodes 201 --rounds 28', 'unaware')).toEqual([0]);
  });
});

test('newcomers take the zones of the members that they replace, and seeds are marked only if a node joins', () => {
  const { zones, marks } = placementOf(scenarioOf('8 --nodes 6 --zones 3 --join 6-8@3 --seed-nodes 0,4'), 1);
  expect([zones.join(''), marks]).toEqual(['AABBCCAAB', [{ word: 'seed', symbol: '*', nodes: [0, 4] }]]);
  expect(placementOf(scenarioOf('8 --nodes 6 --kill 3@5'), 1)).toEqual({ zones: [], marks: [] });
});

describe('the runtime', () => {
  test('a node passes through each state, and is forgotten in the end', () => {
    const recording = record('8 --nodes 6 --join 6@3 --leave 6@12 --kill 4@12 --remember-dead 10');
    const rolesOf = (node: number) => {
      const roles = recording.frames.map((frame) => rolesAfter(contextOf(recording, frame))[node]);
      return roles.filter((role, round) => role !== roles[round - 1]);
    };
    expect(rolesOf(6)).toEqual(['absent', 'joining', 'joined', 'left', 'remembered', 'absent']);
    expect(rolesOf(4)).toEqual(['empty', 'down', 'absent']);
  });

  test('founders send only probes until something changes', () => {
    const { kinds } = record('8 --nodes 8 --leave 3@4 --rounds 4');
    expect(kinds.slice(0, 2)).toEqual(['ping', 'ack']);
    expect(kinds.indexOf('feedback')).toBeGreaterThan(kinds.indexOf('push'));
  });

  test('a paused member runs its rounds again, and a restarted one joins again', () => {
    expect(measure('8 --nodes 8 --kill 3@2 --revive 3@15 --kill 5@25', 'unaware falsePositives')).toEqual([0, 0]);
    expect(measure('8 --nodes 8 --kill 3@2 --restart 3@15', 'falsePositives unjoined')).toEqual([0, 0]);
  });

  test('the dead stay on the lists unless the host forgets them, even while newcomers keep arriving', () => {
    const deploy = '8 --nodes 8 --replace 4-23@2+3 --rounds 80';
    expect(measure(deploy, 'remembered')).toEqual([20]);
    expect(measure(`${deploy} --remember-dead 15`, 'remembered')).toEqual([0]);
  });

  test('bringing back a member that has left makes it join', () => {
    const { faults } = toggleNode(scenarioOf('8 --leave 3@5'), 3, 10).scenario;
    expect(faults.at(-1)).toEqual({ type: 'join', node: 3, at: 10 });
  });

  test("an error names the learner's call", () => {
    const broken = solutionWith(8, 'const gone =', "throw new Error('oops');\nconst gone =");
    expect(() => simulate(scenarioOf('8'), broken)).toThrow('node 5, round 10: leave() threw Error: oops');
  });

  test('the event view shows the join, and what it sends', () => {
    const { events } = inspect('8 --nodes 4 --join 4@2 --rounds 3', reference, 4).history!;
    const joining = events.find(({ title }) => title === "join(['0', '1', '2'])")!;
    expect(joining.details.some(({ text }) => text.startsWith('send digest to 0'))).toBe(true);
  });

  test('published nodes tell the same story', () => {
    const args = '8 --nodes 8 --join 8@2 --leave 3@8 --remember-dead 10';
    const replayed = replayNodes(JSON.parse(JSON.stringify(recordNodes(scenarioOf(args), reference))));
    expect(storyOf(record(args, replayed))).toEqual(storyOf(record(args)));
  });
});

test.each([
  [
    '8 --nodes 12 --kill 0-3@3 --join 12@15 --rounds 35',
    'Node 12 has not joined the cluster. Every seed node is down.',
  ],
  ['8 --nodes 8 --partition 4@5-25 --remember-dead 10', 'The cluster stays split: each side has forgotten the other.'],
  ['8 --nodes 4 --kill 0-3@3 --join 4@5', expect.stringMatching(/^Each sends/)],
  ['8 --nodes 8 --join 8@40', 'Node 8 has not joined the cluster yet.'],
])('the ending of %s', (args, ending) => {
  expect(storyOf(record(args)).ending).toEqual(ending);
});
