import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import type { Plugin } from 'vite';
import { decode, encodingOf } from '../../../src/platform/text/encoding.ts';
import { isFile } from '../../../src/course/source/imported-files.ts';
import { RELIABLE, STANDALONE, STANDALONE_FILES } from '../../../src/course/content/material.ts';
import { styledSolution } from '../../../src/course/content/variants.ts';
import { isDecision } from '../../../src/course/claims/decision.ts';
import { experimentsOf } from '../../../src/course/content/experiments.ts';
import { questionsOf } from '../../../src/course/content/read-questions.ts';
import {
  ALL_STEPS,
  DECK_STEPS,
  REQUIRED_STEPS,
  stepsRunBy,
  STORE_STEP,
} from '../../../src/course/content/course-steps.ts';
import { fileOf, type Step } from '../../../src/course/content/step.ts';
import { mistakesOf } from '../../../src/course/content/variants.ts';
import { cloneAddress } from '../../publishing/handouts.ts';
import type { DeckContent } from './deck-content.ts';
import { inlineImages } from './images.ts';
import { withoutDriver, withProtocolListings, withReliableListings } from './protocol-listing.ts';
import { PATHS } from './slide-format.ts';
import { withSolutionExcerpts } from './solution-excerpts.ts';
import { readTimetable } from './timetable.ts';
import { DAYS_MODULE_ID, trialsModuleIds } from './trials-plugin.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';
import { bundledCourse, DECLARED_COURSE_MODULE } from '../../../src/course/declarations/bundled-course.ts';
import { takeawayOf } from '../../../src/course/content/takeaways.ts';
import { slashed } from '../../../src/platform/fs/slashed.ts';
import { capitalized } from '../../../src/platform/text/sentence.ts';
import type { OwnStep } from './course-slides.ts';

/** The ID that the deck imports. By Vite convention, a virtual module resolves to its ID prefixed with `\0`. */
const MODULE_ID = 'virtual:course';
const RESOLVED_ID = `\0${MODULE_ID}`;
const SECTION = /slides\/content\/[^/]+\.md(?=\?raw$)/;
const MISTAKE = /^(.*)\?mistake=(\d+)$/;

/**
 * A Vite plugin that gives the deck content from the course's Markdown files: the lessons' questions, and a step module
 * for each known mistake that a slide refers to.
 */
export function coursePlugin(content: DeckContent): Plugin {
  return {
    name: 'rumor-course',
    enforce: 'pre',
    resolveId: (id) => (id === MODULE_ID ? RESOLVED_ID : undefined),
    // Vite does not know which files the generated modules are made from.
    hotUpdate({ file, modules }) {
      const isSolution = slashed(file).startsWith(slashed(join(ROOT, 'solutions/')));
      if (!isSolution && !file.endsWith('.md')) return undefined;
      const generated = [...this.environment.moduleGraph.idToModuleMap].filter(
        ([id]) => id === RESOLVED_ID || SECTION.test(id) || MISTAKE.test(id),
      );
      return [...modules, ...generated.map(([, module]) => module)];
    },
    load(id) {
      if (id === RESOLVED_ID) return courseModule(content);
      if (DECLARED_COURSE_MODULE.test(id)) return bundledCourse();
      const standalone = STANDALONE_FILES.find(({ file }) => id.endsWith(`${file}?protocol`));
      if (standalone !== undefined) return withoutDriver(content.text(standalone.file) ?? '');
      // Vite would read a section as UTF-8, regardless of its actual encoding.
      const section = SECTION.exec(id)?.[0];
      if (section !== undefined) {
        const warn = (message: string): void => void process.stderr.write(`${section}: ${message}\n`);
        const markdown = inlineImages(ROOT, content.text(section) ?? '', warn, content.mayEmbed);
        const readSolution = (step: Step): string | undefined =>
          hasSolution(content, step) ? styledSolution(ROOT, step, 'plain') : undefined;
        const expanded = withSolutionExcerpts(markdown, readSolution, warn);
        const first = content.text(STANDALONE.file);
        const listed = withProtocolListings(expanded, first, warn);
        const complete = withReliableListings(listed, content.text(RELIABLE.file), first, warn);
        return `export default ${JSON.stringify(complete)};`;
      }
      const [, file, index] = MISTAKE.exec(id) ?? [];
      if (file === undefined) return decodedSource(id);
      const step = DECK_STEPS.find((each) => file.replaceAll('\\', '/').endsWith(fileOf(each)));
      return step && mistakesOf(ROOT, step)[Number(index)]?.source;
    },
  };
}

