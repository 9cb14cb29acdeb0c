import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { breakNear, planClass, readTimetable, sectionOf, type Row } from '../../deck/timetable.ts';
import { filesIn } from '../../../../src/course/content/material.ts';
import { ROOT } from '../../../../src/platform/fs/root.ts';
import { deckOf, SECTIONS as ROWS } from '../../../../slides/sections.ts';
import { isExercise, textOf } from '../../player/slide-text.ts';
import { minutesOf, PATHS, slidesOf, type Path, type Slide } from '../../deck/slide-format.ts';

const CONTENT = join(ROOT, 'slides', 'content');
const texts = Object.fromEntries(
  filesIn(CONTENT, '.').map((file) => [file.replace(/\.md$/, ''), readFileSync(join(CONTENT, file), 'utf8')]),
);
const workshop = readFileSync(join(ROOT, 'WORKSHOP.md'), 'utf8');

const agenda = (path: Path): Row[] => readTimetable(workshop, path);
const sum = (slides: readonly Slide[], path: Path): number => slides.reduce((total, slide) => total + minutesOf(slide, path), 0);
const handsOn = (slide: Slide, path: Path): boolean => isExercise(slide, path) || slide.markdown.includes('\nnpm start\n');

const AGENDAS = [['90 minutes', '90', 90], ['Half a day', 'half', 240], ['A full day', 'day', 480], ['A 35-minute talk', 'talk', 35]] as const;

describe.each(AGENDAS)('the agenda of %s in WORKSHOP.md', (_heading, path, length) => {
  const rows = agenda(path);
  const deck = deckOf(path, texts);

  test('each row begins when the one before ends, and the last one when time is over', () => {
    expect(rows.length).toBeGreaterThan(8);
    rows.reduce((begins, row) => {
      expect(row.start, row.topic).toBe(begins);
      return row.start + row.minutes;
    }, rows[0]!.start);
    expect(rows.at(-1)!.topic).toBe('end');
    expect(rows.at(-1)!.start - rows[0]!.start).toBe(length);
  });

  test("the room's summary plans the same rows, and the same total", () => {
    const parts = planClass(deck, rows, path);
    expect(parts.map(({ minutes }) => minutes)).toEqual(rows.slice(0, -1).map(({ minutes }) => minutes));
    for (const [i, { title }] of parts.entries()) expect(rows[i]!.topic.slice(0, title!.length)).toBe(title);
    expect(new Set(parts.map(({ name }) => name)).size).toBe(parts.length);
  });

  test('each room demonstration has a slide of its length', () => {
    const planned = rows.filter(({ topic }) => topic.startsWith('room')).map(({ minutes }) => minutes);
    expect(deck.filter(({ classes }) => classes === 'demo').map((slide) => minutesOf(slide, path))).toEqual(planned);
  });

  test('has the sections of the deck in their order, with the minutes of their slides', () => {
    const planned = rows.filter((row) => sectionOf(row) !== undefined);
    expect(planned.map(sectionOf).sort()).toEqual([...new Set(deck.map(({ section }) => section))].sort());
    for (const row of planned) {
      const slides = deck.filter(({ section, classes }) => section === sectionOf(row) && classes !== 'break' && classes !== 'demo');
      expect(row.minutes, row.topic).toBe(sum(slides, path));
      if (path !== 'day') expect(Number(row.remark), row.topic).toBe(sum(slides.filter((slide) => handsOn(slide, path)), path));
    }
  });
});

test.each([['step 06', 'suspicion'], ['step 07', 'anti-entropy']])('the minutes of %s are shared out as its row says', (step, section) => {
  const row = agenda('day').find(({ topic }) => topic.startsWith(step))!;
  const [show, write, after] = /(\d+) to guess, (\d+) to write, (\d+) /.exec(row.topic)!.slice(1).map(Number);
  const slides = deckOf('day', texts).filter((slide) => slide.section === section);
  const exercise = slides.findIndex(({ classes }) => classes === 'exercise');
  expect([sum(slides.slice(0, exercise), 'day'), sum(slides.slice(exercise, exercise + 1), 'day'), sum(slides.slice(exercise + 1), 'day')]).toEqual([show, write, after]);
});

test('all slides are those of the full day and the talk, the breaks, and the evening’s exercise with its decisions', () => {
  const day = [...deckOf('day', texts), ...deckOf('talk', texts)];
  const more = deckOf('all', texts).filter((slide) => !day.some(({ markdown }) => markdown === slide.markdown));
  expect(more.map(({ section, classes }) => [section, classes])).toEqual([
    ['push', 'break'],
    ['whole-protocol', 'break'],
    ['cluster', 'exercise'],
    ['cluster', ''],
    ['cluster', ''],
    ['cluster', ''],
  ]);
  const box = new RegExp(`\\| \\[08 Cluster\\].*\\| ${minutesOf(more[2]!, 'all')} min \\|`);
  expect(workshop).toMatch(box);
});

