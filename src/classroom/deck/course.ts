import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Plugin } from 'vite';
import { decode, encodingOf } from '../../platform/fs/decode.ts';
import { isFile } from '../../course/source/imported-files.ts';
import { filesIn, hasSolutions, readText, solutionIfGiven } from '../../course/content/material.ts';
import { questionsOf } from '../../course/content/questions.ts';
import { fileOf, STEPS } from '../../course/content/steps.ts';
import { mistakesOf } from '../../course/content/variants.ts';
import { withImages } from './images.ts';
import { originOf, repositoryOf } from './repository.ts';
import { withSolutionExcerpts } from './solution-excerpts.ts';
import { ROOT } from './vite-config.ts';

/** What the deck imports, and what Vite calls a module that is no file. */
const NAME = 'virtual:course';
const INSIDE = `\0${NAME}`;
const SECTION = /slides\/content\/[^/]+\.md(?=\?raw$)/;
const MISTAKE = /^(.*)\?mistake=(\d+)$/;

/**
 * Gives the deck what the course has in documents: the questions of the lessons, and the known
 * mistakes that its slides name, each as a step that is wrong in this way.
 */
export function course(): Plugin {
  return {
    name: 'rumor-course',
    enforce: 'pre',
    resolveId: (id) => (id === NAME ? INSIDE : undefined),
    // Vite does not know which documents our module is made of.
    hotUpdate({ file, modules }) {
      const ours = this.environment.moduleGraph.getModuleById(INSIDE);
      return ours !== undefined && file.endsWith('.md') ? [...modules, ours] : undefined;
    },
    load(id) {
      if (id === INSIDE) return courseModule();
      // Vite would read a section as UTF-8, whatever it was saved in.
      const section = SECTION.exec(id)?.[0];
      if (section !== undefined) {
        const warn = (sentence: string): void => void process.stderr.write(`${section}: ${sentence}\n`);
        const markdown = withImages(ROOT, readText(ROOT, section), warn);
        const expanded = withSolutionExcerpts(markdown, (step) => solutionIfGiven(ROOT, step), warn);
        return `export default ${JSON.stringify(expanded)};`;
      }
      const [, file, place] = MISTAKE.exec(id) ?? [];
      if (file === undefined) return decodedSource(id);
      const step = STEPS.find((each) => file.replaceAll('\\', '/').endsWith(fileOf(each)));
      return step && mistakesOf(ROOT, step)[Number(place)]?.source;
    },
  };
}

/** The text of a source that is saved in another encoding than UTF-8. Vite's build would stop at it. */
function decodedSource(file: string): string | undefined {
  if (!/\.(ts|css)$/.test(file) || !isFile(file)) return undefined;
  const bytes = readFileSync(file);
  return encodingOf(bytes) === 'utf-8' ? undefined : decode(bytes);
}

function courseModule(): string {
  const questions = STEPS.map((step) => [step.number, questionsOf(ROOT, step).guess]);
  const sections = filesIn(ROOT, 'slides/content').filter((name) => /^[^.].*\.md$/.test(name));
  const slides = sections.map((name) => readText(ROOT, `slides/content/${name}`)).join('\n');
  const named = new Set([...slides.matchAll(/ mistake="([^"]+)"/g)].map(([, title]) => title));
  const solved = STEPS.filter((step) => hasSolutions(ROOT, step.number));
  const mistakes = solved.flatMap((step) =>
    mistakesOf(ROOT, step).flatMap(({ names, source }, place) => {
      if (source === undefined) return [];
      const file = `${join(ROOT, 'solutions', fileOf(step))}?mistake=${place}`.replaceAll('\\', '/');
      return names
        .filter((name) => named.has(name))
        .map((name) => `${JSON.stringify(name)}: () => import(${JSON.stringify(file)})`);
    }),
  );
  return [
    `export const questions = ${JSON.stringify(Object.fromEntries(questions))};`,
    `export const repository = ${JSON.stringify(repositoryOf(originOf(ROOT)))};`,
    `export const mistakes = {${mistakes.join(', ')}};`,
  ].join('\n');
}
