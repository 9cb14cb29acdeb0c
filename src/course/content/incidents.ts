/** Reads the pages in `incidents/`. The Markdown is the only source of an incident's text and of its runs. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { UsageError } from '../../terminal/usage.ts';
import { filesIn, readText } from './material.ts';

export interface Remedy {
  /** `a`, `b` or `c`. */
  readonly letter: string;
  readonly title: string;
  /** The arguments of the `play` command that shows this remedy. */
  readonly run: readonly string[];
  readonly outcome: readonly string[];
}

/** Each piece of prose is an array of paragraphs in plain text. */
export interface Incident {
  readonly number: number;
  readonly title: string;
  /** The symptom, and what to look for. */
  readonly briefing: readonly string[];
  /** The arguments of the `play` command that shows the symptom. */
  readonly run: readonly string[];
  readonly remedies: readonly Remedy[];
  /** What happened in the real system. */
  readonly explanation: readonly string[];
}

export const INCIDENT_INDEX = 'incidents/README.md';

/** The path of each incident's page, in order. */
export function incidentPages(root: string): string[] {
  return filesIn(root, 'incidents')
    .map((folder) => `incidents/${folder}/README.md`)
    .filter((page) => existsSync(join(root, page)));
}

export function readIncidents(root: string): Incident[] {
  const pages = incidentPages(root);
  if (pages.length === 0) throw new UsageError('the incidents folder is missing; download the workshop again');
  return pages.map((page, index) => parseIncident(page, readText(root, page), index + 1));
}

function parseIncident(page: string, markdown: string, number: number): Incident {
  const parts = markdown.matchAll(/^#+ (.+)\n((?:(?!#+ ).*\n?)*)/gm);
  const sections = new Map([...parts].map(([, heading, body]) => [heading!.trim(), body!]));
  const section = (heading: string): string => {
    const body = sections.get(heading);
    if (body === undefined) throw new UsageError(`${page} needs a section "${heading}"`);
    return body;
  };
  const runIn = (heading: string): string[] => {
    const words = /^\$ node rumor play (.+)$/m.exec(section(heading))?.[1]?.match(/\S+/g);
    if (!words) throw new UsageError(`${page} needs a play command under "${heading}"`);
    return words.filter((word) => word !== '--plain');
  };
  const [title = '', ...headings] = sections.keys();
  return {
    number,
    title: title.replace(/^Incident \d+: /, ''),
    briefing: ['The symptom', 'Investigate', 'Choose a remedy'].map(section).flatMap(plainParagraphs),
    run: runIn('The symptom'),
    remedies: headings
      .filter((heading) => /^[a-c]\) /.test(heading))
      .map((heading) => ({
        letter: heading[0]!,
        title: heading.slice('a) '.length),
        run: runIn(heading),
        outcome: plainParagraphs(section(heading)),
      })),
    explanation: plainParagraphs(section('What really happened')),
  };
}

/** Drops code blocks and markup. The address of each link follows its paragraph, so that wrapping keeps it whole. */
function plainParagraphs(markdown: string): string[] {
  const link = /\[([^\]]+)\]\(([^)]+)\)/g;
  return markdown
    .replace(/^```[^]*?^```|^<.*>$|\*\*/gm, '')
    .split(/\n{2,}/)
    .map((paragraph) => paragraph.trim().replaceAll('\n', ' '))
    .filter((paragraph) => paragraph !== '')
    .map((paragraph) => {
      const addresses = [...paragraph.matchAll(link)].map(([, , address]) => address);
      return [paragraph.replace(link, '$1'), ...addresses].join('\n');
    });
}