test.each(PATHS)('path %s shows the lost likes after merge, the whole protocol after rumor decay, a recap and the credits', (path) => {
  const text = deckOf(path, texts).map((slide) => textOf(slide, path)).join('');
  expect(text).toMatch(/applies the same rule[^]*view="counter"[^]*\{protocol\}[^]*## Recap[^]*Rootconf/);
  expect(text).toMatch(/never stops[^]*\{protocol\}/);
  expect(text).not.toMatch(/\{[\w ]+: /);
});

test.each(PATHS)('the last picture of path %s is the playground, the bad day, or the answer to the talk’s question', (path) => {
  const text = deckOf(path, texts).map((slide) => textOf(slide, path)).join('');
  const last = { talk: 'sim', day: 'bad-day', all: 'bad-day', half: 'playground', 90: 'playground' }[path];
  expect(text.match(/(?<=<gossip-)[\w-]+/g)!.at(-1)).toBe(last);
});

test('each break of the half day has a slide, and ten minutes are unplanned', () => {
  const minutesFor = (topic: string) => agenda('half').flatMap((row) => (row.topic === topic ? row.minutes : []));
  const breaks = deckOf('half', texts).filter(({ classes }) => classes === 'break');
  expect(breaks.map(({ minutes }) => minutes)).toEqual(minutesFor('break'));
  expect(minutesFor('slack')).toEqual([5, 5]);
});

test('a blacked-out screen counts as the break beside the slide, if one is planned', () => {
  const parts = planClass(deckOf('day', texts), agenda('day'), 'day');
  const titleOf = (shown: string) => parts.find(({ name }) => name === breakNear(parts, shown))?.title;
  expect(['whole protocol', 'failure detection', 'push'].map(titleOf)).toEqual(['lunch', 'lunch', 'break']);
  expect(breakNear(parts, 'why gossip')).toBe('unplanned breaks');
});

test("an instructor's own section is planned under its own name, and a deleted one is not", () => {
  const slides = deckOf('90', { ...texts, 'our-systems': '<!-- minutes=3 short=3 -->\n# Ours\n' });
  const parts = planClass(slides.filter(({ section }) => section !== 'in-the-wild'), agenda('90'), '90');
  expect(parts.slice(-3).map(({ name, title, minutes }) => `${title ?? name}: ${minutes}`)).toEqual([
    'step 05, failure detection (demo): 9',
    'our systems: 3',
    'recap, what next, and the playground: 4',
  ]);
});

test('the talk asks for no laptop', () => {
  for (const slide of deckOf('talk', texts)) expect(textOf(slide, 'talk')).not.toMatch(/your turn|laptop|watch mode/i);
});

test('text can name several paths, and the talk shows the text of the 90-minute path', () => {
  const [slide] = slidesOf('x', '<!-- minutes=1 talk=1 -->\n{day talk: a}{90: b}{not talk: c}');
  expect(Object.fromEntries(PATHS.map((path) => [path, textOf(slide!, path)]))).toEqual({ 90: 'bc', half: 'c', day: 'ac', all: 'ac', talk: 'ab' });
});

test('a section of one’s own comes before the last one', () => {
  const own = '<!-- minutes=3 -->\n# Ours\n';
  const sections = [...new Set(deckOf('half', { ...texts, ours: own, ideas: '# Ask about Redis' }).map(({ section }) => section))];
  expect(sections.slice(-2)).toEqual(['ours', 'next']);
});

test('a section whose row was deleted stays out', () => {
  const rows = ROWS as object[];
  for (const [at, row] of [...ROWS.entries()]) {
    rows.splice(at, 1);
    const shown = deckOf('all', texts).map(({ section }) => section);
    rows.splice(at, 0, row);
    expect(shown).not.toContain(row.name);
  }
});

test('an exercise that was planned to be short has a countdown, and a long one that is only shown has none', () => {
  const on90 = (minutes: number) => isExercise({ classes: 'exercise', minutes, short: 2 } as Slide, '90');
  expect([on90(4), on90(22)]).toEqual([true, false]);
});

test.each(['90', 'half'] as const)('path %s shows no term of a later step, except as an outlook', (path) => {
  const shown = deckOf(path, texts).map((slide) => textOf(slide, path).split(/^Note:$/m)[0]!);
  const using = (term: RegExp) => shown.filter((text) => term.test(text) && !text.includes('## Where to go next'));
  expect(using(/anti-entropy|\bsync|incarnation|tombstone/i)).toEqual([]);
  for (const term of ['partition', 'suspect', 'refute']) {
    const [first = `*${term}*`] = using(new RegExp(term, 'i'));
    expect(first).toContain(`*${term}*`);
  }
});
