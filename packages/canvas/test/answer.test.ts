import { expect, test } from 'vitest';
import { topicOf } from '../../../src/view/topics/topics.ts';
import { Answers } from '../run/answer.ts';
import { Recorder } from '../../../src/recording/recorder.ts';
import { simulate } from '../../../src/sim/simulate.ts';
import { picture, type runOf } from './runs.ts';
import { finish } from '../../../test/unit/terminal-viewer/films.ts';
import { FRESH, INFECTIVE, REMOVED, STATE_BITS } from '../../../src/recording/recording.ts';

/** What the terminal's panel says of the same node at the end of the same round. */
function panel(run: ReturnType<typeof runOf>, round: number, node: number): string[] {
  const maker = new Recorder({ scenario: run.film!.scenario, view: run.settings.view, title: '' });
  simulate(run.film!.scenario, run.createNode!, maker.listen);
  const film = finish(maker);
  return topicOf(film).nodeWords(film, film.frames[round]!, node);
}

test.each([['decay', 5], ['kill', 5], ['values', 7], ['calls', 3]] as const)(
  'a node on the picture “%s” says what the terminal says of it', (name, round) => {
    const run = picture(name);
    run.seek(round);
    const answers = new Answers();
    for (const node of [0, 4, 8]) {
      run.ask(node);
      const said = answers.to(run)!;
      expect(said.title).toBe(`Node ${node}, at the end of round ${round}`);
      expect(said.lines.slice(0, 2).map((line) => line.toLowerCase())).toEqual(panel(run, round, node).map((line) => `${line.toLowerCase()}.`));
    }
  });

test('its chain leads from the lost ping to the node that was asked', () => {
  const run = picture('kill');
  run.seek(12);
  run.ask(4);
  const { chain: { arrows }, lines } = new Answers().to(run)!;
  expect(arrows[0]).toMatchObject({ text: 'ping {seq: 3, origin: 16}', to: 17, fate: 'lost' });
  expect(arrows.at(-1)).toMatchObject({ text: '17 is dead', to: 4, fate: 'arrives' });
  expect(lines[2]).toContain(`when ${arrows[0]!.from} pinged 17 and got no ack`);
});

test('it says what is hot, and how its counter stands', () => {
  const run = picture('decay', { k: '3' });
  const answers = new Answers();
  run.ask(0);
  const lines = [1, 6, 20].map((round) => {
    run.seek(round);
    return answers.to(run)!.lines.at(-1);
  });
  expect(lines[0]).toBe('hot[rumor] = { update: "a" v1 by 0, unnecessary: 0, fresh: false }');
  expect(lines[2]).toBe('hot = []');
});

test('the counter is that of the node itself, in every round', () => {
  const run = picture('decay', { k: '4' });
  run.seek(run.settings.rounds);
  const answers = new Answers();
  for (const node of [0, 3, 17]) {
    run.ask(node);
    for (let round = 1; round < run.film!.frames.length; round++) {
      run.seek(round);
      const state = run.frame!.cells[node]! & STATE_BITS;
      const line = answers.to(run)!.lines.at(-1)!;
      if (state === FRESH || state === INFECTIVE) expect(line).toMatch(/^hot\[rumor\] = .*unnecessary: [0-3]/);
      else if (state === REMOVED) expect(line).toBe('hot = []');
    }
  }
});

test('it shows a probe until its ack has arrived', () => {
  const run = picture('kill');
  const answers = new Answers();
  run.seek(3);
  const finders = run.film!.frames[3]!.motion!.flights.filter(({ to, message, outcome }) => message.type === 'ping' && to === 17 && outcome === 'lost').map(({ from }) => from);
  const [finder] = finders.filter((node) => run.film!.frames[3]!.motion!.flights.some(({ from, message }) => from === node && message.type === 'ping-req'));
  run.ask(finder);
  expect(answers.to(run)!.lines).toContain('probe = { target: 17, seq: 3 }');
  run.seek(2);
  expect(answers.to(run)!.lines).toContain('probe = undefined');
});

test('its messages of the round can be asked one by one', () => {
  const run = picture('decay');
  run.seek(4);
  run.ask(0);
  const { messages } = new Answers().to(run)!;
  expect(messages.map(({ words }) => words)).toContainEqual(expect.stringMatching(/^push to \d+: (new update|redundant)$/));
  run.ask(0, messages[0]!.index);
  expect(new Answers().to(run)!.message).toMatch(/^push \{"a" v1 by 0\} from 0 to \d+, sent at 0 ms, arrived at 50 ms: (new update|redundant)\.$/);
});

test('what becomes of a message is not told before it has arrived', () => {
  const run = picture('decay');
  const words = (position: number): string[] => {
    run.seek(position);
    run.ask(0);
    return new Answers().to(run)!.messages.map((message) => message.words);
  };
  expect(words(3.1)).toEqual([expect.stringMatching(/^push to \d+: in flight$/)]);
  expect(words(3.6)).toEqual([expect.stringMatching(/^push to \d+: (new update|redundant)$/), expect.stringMatching(/^feedback from \d+: in flight$/)]);
});

test('in the middle of a round it is what it was at the end of the last one', () => {
  const run = picture('decay');
  run.seek(3.5);
  run.ask(0);
  expect(new Answers().to(run)!.title).toBe('Node 0, at the end of round 3');
  expect(new Answers().to(run)!.lines.slice(0, 2)).toEqual(panel(run, 3, 0).map((line) => `${line[0]!.toUpperCase()}${line.slice(1)}.`));
});

test('a node whose code does not even begin is asked in vain, and nothing else fails', () => {
  const run = picture('kill');
  run.load(() => {
    throw new Error('not yet');
  });
  run.ask(3);
  expect(run.finalRound).toBe(0);
  expect(run.film!.fault?.sentence).toContain('not yet');
  expect(new Answers().to(run)!.title).toBe('Node 3, at the end of round 0');
});

test('who asks changes nothing', () => {
  const run = picture('decay');
  run.seek(8);
  const before = JSON.stringify(run.film!.frames);
  run.ask(3);
  new Answers().to(run);
  expect(JSON.stringify(run.film!.frames)).toBe(before);
});

test('of many fields, it shows those that changed last and counts the rest', () => {
  const run = picture('kill', { kill: '17@3 4@4 9@5 11@6 2@7' });
  run.seek(20);
  run.ask(0);
  const { lines } = new Answers().to(run)!;
  expect(lines.filter((line) => line.includes(' = '))).toHaveLength(3);
  expect(lines).toContain('seq = 20');
  expect(lines.at(-1)).toMatch(/^Other changed fields: \d+\.$/);
});
