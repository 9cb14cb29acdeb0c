import type { Part } from '../../src/classroom/live/slide-state.ts';

/** The row of the timetable that a slide belongs to. A break and a demonstration have rows of their own. */
export function partOf(slide: HTMLElement): string {
  const section = (slide.dataset['section'] ?? '').replaceAll('-', ' ');
  if (slide.matches('.break')) return `break after ${section}`;
  return slide.matches('.demo') ? `room: ${slide.querySelector('h1, h2')?.textContent ?? section}` : section;
}

export function timetableOf(slides: readonly HTMLElement[]): Part[] {
  const minutes = new Map<string, number>();
  for (const slide of slides) {
    const name = partOf(slide);
    minutes.set(name, (minutes.get(name) ?? 0) + Number(slide.dataset['timing'] ?? 0) / 60);
  }
  return [...minutes].map(([name, total]) => ({ name, minutes: total }));
}