/** Decodes a source file that is not UTF-8, which would otherwise fail Vite's build. */
function decodedSource(file: string): string | undefined {
  if (!/\.(ts|css)$/.test(file) || !isFile(file)) return undefined;
  const bytes = readFileSync(file);
  return encodingOf(bytes) === 'utf-8' ? undefined : decode(bytes);
}

function hasSolution(content: DeckContent, step: Step): boolean {
  return content.text(`solutions/${fileOf(step)}`) !== undefined;
}

/** The module ID of a file, as a string literal. */
function idOf(file: string, query = ''): string {
  return JSON.stringify(join(ROOT, file).replaceAll('\\', '/') + query);
}

function protocolLoader(content: DeckContent, file: string): string {
  return content.text(file) === undefined ? 'undefined' : `() => import(${idOf(file, '?protocol')})`;
}

function ownSteps(content: DeckContent): OwnStep[] {
  return REQUIRED_STEPS.filter(({ isOwn }) => isOwn === true).map((step) => {
    const { headline = '', points = [] } = takeawayOf(ROOT, step) ?? {};
    const price = points.find(({ label }) => label === 'Price')?.text;
    // A headline begins with the name of the idea, and the slide already has the step's title.
    const asCell = (text: string): string => capitalized(text).replace(/\.$/, '');
    const idea = headline === step.title ? undefined : asCell(headline.replace(/^[^:]*: /, ''));
    const lesson = content.text(`steps/${step.folder}/README.md`) ?? '';
    const question = /^# .*\s+(.*\?)\r?$/m.exec(lesson)?.[1];
    return { number: step.number, title: step.title, question, idea, price: price && asCell(price) };
  });
}

function courseModule(content: DeckContent): string {
  const questions = ALL_STEPS.map((step) => [step.number, questionsOf(ROOT, step).guess]);
  const decisions = ALL_STEPS.map((step) => [step.number, experimentsOf(ROOT, step).filter(isDecision)]);
  const sections = content.sections();
  const slides = sections.map((file) => content.text(file)).join('\n');
  const referenced = new Set([...slides.matchAll(/ mistake="([^"]+)"/g)].map(([, title]) => title));
  const solved = DECK_STEPS.filter((step) => stepsRunBy(step).every((each) => hasSolution(content, each)));
  const mistakes = solved.flatMap((step) =>
    mistakesOf(ROOT, step).flatMap(({ names, source }, index) => {
      if (source === undefined) return [];
      const id = idOf(`solutions/${fileOf(step)}`, `?mistake=${index}`);
      return names.filter((name) => referenced.has(name)).map((name) => `${JSON.stringify(name)}: () => import(${id})`);
    }),
  );
  const timetables = PATHS.map((path) => [path, readTimetable(content.text('WORKSHOP.md') ?? '', path)]);
  const solutions = solved.map((step) => `${step.number}: () => import(${idOf(`solutions/${fileOf(step)}`)})`);
  const trials = ALL_STEPS.filter((step) => hasSolution(content, step)).map((step) => {
    const loaders = trialsModuleIds(step).map((id) => `() => import(${JSON.stringify(id)})`);
    return `${step.number}: [${loaders.join(', ')}]`;
  });
  const texts = sections.map((file, index) => `${JSON.stringify(basename(file, '.md'))}: section${index}`);
  return [
    ...sections.map((file, index) => `import section${index} from ${idOf(file, '?raw')};`),
    `export const sections = {${texts.join(', ')}};`,
    `export const solutions = {${solutions.join(', ')}};`,
    `export const standalone = ${protocolLoader(content, STANDALONE.file)};`,
    `export const reliable = ${protocolLoader(content, RELIABLE.file)};`,
    `export const questions = ${JSON.stringify(Object.fromEntries(questions))};`,
    `export const ownSteps = ${JSON.stringify(ownSteps(content))};`,
    `export const timetables = ${JSON.stringify(Object.fromEntries(timetables))};`,
    `export const decisions = ${JSON.stringify(Object.fromEntries(decisions))};`,
    `export const trials = {${trials.join(', ')}};`,
    `export const days = ${hasSolution(content, STORE_STEP) ? `() => import('${DAYS_MODULE_ID}')` : 'undefined'};`,
    `export const repository = ${JSON.stringify(cloneAddress(ROOT))};`,
    `export const mistakes = {${mistakes.join(', ')}};`,
  ].join('\n');
}
