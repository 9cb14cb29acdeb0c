import { expect, test } from 'vitest';
import { Run } from '../run/run.ts';
import { clipOf, fillIn, judgeGuess, resultOf, scriptAttack } from '../tour/tour-clip.ts';
import { findScreen, pairsIn, parseTour, settingsOf, TOUR_FILE, TOUR_NODES, type Screen } from '../tour/tour.ts';
import { scenarioOf } from '../run/settings.ts';
import { trialSettings } from '../tour/trial.ts';
import { runForArguments } from '../../../src/course/scenario/command-line.ts';
import { describeTally, SEEDS, trialArguments, Trials } from '../../../src/course/claims/decision.ts';
import { decisionsOf } from '../../../src/course/content/experiments.ts';
import { readText } from '../../../src/course/content/material.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';
import { contextOf, rolesAfter } from '../../../src/recording/views/scene.ts';
import { solutionWith } from '../../../test/unit/recording/events/load-source.ts';

const screens = parseTour(readText(ROOT, TOUR_FILE), decisionsOf(ROOT));
const recorded = screens.filter(({ figures }) => figures.length > 0);
const named = (name: string) => screens.find((screen) => screen.name === name)!;

function play(screen: Screen, value?: string) {
  const run = new Run(settingsOf(screen, screen.figures.at(-1)!, value), () => []);
  run.load(TOUR_NODES[screen.figures[0]!.code ?? ''] ?? solutionWith(run.settings.step));
  const clip = clipOf(screen, run);
  run.seek(clip.end);
  return { run, clip };
}

test.each(recorded)('screen $name has the messages that it names, and a word for every state', (screen) => {
  const { run, clip } = play(screen);
  const { about, legend } = screen.figures.at(-1)!;
  expect(clip.featured.size).toBe(screen.messages.length);
  const roles = rolesAfter(
    contextOf(run.film!, run.frame!, { about: about === undefined ? undefined : Number(about) }),
  );
  expect(pairsIn(legend).map(([role]) => role)).toEqual(expect.arrayContaining(roles.map(String)));
  expect(screen.text + resultOf(screen, run)).not.toMatch(/[{}]|seq|step \d|NaN/);
  if (screen.to === 'all') expect(run.frame!.susceptible).toBe(0);
});

test.each([
  ['rumor-2', '4 nodes will never'],
  ['rumor-5', 'All 7'],
  ['fast', 'After 4 rounds, 16 nodes'],
  ['fast-2', '10 rounds'],
  ['finale', '80 of 97'],
  ['finale-2', '97 of 97'],
])('the text around screen %s relies on "%s"', (name, result) => {
  expect(resultOf(named(name), play(named(name)).run)).toContain(result);
});

test('the cost of repair is compared with that of the news alone', () => {
  const screen = named('finale-2');
  const [withRepair, without] = [screen.figures[0]!, screen.baseline!].map((figure) => {
    const { frame, film } = play({ ...screen, figures: [figure] }).run;
    return fillIn('{spent}', frame!, film!);
  });
  expect([withRepair, without]).toEqual(['1126', '192']);
});

test('the messages that brought news add up to the nodes that were told', () => {
  const { film } = play(named('fast-2')).run;
  const byRound = film!.frames.slice(0, 11).map((frame) => Number(fillIn('{reached}', frame, film!)));
  expect(byRound.reduce((sum, count) => sum + count)).toBe(39);
});

test('crashing three nodes that have heard in every round does not stop the rumor', () => {
  const screen = named('rumor-6');
  const { run } = play(screen);
  scriptAttack(screen, run);
  expect(resultOf(screen, run, true)).toMatch(/27 in all.*reached the other 73/);
  expect(run.frame!.crashed).toBe(3 * (run.now.round - screen.from));
});

test('a reader who stops the rumor is told what that took', () => {
  const screen = named('rumor-6');
  const { run } = play({ ...screen, to: screen.from });
  for (const [node, role] of rolesAfter(contextOf(run.film!, run.frame!)).entries()) if (role === 'hot') run.kill(node);
  run.step(1);
  expect(resultOf(screen, run)).toMatch(/^You stopped it.*14 crashes/);
});

test.each(Object.values(decisionsOf(ROOT)))('a page and the terminal play the same runs to $title', (decision) => {
  const { request } = runForArguments(trialArguments(decision, decision.answer, 3), 'solutions');
  expect(scenarioOf(trialSettings(decision, decision.answer, 3))).toEqual(request.scenario);
});

test('a decision pictures the median run that lost, or else one that won', () => {
  const trials = new Trials(decisionsOf(ROOT)[4]!);
  for (const seed of SEEDS) {
    trials.add('3', [Math.max(0, seed - 13), 1800]);
    trials.add('4', [seed === 1 ? 5 : 0, 2200]);
    trials.add('5', [0, 2600]);
  }
  expect(['3', '4', '5'].map((value) => trials.describeRun(value, trials.examples(value)[0]!))).toEqual([
    'In this run with k = 3, the rumor missed 5 nodes (the limit is 2).',
    'In this run with k = 4, the rumor missed no node, and the nodes sent 2,200 messages.',
    'In this run with k = 5, the nodes sent 2,600 messages (the limit is 2,500).',
  ]);
  expect(describeTally(trials.rows('4')[0]!)).toBe('“At most 2 nodes missed” held in 19 of 20 runs, and needs 17.');
});

test('a guess is judged, unless it was skipped', () => {
  expect([2, 1, NaN].map((index) => judgeGuess(named('fast-3'), index)?.isRight)).toEqual([true, false, undefined]);
});

test.each([
  [1, 'scene', 'rumor'],
  [2, 'experiment-1', 'loss'],
  [4, '', 'stop'],
  [6, 'run', 'slow'],
  [7, 'finale', 'finale'],
  [7, 'takeaways', 'takeaways'],
  [4, 'stop-5', 'stop-4'],
  [6, 'slow-6', 'slow-5'],
  [6, 'slow-7', 'slow-5'],
  [5, 'crash-2', 'crash'],
  [8, '', undefined],
])('the link #%i?watch=%s of an earlier release opens %s', (step, name, screen) => {
  expect(findScreen(screens, step, name)?.name).toBe(screen);
});
