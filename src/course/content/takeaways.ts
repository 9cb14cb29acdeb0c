/** What a step has taught, read from its lesson's "Recap". Both editions show it after the step's run. */
import { join } from 'node:path';
import { readIfThere } from '../../platform/fs/files.ts';
import { plain, blocksOf, sectionsOf } from './markdown.ts';
import { ALL_STEPS, WHOLE_NODE } from './course-steps.ts';
import type { Step } from './step.ts';

export interface Takeaway {
  /** Names the idea, and says in a few words what it means. */
  readonly headline: string;
  readonly points: readonly TakeawayPoint[];
  /** The takeaway of a milestone within the step. */
  readonly milestone?: Takeaway | undefined;
}

export interface TakeawayPoint {
  /** Such as `Rule` or `Price`. It is empty for a list item without a label. */
  readonly label: string;
  readonly text: string;
}

const LABEL = /^\*\*(.+?):\*\* /;

/** One entry for each step. A lesson that is missing, or has no recap, gives undefined. */
export function takeawaysOf(root: string): (Takeaway | undefined)[] {
  return ALL_STEPS.map((step) => takeawayOf(root, step));
}

export function takeawayOf(root: string, step: Step): Takeaway | undefined {
  return parseTakeaway(readIfThere(join(root, 'steps', step.folder, 'README.md')) ?? '', step);
}

export function parseTakeaway(lesson: string, { title }: Pick<Step, 'title'>): Takeaway | undefined {
  const sections = sectionsOf(lesson);
  const under = (level: number, heading: string): Takeaway | undefined =>
    takeawayIn(sections.find((each) => each.level === level && each.title === heading)?.body ?? '', title);
  const takeaway = under(2, 'Recap');
  return takeaway && { ...takeaway, milestone: under(3, `After level ${WHOLE_NODE.levels}`) };
}

/** A section has a headline and a list. Without a headline, the step's title serves as one. */
function takeawayIn(section: string, title: string): Takeaway | undefined {
  const blocks = blocksOf(section);
  const lists = blocks.filter((block) => block.type === 'list').filter(({ ordered }) => !ordered);
  if (lists.length === 0) return undefined;
  const above = blocks.slice(0, blocks.indexOf(lists[0]!)).map(({ raw }) => raw);
  const points = lists
    .flatMap(({ items }) => items)
    .map(({ text }) => ({ label: LABEL.exec(text)?.[1] ?? '', text: plain(text.replace(LABEL, '')) }));
  return { headline: plain(above.join('')) || title, points };
}
