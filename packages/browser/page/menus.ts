/** The header's menus. A button shows the elements that its `aria-controls` names, through the style sheet. */
import { release } from 'generated:page';
import { byId } from './dom.ts';

const buttons = [...document.querySelectorAll<HTMLElement>('header button[aria-controls]')];

export function setUpMenus(): void {
  byId('release').textContent = `Version ${release}`;
  // Before the item's own handler, so that a dialog which it opens returns the focus to the menu's button.
  addEventListener('click', ({ target }) => toggle(target as Element), { capture: true });
  addEventListener('keydown', ({ key }) => {
    const open = buttons.find(isOpen);
    if (key !== 'Escape' || open === undefined) return;
    open.ariaExpanded = 'false';
    open.focus();
  });
  addEventListener('focusin', ({ target }) => {
    if (target instanceof Element && target.closest('main') !== null) toggle(target);
  });
}

function isOpen(button: HTMLElement): boolean {
  return button.ariaExpanded === 'true';
}

/** Anything but a press on a menu's button is a choice, or dismisses the menu. */
function toggle(target: Element): void {
  for (const button of buttons) {
    if (isOpen(button) && target.closest('#steps, #actions') !== null) button.focus();
    button.ariaExpanded = String(button.contains(target) && !isOpen(button));
  }
}
