import { renderPicture } from '../../../src/canvas/draw/cards.ts';
import { button, el } from '../../../src/canvas/draw/controls.ts';
import type { Question } from '../../../src/course/content/questions.ts';
import { partOf, type Walkthrough } from '../../../src/recording/walkthrough.ts';
import type { Article, Lesson } from '../../protocol.ts';
import { load, save } from '../store.ts';
import { adaptCode } from './commands.ts';
import { renderExperiment } from './experiment.ts';
import { renderMarkdown } from './markdown.ts';

const MAX_MESSAGES = 5;

/** `lesson` is the step that is open beside the article. */
export function renderArticle({ id, markdown }: Omit<Article, 'title'>, lesson: Lesson): HTMLElement {
  const root = renderMarkdown(markdown, id);
  for (const code of root.querySelectorAll('code')) adaptCode(code, lesson);
  return root;
}

export function renderExcerpt(markdown: string, lesson: Lesson): HTMLElement {
  return renderArticle({ id: `steps/${lesson.folder}`, markdown }, lesson);
}

export function renderLesson(lesson: Lesson): HTMLElement {
  const root = renderExcerpt(lesson.markdown, lesson);
  const { last, guess } = lesson.questions;
  if (last) optionsUnder(root, 'From last time')?.replaceWith(renderChoices(last, `review:${lesson.number}`, true));
  optionsUnder(root, 'Guess first')?.replaceWith(renderChoices(guess, `guess:${lesson.number}`, false));
  for (const [index, place] of root.querySelectorAll('.experiment').entries()) {
    place.append(...renderExperiment(lesson.experiments[index]!));
  }
  if (lesson.walkthrough) root.querySelector('.diagram')?.replaceWith(renderWalkthrough(lesson.walkthrough));
  return root;
}

/** The paragraph with the options of the question under this heading. */
function optionsUnder(root: HTMLElement, heading: string): Element | undefined {
  const elements = [...root.querySelectorAll('h2, p')];
  const start = elements.findIndex(({ textContent }) => textContent === heading);
  return start === -1 ? undefined : elements.slice(start).find(({ innerHTML }) => innerHTML.startsWith('a) '));
}

/** The nodes' cards above the messages so far, one event at a time. Without `onEnd`, it starts over at its end. */
export function renderWalkthrough(walkthrough: Walkthrough, onEnd?: () => void): HTMLElement {
  const { rows } = walkthrough;
  const part = el('strong');
  const count = el('span', { class: 'dim' });
  const caption = el('p', { role: 'status' });
  const picture = el('div', { class: 'picture' });
  let current = 0;
  const isEnding = (): boolean => onEnd !== undefined && current === rows.length - 1;
  const back = button('Back', () => select(Math.max(0, current - 1)));
  const next = button('Next', () => (isEnding() ? onEnd!() : select((current + 1) % rows.length)), 'primary');
  function select(index: number): void {
    current = index;
    const row = rows[current]!;
    part.textContent = partOf(row);
    count.textContent = `${current + 1} of ${rows.length}`;
    caption.textContent = row.caption;
    next.textContent = isEnding() ? 'Your turn' : 'Next';
    picture.replaceChildren(...renderPicture(walkthrough, current, MAX_MESSAGES));
  }
  select(0);
  const title = el('figcaption', {}, part, count, back, next);
  return el('figure', { class: 'walkthrough', style: `--messages: ${MAX_MESSAGES}` }, title, caption, picture);
}

export function explainAnswer({ right, because }: Question, chosen: string): string {
  return `${chosen === right ? 'Correct.' : `The answer is ${right}).`} ${because}`;
}

function renderChoices(question: Question, key: string, revealsAnswer: boolean): HTMLElement {
  const feedback = el('p', { class: 'dim', role: 'status' });
  const options = question.answers.map((answer, index) => {
    const letter = 'abc'[index]!;
    const input = el('input', { type: 'radio', name: key });
    input.checked = load<string>(key, '') === letter;
    input.onchange = () => {
      save(key, letter);
      feedback.textContent = revealsAnswer ? explainAnswer(question, letter) : 'Saved. The answer is further down.';
    };
    return el('label', {}, input, `${letter}) ${answer}`);
  });
  return el('div', {}, el('div', { role: 'radiogroup', 'aria-label': question.text }, ...options), feedback);
}
