/** Turns the page when a finger moves sideways. */
const MIN_PIXELS = 60;

/** `direction` is 1 for the next page, and −1 for the previous one. */
export function onSwipe(area: HTMLElement, turn: (direction: 1 | -1) => void): void {
  let start: Touch | undefined;
  area.addEventListener(
    'touchstart',
    ({ touches, target }) => {
      const isFree = touches.length === 1 && (target as Element).closest('input, .spreads') === null;
      // On a zoomed page, the finger pans.
      start = isFree && (visualViewport?.scale ?? 1) <= 1 ? touches[0] : undefined;
    },
    { passive: true },
  );
  area.addEventListener('touchend', ({ changedTouches: [end] }) => {
    if (start === undefined || end === undefined) return;
    const [x, y] = [end.clientX - start.clientX, end.clientY - start.clientY];
    if (Math.abs(x) >= Math.max(MIN_PIXELS, 2 * Math.abs(y))) turn(x < 0 ? 1 : -1);
  });
}
