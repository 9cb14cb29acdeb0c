import { el } from '../../../canvas/dom.ts';
import { isDecision } from '../../../../src/course/claims/decision.ts';
import { decisionPage } from '../../../../src/learner/pages/decision.ts';
import { predictionPage } from '../../../../src/learner/pages/prediction.ts';
import { judgeGuess, LETTERS, type Question } from '../../../../src/course/content/questions.ts';
import type { Article, Lesson } from '../../shared/protocol.ts';
import { answerTo, noteAnswer, type QuestionKind } from '../../../../src/learner/model/record/step-activity.ts';
import { activityStore, addActivity } from '../../shared/record-storage.ts';
import { adaptCode } from './commands.ts';
import { renderPage } from '../shared/shared-page.ts';
import { decisionPageOf } from './decision-store.ts';
import { renderMarkdown } from './markdown.ts';
import { renderWalkthrough } from './walkthrough.ts';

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
  if (last) optionsUnder(root, 'From last time')?.replaceWith(renderChoices(last, lesson, 'review'));
  optionsUnder(root, 'Guess first')?.replaceWith(renderChoices(guess, lesson, 'guess'));
  for (const [index, place] of root.querySelectorAll('.experiment').entries()) {
    const experiment = lesson.experiments[index]!;
    const page = isDecision(experiment)
      ? decisionPage(decisionPageOf(experiment), { offersToKeep: true })
      : predictionPage(experiment);
    place.replaceWith(renderPage(page, lesson));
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

export function explainAnswer(question: Question, chosen: string): string {
  return `${judgeGuess(question, chosen)} ${question.because}`;
}

function renderChoices(question: Question, lesson: Lesson, kind: QuestionKind): HTMLElement {
  const feedback = el('p', { class: 'dim', role: 'status' });
  const options = question.answers.map((answer, index) => {
    const letter = LETTERS[index]!;
    const input = el('input', { type: 'radio', name: kind });
    input.checked = answerTo(activityStore.read(), lesson, kind) === letter;
    input.onchange = () => {
      addActivity(noteAnswer(activityStore.read(), lesson, kind, letter));
      feedback.textContent = kind === 'review' ? explainAnswer(question, letter) : 'Saved. The answer is further down.';
    };
    return el('label', {}, input, `${letter}) ${answer}`);
  });
  return el('div', {}, el('div', { role: 'radiogroup', 'aria-label': question.text }, ...options), feedback);
}
