import { filesIn, readText } from './material.ts';
import { labelOf, type Step } from './step.ts';

export const HINTS_FILE = /^hints\.md(\.txt)?$/i;
const NUMBERED = /^\d+\. (.*)/;

export interface Hint {
  readonly title: string;
  readonly text: string;
}

/** The hints of a step: each is a heading `## 1. Title` and what follows it. */
export function hintsOf(root: string, step: Step): Hint[] {
  return parseHints(hintsText(root, step));
}

export function parseHints(markdown: string): Hint[] {
  return partsIn(markdown).flatMap(({ title, text }) => {
    const numbered = NUMBERED.exec(title);
    return numbered === null ? [] : [{ title: numbered[1]!, text }];
  });
}

/** Why the reference does it so, and a mistake that looks as good: for who has done the step. */
export function whyOf(root: string, step: Step): string | undefined {
  return partsIn(hintsText(root, step)).find(({ title }) => title === WHY)?.text;
}

/** The part after the hints, for who has done the step. */
export const WHY = 'Why';

function hintsText(root: string, step: Step): string {
  const names = filesIn(root, `steps/${step.folder}`).filter((name) => HINTS_FILE.test(name));
  if (names.length === 0) return '';
  const name = names.includes('hints.md') ? 'hints.md' : names[0];
  return readText(root, `steps/${step.folder}/${name}`);
}

/** Every `## ` line starts a part. In Markdown, a fence that is left open would swallow the withheld hints below it. */
function partsIn(markdown: string): Hint[] {
  const [, ...parts] = markdown.split(/^## +(.*)$/m).map((part) => part.trim());
  return parts.flatMap((title, index) => (index % 2 === 0 ? [{ title, text: parts[index + 1]! }] : []));
}

/** Which hints students get for a step whose solution is unreleased. The strictest limit comes first. */
export const HINT_LIMITS = ['none', 'questions', 'all'] as const;
export type HintLimit = (typeof HINT_LIMITS)[number];

const WITHHELD: Hint = {
  title: 'Not released yet',
  text: "Your instructor releases this step's hints with its solution.",
};

/** The step's hints file, without the hints that `limit` withholds and without the notes on the solution. */
export function limitedHintsFile(root: string, step: Step, limit: Exclude<HintLimit, 'all'>): string {
  const hints = hintsOf(root, step).filter((hint) => isAllowed(hint, limit));
  if (hints.length === 0) hints.push(WITHHELD);
  const sections = hints.map(({ title, text }, index) => `## ${index + 1}. ${title}\n\n${text}\n`);
  return [`# Hints for step ${labelOf(step.number)}\n`, ...sections].join('\n');
}

/** A sentence that tells the learner to get a hint. */
const HINT_OFFER = /(?:^|(?<=[.?!]) )(?=[A-Z])[^.?!\n]*(?:[Aa]sk for a hint|`h` for (?:a )?hint|rumor hint)[^.\n]*\./gm;

/** A fold in a lesson that gives away part of the solution. */
const HINT_FOLD = /^<details data-hint>\s*(<summary>.*<\/summary>)?[^]*?<\/details>\s*/gm;

/** The step's lesson. Any limit removes its hint folds, and it offers no hints if `limit` leaves none. */
export function limitedLesson(root: string, step: Step, limit: HintLimit): string {
  const lesson = readText(root, `steps/${step.folder}/README.md`);
  if (limit === 'all') return lesson;
  const limited = lesson.replace(HINT_FOLD, '');
  const hasHints = hintsOf(root, step).some((hint) => isAllowed(hint, limit));
  return hasHints ? limited : limited.replace(HINT_OFFER, '');
}

/** The heading lines of the hints that `limit` withholds, and the summaries of the lesson's hint folds. */
export function withheldHeadings(root: string, step: Step, limit: HintLimit): string[] {
  const withheld = partsIn(hintsText(root, step)).filter((part) => NUMBERED.test(part.title) && !isAllowed(part, limit));
  const headings = withheld.map(({ title }) => `## ${title}`);
  if (limit === 'all' || !filesIn(root, `steps/${step.folder}`).includes('README.md')) return headings;
  const folds = [...readText(root, `steps/${step.folder}/README.md`).matchAll(HINT_FOLD)];
  return [...headings, ...folds.flatMap(([, summary]) => summary ?? [])];
}

function isAllowed({ title, text }: Hint, limit: HintLimit): boolean {
  if (limit === 'questions') return title.endsWith('?') && !text.includes('`');
  return limit === 'all';
}
