import { expect, test } from 'vitest';
import { ALL_STEPS } from '../../../../src/course/content/course-steps.ts';
import { describeIdleFlags } from '../../../../src/course/scenario/idle-flags.ts';
import { SCENARIO_FLAGS, scenarioFromFlags } from '../../../../src/course/scenario/scenario-flags.ts';
import { parse } from '../../../../src/terminal/usage.ts';
import { readScenario } from '../../../../src/course/scenario/command-line.ts';

test.each([
  [5, '--suspicion-timeout 9s', ['Warning: --suspicion-timeout has no effect before step 06.']],
  [6, '--suspicion-timeout 9s', []],
  [4, '--value-bytes 50', ['Warning: --value-bytes has no effect without --write-rate.']],
  [4, '--value-bytes 50 --write-rate 1', []],
])('step %i with %s', (number, flags, warnings) => {
  const step = ALL_STEPS[number - 1]!;
  const args = parse({ name: 'play', flags: SCENARIO_FLAGS }, flags.split(' '));
  expect(describeIdleFlags(step, scenarioFromFlags(step, args, readScenario), args)).toEqual(warnings);
});

test.each([
  ['--latency 50.0 --loss 0.100', { latency: 50, loss: 0.1 }, []],
  [
    '--write-rate 1,5@10 --rounds 9',
    { rounds: 9 },
    ['Warning: --write-rate has no effect after round 9, where this run ends.'],
  ],
  ['--write-rate 1,5@10 --rounds 10', { rounds: 10 }, []],
])('%s runs, with a warning if it is doubtful', (flags, settings, expected) => {
  const warnings: string[] = [];
  const args = parse({ name: 'play', flags: SCENARIO_FLAGS }, flags.split(' '), (warning) => warnings.push(warning));
  expect(scenarioFromFlags(ALL_STEPS[6]!, args, readScenario)).toMatchObject(settings);
  expect(warnings).toEqual(expected);
});
