/** Reads a lesson's questions from its Markdown. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { plain, type Document } from './markdown.ts';
import { readDocument } from './read-document.ts';
import type { Step } from './step.ts';
import { PLACES, type Question, type Questions } from './questions.ts';

/** The fallback if a learner has deleted or edited a lesson so that its question cannot be parsed. */
const NO_QUESTION: Question = { text: '', answers: [], right: 'a', because: '' };

/** Reads the questions from a lesson's README, which is also watch mode's only source for them. */
export function questionsOf(root: string, { folder }: Pick<Step, 'folder'>): Questions {
  const where = `steps/${folder}/README.md`;
  if (!existsSync(join(root, where))) return { guess: NO_QUESTION };
  const lesson = readDocument(root, where);
  const last = questionIn(lesson, 'last');
  return { ...(last && { last }), guess: questionIn(lesson, 'guess') ?? NO_QUESTION };
}

/** Undefined if the question, one of its three answers or the right one is missing. */
export function questionIn(lesson: Document, place: keyof typeof PLACES): Question | undefined {
  const { heading, summary } = PLACES[place];
  return parseQuestion(linesUnder(lesson, heading), detailsText(lesson, summary));
}

/** `lines` hold the question and its options. `answer` ends with a paragraph like `**c)** Round 6`. */
export function parseQuestion(lines: readonly string[], answer: string): Question | undefined {
  const first = lines.findIndex((line) => line.startsWith('a) '));
  const text = plain(lines.slice(0, Math.max(first, 0)).join(' '));
  const answers = ['a) ', 'b) ', 'c) '].flatMap((letter, i) => {
    const line = lines[first + i];
    return first !== -1 && line?.startsWith(letter) ? [plain(line.slice(letter.length))] : [];
  });
  const [, right, because] = /^\*\*([abc])\)\*\* (.+)/ms.exec(answer) ?? [];
  if (text === '' || answers.length < 3 || because === undefined) return undefined;
  return { text, answers, right: right as Question['right'], because: plain(because) };
}

function linesUnder({ headings, prose }: Document, title: string): string[] {
  const at = headings.findIndex(({ text }) => text === title);
  if (at === -1) return [];
  const end = headings[at + 1]?.line ?? Infinity;
  return prose.filter(({ line }) => line > headings[at]!.line && line < end).map(({ text }) => text);
}

/** The contents of the `<details>` element with this summary. */
function detailsText({ prose }: Document, summary: string): string {
  const [, after = ''] = prose
    .map(({ text }) => text)
    .join('\n')
    .split(`<summary>${summary}</summary>`);
  return after.split('</details>')[0]!.trim();
}
