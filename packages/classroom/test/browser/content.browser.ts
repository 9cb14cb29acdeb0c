import { readdir, readFile } from 'node:fs/promises';
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { deckOf, pathIn, SECTIONS } from '../../../../slides/sections.ts';
import { textOf } from '../../player/slide-text.ts';
import { minutesOf, slidesOf, type Path } from '../../deck/slide-format.ts';
import { repositoryOf } from '../../../publishing/edition/repository.ts';
import { questionsOf } from '../../../../src/course/content/read-questions.ts';
import { STEPS } from '../../../../src/course/content/course-steps.ts';
import { fileOf } from '../../../../src/course/content/step.ts';

const root = fileURLToPath(new URL('../../../../', import.meta.url));
const folder = `${root}slides/content/`;
const files = await readdir(folder);
const texts = Object.fromEntries(await Promise.all(files.map(async (file) => [file.replace(/\.md$/, ''), await readFile(`${folder}${file}`, 'utf8')] as const)));
const all = deckOf('day', texts);
const every = deckOf('all', texts);
const minutes = (path: Path): number => deckOf(path, texts).reduce((sum, slide) => sum + minutesOf(slide, path), 0);
const HALF_DAY = 240;
/** What the 90-minute path only shows, and what looks back on it. */
const SHOWN = ['merge', 'rumor-decay', 'failure-detection', 'in-the-wild', 'next'];
const SLACK = 10;

