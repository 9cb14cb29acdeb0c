/** What the parts of an incident's page share. */
import { el } from '../../../canvas/dom.ts';
import type { IncidentPage } from '../../../../src/course/incidents/pages.ts';
import { byId } from '../dom.ts';
import { renderMarkdown } from '../lesson/markdown.ts';
import { describeError } from '../syntax-error.ts';

/** The evidence takes the place of the simulation, which would give the answer away. */
export function showEvidence(isShown: boolean): void {
  document.body.classList.toggle('diagnosing', isShown);
  byId('panes').querySelector('[data-pane=simulation]')!.textContent = isShown ? 'Evidence' : 'Simulation';
}

/** The text may quote a value from learner code, which must not become HTML. */
export function renderProse(paragraphs: readonly string[]): HTMLElement {
  return renderMarkdown(paragraphs.join('\n\n').replaceAll('<', '&lt;'), 'incidents/page');
}

export function renderPage({ title, tone, paragraphs = [] }: IncidentPage): HTMLElement[] {
  return [el('h3', { class: tone ?? '' }, title), renderProse(paragraphs)];
}

/** Shows how far the run has got, wherever the page is waiting for it. */
export function showProgress(text: unknown): void {
  for (const each of document.querySelectorAll('.simulating')) each.textContent = `${String(text)}…`;
}

/** Fills `place` with what `work` returns, or with its error. */
export async function whileSimulating(
  place: HTMLElement,
  signal: AbortSignal,
  work: () => Promise<readonly HTMLElement[]>,
): Promise<void> {
  place.replaceChildren(el('p', { class: 'dim simulating', 'aria-live': 'off' }, 'Simulating…'));
  try {
    place.replaceChildren(...(await work()));
    if (place.role === 'status') place.scrollIntoView({ block: 'nearest' });
  } catch (error) {
    if (!signal.aborted) place.replaceChildren(el('p', { class: 'bad' }, await describeError(error)));
  }
}
