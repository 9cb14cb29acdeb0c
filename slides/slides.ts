import { withKeys } from './shortcut-notes.ts';
import { withQuestion, type Questions } from './question.ts';

/** What a slide can say that stands elsewhere: what the lessons ask, and where the repository is. */
export interface Course {
  readonly questions: Questions;
  readonly repository: { readonly address: string; readonly folder: string };
}

const NOWHERE: Course = { questions: {}, repository: { address: 'ADDRESS', folder: 'rumor-has-it' } };
/** In fewer minutes nobody writes a step: it is only shown. */
const LEAST_TO_WRITE = 5;

/** A selection of slides: for 90 minutes, half a day or a full day, all of them, or a talk without exercises. */
export type Path = (typeof PATHS)[number];
export const PATHS = ['90', 'half', 'day', 'all', 'talk'] as const;
/** A path also shows the text that is marked for its base. */
const BASE_PATHS: Partial<Record<Path, Path>> = { all: 'day', talk: '90' };
const PATH_TEXT = new RegExp(`\\{(not )?((?:(?:${PATHS.join('|')}) ?)+): ([^{}]*)\\}`, 'g');

/** One slide: its Markdown, and what its first line says about it. */
export interface Slide {
  readonly section: string;
  readonly markdown: string;
  readonly classes: string;
  /** Minutes of the half-day. */
  readonly minutes: number;
  /** Minutes of the 90-minute path; undefined if the slide is not on it. */
  readonly short: number | undefined;
  /** Minutes of the full day; 0 if the slide is not on it. */
  readonly day: number;
  /** Minutes of the talk; 0 if the slide is not in it. */
  readonly talk: number;
}

/**
 * Cuts the Markdown of one section into slides, at lines of three hyphens.
 *
 * A slide begins with `<!-- minutes=4 short=2 day=5 class="step" -->`. `short` puts it on the
 * 90-minute path, and `day` says where a full day takes another time. Throws an error that names the section and the slide when that line is missing.
 */
export function slidesOf(section: string, text: string): Slide[] {
  // Nobody sees a space at the end of a line.
  const plain = text.replaceAll('\r\n', '\n').replace(/^(---|Note:|<!-- minutes=.*-->|\{question \d+\})[ \t]+$/gm, '$1');
  return cutAtRules(plain).map((part, index) => {
    const head = /^\s*<!-- minutes=(\d+)(?: short=(\d+))?(?: day=(\d+))?(?: talk=(\d+))?(?: class="([\w -]+)")? -->\n/.exec(part);
    if (head === null) throw new Error(`${section}, slide ${index + 1}: the first line must look like <!-- minutes=4 short=2 day=5 class="step" -->`);
    const [line, minutes, short, day = minutes, talk = 0, classes = ''] = head;
    return { section, markdown: part.slice(line.length), classes, minutes: Number(minutes), short: short === undefined ? undefined : Number(short), day: Number(day), talk: Number(talk) };
  });
}

/** Three hyphens in a block of code, as YAML has them, do not end a slide. */
function cutAtRules(text: string): string[] {
  const rules = [...text.matchAll(/^(`{3,}|~{3,})(?:(?!^<!-- minutes=)[^])*?^\1|^---$/gm)].filter(([, fence]) => !fence);
  const starts = [0, ...rules.map(({ index }) => index + '---'.length)];
  return starts.map((start, i) => text.slice(start, rules[i]?.index));
}

/** The minutes of a slide on a path. */
export function minutesOf({ minutes, short, day, talk }: Slide, path: Path): number {
  if (path === 'talk') return talk;
  if (path === '90') return short ?? 0;
  if (path === 'half') return minutes;
  return path === 'all' && day === 0 ? minutes || talk : day;
}

/** Does the room write on this slide, on this path? */
export function isExercise(slide: Slide, path: Path): boolean {
  if (path === 'talk') return false;
  // An exercise that was planned to be short is still an exercise.
  return slide.classes === 'exercise' && minutesOf(slide, path) >= Math.min(LEAST_TO_WRITE, slide.minutes / 4);
}

/**
 * The Markdown of a slide as it is shown on a path: `{minutes}` are its minutes there, and what
 * stands in `{90: …}` or `{not 90: …}` is said there only, or everywhere else.
 */
export function textOf(slide: Slide, path: Path, { questions, repository }: Course = NOWHERE): string {
  const text = withKeys(withQuestion(slide.markdown, questions), isExercise(slide, path))
    .replaceAll('{repository}', repository.address)
    .replaceAll('{folder}', repository.folder)
    .replaceAll('{minutes}', String(minutesOf(slide, path)))
    .replace(PATH_TEXT, (_, not: string | undefined, names: string, words: string) => {
      const isNamed = names.split(' ').some((name) => name === path || name === BASE_PATHS[path]);
      return isNamed === (not === undefined) ? words : '';
    });
  return unbroken(/^Note:$/m.test(text) ? `${text.trimEnd()}\n\n**Minutes.** ${minutesOf(slide, path)}.\n` : text);
}

/** Keeps together what a line must not break: “et al.”, “step 06”, and a span of numbers such as 02–04. */
function unbroken(text: string): string {
  return text.replaceAll('et al.', 'et\u00a0al.').replace(/\b([Ss]teps?) (0\d)\b/g, '$1\u00a0$2').replace(/(\d)–(\d)/g, '$1–\u2060$2');
}
