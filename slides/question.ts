/** A question of a lesson, as src/course/content/questions.ts reads it. */
export interface Question {
  readonly text: string;
  /** The answers a, b and c. None where the lesson asks nothing any more. */
  readonly answers: readonly string[];
  readonly right: 'a' | 'b' | 'c';
  readonly because: string;
}

/** What the lessons ask, by the number of the step. */
export type Questions = Readonly<Record<number, Question>>;

const PLACE = /^\{question (\d+)\}$/m;
/** What leads up to the question, and the question itself. */
const SENTENCES = /^(?:(.*[.!:?]) )?([^.!:?]+\?)$/s;

/**
 * Puts the question of a lesson where its slide says `{question 5}`, and the answer into the notes. A
 * lesson that somebody has changed may ask nothing any more: then the picture speaks for itself.
 */
export function withQuestion(markdown: string, questions: Questions): string {
  const [, step] = PLACE.exec(markdown) ?? [];
  if (step === undefined) return markdown;
  const question = questions[Number(step)];
  if (question === undefined || question.answers.length === 0) return markdown.replace(PLACE, '## What will happen?');
  const { text, answers, right, because } = question;
  const [, before = '', asked = text] = SENTENCES.exec(text) ?? [];
  const items = answers.map((answer, i) => `<li${'abc'[i] === right ? ' class="right"' : ''}>${escaped(answer)}</li>`);
  const parts = [
    ...(before === '' ? [] : [`<p class="before">${escaped(before)}</p>`]),
    `<h2>${escaped(asked)}</h2>`,
    `<ol class="answers">${items.join('')}</ol>`,
  ];
  return markdown
    .replace(PLACE, () => parts.join('\n\n'))
    .replace(/^(\*\*Say\.\*\* .*)$/m, (said) => `${said}\n\n**Answer.** ${right}) ${escaped(because)}`);
}

function escaped(text: string): string {
  return text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');
}
