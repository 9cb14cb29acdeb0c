import { typescriptLanguage } from '@codemirror/lang-javascript';
import { classHighlighter, highlightCode } from '@lezer/highlight';
import { articles, documents, lessons } from 'generated:page';
import { marked } from 'marked';
import { button, el } from '../../../canvas/dom.ts';
import { showDialog } from '../dom.ts';
import { focusEditor } from '../editor/editor.ts';
import { courseLessons } from '../store.ts';

/**
 * Renders course material from `folder`, which relative links start at. Never pass it anything that a learner wrote:
 * Markdown may contain HTML.
 */
export function renderMarkdown(markdown: string, folder = 'docs'): HTMLElement {
  const root = el('div', { class: 'prose' });
  root.innerHTML = marked(markdown, { async: false });
  for (const link of root.querySelectorAll('a')) adaptLink(link, folder);
  for (const block of root.querySelectorAll<HTMLElement>('pre, table')) block.tabIndex = 0;
  for (const corner of root.querySelectorAll('th:empty')) corner.replaceWith(el('td'));
  for (const block of root.querySelectorAll('pre')) keepColumns(block);
  for (const note of root.querySelectorAll('.terminal')) note.remove();
  return root;
}

/** Wrapping would garble a diagram or a table, so the style sheet scales a block with aligned columns to fit. */
export function keepColumns(block: HTMLElement): HTMLElement {
  if (!/\S {3,}\S/.test(block.textContent)) return block;
  const widths = block.textContent.split('\n').map(({ length }) => length);
  block.classList.add('columns');
  block.style.setProperty('--columns', String(Math.max(...widths)));
  return block;
}

/** Opens a source file read-only. The paragraph of code that contains `line` is marked and scrolled into view. */
export function showSource(path: string, line?: number): void {
  const paragraphs = highlighted(documents[path]!);
  showDialog(`${path} (read-only)`, el('pre', { class: 'source', tabindex: '0' }, ...paragraphs));
  const current = paragraphs.findLast(({ dataset }) => Number(dataset['line']) <= (line ?? 0));
  current?.classList.add('current');
  current?.scrollIntoView({ block: 'center' });
}

/** Opens a source file, or a reference page, such as the glossary, at a heading if `anchor` names one. */
export function showDocument(path: string, anchor?: string): void {
  if (path.endsWith('.ts')) {
    showSource(path);
    return;
  }
  const content = renderMarkdown(documents[path]!, path.slice(0, path.lastIndexOf('/')));
  const title = content.querySelector('h1');
  title?.remove();
  showDialog(title?.textContent ?? 'Reference', content);
  scrollToSection(content, anchor);
}

/** `anchor` names a heading the way GitHub does. */
export function scrollToSection(root: HTMLElement, anchor: string | undefined): void {
  const anchorOf = (text: string): string =>
    text
      .toLowerCase()
      .replace(/[^\p{L}\p{N} _-]/gu, '')
      .replaceAll(' ', '-');
  [...root.querySelectorAll('h2, h3')].find(({ textContent }) => anchorOf(textContent) === anchor)?.scrollIntoView();
}

/** One element for each run of lines that starts at the left margin after a blank line. */
function highlighted(source: string): HTMLElement[] {
  const lines = source.split('\n');
  const paragraphs = [el('span', { 'data-line': '1' })];
  let line = 1;
  function breakLine(): void {
    paragraphs.at(-1)!.append('\n');
    line++;
    if (lines[line - 2] === '' && /^\S/.test(lines[line - 1]!))
      paragraphs.push(el('span', { 'data-line': String(line) }));
  }
  const addText = (text: string, classes: string): void =>
    paragraphs.at(-1)!.append(el('span', { class: classes }, text));
  highlightCode(source, typescriptLanguage.parser.parse(source), classHighlighter, addText, breakLine);
  return paragraphs;
}

function adaptLink(link: HTMLAnchorElement, folder: string): void {
  const href = link.getAttribute('href')!;
  if (/^https?:/.test(href)) {
    link.target = '_blank';
    return;
  }
  const { pathname, hash } = new URL(href, `file:///${folder}/`);
  const path = pathname.slice(1);
  const label = link.textContent;
  const isPage = (page: string): boolean => path.replace(/\/(README\.md)?$/, '') === page;
  const page =
    courseLessons.find((each) => isPage(`steps/${each.folder}`))?.number ?? articles.find(({ id }) => isPage(id))?.id;
  if (href.startsWith('#') && page === undefined) {
    link.replaceWith(...link.childNodes);
  } else if (Object.hasOwn(documents, path)) {
    link.replaceWith(button(label, () => showDocument(path, hash.slice(1)), 'link'));
  } else if (page !== undefined) {
    link.href = hash === '' ? `#${page}` : `#${page}?section=${hash.slice(1)}`;
  } else if (path.startsWith(folder) && lessons.some((each) => each.path === path)) {
    link.replaceWith(button(label, () => focusEditor(), 'link'));
  } else if (/^solutions\/[^/]+(\.ts|\/README\.md)$/.test(path)) {
    link.replaceWith(...link.childNodes, ' (not released yet)');
  } else {
    link.replaceWith(...link.childNodes, ` (${path} in the repository)`);
  }
}
