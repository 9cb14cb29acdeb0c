/** How a section's Markdown is cut into slides. The deck uses this, and so does the check before it is served. */

/** A selection of slides: for 90 minutes, half a day or a full day, all of them, or a talk without exercises. */
export type Path = (typeof PATHS)[number];
export const PATHS = ['90', 'half', 'day', 'all', 'talk'] as const;

const MINUTES = /minutes=(\d+)(?: short=(\d+))?(?: day=(\d+))?(?: talk=(\d+))?/.source;
const HEADER = new RegExp(String.raw`^\s*<!-- ${MINUTES}(?: needs=(\d+))?(?: class="([\w -]+)")? -->\n`);
const EXAMPLE = '<!-- minutes=4 short=2 day=5 class="step" -->';

/** One slide: its Markdown, and what its first line says about it. */
export interface Slide {
  readonly section: string;
  /** Its place in the section's file, which is the same on every path. */
  readonly index: number;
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
  /** The slide is left out together with the step that has this number. */
  readonly needs?: number | undefined;
}

/** Cuts a section at lines of three hyphens. Throws an error that names a slide whose first line is not a header. */
export function slidesOf(section: string, text: string): Slide[] {
  // Trailing spaces are invisible, so they must not change a line's meaning.
  const plain = text
    .replaceAll('\r\n', '\n')
    .replace(/^(---|Note:|<!-- minutes=.*-->|\{question \d+\})[ \t]+$/gm, '$1');
  return cutAtRules(plain).map((part, index) => {
    const head = HEADER.exec(part);
    if (head === null) throw new Error(`${section}, slide ${index + 1}: the first line must look like ${EXAMPLE}`);
    const [line, minutes, short, day = minutes, talk = 0, needs, classes = ''] = head;
    return {
      section,
      index,
      markdown: part.slice(line.length),
      classes,
      minutes: Number(minutes),
      short: short === undefined ? undefined : Number(short),
      day: Number(day),
      talk: Number(talk),
      needs: needs === undefined ? undefined : Number(needs),
    };
  });
}

/** Three hyphens in a block of code, as YAML has them, do not end a slide. */
function cutAtRules(text: string): string[] {
  const rules = [...text.matchAll(/^(`{3,}|~{3,})(?:(?!^<!-- minutes=)[^])*?^\1|^---$/gm)].filter(
    ([, fence]) => !fence,
  );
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
