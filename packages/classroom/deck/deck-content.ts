/** What a deck is made from: everything, for the instructor's own, or else only what may be handed out. */
import { join, relative } from 'node:path';
import { filesIn, readText, RELIABLE, STANDALONE } from '../../../src/course/content/material.ts';
import { ALL_STEPS } from '../../../src/course/content/course-steps.ts';
import type { Released } from '../../../src/course/content/released-steps.ts';
import { idOf, labelOf, numberOfFolder } from '../../../src/course/content/step.ts';
import { withoutFences } from '../../../src/course/content/without-fences.js';
import { isFile } from '../../../src/course/source/imported-files.ts';
import { slashed } from '../../../src/platform/fs/slashed.ts';
import type { Handout } from '../../publishing/handouts.ts';
import { slidesOf } from './slide-format.ts';
import { absentFolders } from '../../../src/course/declarations/read-course.ts';
import { stepOfSection } from './course-slides.ts';

export interface DeckContent {
  /** The paths of the Markdown files in slides/content. */
  readonly sections: () => string[];
  /** Undefined if the deck does not have the file. */
  readonly text: (name: string) => string | undefined;
  /** Whether an image that a slide names by this absolute path may be embedded. */
  readonly mayEmbed: (file: string) => boolean;
}

const FOLDER = 'slides/content';
const HAS_SLIDE = /<!--\s*minutes/;
/** Stands in for a section that sections.ts lists and the course excludes. No timetable shows it. */
const NO_SLIDES = '<!-- minutes=0 -->\n';
const LISTING = /^\{(?:solution (\d+)|(protocol)|reliable)\b/gm;

export function wholeDeck(root: string): DeckContent {
  return {
    sections: () => markdownFiles(root),
    text(name) {
      if (isOfAbsentStep(root, name)) return NO_SLIDES;
      return isFile(join(root, name)) ? readText(root, name) : undefined;
    },
    mayEmbed: () => true,
  };
}

/** @param listed the names in sections.ts. The deck cannot be built without them, unless they are excluded. */
export function handoutDeck(handout: Handout, listed: readonly string[]): DeckContent {
  const { root } = handout;
  const required = listed.map((name) => `${FOLDER}/${name}.md`);
  // A file without a slide holds the instructor's notes.
  const isAdded = (name: string): boolean => handout.has(name) && HAS_SLIDE.test(readText(root, name));
  const sections = markdownFiles(root).filter((name) => required.includes(name) || isAdded(name));

  function text(name: string): string | undefined {
    if (!sections.includes(name)) return handout.has(name) ? handout.text(name) : undefined;
    if (handout.keepsBack(name) || isOfAbsentStep(root, name)) return NO_SLIDES;
    return withoutWithheldSlides(handout.text(name), handout.limits.released);
  }
  return { sections: () => sections, text, mayEmbed: (file) => !handout.keepsBack(slashed(relative(root, file))) };
}

/** Whether this is the section of an instructor's own step that the course's order does not name. */
export function isOfAbsentStep(root: string, name: string): boolean {
  const absent = absentFolders(root, ALL_STEPS).map((folder) => idOf({ folder }));
  return absent.some((id) => name === `${FOLDER}/${id}.md` && stepOfSection(id) === undefined);
}

function markdownFiles(root: string): string[] {
  return filesIn(root, FOLDER)
    .filter((name) => /^[^.].*\.md$/.test(name))
    .map((name) => `${FOLDER}/${name}`);
}

/** The title and the notes of a slide with a listing explain that code, so they are released with it. */
function withoutWithheldSlides(section: string, released: Released): string {
  let result = section;
  for (const { markdown } of slidesOf('', section)) {
    const steps = [...withoutFences(markdown).matchAll(LISTING)].map(([, number, protocol]) =>
      Number(number ?? (protocol === undefined ? RELIABLE : STANDALONE).step),
    );
    const step = steps.find((number) => !released.map(numberOfFolder).includes(number));
    if (step === undefined) continue;
    const notice = `## Not released yet\n\nThis slide shows the solution for step ${labelOf(step)}.\n`;
    result = result.replace(markdown, `\n${notice}`);
  }
  return result;
}
