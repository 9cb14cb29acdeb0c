import { KEY_FIELDS } from './keys.ts';
import { showPace } from './speaker-pace.ts';

const WORDS: readonly (readonly [selector: string, attributes: Readonly<Record<string, string>>])[] = [
  ['#current-slide iframe', { title: 'Current slide' }],
  ['#upcoming-slide iframe', { title: 'Next slide' }],
  ['#current-slide, #upcoming-slide, #speaker-layout', { role: 'region' }],
  ['#current-slide', { 'aria-label': 'Current slide' }],
  ['#upcoming-slide', { 'aria-label': 'Next slide' }],
  ['#speaker-layout', { 'aria-label': 'Speaker view layout' }],
  ['.speaker-layout-dropdown', { 'aria-label': 'Layout' }],
  // It scrolls, and so it must take the focus. The labels in it are the headings of the page.
  ['#speaker-controls', { role: 'main', tabindex: '0', 'aria-label': 'Clock, pace and notes' }],
  ['#speaker-controls h4', { role: 'heading', 'aria-level': '1' }],
];
/** A timer that has not started is gray, but legible. A click on the next slide must not move the keys there. */
const STYLE = 'span.mute { opacity: 1 !important; color: #707070; } #upcoming-slide iframe { pointer-events: none; }';
/**
 * Reveal passes only a key's code to the preview, without its character or modifiers. This replaces that, except for the
 * reload keys, which Reveal blocks. The list of layouts keeps its keys, but not a clicker's.
 */
const FORWARD_KEYS = `
  addEventListener('keydown', (event) => {
    if (event.key === 'F5' || (event.metaKey && event.keyCode === 82)) return;
    event.stopImmediatePropagation();
    if (event.target.matches('select') && !event.key.startsWith('Page')) return;
    const speakerKey = Object.fromEntries(${JSON.stringify(KEY_FIELDS)}.map((name) => [name, event[name]]));
    document.querySelector('#current-slide iframe').contentWindow.postMessage({ speakerKey }, '*');
  }, { capture: true });
`;

/**
 * Puts what a screen reader needs into the speaker's page, which Reveal writes: names, landmarks, headings.
 * The wall does it, for a frame from the disk may not touch the page around it; nor may a wall that
 * was reloaded, whose speaker's page has it all by then.
 */
export function mendSpeakersPage(): void {
  addEventListener('message', ({ data, source }: MessageEvent<unknown>) => {
    if (typeof data !== 'string' || !data.includes('"reveal-notes"') || !data.includes('"connected"')) return;
    try {
      nameParts((source as Window).document);
      addScript((source as Window).document);
    } catch {
      // It belongs to the page that stood here before the reload.
    }
  });
}

/** A script of that page outlives a reload of the projector's window. */
function addScript(page: Document): void {
  if (page.getElementById('deck-script') !== null) return;
  const textContent = `${FORWARD_KEYS}(${showPace.toString()})();`;
  page.head.append(Object.assign(page.createElement('script'), { id: 'deck-script', textContent }));
}

function nameParts(page: Document): void {
  for (const [selector, attributes] of WORDS) {
    for (const part of page.querySelectorAll(selector)) for (const [name, value] of Object.entries(attributes)) part.setAttribute(name, value);
  }
  const style = page.createElement('style');
  style.textContent = STYLE;
  page.head.append(style);
}
