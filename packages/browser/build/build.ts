import { readFileSync } from 'node:fs';
import { findPackageJSON, SourceMap } from 'node:module';
import { posix } from 'node:path';
import { gzipSync } from 'node:zlib';
import { transformSync } from 'esbuild';
import { stampOf, type Handout } from '../../publishing/handouts.ts';
import { readText } from '../../../src/course/content/material.ts';
import { ALL_STEPS, COURSE_STEPS } from '../../../src/course/content/course-steps.ts';
import { testFileOf } from '../../../src/course/content/step.ts';
import { testedExports } from '../../../src/course/content/test-files.ts';
import { refuseUnsupportedTests } from '../../grading/grader.ts';
import { TEST_SCOPE } from '../../../src/runner/quick/test-scope.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';
import { releaseOf } from '../../../src/platform/release.js';
import { LATE_WORKERS, LIBRARY_PART } from '../shared/late-workers.ts';
import {
  parseTour,
  runsIn,
  TOUR_DEMO_SUFFIX,
  TOUR_FILE,
  tourDemoFile,
  trialsFile,
  STYLE_SHEETS,
} from '../../canvas/runs.ts';
import { decisionsOf } from '../../../src/course/content/experiments.ts';
import { bundle } from './bundle.ts';
import { articlesIn, exampleTestsIn, lessonOf, scenarioFilesIn } from './content.ts';
import { readAll, Reference } from './reference.ts';
import { libraryInputs } from '../../library/exporter.ts';
import type { LibraryPart } from '../shared/protocol.ts';

const pageStyles = (...names: string[]): string[] => names.map((name) => `packages/browser/page/style/${name}.css`);
const FIRST_STYLES = [...pageStyles('base', 'layout', 'prose', 'welcome', 'tour'), STYLE_SHEETS.playground];
const WORKSHOP_STYLES = [
  STYLE_SHEETS.cards,
  STYLE_SHEETS.scene,
  STYLE_SHEETS.trials,
  ...pageStyles('simulation', 'editor', 'inspector', 'diagrams', 'guide', 'incident', 'room'),
];

const BEST_COMPRESSION = { level: 9, memLevel: 9 };

/** The whole browser edition, as one HTML document. */
export async function buildHtml(handout: Handout): Promise<string> {
  await refuseUnsupportedTests(COURSE_STEPS);
  const reference = new Reference(handout);
  const [runner, language, intake] = await Promise.all(
    [buildRunner(handout), buildLanguageService(handout), bundle(handout, 'worker/intake.ts', {})].map(async (script) =>
      gzipSync(await script, BEST_COMPRESSION).toString('base64'),
    ),
  );
  const script = await bundle(handout, 'page/main.ts', {
    'generated:page':
      dataModule({ workers: { runner }, release: releaseOf(ROOT) }) +
      packedDataModule({
        lessons: await Promise.all(ALL_STEPS.map((step) => lessonOf(handout, step))),
        articles: articlesIn(handout),
        documents: readAll(handout, [
          'docs/typescript.md',
          'docs/node-api.md',
          'docs/glossary.md',
          'docs/real-systems.md',
          'docs/next-steps.md',
          'incidents/README.md',
          ...ALL_STEPS.map(testFileOf),
          ...exampleTestsIn(handout),
          ...reference.documents(),
        ]),
      }),
  });
  // A browser runs each script as it arrives, so the tour does not wait for the workshop, nor that for the compiler.
  const scripts = [
    ...(await buildTour(handout)),
    styleElement(handout, WORKSHOP_STYLES),
    scriptElement(script),
    dataElement(LIBRARY_PART, packLibrary(handout)),
    dataElement(LATE_WORKERS.intake, intake!),
    dataElement(LATE_WORKERS.language, language!),
  ];
  const origin = `<meta name="handout" content="${stampOf(handout.limits)} ${handout.fingerprint()}">`;
  return handout
    .text('packages/browser/page/index.html')
    .replace(/^ +/gm, '')
    .replace('<!-- style -->', () => origin + styleElement(handout, FIRST_STYLES))
    .replace('<!-- script -->', () => scripts.join('\n'));
}

