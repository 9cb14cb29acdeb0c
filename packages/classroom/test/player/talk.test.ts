import { expect, test, vi } from 'vitest';
import { beatsOf } from '../../player/model/beats.ts';
import { deckOf } from '../../../../slides/sections.ts';
import { textOf } from '../../player/slide-text.ts';
import type { Slide } from '../../deck/slide-format.ts';
import { readSettings, type Attributes } from '../../../canvas/run/settings.ts';
import { withProtocolListings, withReliableListings } from '../../deck/protocol-listing.ts';
import { filesIn, readText, RELIABLE, STANDALONE } from '../../../../src/course/content/material.ts';
import { questionsOf } from '../../../../src/course/content/read-questions.ts';
import { ALL_STEPS } from '../../../../src/course/content/course-steps.ts';
import { ROOT } from '../../../../src/platform/fs/root.ts';

const WORDS_PER_MINUTE = 130;
const SECONDS = { press: 2, vote: 20, liveDemo: 60 };

const texts = Object.fromEntries(
  filesIn(ROOT, 'slides/content').map((file) => [file.replace(/\.md$/, ''), readText(ROOT, `slides/content/${file}`)]),
);
const talk = deckOf('talk', texts);
const course = {
  questions: Object.fromEntries(ALL_STEPS.map((step) => [step.number, questionsOf(ROOT, step).guess])),
  repository: { address: '', folder: '' },
};

function matches(text: string, pattern: RegExp): string[] {
  return [...text.matchAll(pattern)].map(([, group = '']) => group);
}

function simulationIn(text: string): Attributes | undefined {
  const [tag] = matches(text, /<gossip-sim(?![^>]* autoplay)( [^>]*)>/g);
  if (tag === undefined) return undefined;
  return { getAttribute: (name) => new RegExp(` ${name}="([^"]*)"`).exec(tag)?.[1] ?? null };
}

/** The speaker reads out the notes, the captions, and any question with its answers, and is silent during a run. */
function secondsFor(slide: Slide): number {
  const text = textOf(slide, 'talk', course);
  const captions = matches(text, /^round \d+, .*?: (.*)/gm);
  let seconds = 0;
  const simulation = simulationIn(text);
  if (simulation !== undefined) {
    const settings = readSettings(simulation);
    let start = 0;
    for (const { round, words, change } of beatsOf(settings, simulation.getAttribute('changes'))) {
      if (change !== undefined && 'value' in change) start = 0;
      seconds += (round - start) / settings.speed;
      start = round;
      captions.push(words);
    }
  }
  const notes = matches(text, /^\*\*(?:Say|Answer)\.\*\* (.*)/gm);
  const question = matches(text, /<(?:p class="before"|h2|li[^>]*)>([^<]*)/g);
  const words = [...notes, ...captions, ...question].join(' ').split(/\s+/).length;
  const presses = 1 + captions.length + matches(text, /class="fragment/g).length;
  if (slide.classes === 'guess') seconds += SECONDS.vote;
  if (text.includes('```sh')) seconds += SECONDS.liveDemo;
  return seconds + (60 * words) / WORDS_PER_MINUTE + SECONDS.press * presses;
}

test.each([...new Set(talk.map(({ section }) => section))])('the section %s fits its minutes', (name) => {
  const slides = talk.filter(({ section }) => section === name);
  const needed = slides.reduce((sum, slide) => sum + secondsFor(slide), 0);
  expect(needed).toBeLessThanOrEqual(slides.reduce((sum, slide) => sum + 60 * slide.talk, 0));
});

test('every listing beside a run highlights lines at each of its stops', () => {
  const [first, second] = [STANDALONE, RELIABLE].map(({ file }) => readText(ROOT, file));
  const listings = talk.filter(({ markdown }) => markdown.includes('"listing"') && simulationIn(markdown));
  const warn = vi.fn();
  expect(listings.length).toBeGreaterThan(5);
  for (const { markdown } of listings) {
    const html = withReliableListings(withProtocolListings(markdown, first, warn), second, first, warn);
    const highlighted = new Set(matches(html, /data-stops="([\d ]+)"/g).flatMap((stops) => stops.split(' ')));
    expect(highlighted.size, markdown).toBe(readSettings(simulationIn(markdown)!).stops.length);
  }
  expect(warn.mock.calls).toEqual([]);
});
