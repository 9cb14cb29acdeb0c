import { describe, expect, test } from 'vitest';
import { argumentsOf } from '../../../../src/course/scenario/replay.ts';
import { runCommand, runLink, runQuery } from '../../../../src/course/scenario/link.ts';
import { RUN_FLAGS } from '../../../../src/course/scenario/wanted-run.ts';
import { wantedRun } from '../../../../src/course/scenario/command-line.ts';
import { STEPS } from '../../../../src/course/content/course-steps.ts';
import { standardScenario } from '../../../../src/course/content/step-runs.ts';
import type { Scenario } from '../../../../src/sim/scenario.ts';
import { parse } from '../../../../src/terminal/usage.ts';
import { attributesIn } from '../../player/model/url-attributes.ts';
import { readSettings, scenarioOf } from '../../../canvas/run/settings.ts';

const play = { name: 'play', flags: RUN_FLAGS };
const fromFlags = (flags: readonly string[]): Scenario => wantedRun(parse(play, flags), 'solutions').request.scenario;
const fromAddress = (query: string): Scenario => {
  const address = new URLSearchParams(query);
  const attributes = attributesIn(address, STEPS[Number(address.get('step')) - 1]!);
  return scenarioOf(readSettings({ getAttribute: (name) => attributes[name] ?? null }));
};

const RUNS: readonly string[][] = [
  ...STEPS.map(({ number }) => [String(number)]),
  ['5', '--nodes', '24', '--seed', '2', '--kill', '17@3', '--kill', '4@5', '--revive', '17@9', '--latency', '20-200'],
  ['3', '--write', '0=a@1', '--write', '20=b@1', '--write', '3=@8', '--partition', '20@1-8'],
  ['8', '--nodes', '60', '--kill', '3@5'],
  ['7', '--budget', '16', '--loss', '0.1', '--slow', '17@5:600'],
];

describe.each(RUNS)('the run of play %s %s %s', (...flags) => {
  const scenario = fromFlags(flags.filter((flag) => typeof flag === 'string'));
  const step = STEPS[Number(flags[0]) - 1]!;

  test('round-trips through a URL', () => {
    expect(fromAddress(runQuery(step, scenario)!)).toEqual(scenario);
  });

  test('round-trips through a command', () => {
    expect(fromFlags(argumentsOf(runCommand(step, scenario)!))).toEqual(scenario);
  });
});

test('links are readable', () => {
  expect(runLink(STEPS[4]!, fromFlags(['5', '--seed', '7']))).toBe('http://127.0.0.1:5173/?step=5&seed=7');
});

test('a fault may be given several times, as in a command', () => {
  expect(fromAddress('step=5&kill=17@5&kill=4@7')).toEqual(fromFlags(['5', '--kill', '17@5', '--kill', '4@7']));
});

test('returns undefined for scenarios that URLs and flags cannot express', () => {
  const [first] = STEPS;
  const scenario = standardScenario(first!);
  const odd = { ...scenario, faults: [{ type: 'link', from: [1, 5], to: [2], loss: 0.5, at: 1 }] } as const;
  expect([runQuery(first!, odd), runCommand(first!, odd)]).toEqual([undefined, undefined]);
  expect(runCommand(STEPS[4]!, { ...standardScenario(STEPS[4]!), faults: [] })).toBeUndefined();
});
