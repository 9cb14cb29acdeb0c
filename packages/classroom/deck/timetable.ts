/** Matches a deck's slides with the rows of its timetable in WORKSHOP.md, for the room's summary. */
import type { Part } from '../room/slide-state.ts';
import { minutesOf, type Path, type Slide } from './slide-format.ts';
import { stepOfSection } from './course-slides.ts';
import { isInCourse } from '../../../src/course/content/course-steps.ts';
import { labelOf } from '../../../src/course/content/step.ts';

export interface Row {
  /** In minutes after midnight, or after the beginning. */
  readonly start: number;
  readonly minutes: number;
  readonly topic: string;
  /** The table's last column, if it has one after the topic. */
  readonly remark: string;
}

export const HEADINGS: Readonly<Record<Path, string>> = {
  90: '90 minutes',
  half: 'Half a day',
  day: 'A full day',
  all: 'A full day',
  talk: 'A 35-minute talk',
};

/** The section of the deck that a topic is about, by its first words. */
const SECTIONS: Readonly<Record<string, string>> = {
  opening: 'opening',
  'why gossip': 'why-gossip',
  'step 01': 'peer-selection',
  'step 02': 'push',
  'step 03': 'merge',
  'step 04': 'rumor-decay',
  'step 05': 'failure-detection',
  'step 06': 'suspicion',
  'step 07': 'anti-entropy',
  'step 08': 'cluster',
  'step 10': 'applications',
  'the whole protocol': 'whole-protocol',
  incidents: 'incidents',
  'in the wild': 'in-the-wild',
  recap: 'next',
  fanout: 'push',
  'only new': 'rumor-decay',
  merge: 'merge',
  'a partition': 'faults',
  probes: 'failure-detection',
  'three terminals': 'anti-entropy',
};

const ROW = /^\| (\d+):(\d\d) \| ?(\d*) ?\| (.*?) \|(?: ?(.*?) ?\|)?\r?$/gm;
const PAUSE = /^(break|lunch)\b/;
const UNPLANNED_BREAK = 'unplanned breaks';

/** Empty if the guide has no such timetable. */
export function readTimetable(guide: string, path: Path): Row[] {
  const text = guide.split(/^##+ /m).find((each) => each.startsWith(HEADINGS[path])) ?? '';
  return [...text.matchAll(ROW)].map(([, hours, minutes, length, topic, remark = '']) => ({
    start: Number(hours) * 60 + Number(minutes),
    minutes: Number(length),
    topic: topic!.replace(/\[(.*?)\]\(.*?\)/g, '$1'),
    remark,
  }));
}

export function sectionOf({ topic }: Row): string | undefined {
  return Object.entries(SECTIONS).find(([words]) => topic.startsWith(words))?.[1];
}

/** A break and a demonstration are parts of their own. */
export function partOf({ section, classes }: Slide): string {
  const name = section.replaceAll('-', ' ');
  if (classes.split(' ').includes('break')) return `break after ${name}`;
  return classes.split(' ').includes('demo') ? `room in ${name}` : name;
}

/**
 * The parts of the deck under the timetable's names, and between them the rows without slides, such as slack and
 * lunch. Minutes come from the slides where there are any, because an instructor may have changed those.
 */
export function planClass(slides: readonly Slide[], rows: readonly Row[], path: Path): Part[] {
  const parts: Part[] = [...new Set(slides.map(partOf))].map((name) => {
    const own = slides.filter((slide) => partOf(slide) === name);
    const step = stepOfSection(name.replaceAll(' ', '-'));
    const title = step?.isOwn === true ? { title: `step ${labelOf(step.number)}, ${name}` } : {};
    return { name, ...title, minutes: own.reduce((sum, slide) => sum + minutesOf(slide, path), 0) };
  });
  let previous = -1;
  let section = '';
  const isInDeck = (name: string | undefined): boolean =>
    slides.some((slide) => slide.section === name?.replaceAll(' ', '-'));
  for (const row of rows.filter(({ minutes }) => minutes > 0)) {
    section = sectionOf(row)?.replaceAll('-', ' ') ?? section;
    const isPause = PAUSE.test(row.topic);
    const name = nameOf(row, section);
    // A topic's details follow a colon.
    const topic = row.topic.replace(/, step (\d+)/, (mention, step) => (isInCourse(Number(step)) ? mention : ''));
    const title = topic.startsWith('room') ? topic : topic.split(':')[0];
    const index = parts.findIndex((part) => part.name === name);
    if (index >= 0) {
      parts[index] = { ...parts[index]!, title };
      previous = index;
    } else if (isPause || row.topic === 'slack') {
      // Slack belongs to the topic before it, and a break to the one after it.
      const following = rows.slice(rows.indexOf(row)).map(sectionOf).find(Boolean);
      if (!isInDeck(isPause ? (following ?? section) : section)) continue;
      parts.splice(++previous, 0, { name, title, minutes: row.minutes });
    }
  }
  return parts;
}

/** The part that a blacked-out screen counts as: the planned break at or beside the shown part, if there is one. */
export function breakNear(parts: readonly Part[], shown: string): string {
  const index = parts.findIndex(({ name }) => name === shown);
  const nearby = [parts[index], parts[index + 1], parts[index - 1]];
  return nearby.find((part) => part !== undefined && PAUSE.test(part.name))?.name ?? UNPLANNED_BREAK;
}

function nameOf(row: Row, section: string): string {
  if (sectionOf(row) !== undefined) return section;
  if (row.topic.startsWith('room')) return `room in ${section}`;
  return `${PAUSE.test(row.topic) ? 'break' : row.topic} after ${section}`;
}
