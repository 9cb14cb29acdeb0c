import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Plugin } from 'vite';
import { decode, encodingOf } from '../../platform/fs/text-encoding.ts';
import { isFile } from '../../course/source/imported-files.ts';
import {
  filesIn,
  hasSolutions,
  readText,
  RELIABLE,
  STANDALONE,
  STANDALONE_FILES,
} from '../../course/content/material.ts';
import { styledSolution } from '../../course/content/variants.ts';
import { decisionsOf } from '../../course/content/experiments.ts';
import { questionsOf } from '../../course/content/questions.ts';
import { ALL_STEPS, fileOf, STEPS } from '../../course/content/steps.ts';
import { mistakesOf } from '../../course/content/variants.ts';
import { inlineImages } from './images.ts';
import { withoutDriver, withProtocolListings, withReliableListings } from './protocol-listing.ts';
import { originOf, repositoryOf } from './repository.ts';
import { PATHS } from './slide-format.ts';
import { withSolutionExcerpts } from './solution-excerpts.ts';
import { readTimetable } from './timetable.ts';
import { ROOT } from './vite-config.ts';

/** The ID that the deck imports. By Vite convention, a virtual module resolves to its ID prefixed with `\0`. */
const MODULE_ID = 'virtual:course';
const RESOLVED_ID = `\0${MODULE_ID}`;
const SECTION = /slides\/content\/[^/]+\.md(?=\?raw$)/;
const MISTAKE = /^(.*)\?mistake=(\d+)$/;

/**
 * A Vite plugin that gives the deck content from the course's Markdown files: the lessons' questions, and a step module
 * for each known mistake that a slide refers to.
 */
export function coursePlugin(): Plugin {
  return {
    name: 'rumor-course',
    enforce: 'pre',
    resolveId: (id) => (id === MODULE_ID ? RESOLVED_ID : undefined),
    // Vite does not know which Markdown files the virtual module depends on.
    hotUpdate({ file, modules }) {
      const virtualModule = this.environment.moduleGraph.getModuleById(RESOLVED_ID);
      return virtualModule !== undefined && file.endsWith('.md') ? [...modules, virtualModule] : undefined;
    },
    load(id) {
      if (id === RESOLVED_ID) return courseModule();
      const standalone = STANDALONE_FILES.find(({ file }) => id.endsWith(`${file}?protocol`));
      if (standalone !== undefined) return withoutDriver(sourceOf(standalone.file) ?? '');
      // Vite would read a section as UTF-8, regardless of its actual encoding.
      const section = SECTION.exec(id)?.[0];
      if (section !== undefined) {
        const warn = (message: string): void => void process.stderr.write(`${section}: ${message}\n`);
        const markdown = inlineImages(ROOT, readText(ROOT, section), warn);
        const expanded = withSolutionExcerpts(markdown, (step) => styledSolution(ROOT, step, 'plain'), warn);
        const first = sourceOf(STANDALONE.file);
        const listed = withProtocolListings(expanded, first, warn);
        return `export default ${JSON.stringify(withReliableListings(listed, sourceOf(RELIABLE.file), first, warn))};`;
      }
      const [, file, index] = MISTAKE.exec(id) ?? [];
      if (file === undefined) return decodedSource(id);
      const step = STEPS.find((each) => file.replaceAll('\\', '/').endsWith(fileOf(each)));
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

/** Undefined if the file is withheld. */
function sourceOf(file: string): string | undefined {
  return isFile(join(ROOT, file)) ? readText(ROOT, file) : undefined;
}

function protocolLoader(file: string): string {
  const id = `${join(ROOT, file).replaceAll('\\', '/')}?protocol`;
  return sourceOf(file) === undefined ? 'undefined' : `() => import(${JSON.stringify(id)})`;
}

function courseModule(): string {
  const questions = ALL_STEPS.map((step) => [step.number, questionsOf(ROOT, step).guess]);
  const sections = filesIn(ROOT, 'slides/content').filter((name) => /^[^.].*\.md$/.test(name));
  const slides = sections.map((name) => readText(ROOT, `slides/content/${name}`)).join('\n');
  const referenced = new Set([...slides.matchAll(/ mistake="([^"]+)"/g)].map(([, title]) => title));
  const solved = STEPS.filter((step) => hasSolutions(ROOT, step.number));
  const mistakes = solved.flatMap((step) =>
    mistakesOf(ROOT, step).flatMap(({ names, source }, index) => {
      if (source === undefined) return [];
      const file = `${join(ROOT, 'solutions', fileOf(step))}?mistake=${index}`.replaceAll('\\', '/');
      return names
        .filter((name) => referenced.has(name))
        .map((name) => `${JSON.stringify(name)}: () => import(${JSON.stringify(file)})`);
    }),
  );
  const timetables = PATHS.map((path) => [path, readTimetable(sourceOf('WORKSHOP.md') ?? '', path)]);
  return [
    `export const standalone = ${protocolLoader(STANDALONE.file)};`,
    `export const reliable = ${protocolLoader(RELIABLE.file)};`,
    `export const questions = ${JSON.stringify(Object.fromEntries(questions))};`,
    `export const timetables = ${JSON.stringify(Object.fromEntries(timetables))};`,
    `export const decisions = ${JSON.stringify(decisionsOf(ROOT))};`,
    `export const repository = ${JSON.stringify(repositoryOf(originOf(ROOT)))};`,
    `export const mistakes = {${mistakes.join(', ')}};`,
  ].join('\n');
}
