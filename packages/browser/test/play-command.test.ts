import { expect, test } from 'vitest';
import { describeConditions } from '../../canvas/run/conditions.ts';
import { clientWrite, restartNode, withFlag, withScenario } from '../page/simulation/play-command.ts';
import { simulatedScript } from '../page/lesson/simulated-script.ts';
import { ALL_STEPS } from '../../../src/course/content/course-steps.ts';
import { standardScenario } from '../../../src/course/content/step-runs.ts';
import { cutBetween } from '../../../src/sim/changes.ts';

const step = ALL_STEPS[4]!;
const standard = standardScenario(step);

test('a flag replaces its earlier value', () => {
  expect(withFlag({ args: '5 --loss=0.1 --k 2' }, 'loss', 0.2).args).toBe('5 --k 2 --loss 0.2');
});

test("a new fault keeps the step's own faults and the other flags", () => {
  const { scenario } = restartNode(standard, 17, 15);
  const { args } = withScenario({ args: '5 --code solutions' }, step, standard, scenario);
  expect(args).toBe('5 --code solutions --rounds 40 --kill 17@5 --restart 17@15');
});

test('writes in one round are concurrent, as they are with --write', () => {
  const { scenario } = clientWrite(clientWrite(standard, 1, 3).scenario, 2, 3);
  expect(withScenario({ args: '5' }, step, standard, scenario).args).toBe('5 --write 1=a@3 --write 2=b@3');
});

test('what flags cannot express goes to a file, and settings stay in the command', () => {
  const before = { ...standard, nodes: 4, faults: [] };
  const odd = [1, 3];
  const { scenario } = cutBetween(before, [[0, 2], odd], 2);
  const { args, file } = withScenario({ args: '5 --scenario other.json' }, step, before, scenario);
  expect(args).toContain('--nodes 4');
  expect(args).toMatch(/ --scenario scenario\.json$/);
  expect(JSON.parse(file!)).toEqual({ writes: [], faults: scenario.faults });
  expect(describeConditions(scenario, 1)).toEqual([]);
  expect(describeConditions(scenario, 2)).toEqual(['Partition: 0, 2 ↔ 1, 3']);
});

test('a cluster script becomes the equivalent scenario', () => {
  expect(simulatedScript('stop 1@2-4; partition 0-1@3-5; loss 0.3@6-8; write 0=a@2', 10, 3)).toEqual({
    writes: [{ round: 2, node: 0, key: 'rumor', value: 'a', version: 1 }],
    faults: [
      { type: 'crash', node: 1, at: 2 },
      { type: 'link', from: [0, 1], to: [2], loss: 1, at: 3, until: 5 },
      { type: 'recover', node: 1, at: 4 },
      { type: 'link', from: 'all', to: 'all', loss: 0.3, at: 6, until: 8 },
    ],
  });
});
