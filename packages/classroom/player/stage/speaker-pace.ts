/**
 * The speaker view's pace. Reveal reads the slides' minutes only when that view opens, so its own pace would keep to
 * an earlier timetable. The preview always shows the current one.
 */
import type { RevealApi } from 'reveal.js';

/** When the current slide should start and end, in seconds after the beginning. */
interface Plan {
  readonly start: number;
  readonly end: number;
}

const REPORT_INTERVAL_MS = 500;

/** Runs in the preview. It repeats the report, because the speaker view may not be listening yet. */
export function reportPlan(deck: RevealApi): void {
  setInterval(() => {
    const slides = deck.getSlides().slice(0, deck.getSlidePastCount() + 1);
    const seconds = slides.map(({ dataset }) => Number(dataset['timing'] ?? 0));
    const end = seconds.reduce((sum, each) => sum + each, 0);
    const plan: Plan = { start: end - (seconds.at(-1) ?? 0), end };
    // Reveal parses every message to that page as JSON.
    parent.postMessage(JSON.stringify({ plan }), '*');
  }, REPORT_INTERVAL_MS);
}

/** Runs in the speaker view's page, from its source text, so it must use nothing else in this file. */
export function showPace(): void {
  const pace = document.querySelector<HTMLElement>('.pacing')!;
  let plan: Plan = { start: 0, end: 0 };
  let beganAt = Date.now();

  function draw(): void {
    const left = Math.round(plan.end - (Date.now() - beganAt) / 1000);
    const standing = left < 0 ? 'behind' : left <= plan.end - plan.start ? 'on-track' : 'ahead';
    pace.className = `pacing ${standing}`;
    pace.textContent = (left < 0 ? '-' : '') + new Date(Math.abs(left) * 1000).toISOString().slice(11, 19);
    for (const part of document.querySelectorAll<HTMLElement>('.pacing, .pacing-title')) part.style.display = '';
  }

  addEventListener('message', ({ data }: MessageEvent<unknown>) => {
    if (typeof data !== 'string' || !data.startsWith('{"plan":')) return;
    ({ plan } = JSON.parse(data) as { plan: Plan });
    draw();
  });
  document.querySelector('.speaker-controls-time')!.addEventListener('click', () => {
    beganAt = Date.now() - plan.start * 1000;
    draw();
  });
}
