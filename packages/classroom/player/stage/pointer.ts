/** Keeps the mouse out of the way of a speaker who presents with keys. */

const IDLE_MS = 3000;
/** A field takes every other key. */
const CLICKER_KEYS = ['PageUp', 'PageDown'];

/** Hides the simulations' transport bars, except for a few seconds after the pointer was used. */
export function hideControlsWhileIdle(): void {
  const { classList } = document.documentElement;
  let timer: ReturnType<typeof setTimeout> | undefined;
  function show(): void {
    classList.remove('pointer-idle');
    clearTimeout(timer);
    timer = setTimeout(() => classList.add('pointer-idle'), IDLE_MS);
  }
  classList.add('pointer-idle');
  addEventListener('pointerdown', show, { capture: true });
  // Browsers also report a move when the page changes under a resting pointer.
  let last = '';
  addEventListener('pointermove', ({ screenX, screenY }) => {
    if (last !== `${screenX} ${screenY}`) show();
    last = `${screenX} ${screenY}`;
  });
}

/** A button or a slider that was clicked gives up the focus at the next key, so that the key goes to the deck. */
export function releaseClickedControls(): void {
  let clicked: readonly (EventTarget | null)[] = [];
  addEventListener('pointerdown', (event) => (clicked = event.composedPath()), { capture: true });
  function release(event: KeyboardEvent): void {
    const [control] = event.composedPath();
    if (!(control instanceof HTMLElement) || event.ctrlKey || event.metaKey) return;
    if (control.matches('input[inputmode]') && !CLICKER_KEYS.includes(event.key)) {
      // Enter finishes the entry, and must not also pause the run that it starts.
      if (event.key !== 'Enter') return;
      event.stopPropagation();
    }
    const wasClicked = clicked.includes(control) || clicked.includes(control.closest('label'));
    if (wasClicked && event.key !== 'Tab' && event.key !== 'Shift') control.blur();
    clicked = [];
  }
  addEventListener('keydown', release, { capture: true });
}