function packLibrary(handout: Handout): string {
  const list = (folder: string): string[] =>
    handout.names.filter((name) => posix.dirname(name) === folder).map((name) => posix.basename(name));
  const { version } = JSON.parse(readFileSync(findPackageJSON('chalk', import.meta.url)!, 'utf8')) as {
    version: string;
  };
  const part: LibraryPart = { files: readAll(handout, libraryInputs({ list })), chalk: version };
  return gzipSync(JSON.stringify(part), BEST_COMPRESSION).toString('base64');
}

function styleElement(handout: Handout, paths: readonly string[]): string {
  const sheets = paths.map((path) => handout.text(path));
  return `<style>${transformSync(sheets.join('\n'), { loader: 'css', minify: true }).code}</style>`;
}

function scriptElement(script: string): string {
  // esbuild escapes closing script tags, but an HTML comment opener also changes how a script element is parsed.
  return `<script>${script.replaceAll('<!--', '\\x3c!--')}</script>`;
}

function dataElement(id: string, base64: string): string {
  return `<script type="text/plain" id="${id}">${base64}</script>`;
}

/** The tour's script, followed by the recordings of withheld steps in the order in which it plays them. */
async function buildTour(handout: Handout): Promise<string[]> {
  const reference = new Reference(handout);
  // The instructions for authors and the claims would only delay the first picture.
  const file = handout.text(TOUR_FILE);
  const markdown = file.slice(file.indexOf('\n## ')).replace(/^<!-- claim.*\n/gm, '');
  const screens = parseTour(markdown, decisionsOf(ROOT));
  const runs = runsIn(screens);
  const decided = screens.flatMap(({ chapter, decision }) => (decision ? [[chapter.step, decision] as const] : []));
  const steps = ALL_STEPS.filter(({ number }) => runs.some(({ step }) => step === number));
  const script = await bundle(handout, 'tour/main.ts', {
    'generated:tour': dataModule({ markdown, decisions: Object.fromEntries(decided) }) + reference.nodesModule(steps),
  });
  const demos = await reference.demos();
  const trials = decided.flatMap(([, decision]) => decision.options.map(({ value }) => trialsFile(decision, value)));
  const files = [...new Set([...runs.map(tourDemoFile), ...trials])].filter((each) => each in demos);
  return [scriptElement(script), ...files.map((each) => dataElement(each, demos[each]!))];
}

export async function buildRunner(handout: Handout): Promise<string> {
  const reference = new Reference(handout);
  const files = {
    ...readAll(handout, ['src/gossip/types.ts']),
    ...reference.providedHelpers(),
    ...reference.files(),
    ...Object.fromEntries(Object.entries(await reference.demos()).filter(([path]) => !path.endsWith(TOUR_DEMO_SUFFIX))),
    ...scenarioFilesIn(handout),
  };
  const versions = ALL_STEPS.map((step) => ({
    hints: reference.hints(step),
    solutions: reference.versions(step),
    starters: reference.starters(step),
  }));
  return bundle(handout, 'worker/runner.ts', {
    'generated:files': dataModule({ files }),
    'generated:tests': testsModule(handout) + dataModule({ versions }),
  });
}

function buildLanguageService(handout: Handout): Promise<string> {
  const files = {
    ...readAll(handout, ['src/gossip/types.ts', 'steps/console.d.ts']),
    ...new Reference(handout).providedHelpers(),
  };
  const libraries = new Set(['es2025']);
  for (const name of libraries) {
    const text = readText(ROOT, `packages/browser/node_modules/typescript/lib/lib.${name}.d.ts`);
    files[`lib.${name}.d.ts`] = text;
    for (const [, next] of text.matchAll(/<reference lib="(.+?)"/g)) libraries.add(next!);
  }
  return bundle(handout, 'worker/language.ts', { 'generated:files': dataModule({ files }) });
}

