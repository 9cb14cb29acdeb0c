/**
 * Finds text on the current slide that is smaller than 24 slide pixels, allowing for the scaling of drawings. Runs in
 * the page, so it must be self-contained.
 */
export function tooSmall(): string[] {
  const found: string[] = [];
  const visit = (parent: Element | ShadowRoot): void => {
    for (const child of parent.children) {
      const { display, fontSize } = getComputedStyle(child);
      if (child.matches('style, script, aside, .unseen, [hidden]') || display === 'none') continue;
      const textNodes = [...child.childNodes].filter((node) => node.nodeType === Node.TEXT_NODE);
      const text = textNodes.map((node) => node.textContent!.trim()).join('');
      const size = parseFloat(fontSize) * (child instanceof SVGTextElement ? child.getScreenCTM()!.a : 1);
      if (text !== '' && size < 23.9) found.push(`${text.slice(0, 40)}: ${size.toFixed(1)}`);
      visit(child);
      if (child.shadowRoot !== null) visit(child.shadowRoot);
    }
  };
  visit(document.querySelector('section.present')!);
  return found;
}
