import { describe, expect, it } from 'vitest';
import type { Scenario } from '../../../src/sim/scenario.ts';
import { lossIn } from '../../../src/sim/changes.ts';
import { playFilm } from '../../../src/terminal-viewer/playing/show.ts';
import { ScreenModel } from '../../../src/terminal/screen-model.ts';
import { FakeWorld } from './fakes.ts';
import { filmOf, replay } from './films.ts';

const film = filmOf('push');
const settled = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

/** Keys as a terminal sends them, and what is on the screen after each. */
async function drive(world: FakeWorld, ...keys: string[]): Promise<string[]> {
  for (const key of keys) {
    await world.press(key);
    await settled();
    await settled();
  }
  const model = new ScreenModel(80, 24);
  model.write(world.stdout.text);
  return model.rows();
}

describe('without keys', () => {
  it('a film plays once on a terminal, and its last frame stays', async () => {
    const world = new FakeWorld();
    const playing = playFilm(film, world.io);
    while (world.waiting.length > 0) {
      expect(world.pass()).toBeLessThanOrEqual(500);
      await settled();
    }
    expect(await playing).toMatchObject({ film, round: 10, interrupted: false });
    expect(world.said).toHaveLength(1);
    expect(world.stdout.text).toMatch(/round 10\/10[^]*\n$/);
  });

  it('a long film takes no longer than a short one', async () => {
    const long = filmOf('push', { rounds: 100 });
    const world = new FakeWorld();
    void playFilm(long, world.io);
    let total = 0;
    while (world.waiting.length > 0) {
      total += world.pass();
      await settled();
    }
    expect(total).toBeCloseTo(5000, -2);
  });

  it.each([
    ['ACCESSIBLE=1 in a pipe', { tty: false, env: { ACCESSIBLE: '1' }, plain: false }],
    ['ACCESSIBLE=1', { tty: true, env: { ACCESSIBLE: '1' }, plain: false }],
    ['--plain', { tty: true, env: {}, plain: true }],
  ])('%s gets lines without a single escape code, even if keys were wanted', async (_, { tty, env, plain }) => {
    const world = new FakeWorld();
    world.stdout.isTTY = tty;
    world.env = env;
    await playFilm(film, world.io, { plain, keys: true });
    expect(world.stdout.text).not.toContain('\x1b');
    const lines = world.stdout.text.trimEnd().split('\n');
    expect(lines.filter((each) => /^round +\d+:/.test(each))).toHaveLength(10);
    // A terminal would break them in the middle of a word, a pipe leaves them whole.
    expect(lines.some((each) => each.length > 80)).toBe(!tty);
  });
});

