/** Reads the pages in `incidents/`. The Markdown is the only source of an incident's text and of its runs. */
import { join } from 'node:path';
import type { NodeId } from '../../gossip/types.ts';
import { readIfThere } from '../../platform/fs/files.ts';
import { UsageError } from '../../platform/refusal.ts';
import { parseClaim, parseReading, type Condition, type Reading } from '../claims/claims.ts';
import { incidentIdOf, incidentPages } from './incident-pages.ts';
import { readText } from './material.ts';
import { blocksOf, sectionsOf } from './markdown.ts';

/** A run that shows the symptom or a remedy. */
export interface IncidentRun {
  /** The arguments of its `play` command. */
  readonly run: readonly string[];
  /** What the page claims about it. */
  readonly conditions: readonly Condition[];
}

export interface Remedy extends IncidentRun {
  /** From `a` to `h`. */
  readonly letter: string;
  readonly title: string;
  readonly outcome: readonly string[];
}

/** A response may quote the evidence: see `fillIn`. */
export interface Diagnosis {
  /** Undefined if no node is at fault. */
  readonly culprit: NodeId | undefined;
  /** The nodes that can take the culprit's place in a variant. */
  readonly candidates: readonly NodeId[];
  readonly againstNode: string;
  readonly againstNone: string;
  readonly causes: readonly Choice[];
}

export interface Choice {
  readonly text: string;
  readonly isRight: boolean;
  readonly response: string;
}

/** Each piece of prose is an array of paragraphs in Markdown. */
interface Column {
  readonly label: string;
  readonly reading: Reading;
}

export interface Incident extends IncidentRun {
  /** Its folder's name without the number. Progress is stored under it. */
  readonly id: string;
  readonly number: number;
  readonly title: string;
  /** The symptom, and what to look for. */
  readonly briefing: readonly string[];
  readonly hints: readonly string[];
  readonly diagnosis: Diagnosis | undefined;
  /** A second question, asked after a right diagnosis. */
  readonly followUp: { readonly question: string; readonly choices: readonly Choice[] } | undefined;
  readonly remedies: readonly Remedy[];
  /** The measures on which the remedies are compared. */
  readonly comparison: readonly Column[];
  /** What a remedy may make worse. Unlike the other measures, these do not identify the code in stored results. */
  readonly costs: readonly Column[];
  /** The sizing exercise follows it. */
  readonly hasSizing: boolean;
  /** The paragraphs of each of its questions, by name. */
  readonly sizing: Readonly<Record<string, readonly string[]>>;
  /** What happened in the real system. */
  readonly explanation: readonly string[];
}

export const INCIDENT_INDEX = 'incidents/README.md';
/** It has each question of the sizing exercise and its answer, under the question's name. */
export const SIZING_FILE = 'incidents/sizing.md';

export function readIncidents(root: string): Incident[] {
  const pages = incidentPages(root);
  if (pages.length === 0) throw new UsageError('the incidents folder is missing; download the workshop again');
  const sizing = readIfThere(join(root, SIZING_FILE));
  return pages.map((page, index) => parseIncident(page, readText(root, page), index + 1, sizing));
}

