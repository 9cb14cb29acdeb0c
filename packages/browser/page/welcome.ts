/** The first screen's list of steps. */
import { articles } from 'generated:page';
import { el } from '../../canvas/dom.ts';
import { FIRST_STEP } from '../../../src/course/content/course-steps.ts';
import { labelOf } from '../../../src/course/content/step.ts';
import type { Lesson } from '../shared/protocol.ts';
import { byId } from './dom.ts';
import { shownStanding } from './testing.ts';
import { courseLessons } from './store.ts';

const STANDINGS = { done: '✓ done', 'caught up': '» caught up', open: '', unknown: '' };

export function setUpWelcome(): void {
  byId('articles-title').hidden = articles.length === 0;
  byId('article-cards').append(...articles.map(({ id, title, markdown }) => card(id, title, markdown, '', '')));
}

/** `resume` is the step that the learner had open last. */
export function showWelcome(resume: Lesson | undefined): void {
  byId<HTMLAnchorElement>('start').href = `#${(resume ?? FIRST_STEP).number}`;
  byId('start').textContent = resume ? `Continue with step ${resume.number}` : 'Start coding';
  showStepCards();
}

export function showStepCards(): void {
  const cards = courseLessons.map((lesson) => {
    const note = STANDINGS[shownStanding(lesson)] || (lesson.optional ? 'optional' : '');
    return card(String(lesson.number), lesson.title, lesson.markdown, labelOf(lesson.number), note);
  });
  byId('step-cards').replaceChildren(...cards);
}

function card(page: string, title: string, markdown: string, number: string, note: string): HTMLElement {
  const opening = markdown.split(/\n{2,}/).find((block) => !block.startsWith('#')) ?? '';
  const summary = opening
    .replace(/\[(.*?)\]\(.*?\)/g, '$1')
    .replace(/[*`]/g, '')
    .replace(/:\s*$/, '.');
  const heading = el('strong', {}, el('span', { class: 'number' }, number), title, el('small', {}, note));
  return el('li', {}, el('a', { href: `#${page}` }, heading, el('span', { class: 'dim' }, summary)));
}