describe('with keys', () => {
  it('plays as fast as it says', async () => {
    const world = new FakeWorld();
    const playing = playFilm(film, world.io, { keys: true, mark: 0 });
    while (world.time < 900) world.pass();
    expect((await drive(world, '+'))[0]).toMatch(/round {2}1\/10 {2}PLAYING 2x$/);
    while (world.time < 1400) world.pass();
    expect((await drive(world, ' '))[0]).toMatch(/round {2}2\/10 {2}PAUSED/);
    expect(world.waiting).toEqual([]);
    await drive(world, 'q');
    expect(await playing).toMatchObject({ film, round: 2, interrupted: false });
  });

  it('repaints on Ctrl-L', async () => {
    const world = new FakeWorld();
    void playFilm(film, world.io, { keys: true, round: 3 });
    const before = await drive(world);
    world.stdout.write('\x1b[2J');
    expect(await drive(world)).not.toEqual(before);
    expect(await drive(world, '\x0c')).toEqual(before);
    await drive(world, 'q');
  });

  it('opens paused at a round, with a node marked', async () => {
    const world = new FakeWorld();
    void playFilm(film, world.io, { keys: true, round: 3, mark: 17 });
    const rows = await drive(world);
    expect(rows[0]).toContain('round  3/10  PAUSED');
    expect(rows.join('\n')).toContain('[17#]');
    expect(rows.join('\n')).toContain('node 17: spreading, heard it in round 2, via 0 > 27 > 17');
    await drive(world, 'q');
  });

  it('kills a node, and plays the same code in the changed world', async () => {
    const world = new FakeWorld();
    const asked: Scenario[] = [];
    const rerun = async (scenario: Scenario) => {
      asked.push(scenario);
      return replay('push', scenario);
    };
    void playFilm(film, world.io, { keys: true, round: 3, rerun });
    const rows = await drive(world, '1', '7', 'k', '\x1b[C');
    expect(asked.map((scenario) => scenario.faults)).toEqual([[{ type: 'crash', node: 17, at: 4 }]]);
    expect(rows[0]).toContain('round  4/14');
    expect(rows.join('\n')).toContain('[17x]');
    await drive(world, 'q');
  });

  it('ignores the short last piece of a paste', async () => {
    const world = new FakeWorld();
    const playing = playFilm(film, world.io, { keys: true, round: 3 });
    await drive(world, 'pasted text', 'q');
    expect(world.stdin.isRaw).toBe(true);
    await drive(world, '\x03');
    await playing;
  });

  it('records one change at a time, and leaves none out', async () => {
    const world = new FakeWorld();
    const asked: Scenario[] = [];
    let grant = (): void => {};
    const rerun = async (scenario: Scenario) => {
      asked.push(scenario);
      await new Promise<void>((resolve) => (grant = resolve));
      return replay('push', scenario);
    };
    void playFilm(film, world.io, { keys: true, round: 3, rerun });
    expect((await drive(world, 'd', 'd', 'd'))[0]).toContain('RECORDING');
    expect(asked.map((scenario) => lossIn(scenario, 4))).toEqual([0.05]);
    grant();
    await settled();
    await settled();
    expect(asked.map((scenario) => lossIn(scenario, 4))).toEqual([0.05, 0.2]);
    grant();
    await settled();
    await settled();
    expect((await drive(world)).join('\n')).toContain('loss is 20% starting in round 4');
    await drive(world, 'q');
  });

  it('says why a changed world could not be played, and goes on', async () => {
    const world = new FakeWorld();
    void playFilm(film, world.io, {
      keys: true,
      round: 3,
      rerun: () => Promise.reject(new Error('this is probably an infinite loop')),
    });
    expect((await drive(world, 'c')).join('\n')).toContain('this is probably an infinite loop');
    expect((await drive(world, '\x1b[C'))[0]).toContain('round  4/10');
    await drive(world, 'q');
  });

  it('shows a long refusal to its end, where the limit stands', async () => {
    const world = new FakeWorld();
    const refusal = new Error(`${'this run is too large; '.repeat(5)}take at most 405 nodes`);
    void playFilm(film, world.io, { keys: true, round: 3, rerun: () => Promise.reject(refusal) });
    expect((await drive(world, 'c')).join('\n')).toContain('at most 405 nodes');
    await drive(world, 'q');
  });

  it.each([['q'], ['\x03']])('%j leaves the terminal as it was found', async (key) => {
    const world = new FakeWorld();
    const playing = playFilm(film, world.io, { keys: true });
    expect(world.stdin.isRaw).toBe(true);
    await drive(world, key);
    await playing;
    expect(world.stdin.isRaw).toBe(false);
    expect(world.stdin.isPaused()).toBe(true);
    expect(world.stdin.listenerCount('data')).toBe(0);
    expect(world.host.eventNames()).toEqual([]);
    expect(world.waiting).toEqual([]);
    expect(world.said).toHaveLength(1);
  });

  it('leaves the terminal as it was found when the process is stopped', async () => {
    const world = new FakeWorld();
    void playFilm(film, world.io, { keys: true });
    world.host.emit('SIGTERM');
    expect(world.stdin.isRaw).toBe(false);
    expect(world.waiting).toEqual([]);
    expect(world.said).toHaveLength(1);
    expect(world.host.killed).toEqual(['SIGTERM']);
  });

  it('ends when the terminal goes away', async () => {
    const world = new FakeWorld();
    const playing = playFilm(film, world.io, { keys: true });
    world.stdin.end();
    expect((await playing).round).toBe(0);
  });
});