export function parseIncident(page: string, markdown: string, number: number, sizing = ''): Incident {
  const sections = new Map(sectionsOf(markdown).map(({ title, body }) => [title, body]));
  const section = (heading: string): string => {
    const body = sections.get(heading);
    if (body === undefined) throw new UsageError(`${page} needs a section "${heading}"`);
    return body;
  };
  const runIn = (heading: string): IncidentRun => {
    const words = /^\$ node rumor play (.+)$/m.exec(section(heading))?.[1]?.match(/\S+/g);
    if (!words) throw new UsageError(`${page} needs a play command under "${heading}"`);
    const claims = section(heading)
      .split('\n')
      .flatMap((line) => parseClaim(line) ?? []);
    const conditions = claims.filter(({ play }) => play === undefined).flatMap((claim) => claim.conditions);
    return {
      run: words.filter((word) => word !== '--plain'),
      conditions: conditions.filter(({ seeds }) => seeds === 'every'),
    };
  };
  const [title = '', ...headings] = sections.keys();
  const hasSizing = sections.has('Size a cluster');
  return {
    id: incidentIdOf(page),
    number,
    title: title.replace(/^Incident \d+: /, ''),
    briefing: ['The symptom', 'Investigate'].map(section).flatMap(paragraphsOf),
    hints: paragraphsOf(sections.get('Hints') ?? ''),
    ...runIn('The symptom'),
    diagnosis: sections.has('Diagnose') ? parseDiagnosis(page, section('Diagnose')) : undefined,
    followUp: sections.has('Follow up') ? parseFollowUp(page, section('Follow up')) : undefined,
    comparison: columnsIn(section('Choose a remedy'), /^<!-- compare (\S+): (.+) -->/gm),
    costs: columnsIn(section('Choose a remedy'), /^<!-- cost (\S+): (.+) -->/gm),
    hasSizing,
    sizing: Object.fromEntries(
      sectionsOf(hasSizing ? sizing : '').map(({ title, body }) => [title, paragraphsOf(body)]),
    ),
    remedies: headings
      .filter((heading) => /^[a-h]\) /.test(heading))
      .map((heading) => ({
        letter: heading[0]!,
        title: heading.slice('a) '.length),
        ...runIn(heading),
        outcome: paragraphsOf(section(heading)),
      })),
    explanation: paragraphsOf(section('What really happened')),
  };
}

function parseDiagnosis(page: string, section: string): Diagnosis {
  const [, culprit, candidates = ''] = /^<!-- culprit: (?:none|(\d+) of ([\d, -]+)) -->/m.exec(section) ?? [];
  const rows = choicesIn(section);
  const [againstNode, againstNone] = ['A healthy node', 'No node'].map((name) =>
    rows.find(({ text }) => text === name),
  );
  const causes = rows.filter((row) => row !== againstNode && row !== againstNone);
  const isComplete = againstNode !== undefined && (culprit === undefined || againstNone !== undefined);
  if (!section.includes('<!-- culprit: ') || !isComplete || causes.filter(({ isRight }) => isRight).length !== 1) {
    throw new UsageError(`${page} needs a culprit and a table with one right cause under "Diagnose"`);
  }
  return {
    culprit: culprit === undefined ? undefined : Number(culprit),
    candidates: [...candidates.matchAll(/(\d+)(?:-(\d+))?/g)].flatMap(([, first, last = first]) =>
      Array.from({ length: Number(last) - Number(first) + 1 }, (_, offset) => Number(first) + offset),
    ),
    againstNode: againstNode.response,
    againstNone: againstNone?.response ?? '',
    causes,
  };
}

function parseFollowUp(page: string, section: string): Incident['followUp'] {
  const [question = ''] = paragraphsOf(section);
  const choices = choicesIn(section);
  if (!question.endsWith('?') || choices.filter(({ isRight }) => isRight).length !== 1) {
    throw new UsageError(`${page} needs a question and a table with one right answer under "Follow up"`);
  }
  return { question, choices };
}

/** Rows are read one by one. A Markdown table would end at a comment, and cut a response at its first `|`. */
function choicesIn(section: string): Choice[] {
  const rows = [...section.matchAll(/^\| (?![-: ]+\|)(.+?) \| (.+) \|\s*$/gm)].slice(1);
  return rows.map(([, text, response]) => ({
    text: text!.replaceAll('**', ''),
    isRight: text!.startsWith('**'),
    response: response!,
  }));
}

/** Drops code blocks, comments and HTML. */
function paragraphsOf(markdown: string): string[] {
  return blocksOf(markdown)
    .filter(({ type }) => type !== 'code')
    .map(({ raw }) =>
      raw
        .replace(/^<.*>$/gm, '')
        .trim()
        .replaceAll('\n', ' '),
    )
    .filter((paragraph) => paragraph !== '');
}

function columnsIn(text: string, comment: RegExp): Column[] {
  return [...text.matchAll(comment)].map(([, reading, label]) => ({ label: label!, reading: parseReading(reading!) }));
}
