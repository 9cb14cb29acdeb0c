import { posix } from 'node:path';
import { gzipSync } from 'node:zlib';
import { transformSync } from 'esbuild';
import { starterOf } from '../../src/course/content/gaps.ts';
import { whyOf } from '../../src/course/content/hints.ts';
import { filesIn, readText, solutionOf } from '../../src/course/content/material.ts';
import { questionsOf } from '../../src/course/content/questions.ts';
import { fileOf, STEPS, type Step } from '../../src/course/content/steps.ts';
import { ROOT } from '../../src/platform/fs/root.ts';
import type { Files, Lesson } from '../protocol.ts';
import { bundle } from './bundle.ts';

/** The whole browser edition, as one HTML document. */
export async function buildHtml(): Promise<string> {
  const [runner, language] = await Promise.all([buildRunner(), buildLanguageService()]);
  const script = await bundle('page/main.ts', {
    'generated:page': dataModule({
      lessons: STEPS.map(lessonOf),
      documents: readAll(['docs/node-api.md', 'docs/glossary.md']),
      workers: { runner: gzipSync(runner).toString('base64'), language: gzipSync(language).toString('base64') },
    }),
  });
  // esbuild escapes closing script tags, but an HTML comment opener also changes how a script element is parsed.
  const inline = script.replaceAll('<!--', '\\x3c!--');
  return readText(ROOT, 'web/page/index.html')
    .replace('<!-- style -->', () => `<style>${readText(ROOT, 'web/page/style.css')}</style>`)
    .replace('<!-- script -->', () => `<script>${inline}</script>`);
}

export function buildRunner(): Promise<string> {
  const material = STEPS.flatMap((step) => [
    `solutions/${fileOf(step)}`,
    `steps/${step.folder}/hints.md`,
    ...filesIn(ROOT, `test/earlier/${step.folder}`).map((name) => `test/earlier/${step.folder}/${name}`),
  ]);
  return bundle('worker/runner.ts', {
    'generated:files': dataModule({ files: readAll([...material, 'src/gossip/types.ts']) }),
    'generated:tests': testsModule(),
  });
}

function buildLanguageService(): Promise<string> {
  const files = { ...readAll(['src/gossip/types.ts', 'steps/console.d.ts']) };
  const libraries = new Set(['es2023']);
  for (const name of libraries) {
    const text = readText(ROOT, `web/node_modules/typescript/lib/lib.${name}.d.ts`);
    files[`lib.${name}.d.ts`] = text;
    for (const [, next] of text.matchAll(/<reference lib="(.+?)"/g)) libraries.add(next!);
  }
  return bundle('worker/language.ts', { 'generated:files': dataModule({ files }) });
}

function lessonOf(step: Step): Lesson {
  const solution = solutionOf(ROOT, step);
  return {
    ...step,
    path: `steps/${fileOf(step)}`,
    markdown: readText(ROOT, `steps/${step.folder}/README.md`),
    questions: questionsOf(ROOT, step),
    starter: starterOf(solution, step.number),
    solution,
    why: whyOf(ROOT, step) ?? '',
  };
}

/** Splits modules as StepWorld does: test code may hold state and is reloaded, while src is loaded once. */
function testsModule(): string {
  const paths = new Set(['test/setup/rejections.ts', ...STEPS.map(({ folder }) => `test/${folder}.test.ts`)]);
  const shared = new Set<string>();
  const scripts: Record<string, string> = {};
  for (const path of paths) {
    const define = { 'import.meta.dirname': JSON.stringify(`/${posix.dirname(path)}`) };
    const { code } = transformSync(readText(ROOT, path), { loader: 'ts', format: 'cjs', define });
    scripts[path] = code;
    for (const [, specifier = ''] of code.matchAll(/require\("(.+?)"\)/g)) {
      const target = specifier.startsWith('.') ? posix.join(path, '..', specifier) : specifier;
      if (target.startsWith('test/')) paths.add(target);
      else if (target !== 'vitest' && !target.startsWith('steps/')) shared.add(target);
    }
  }
  const entries = [...shared].map((name) => `'${name}': require('${name.replace(/^src/, './src')}')`);
  return `${dataModule({ scripts })}\nexport const shared = { ${entries.join(', ')} };`;
}

function readAll(paths: readonly string[]): Files {
  return Object.fromEntries(paths.map((path) => [path, readText(ROOT, path)]));
}

function dataModule(data: object): string {
  return `export const { ${Object.keys(data).join(', ')} } = ${JSON.stringify(data)};`;
}
