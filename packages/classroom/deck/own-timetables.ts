/** The timetables that follow from an instructor's deck, where they are not those in WORKSHOP.md. */
import { join } from 'node:path';
import { ALL_STEPS, REQUIRED_STEPS } from '../../../src/course/content/course-steps.ts';
import { idOf, labelOf } from '../../../src/course/content/step.ts';
import { readIfThere } from '../../../src/platform/fs/files.ts';
import type { Part } from '../room/slide-state.ts';
import { readDecks } from './check-sections.ts';
import { PATHS, type Slide } from './slide-format.ts';
import { HEADINGS, planClass, readTimetable } from './timetable.ts';

/** Returns lines to print. There are none for the deck as it was released. */
export async function describeOwnTimetables(root: string): Promise<string[]> {
  const guide = readIfThere(join(root, 'WORKSHOP.md')) ?? '';
  const deckOf = await readDecks(root);
  const isAdapted = ALL_STEPS.some(({ isOwn, isLeftOut }) => isOwn === true || isLeftOut === true);
  const tables = PATHS.filter((path) => path !== 'all').flatMap((path) => {
    const rows = readTimetable(guide, path);
    const parts = planClass(deckOf(path), rows, path);
    const isAsInGuide = totalOf(parts) === totalOf(rows) && (path === 'talk' || !isAdapted);
    if (isAsInGuide) return [];
    const notes = path === 'talk' ? [] : describeUntimed(deckOf(path));
    return ['', `${HEADINGS[path]} (?path=${path})`, ...formatTimetable(parts, rows[0]?.start ?? 0), ...notes];
  });
  return tables.length === 0
    ? []
    : ['Your deck gives these timetables, which replace those in WORKSHOP.md.', ...tables];
}

function describeUntimed(slides: readonly Slide[]): string[] {
  const own = REQUIRED_STEPS.filter(({ isOwn }) => isOwn === true);
  return own
    .filter((step) => !slides.some(({ section }) => section === idOf(step)))
    .map(
      ({ number }) =>
        `   Step ${labelOf(number)} has no slides with minutes for this timetable, so it is not included.`,
    );
}

function totalOf(parts: readonly Pick<Part, 'minutes'>[]): number {
  return parts.reduce((sum, { minutes }) => sum + minutes, 0);
}

function formatTimetable(parts: readonly Part[], start: number): string[] {
  const timeAt = (index: number): string => {
    const minutes = start + totalOf(parts.slice(0, index));
    return `${Math.floor(minutes / 60)}:${String(minutes % 60).padStart(2, '0')}`.padStart(7);
  };
  const rows = parts.map(
    ({ name, title, minutes }, i) => `${timeAt(i)}  ${String(minutes).padStart(3)} min  ${title ?? name}`,
  );
  return [...rows, `${timeAt(parts.length)}           end`];
}
