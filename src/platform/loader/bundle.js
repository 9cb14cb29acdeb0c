// @ts-check
/**
 * Loads a program from a cached bundle. Importing hundreds of files one by one takes longer than the work of most
 * commands, even with Node's own type stripping and compile cache. The bundle is rebuilt whenever one of its source
 * files has changed.
 */
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, join, relative } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { entryFor, esbuild, readEntry, TARGET, writeEntry } from './cache.js';
import { listSharedModules, SHARED_MODULES } from './list-shared-modules.js';

const THIS_FILE = fileURLToPath(import.meta.url);
const ROOT = join(dirname(THIS_FILE), '..', '..', '..');
/** Packages that have native parts or are large, and are loaded only when a command needs them. */
const EXTERNAL = ['esbuild', 'tsx', 'typescript', 'vite', 'vitest', 'yaml'];
/** Bundled code calls this global to get the `import.meta` of its source file. */
const META = 'rumor-has-it:meta';

/**
 * Returns the exports of each of `modules`, which share one bundle. If they cannot be bundled, they are imported file
 * by file, which also reports any error.
 * @param {readonly string[]} modules absolute paths
 * @param {RegExp} [omit] dynamic imports that this process will never run
 * @returns {Promise<any[]>}
 */
export async function loadProgram(modules, omit) {
  const program = modules.map((file) => relative(ROOT, file));
  // Coverage is counted by source file.
  const bundle = process.env.NODE_V8_COVERAGE ? undefined : await bundleOf(program, omit).catch(() => undefined);
  if (bundle === undefined) {
    await import('./register.js');
    return Promise.all(modules.map((file) => import(pathToFileURL(file).href)));
  }
  Reflect.set(globalThis, Symbol.for(META), metaOf);
  return createRequire(import.meta.url)(bundle);
}

/** @param {string} source */
function metaOf(source) {
  const filename = join(ROOT, source);
  return { filename, dirname: dirname(filename), url: pathToFileURL(filename).href };
}

/**
 * @param {readonly string[]} program relative to the root
 * @param {RegExp | undefined} omit
 */
async function bundleOf(program, omit) {
  const settings = [TARGET, readFileSync(THIS_FILE, 'utf8'), ...program, String(omit)];
  const manifest = entryFor(settings, 'txt');
  /** @param {ReadonlyMap<string, string | undefined>} sources */
  const entryOf = (sources) =>
    entryFor([...settings, ...[...sources].map(([name, text]) => `${name}\0${text}`)], 'cjs');

  const known = readEntry(manifest)?.split('\n') ?? [];
  const cached = entryOf(new Map(known.map((name) => [name, readSource(name)])));
  if (readEntry(cached) !== undefined) return cached;
  if (!writeEntry(manifest, known.join('\n'))) return undefined;

  const { code, sources } = await build(program, omit);
  // esbuild's process would keep the 100 MB that bundling takes. It starts again when it is needed.
  await esbuild().stop();
  const entry = entryOf(sources);
  return writeEntry(entry, code) && writeEntry(manifest, [...sources.keys()].join('\n')) ? entry : undefined;
}

/** @param {string} name */
function readSource(name) {
  try {
    return readFileSync(join(ROOT, name), 'utf8');
  } catch {
    return undefined;
  }
}

/**
 * @param {readonly string[]} program
 * @param {RegExp | undefined} omit
 */
async function build(program, omit) {
  /** The text that went into the bundle, in case a file changes during the build. @type {Map<string, string>} */
  const sources = new Map();
  /** @param {import('esbuild').PluginBuild} builder */
  const setup = (builder) => {
    builder.onResolve({ filter: /\.ts$/ }, ({ path, kind }) =>
      kind === 'dynamic-import' && omit?.test(path) ? { external: true } : undefined,
    );
    builder.onLoad({ filter: /\.[jt]s$/ }, ({ path }) => {
      const name = relative(ROOT, path);
      const text = readFileSync(path, 'utf8');
      sources.set(name, text);
      if (path === SHARED_MODULES) return { contents: listSharedModules(ROOT, sources) };
      const meta = `globalThis[Symbol.for('${META}')](${JSON.stringify(name)})`;
      return {
        contents: text.replace(/(?<!['"`])\bimport\.meta(?=\.)/g, () => meta),
        loader: path.endsWith('.ts') ? 'ts' : 'js',
      };
    });
  };
  const modules = program.map((name) => `require(${JSON.stringify(join(ROOT, name))})`);
  const { outputFiles } = await esbuild().build({
    stdin: { contents: `module.exports = [${modules.join()}];`, resolveDir: ROOT },
    absWorkingDir: ROOT,
    bundle: true,
    write: false,
    platform: 'node',
    format: 'cjs',
    target: TARGET,
    external: EXTERNAL,
    tsconfigRaw: { compilerOptions: { alwaysStrict: true } },
    logLevel: 'silent',
    plugins: [{ name: 'sources', setup }],
  });
  // Files load in a random order, and the same sources must give the same entry.
  return { code: outputFiles[0]?.text ?? '', sources: new Map([...sources].sort(([a], [b]) => (a < b ? -1 : 1))) };
}
