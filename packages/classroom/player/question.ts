import { LETTERS, type Question } from '../../../src/course/content/questions.ts';
import { escapeMarkup } from '../../../src/platform/text/markup.ts';

/** Keyed by step number. */
export type Questions = Readonly<Record<number, Question>>;

const PLACEHOLDER = /^\{question (\d+)\}$/m;
/** Captures the introductory sentences and the question itself. */
const SENTENCES = /^(?:(.*[.!:?]) )?([^.!:?]+\?)$/s;

/**
 * Replaces a placeholder such as `{question 5}` with the lesson's question, and adds the answer to the notes. If an
 * edited lesson has no question, the slide gets a generic heading.
 */
export function withQuestion(markdown: string, questions: Questions): string {
  const [, step] = PLACEHOLDER.exec(markdown) ?? [];
  if (step === undefined) return markdown;
  const question = questions[Number(step)];
  if (question === undefined || question.answers.length === 0)
    return markdown.replace(PLACEHOLDER, '## What will happen?');
  const { text, answers, right, because } = question;
  const { before, asked } = splitQuestion(text);
  const items = answers.map(
    (answer, i) => `<li${LETTERS[i] === right ? ' class="right"' : ''}>${escapeMarkup(answer)}</li>`,
  );
  const parts = [
    ...(before === '' ? [] : [`<p class="before">${escapeMarkup(before)}</p>`]),
    `<h2>${escapeMarkup(asked)}</h2>`,
    `<ol class="answers">${items.join('')}</ol>`,
    '<p class="eyebrow">Vote by raising your hand.</p>',
  ];
  return markdown
    .replace(PLACEHOLDER, () => parts.join('\n\n'))
    .replace(/^(\*\*Say\.\*\* .*)$/m, (sayLine) => `${sayLine}\n\n**Answer.** ${right}) ${escapeMarkup(because)}`);
}

export function splitQuestion(text: string): { before: string; asked: string } {
  const [, before = '', asked = text] = SENTENCES.exec(text) ?? [];
  return { before, asked };
}
