import { el } from '../../canvas/dom.ts';
import { asSentence } from '../../../src/platform/text/sentence.ts';

export function byId<T extends HTMLElement = HTMLElement>(id: string): T {
  return document.getElementById(id) as T;
}

/** Safari has `checkVisibility` only from version 17.4. */
export function isShown(element: Element): boolean {
  return element.getClientRects().length > 0;
}

/** Unlike `replaceChildren`, it never detaches a child that stays, which would take the focus from it. */
export function showChildren(parent: Element, children: readonly Element[]): void {
  for (const child of Array.from(parent.children)) if (!children.includes(child)) child.remove();
  for (const [index, child] of children.entries()) {
    if (parent.children[index] !== child) parent.insertBefore(child, parent.children.item(index));
  }
}

export function showDialog(title: string, ...content: (Node | string)[]): void {
  byId('dialog-title').textContent = title;
  byId('dialog-body').replaceChildren(...content.map((part) => (typeof part === 'string' ? el('p', {}, part) : part)));
  byId<HTMLDialogElement>('dialog').showModal();
  byId('dialog').scrollTop = 0;
}

/**
 * Shows a dialog while `run` works, and passes its result to `onDone`. Closing or replacing the dialog, as opening
 * another page does, drops the result. Long work can ask `isWanted` in order to stop early.
 */
export async function waitInDialog<Result>(
  { name, title = name, text }: { readonly name: string; readonly title?: string; readonly text: string },
  run: (isWanted: () => boolean) => Promise<Result>,
  onDone: (result: Result) => void,
): Promise<void> {
  const waiting = el('p', { class: 'dim' }, text);
  const isWanted = (): boolean => isShown(waiting);
  showDialog(title, waiting, 'To cancel, close this dialog.');
  try {
    const result = await run(isWanted);
    if (isWanted()) onDone(result);
  } catch (error) {
    if (isWanted()) showDialog(`${name} failed`, `${asSentence((error as Error).message)} Nothing was changed.`);
  }
}

export function showOutdatedDialog(): void {
  showDialog('Nothing was replaced', 'Your code has just changed, probably in another tab. Check it, and try again.');
}

export function closeDialog(): void {
  byId<HTMLDialogElement>('dialog').close();
}

/** Marks the buttons whose `data-NAME` attribute has one of these values as pressed, and the others as not. */
export function press(name: string, ...values: string[]): void {
  for (const each of document.querySelectorAll(`button[data-${name}]`)) {
    each.setAttribute('aria-pressed', String(values.includes(each.getAttribute(`data-${name}`)!)));
  }
}

/** Calls `listener` with the attribute's value when a button with a `data-NAME` attribute is clicked. */
export function onPress(name: string, listener: (value: string) => void): void {
  for (const each of document.querySelectorAll(`button[data-${name}]`)) {
    each.addEventListener('click', () => listener(each.getAttribute(`data-${name}`)!));
  }
}

export function saveFile(name: string, content: Blob): void {
  el('a', { href: URL.createObjectURL(content), download: name }).click();
}

export function withInlineCode(text: string): (string | Node)[] {
  return text.split(/`([^`]+)`/).map((part, index) => (index % 2 === 1 ? el('code', {}, part) : part));
}

/** A table whose first column holds the row headings. */
export function table(head: readonly string[], rows: readonly (readonly (string | Node)[])[]): HTMLElement {
  const heads = head.map((text) => (text === '' ? el('td') : el('th', { scope: 'col' }, text)));
  const body = rows.map(([first = '', ...cells]) =>
    el('tr', {}, el('th', { scope: 'row' }, first), ...cells.map((cell) => el('td', {}, cell))),
  );
  return el('table', { tabindex: '0' }, el('thead', {}, el('tr', {}, ...heads)), el('tbody', {}, ...body));
}
