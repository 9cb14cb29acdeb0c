import { el } from '../../src/canvas/draw/controls.ts';

export function byId<T extends HTMLElement = HTMLElement>(id: string): T {
  return document.getElementById(id) as T;
}

export function showDialog(title: string, ...content: (Node | string)[]): void {
  byId('dialog-title').textContent = title;
  byId('dialog-body').replaceChildren(...content.map((part) => (typeof part === 'string' ? el('p', {}, part) : part)));
  byId<HTMLDialogElement>('dialog').showModal();
}

export function closeDialog(): void {
  byId<HTMLDialogElement>('dialog').close();
}

export function showPanel(name: string): void {
  for (const tab of document.querySelectorAll<HTMLElement>('[data-panel]')) {
    const isSelected = tab.dataset.panel === name;
    tab.setAttribute('aria-pressed', String(isSelected));
    byId(tab.dataset.panel!).hidden = !isSelected;
  }
}
