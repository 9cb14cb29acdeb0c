import { expect, test } from 'vitest';
import { beatsOf, endOfBeat } from '../../player/model/beats.ts';
import type { Run } from '../../../canvas/run/run.ts';
import { picture, runOf } from '../../../canvas/test/runs.ts';

const FANOUT = { step: '2', nodes: '100', rounds: '14', fanout: '1', seed: '2', stops: '11: Scripted.' };

function play(run: Run): string[] {
  run.play();
  while (run.head.playing) run.advance(0.3);
  return [run.caption, run.previousCaption];
}

function drag(run: Run, knob: 'fanout' | 'loss' | 'k', ...values: number[]): void {
  for (const value of values) {
    run.turn(knob, value);
    run.restart();
  }
}

test('a changed run stops at its result, and both windows state it with the previous one', () => {
  const run = runOf(FANOUT);
  expect(play(run)).toEqual(['Scripted.', '']);
  drag(run, 'fanout', 2, 3);
  const captions = ['Fanout 3: all 100 nodes after 5 rounds.', 'Before, fanout 1: all 100 nodes after 11 rounds.'];
  expect(play(run)).toEqual(captions);
  expect(run.head.position).toBe(5);
  const other = runOf(FANOUT);
  other.adopt(structuredClone(run.state));
  expect([other.caption, other.previousCaption]).toEqual(captions);
  run.seek(4);
  expect(run.caption).toBe('');
});

test('a clicker skips to that result, and not to the stop of the slide', () => {
  const run = runOf(FANOUT);
  drag(run, 'fanout', 3);
  expect(endOfBeat(run, beatsOf(run.settings, null)[0]!)).toBe(5);
});

test('a rumor that dies out or runs out of rounds says how far it got', () => {
  const cooling = picture('decay');
  drag(cooling, 'k', 2);
  expect(play(cooling)[0]).toMatch(/^k = 2: died out at 97 of 100 after/);
  const lossy = runOf(FANOUT);
  drag(lossy, 'loss', 0.6);
  expect(play(lossy)[0]).toBe(`Loss 60%: only ${lossy.frame!.knowing} of 100 after 14 rounds.`);
});

test('with syncs, a rumor that has cooled is not yet the result', () => {
  const run = runOf({ step: '7', nodes: '10', rounds: '60', cut: '5@1' });
  run.seek(21);
  run.cut();
  expect(play(run)[0]).toMatch(/^All 10 nodes after/);
});
