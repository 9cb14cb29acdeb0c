import { expect, test } from 'vitest';
import { castOf, movingSvg, stillSvg } from '../../../src/terminal-viewer/export.ts';
import { drawPlayer } from '../../../src/terminal-viewer/layout/frame.ts';
import { textOf } from '../../../src/platform/text/line.ts';
import { ScreenModel } from '../../../src/terminal/screen-model.ts';
import { filmOf } from './films.ts';
import { openPlayer, seek } from '../../../src/playback/player.ts';

const film = filmOf('decay');
const last = film.frames.length - 1;

test('a picture is of the last frame, or of the round that is asked for', () => {
  expect(stillSvg(film)).toContain(`round ${last}/${last}`);
  expect(stillSvg(film, { round: 3 })).toContain(`round 3/${last}`);
  expect(stillSvg(film, { round: 999 })).toBe(stillSvg(film));
});

test('a moving picture holds every frame, has no script, and stands still where that is wanted', () => {
  const svg = movingSvg(film, { round: 3 });
  for (let round = 0; round <= last; round++) expect(svg).toContain(`>round ${round}/${last}<`);
  expect(svg).not.toContain('<script');
  expect(svg).toContain('@media (prefers-reduced-motion: reduce)');
  // What is shown without movement is what the still picture of that round shows.
  const textsIn = (image: string) => new Set(image.match(/<text .*?<\/text>/g));
  const seen = svg.split('\n').filter((row) => !row.startsWith('<g ') || row.includes(' still">'));
  expect(textsIn(seen.join(''))).toEqual(textsIn(stillSvg(film, { round: 3 })));
});

test('a moving picture opens on the round that is asked for, also where nothing moves', () => {
  expect(movingSvg(film, { round: 3 })).toMatch(/animation-delay: -[1-9][\d.]*s.*\n\.still { visibility: visible }\n/);
  expect(movingSvg(film)).toContain('animation-delay: -0s');
});

test('a piece of a moving picture is there from its first frame to its last', () => {
  const svg = movingSvg(film);
  const names = [...svg.matchAll(/class="m (f\d+-\d+)/g)].map(([, name]) => name!);
  expect(names.length).toBeGreaterThan(10);
  for (const name of new Set(names)) {
    const [from, to] = name.slice(1).split('-').map(Number) as [number, number];
    expect(from).toBeLessThan(to);
    expect(svg).toContain(`@keyframes ${name} {`);
  }
});

test('a recording is a header, and a frame every so often; played, it shows the last frame', () => {
  const [header, ...events] = castOf(film).trimEnd().split('\n').map((row) => JSON.parse(row));
  expect(header).toEqual({ version: 2, width: 80, height: 24, title: film.title });
  expect(events.length).toBeGreaterThanOrEqual(film.frames.length);
  expect(events.map(([at]) => at)).toEqual([...events.map(([at]) => at)].sort((a, b) => a - b));
  const screen = new ScreenModel(80, 24);
  for (const [, kind, text] of events) {
    expect(kind).toBe('o');
    screen.write(text);
  }
  const rows = drawPlayer(seek(openPlayer(film), last), { columns: 80, rows: 24 }, { unicode: true }).map((row) => textOf(row).trimEnd());
  expect(screen.rows().slice(0, rows.length).map((row) => row.trimEnd())).toEqual(rows);
});
