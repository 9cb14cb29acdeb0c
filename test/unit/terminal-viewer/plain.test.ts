import { describe, expect, it } from 'vitest';
import { defineScenario } from '../../../src/sim/scenario.ts';
import { Recorder } from '../../../src/recording/recorder.ts';
import { plainLines, plainSpot } from '../../../src/terminal-viewer/plain.ts';
import { filmOf, RECIPES, finish } from './films.ts';

describe('plain text', () => {
  it.each(Object.keys(RECIPES) as (keyof typeof RECIPES)[])('of %s', async (name) => {
    await expect(`${plainLines(filmOf(name)).join('\n')}\n`).toMatchFileSnapshot(`golden/${name}-plain.txt`);
  });

  it('has one line a round, and nothing in it but ASCII', () => {
    const film = filmOf('detection');
    const lines = plainLines(film);
    expect(lines.filter((text) => text.startsWith('round '))).toHaveLength(film.frames.length - 1);
    expect(lines.join('')).toMatch(/^[\x20-\x7e]*$/);
  });

  it('says a loss as somebody has typed it', () => {
    const titles = [0, 0.07, 0.125, 0.29].map((loss) => plainLines(filmOf('push', { loss }))[0]);
    const losses = ['loss 0%', 'loss 7%', 'loss 12.5%', 'loss 29%'];
    expect(titles).toEqual(losses.map((loss) => expect.stringContaining(`, ${loss}, `)));
  });

  it('says that messages arrive twice only where they do', () => {
    const [title, ...lines] = plainLines(filmOf('push', { duplicate: 0.1 }));
    expect(title).toContain(', loss 0%, duplicate 10%, seed ');
    expect(lines.join('\n')).toMatch(/ sent, \d+ duplicated, \d+ redundant/);
    expect(plainLines(filmOf('push')).join('\n')).not.toMatch(/duplicated|duplicate \d/);
  });

  it('tells when the world changed', () => {
    const text = plainLines(
      filmOf('push', {
        faults: [
          { type: 'crash', node: 5, at: 2 },
          { type: 'recover', node: 5, at: 3 },
          { type: 'link', from: 'all', to: 'all', loss: 0.5, at: 4, until: 5 },
          { type: 'link', from: [0], to: [1], loss: 1, at: 6 },
        ],
      }),
    );
    expect(text[2]).toContain('node 5 went down');
    expect(text[3]).toContain('node 5 recovered');
    expect(text[4]).toContain('loss is 50%');
    expect(text[5]).not.toContain('loss is');
    expect(text[6]).toContain('a link is down');
  });

  it('says of beliefs who has heard last of what was written, and of its delete', () => {
    const maker = new Recorder({ scenario: defineScenario({ nodes: 3, writes: [{ round: 1, node: 0, key: 'list', value: 'a', version: 1 }] }), view: 'beliefs', title: '07' });
    const learned = (round: number, node: number, value: string, version: number): void => maker.listen({ type: 'learned', round, at: round * 1000, node, update: { key: 'list', value, version, writer: 0 } });
    maker.listen({ type: 'round', round: 1, at: 1000 });
    maker.listen({ type: 'round', round: 2, at: 2000 });
    learned(2, 0, 'a', 1);
    learned(2, 1, 'a', 1);
    maker.listen({ type: 'round', round: 3, at: 3000 });
    learned(3, 1, '', 2);
    const text = plainLines(finish(maker));
    expect(text[1]).toContain('no value has been written yet.');
    expect(text[2]).toContain('for "list", 2 hold "a", 1 holds nothing.');
    expect(text[3]).toContain('1 holds "a", 1 holds the tombstone, 1 holds nothing.');
  });

  it('says why a run stopped', () => {
    const maker = new Recorder({ scenario: defineScenario(), view: 'rumor', title: '02' });
    maker.listen({ type: 'round', round: 1, at: 1000 });
    expect(plainLines(finish(maker, { sentence: 'node 3 threw', round: 1 }))).toContain('stopped in round 1: node 3 threw');
  });

  it('points to a round and a node', () => {
    expect(plainSpot(filmOf('push'), 3, 17)).toEqual(['see round 3: node 17: spreading, heard it in round 2, via 0 > 27 > 17; informed 5 21.']);
    expect(plainSpot(filmOf('detection'), 8, 9)).toEqual(['see round 8: node 9: up, considers node 17 dead (detected locally, round 4); informed 5, 2.']);
    expect(plainSpot(filmOf('detection'), 8, 8)).toEqual(['see round 8: node 8: up, considers all peers alive; has not informed any peers.']);
    expect(plainSpot(filmOf('push'), 99, undefined)).toEqual(['see round 10 above.']);
    expect(plainSpot(filmOf('push'), undefined, undefined)).toEqual([]);
  });
});
