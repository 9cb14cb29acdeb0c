/** Finds what keeps a screen from being read or used. The deck and the browser edition share these checks. */
import type { Page } from 'playwright-core';

/** A phone, a tablet both ways, and the windows of common laptops. */
export const SCREEN_SIZES = [
  { width: 390, height: 664 },
  { width: 820, height: 1100 },
  { width: 1024, height: 700 },
  { width: 1280, height: 800 },
  { width: 1366, height: 768 },
  { width: 1366, height: 650 },
] as const;

/** Both are about a tenth wider than the system fonts of Windows and macOS. */
export const WIDE_FONT = `body, .reveal { font-family: 'DejaVu Sans', Verdana, sans-serif !important; }`;

export interface Scope {
  /** A selector. The first visible match is checked. */
  readonly root: string;
  /** A selector for the elements that are meant to scroll sideways, or to hide their text. */
  readonly exempt: string;
}

/** Lists text that is cut off at an edge, or squeezed into a column too narrow for its words. Runs in the page. */
export function unreadableText({ root, exempt }: Scope): string[] {
  const faults = new Set<string>();
  const range = document.createRange();

  function isSqueezed(node: Text, lines: readonly DOMRect[], fontSize: number): boolean {
    const widest = Math.max(...lines.map(({ width }) => width));
    if (lines.length < 2 || widest > 12 * fontSize) return false;
    if (lines.length > 4 && widest < 5 * fontSize) return true;
    return [...node.data.matchAll(/\b[A-Za-z]{2,12}\b/g)].some(({ 0: word, index }) => {
      range.setStart(node, index);
      range.setEnd(node, index + word.length);
      return new Set([...range.getClientRects()].filter(({ width }) => width > 0).map(({ top }) => top)).size > 1;
    });
  }

  /** `edges` bound what can be seen, or reached by scrolling down. */
  function visit(element: Element, edges: Pick<DOMRect, 'left' | 'right' | 'top' | 'bottom'>): void {
    const style = getComputedStyle(element);
    if (style.display === 'none' || style.clipPath.startsWith('inset(50%') || element.matches(exempt)) return;
    const box = element.getBoundingClientRect();
    let { left, right, top, bottom } = edges;
    if (style.overflowX !== 'visible') [left, right] = [Math.max(left, box.left), Math.min(right, box.right)];
    if (/hidden|clip/.test(style.overflowY)) [top, bottom] = [box.top, box.bottom];
    if (/auto|scroll/.test(style.overflowY)) [top, bottom] = [-Infinity, Infinity];
    const isClosed = element instanceof HTMLDetailsElement && !element.open;
    const children = isClosed
      ? element.querySelectorAll(':scope > summary')
      : (element.shadowRoot ?? element).childNodes;
    for (const child of children) {
      if (child instanceof Element) visit(child, { left, right, top, bottom });
      if (!(child instanceof Text) || child.data.trim() === '' || style.visibility !== 'visible') continue;
      range.selectNodeContents(child);
      const lines = [...range.getClientRects()].filter(({ width }) => width > 1);
      const text = child.data.trim().slice(0, 50);
      // A line's box is taller than its letters.
      const isCut = ({ height, ...line }: DOMRect): boolean =>
        line.left < left - 2 ||
        line.right > right + 2 ||
        line.top < top - height / 4 ||
        line.bottom > bottom + height / 4;
      if (lines.some((line) => isCut(line.toJSON()))) faults.add(`“${text}” is clipped`);
      // The deck scales its slides, so the line's height stands in for the font size.
      else if (lines.length > 0 && isSqueezed(child, lines, lines[0]!.height / 1.2))
        faults.add(`“${text}” is squeezed`);
    }
  }

  const shown = [...document.querySelectorAll(root)].find((each) => each.checkVisibility());
  if (shown === undefined) return [`${root} is not shown`];
  visit(shown, { left: 0, right: innerWidth, top: -Infinity, bottom: Infinity });
  return [...faults];
}

/** Complains if the screen has main buttons, and none can be pressed without scrolling. Runs in the page. */
export function hiddenMainButton({ root, exempt }: Scope): string[] {
  const shown = [...document.querySelectorAll(root)].find((each) => each.checkVisibility())!;
  const buttons = [...shown.querySelectorAll('.primary')].filter(
    (button) => button.checkVisibility({ visibilityProperty: true }) && button.closest(exempt) === null,
  );
  const isInView = (button: Element): boolean => {
    const { x, y, width, height } = button.getBoundingClientRect();
    return [0.2, 0.8].every((share) => button.contains(document.elementFromPoint(x + width / 2, y + share * height)));
  };
  return buttons.length === 0 || buttons.some(isInView) ? [] : [`“${buttons[0]!.textContent}” is out of view`];
}

/** Clicks each visible field below `root`, types a digit, and deletes it again. Lists those that did not take it. */
export async function deadFields(page: Page, root: string): Promise<string[]> {
  const faults: string[] = [];
  const fields = 'input:is(:not([type]), [type=text], [type=number], [type=search]):not([readonly]):visible';
  for (const field of await page.locator(root).locator(fields).all()) {
    const before = await field.inputValue();
    const name = await field.evaluate((input: HTMLInputElement) => input.ariaLabel ?? input.labels?.[0]?.textContent);
    await field.click();
    await page.keyboard.type('7');
    if ((await field.inputValue()) === before) faults.push(`the field “${name}” takes no typing`);
    else await page.keyboard.press('Backspace');
  }
  return faults;
}

export async function resize(page: Page, size: { readonly width: number; readonly height: number }): Promise<void> {
  await page.setViewportSize(size);
  await page.evaluate(() => new Promise((drawn) => requestAnimationFrame(() => requestAnimationFrame(drawn))));
}
