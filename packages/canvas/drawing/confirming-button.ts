import { button, el } from './controls.ts';

/** A button that asks in its own place before it erases something. The focus goes to the harmless answer. */
export function confirmingButton(label: string, question: string, erase: () => void): HTMLElement {
  const element = el('span');
  const start = button(label, ask, 'quiet');
  function ask(): void {
    const keep = button('Keep', () => answer(false), 'quiet');
    element.replaceChildren(
      `${question} `,
      keep,
      ' ',
      button('Erase', () => answer(true), 'quiet'),
    );
    keep.focus();
  }
  function answer(isConfirmed: boolean): void {
    element.replaceChildren(start);
    start.focus();
    if (isConfirmed) erase();
  }
  element.append(start);
  return element;
}