/** The step tests also run in Node, where these modules use the process or the disk. */
const FAKES_FOR_TESTS: Readonly<Record<string, string>> = {
  'src/host/watchdog/cpu-limit.ts': 'packages/browser/worker/loop-limit.ts',
  'src/runner/tests/heartbeat.ts': 'packages/browser/fakes/heartbeat.ts',
  'src/course/scenario/save-replay.ts': 'packages/browser/fakes/save-replay.ts',
};

function sourceFor(imported: string): string {
  return (FAKES_FOR_TESTS[imported] ?? imported).replace(/^(src|packages)\//, './$&');
}

/** Splits modules as verify's loader does: test code may hold state and is reloaded, while src is loaded once. */
function testsModule(handout: Handout): string {
  const paths = new Set(['test/setup/rejections.ts', ...ALL_STEPS.map(testFileOf)]);
  const shared = new Set<string>();
  const imports = new Set<string>();
  const scripts: Record<string, string> = {};
  const sourceLines: Record<string, number[]> = {};
  for (const path of paths) {
    const scope = path.startsWith('test/setup/') ? undefined : TEST_SCOPE;
    const define = { ...scope?.define, 'import.meta.dirname': JSON.stringify(`/${posix.dirname(path)}`) };
    const options = { ...scope, loader: 'ts', format: 'cjs', define, sourcemap: true } as const;
    const { code, map } = transformSync(handout.text(path), options);
    // Only a specification's lines appear in messages.
    const isSpecification = path.endsWith('.test.ts');
    scripts[path] = isSpecification ? code : transformSync(code, { minifyWhitespace: true }).code;
    if (isSpecification) sourceLines[path] = sourceLinesOf(code, map);
    for (const [, variable, specifier = ''] of code.matchAll(/(?:(\w+) = )?require\("(.+?)"\)/g)) {
      const target = specifier.startsWith('.') ? posix.join(path, '..', specifier) : specifier;
      if (target.startsWith('test/')) paths.add(target);
      else if (target !== 'vitest' && !target.startsWith('steps/')) shared.add(target);
      if (variable === undefined || !shared.has(target)) continue;
      // Tests require shared modules at run time. Naming what they use lets the bundler check that it exists.
      for (const [, name] of code.matchAll(new RegExp(`\\b${variable}\\.(\\w+)`, 'g'))) {
        imports.add(`export { ${name} as '${target} ${name}' } from '${sourceFor(target)}';`);
      }
    }
  }
  const stepExports = ALL_STEPS.map((step) => testedExports(ROOT, step));
  const entries = [...shared].map((name) => `'${name}': require('${sourceFor(name)}')`);
  return [
    ...imports,
    dataModule({ scripts, sourceLines, stepExports }),
    `export const shared = { ${entries.join(', ')} };`,
  ].join('\n');
}

/** For each line of compiled code, the line of the source that it starts with. The compiler's helpers have 0. */
function sourceLinesOf(code: string, map: string): number[] {
  const sourceMap = new SourceMap(JSON.parse(map));
  return code.split('\n').map((text, index) => {
    const entry = sourceMap.findEntry(index, text.length - text.trimStart().length);
    return 'originalLine' in entry ? entry.originalLine + 1 : 0;
  });
}

function dataModule(data: object): string {
  return `export const { ${Object.keys(data).join(', ')} } = ${JSON.stringify(data)};`;
}

/** Many servers send the page uncompressed, and the lessons are a third of it. */
function packedDataModule(data: object): string {
  const packed = gzipSync(JSON.stringify(data), BEST_COMPRESSION).toString('base64');
  const names = Object.keys(data).join(', ');
  const importing = "import { gunzipJson } from './packages/browser/shared/gunzip-json.ts';";
  return `${importing} export const { ${names} } = gunzipJson('${packed}');`;
}