describe('the text of the deck', () => {
  test('each slide tells the speaker what to say', () => {
    for (const { section, markdown } of all) expect(markdown.split(/^Note:$/m)[1], `${section}: ${markdown.slice(0, 80)}`).toContain('**Say.** ');
  });

  test('each step is guessed first, with the question of its lesson; then it is written, and compared', () => {
    for (const step of STEPS) {
      const slides = every.filter(({ markdown }) => markdown.includes(`Step 0${step.number} ·`));
      const places = ['guess', 'exercise', 'look'].map((kind) => slides.findIndex(({ classes }) => classes === kind));
      expect(places.filter((place) => place !== -1), step.folder).toEqual([...places].filter((place) => place !== -1).sort((a, b) => a - b));
      const { guess } = questionsOf(root, step);
      expect(guess.answers).toHaveLength(3);
      const text = textOf(slides[places[0]!]!, 'all', { questions: { [step.number]: guess }, repository: { address: '', folder: '' } });
      for (const answer of guess.answers) expect(text).toContain(`>${answer}</li>`);
      expect(text).toContain('Vote by raising your hand.');
      expect(slides[places[1]!]!.markdown.replace('`<br>`', '')).toContain(`\`steps/${fileOf(step)}\``);
    }
  });

  test('the title of a debrief asks a question', () => {
    const debriefs = every.filter(({ markdown }) => markdown.includes('· the experiment'));
    expect(debriefs.length).toBeGreaterThan(5);
    for (const { markdown } of debriefs) expect(/^## .*/m.exec(markdown)![0]).toMatch(/\?$/);
  });

  test('every simulation names its one figure, unless it is only a chart or a decoration', () => {
    const tags = every.flatMap(({ markdown }) => markdown.match(/<gossip-sim [^>]*>/g) ?? []);
    expect(tags.filter((tag) => !/ (figure=|bare="chart"|autoplay)/.test(tag))).toEqual([]);
  });

  test('a question that a lesson asks no more leaves its picture, and what somebody wrote there stays text', () => {
    const [slide] = slidesOf('x', '<!-- minutes=4 class="guess" -->\n{question 3}\n\nNote:\n**Say.** Ask.\n');
    expect(textOf(slide!, 'half')).toContain('## What will happen?');
    const guess = { text: 'It is late. Is 1 < 2?', answers: ['<b>yes</b>', 'no', 'both'], right: 'a', because: 'It is.' } as const;
    const text = textOf(slide!, 'half', { questions: { 3: guess }, repository: { address: '', folder: '' } });
    expect(text).toContain('<p class="before">It is late.</p>\n\n<h2>Is 1 &#60; 2?</h2>');
    expect(text).toContain('<li class="right">&#60;b&#62;yes&#60;/b&#62;</li><li>no</li>');
    expect(text).toContain('**Answer.** a) It is.');
  });

  test('the notes name the keys of what is on the slide, and where its picture stops', () => {
    const keys = (classes: string, body: string): string | undefined => {
      const text = `<!-- minutes=9 short=2 class="${classes}" -->\n${body}\n\nNote:\n**Say.** Look.\n\n**Question.** Why?\n`;
      const [slide] = slidesOf('x', text);
      return /\*\*Say\.\*\* Look\.\n\n\*\*Keys\.\*\* (.*)\n\n\*\*Question/.exec(textOf(slide!, 'half'))?.[1];
    };
    const picture = '<gossip-sim step="2" stops="4: Both. | 13: Two."></gossip-sim>';
    expect(keys('step', picture)).toBe('Right arrow runs to the next stop: round 4, then 13.');
    expect(keys('step', picture.replace('4: Both. | ', ''))).toBe('Right arrow runs the simulation.');
    expect(keys('look', `${picture}\n${picture}`)).toBe('Right arrow runs both.');
    expect(keys('exercise', '## Write')).toBe('The countdown starts automatically. Enter pauses it.');
    expect(keys('title', picture.replace('step', 'autoplay step'))).toBeUndefined();
    expect(keys('step', '## Words only')).toBeUndefined();
  });

  test('each path is longer than the one before', () => {
    const lengths = ['path=90', '', 'path=day', 'path=all'].map((address) => deckOf(pathIn(new URLSearchParams(address)), texts).length);
    expect(lengths).toEqual([...new Set(lengths)].sort((a, b) => a - b));
  });

  test('the half-day with two breaks takes half a day', () => {
    expect(minutes('half') + SLACK).toBe(HALF_DAY);
  });

  test('the 90-minute path takes 90 minutes', () => {
    expect(minutes('90')).toBe(90);
  });

  test('every section is a file and a row', () => {
    expect(files.map((file) => file.replace(/\.md$/, '')).sort()).toEqual(SECTIONS.map(({ name }) => name).sort());
    expect(() => deckOf('half', {})).toThrow('slides/content/opening.md is missing, but slides/sections.ts lists it');
  });

  test('what is said on one path only is said there only', () => {
    const [slide] = slidesOf('x', '<!-- minutes=4 short=2 -->\nYou {90: saw}{not 90: wrote} it in {minutes}, with 02–04 of Demers et al.\n');
    expect(textOf(slide!, '90').trim()).toBe('You saw it in 2, with 02–\u206004 of Demers et\u00a0al.');
    expect(textOf(slide!, 'half').trim()).toBe('You wrote it in 4, with 02–\u206004 of Demers et\u00a0al.');
  });

  test('who is shown steps 03 to 05 is not told that they wrote them', () => {
    for (const slide of deckOf('90', texts)) if (SHOWN.includes(slide.section)) expect(textOf(slide, '90')).not.toMatch(/you (typed|wrote|write|build)\b(?! 0)|you have (just )?(built|typed)|\byours?\b (own )?(code|node|steps?\b)/i);
  });

  test('a slide begins with its title, and no head of a table is empty', () => {
    for (const { section, markdown } of all) {
      expect(/^(#+ |\{question )/m.exec(markdown)![0], section).toMatch(/^(##? |\{question )$/);
      expect(markdown, section).not.toMatch(/^\| \|/m);
    }
  });

  test('what to clone is an address for everybody, with nobody’s password; a folder of this machine is none', () => {
    const clone = (origin?: string) => Object.values(repositoryOf(origin)).join(' ');
    expect(clone('https://ann:secret@git.example.org/ann/rumor-has-it.git')).toBe('https://git.example.org/ann/rumor-has-it.git rumor-has-it');
    expect(clone('git@git.example.org:ann/gossip.git')).toBe('https://git.example.org/ann/gossip.git gossip');
    for (const host of ['work', 'example.org-work', 'ssh.example.org']) expect(clone(`git@${host}:a`)).toMatch(/^.ask/);
    expect(clone('ssh://git@git.example.org:2222/ann/a.git')).toBe('https://git.example.org/ann/a.git a');
    for (const origin of [undefined, '/home/ann/rumor', 'C:\\rumor']) expect(clone(origin)).toBe('(ask for the address) rumor-has-it');
  });

  test('a slide without its first line is refused by section and number', () => {
    expect(() => slidesOf('03-push', '<!-- minutes=1 -->\n# A\n---\n# B\n')).toThrow('03-push, slide 2: the first line must look like');
  });
});
