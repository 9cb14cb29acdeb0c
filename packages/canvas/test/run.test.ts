import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { sceneOf } from '../../../src/recording/views/scene.ts';
import { linesOf } from '../drawing/curves.ts';
import type { RunState } from '../run/run-state.ts';
import { endOf, looksOf, picture, runOf, type PictureName } from './runs.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';

describe('nothing in a picture depends on the engine', () => {
  test('the sort with a coin gives the same bars each time', () => {
    const run = picture('calls');
    const calls = [...endOf(run).called];
    expect(calls).toEqual([388, 415, 270, 322, 289, 235, 287, 275, 303, 216]);
    for (let again = 0; again < 3; again++) {
      run.restart();
      expect([...endOf(run).called]).toEqual(calls);
    }
  });

  test('the model draws no chance and asks no clock of its own, and leaves no comparison to chance', () => {
    for (const file of globSync('packages/{canvas/run,classroom/player/model}/*.ts', { cwd: ROOT })) {
      const code = readFileSync(join(ROOT, file), 'utf8').replace(/\/\*[\s\S]*?\*\/|\/\/.*/g, '');
      expect(code, file).not.toMatch(/Math\.random|Date\.now|performance\.now|new Date|crypto\./);
      if (code.includes('random')) expect(code, file).not.toMatch(/\.(sort|toSorted)\(/);
    }
  });
});

describe('a node that is told something', () => {
  const told = () => picture('tell');

  test('at a second place starts the same rumor there, where nothing newer is taken', () => {
    const run = told();
    run.tell(10);
    run.seek(3);
    const susceptible = run.film!.frames[2]!.cells.indexOf(0);
    run.tell(susceptible);
    run.seek(4);
    expect(run.frame!.knowing).toBeGreaterThan(4);
    run.seek(20);
    expect(run.frame!.knowing).toBe(40);
    expect(run.film!.values).toHaveLength(1);
  });

  test('that it knows already is refused aloud, and nobody forgets it', () => {
    const run = told();
    run.tell(10);
    run.seek(12);
    const before = run.frame!.knowing;
    run.tell(10);
    expect(run.said).toBe('Node 10 already has a value, and step 02 never replaces one.');
    run.step(1);
    expect(run.frame!.knowing).toBeGreaterThanOrEqual(before);
  });

  test('takes something newer from step 03 on', () => {
    const run = picture('sandbox');
    run.seek(20);
    run.tell(7);
    expect(run.said).toBe('A client writes “b” to node 7 in round 15.');
    run.tell(7);
    expect(run.said).toBe('Node 7 already has a write scheduled for round 15.');
    expect(endOf(run).holders[1]).toBeGreaterThan(90);
  });

  test('and everything else is as it was after Reset', () => {
    const run = told();
    run.tell(10);
    run.turn('seed', 9);
    run.seek(5);
    const { createNode } = run;
    run.reset();
    run.load(createNode!);
    expect(run.state).toEqual(told().state);
  });
});

describe('a change while the picture stands', () => {
  test('is said, seen before it happens, and undone by doing it again in the same round', () => {
    const run = picture('kill');
    run.seek(6);
    run.kill(4);
    expect(run.said).toBe('Node 4 goes down in round 7.');
    expect(run.pending).toEqual([{ node: 4, what: 'falls' }]);
    run.kill(4);
    expect(run.said).toBe('Node 4 recovers in round 7.');
    expect(run.film!.scenario.faults).toEqual([{ type: 'crash', node: 17, at: 3 }]);
    expect(run.pending).toEqual([]);
  });

  test('has rounds after it, in which it can be seen, also at the end', () => {
    const run = picture('kill');
    run.seek(30);
    run.kill(4);
    expect(run.end).toBeGreaterThanOrEqual(41);
  });

  test('that cannot be is refused aloud: a line that parts nobody, a seed that is none, a knob turned too far', () => {
    const run = picture('sandbox');
    run.cut([{ x: 5, y: 5 }, { x: 5, y: 6 }]);
    expect(run.said).toBe('No partition: all nodes are on the same side of that line.');
    for (const seed of [1e20, -3, 2.5, NaN]) {
      expect(run.turn('seed', seed)).toBe(false);
      expect(run.said).toMatch(/^seed is .*; expected an integer of at least 0\. The setting was not changed\.$/);
    }
    expect(run.settings.seed).toBe(1);
  });

  test('is gone when a knob is turned, and that is said', () => {
    const run = picture('sandbox');
    run.kill(4);
    run.turn('loss', 0.1);
    run.restart();
    expect(run.said).toBe('Restarted without your manual changes.');
  });
});

describe('a curve', () => {
  test('of theory stands only where somebody has guessed, and says “no decay” only where there is decay', () => {
    const names = (picked: PictureName) => linesOf(picture(picked), 0).map(({ name }) => name);
    expect(names('tell')).toEqual(['reached']);
    expect(names('push')).toEqual(['reached', 'theory']);
    expect(names('decay')).toEqual(['reached', 'hot', 'theory, no decay']);
  });

  test.each<[PictureName, Record<string, string>]>([
    ['push', {}],
    ['decay', { hot: 'hot' }],
    ['values', { 'holds "a"': 'holds "a"', 'holds "b"': 'holds "b"' }],
    ['kill', { 'sees 17 dead': 'sees 17 dead' }],
    ['lossy', { 'falsely dead': 'falsely dead' }],
    ['slow', { suspicions: 'suspected', 'false positives': 'falsely dead' }],
    ['deleted', { 'holds "a"': 'holds "a"', 'holds the tombstone': 'holds the tombstone' }],
  ])('of “%s” has the colour of the nodes that it counts, and of no others', (picked, same) => {
    const run = picture(picked);
    const all = looksOf(run);
    const grown = linesOf(run, 0).filter(({ grows }) => grows);
    for (const [line, word] of Object.entries(same)) expect(grown.find(({ name }) => name === line)?.color, line).toBe(all.find((look) => look.word === word)!.color);
    for (const { name, color } of grown) if (!(name in same)) expect(all.filter(({ shape }) => shape !== 'cross').map((look) => look.color), name).not.toContain(color);
  });

  test('is explained in the words of the code', () => {
    const run = picture('tell');
    expect(looksOf(run).map(({ word }) => word)).toEqual(['not reached', 'has the rumor', 'cooled', 'crashed']);
  });
});

describe('a picture that stops by itself', () => {
  const stopping = () => picture('kill', { stops: '4: Two have noticed. | 9: All know.' });
  /** Plays until it stands still. */
  const play = (run: ReturnType<typeof picture>): void => {
    run.play();
    while (run.head.playing) run.advance(0.3);
  };

  test('says what there is to see, waits, and goes on', () => {
    const run = stopping();
    const seen = [4, 9, 30].map((round) => {
      play(run);
      expect(run.head.position).toBe(round);
      return [run.caption, run.told];
    });
    expect(seen).toEqual([['Two have noticed.', false], ['All know.', true], ['', true]]);
  });

  test('drops the captions of the slide after a change, because they may be wrong', () => {
    const run = stopping();
    run.kill(4);
    play(run);
    expect(run.caption).toBe(`All 22 live nodes know of every crash after ${run.head.position} rounds.`);
    run.restart();
    play(run);
    expect(run.caption).toBe('Two have noticed.');
    run.turn('seed', 7);
    run.restart();
    run.seek(4);
    expect(run.caption).toBe('');
  });

  test('does not take a stop without a round', () => {
    expect(() => picture('kill', { stops: 'All know.' })).toThrow('<gossip-sim stops="All know.">: expected ROUND: caption');
  });
});

test('a later write is a newer version, and those of one round do not know of each other', () => {
  const versions = (writes: string) => picture('values', { step: '3', writes }).film!.scenario.writes.map(({ version }) => version);
  expect(versions('1:0:a 1:20:b')).toEqual([1, 1]);
  expect(versions('1:0:a 8:0: 20:3:c')).toEqual([1, 2, 3]);
});

describe('what comes of a run', () => {
  test('traffic counts updates, not answers: m is that of the table of 1987', () => {
    const run = picture('decay');
    const ends = [1, 2, 3].map((k) => {
      run.turn('k', k);
      run.restart();
      const { knowing, total: { sent, others } } = endOf(run);
      expect(others).toBeGreaterThan(0);
      return { left: 100 - knowing, m: (sent / 100).toFixed(2) };
    });
    expect(ends).toEqual([{ left: 18, m: '1.70' }, { left: 3, m: '3.33' }, { left: 1, m: '4.54' }]);
  });

  test('a cut before anybody has called keeps the rumor on its side for good; with step 02 it heals', () => {
    const run = picture('sandbox');
    run.cut();
    expect(endOf(run).knowing).toBeLessThanOrEqual(50);
    const cut = run.frame!.knowing;
    run.cut();
    expect(run.said).toContain('The partition heals');
    expect(endOf(run).knowing).toBe(cut);

    const push = picture('sandbox', { step: '2' });
    push.cut();
    push.seek(30);
    expect(push.frame!.knowing).toBeLessThanOrEqual(50);
    push.cut();
    expect(endOf(push).knowing).toBe(100);

    const late = picture('sandbox');
    late.seek(2);
    late.cut();
    expect(endOf(late).knowing).toBeGreaterThan(90);
  });

  test('two find out that a node died, and three helpers save everybody', () => {
    const run = picture('kill');
    run.seek(4);
    expect(sceneOf(run.film!, 4).changes.filter(({ at, role }) => at === 0 && role === 'aware')).toHaveLength(2);
    expect(endOf(picture('lossy', { proxies: '3' })).falselyDead).toBe(0);
  });
});

describe('the same run in another window', () => {
  test('is the same after anything was done to it, by what is told of it', () => {
    const wall = picture('sandbox');
    const desk = picture('sandbox');
    wall.seek(4);
    wall.choose(7).kill(7);
    wall.cut();
    wall.turn('speed', 1.6);
    wall.seek(9);
    // A message between windows is a copy.
    expect(desk.adopt(structuredClone(wall.state) as RunState)).toBe(false);
    expect(desk.state).toEqual(wall.state);
    expect(JSON.stringify(desk.film!.frames.slice(0, 9))).toBe(JSON.stringify(wall.film!.frames.slice(0, 9)));
    desk.ask(3);
    wall.adopt(structuredClone(desk.state));
    expect(wall.asked).toEqual({ node: 3 });
  });

  test('asks for other code when the other window has it', () => {
    const wall = picture('sandbox');
    const desk = runOf({ step: '2', nodes: '100' });
    expect(desk.adopt(structuredClone(wall.state))).toBe(true);
  });
});
