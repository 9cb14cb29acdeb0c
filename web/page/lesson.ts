import { documents, lessons } from 'generated:page';
import { marked } from 'marked';
import { button, el } from '../../src/canvas/draw/controls.ts';
import type { Question } from '../../src/course/content/questions.ts';
import type { Lesson } from '../protocol.ts';
import { showDialog } from './dom.ts';
import { focusEditor } from './editor.ts';
import { playButton } from './simulation.ts';
import { load, save } from './store.ts';

/** Renders course material. Never pass it anything that a learner wrote: Markdown may contain HTML. */
export function renderMarkdown(markdown: string): HTMLElement {
  const root = el('div', { class: 'prose' });
  root.innerHTML = marked(markdown, { async: false });
  root.querySelectorAll('a').forEach(adaptLink);
  root.querySelectorAll('code').forEach(adaptCommands);
  for (const block of root.querySelectorAll('pre')) block.tabIndex = 0;
  return root;
}

export function renderLesson(lesson: Lesson): HTMLElement {
  const root = renderMarkdown(lesson.markdown);
  const choices = [...root.querySelectorAll('p')].filter((p) => /^a\) /.test(p.innerHTML));
  const { last, guess } = lesson.questions;
  if (last) choices.shift()?.replaceWith(renderChoices(last, `review:${lesson.number}`, true));
  choices.shift()?.replaceWith(renderChoices(guess, `guess:${lesson.number}`, false));
  return root;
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

function adaptLink(link: HTMLAnchorElement): void {
  const [target = ''] = link.getAttribute('href')!.split('#');
  const name = target.split('/').at(-1);
  const label = link.textContent;
  const markdown = documents[`docs/${name}`];
  const lesson = lessons.find(({ folder }) => target.includes(folder));
  if (/^https?:/.test(target)) {
    link.target = '_blank';
  } else if (markdown !== undefined) {
    link.replaceWith(button(label, () => showDialog('Reference', renderMarkdown(markdown)), 'link'));
  } else if (lesson) {
    link.href = `#${lesson.number}`;
  } else if (lessons.some(({ file }) => file === target)) {
    link.replaceWith(button(label, () => focusEditor(), 'link'));
  } else {
    link.replaceWith(...link.childNodes, target && ` (${target.replaceAll('../', '')} in the repository)`);
  }
}

function adaptCommands(code: HTMLElement): void {
  const block = code.closest('pre');
  const commands = code.textContent.match(/node rumor .*/g) ?? [];
  const buttons = commands.flatMap((command) => playButton(command) ?? []);
  if (buttons.length < commands.length) {
    const note = el('span', { class: 'badge' }, 'needs the terminal edition');
    if (block) block.before(note);
    else code.after(' ', note);
  }
  if (buttons.length === 0) return;
  (block ?? code).before(...buttons);
  code.textContent = code.textContent.replace(/(\$ )?node rumor play \d.*\n?/g, '');
  if (code.textContent.trim() === '') (block ?? code).remove();
}
