import { join, relative } from 'node:path';
import { build, type Plugin } from 'esbuild';
import type { Handout } from '../../src/distribution/handout/handout.ts';
import { ROOT } from '../../src/platform/fs/root.ts';
import { slashed } from '../../src/platform/fs/slashed.ts';

/** Every module that needs an operating system, and its browser implementation in web/platform. */
const ADAPTERS: Readonly<Record<string, string>> = {
  'src/host/watchdog/cpu-limit.ts': 'loop-limit.ts',
  'src/host/watchdog/watch.ts': 'loop-limit.ts',
  'src/course/source/load-code.ts': 'load-code.ts',
  'src/course/challenge/load-isolated.ts': 'load-code.ts',
  'src/course/source/code-folder.ts': 'load-code.ts',
  'src/runner/tests/heartbeat.ts': 'heartbeat.ts',
  'src/platform/fs/root.ts': 'files.ts',
  'src/platform/fs/replace-file.ts': 'files.ts',
  'src/course/source/misplaced-files.ts': 'files.ts',
  'src/course/source/read-json.ts': 'files.ts',
  'es-module-lexer': 'lexer.ts',
  'node:fs': 'files.ts',
  'node:path': 'path.ts',
  'node:url': 'path.ts',
  'node:util': 'util.ts',
  'node:crypto': 'util.ts',
};

/** The grader's intake reads uploaded files instead of the workshop folder. */
const INTAKE_ADAPTERS: Readonly<Record<string, string>> = {
  ...ADAPTERS,
  'src/grade/archives/folder.ts': 'upload-fs-shim.ts',
  'node:fs': 'upload-fs-shim.ts',
  'node:zlib': 'zlib.ts',
};

const TOUR_ADAPTERS: Readonly<Record<string, string>> = {
  ...ADAPTERS,
  'src/recording/events/event-recorder.ts': 'not-in-tour.ts',
  'src/recording/cards/card-log.ts': 'not-in-tour.ts',
  'src/recording/events/requests.ts': 'not-in-tour.ts',
  'src/sim/clients/clients.ts': 'not-in-tour.ts',
};

/** Bundles a file in web/ into one script. `generated` holds the source of each `generated:` module. */
export async function bundle(
  handout: Handout,
  entry: string,
  generated: Readonly<Record<string, string>>,
): Promise<string> {
  const isIntake = entry === 'worker/intake.ts';
  const adapters = { 'worker/intake.ts': INTAKE_ADAPTERS, 'tour/main.ts': TOUR_ADAPTERS }[entry] ?? ADAPTERS;
  const { outputFiles, metafile } = await build({
    absWorkingDir: ROOT,
    metafile: true,
    entryPoints: [join(ROOT, 'web', entry)],
    bundle: true,
    write: false,
    minify: true,
    target: ['es2023', 'safari16.4'],
    logLevel: 'silent',
    tsconfigRaw: { compilerOptions: { alwaysStrict: true } },
    define: { 'process.env': '{}', 'process.platform': '"browser"' },
    inject: isIntake ? [join(ROOT, 'web', 'platform', 'buffer.ts')] : [],
    plugins: [browserPlatform(generated, adapters)],
  });
  // An input with a colon in its name is not a file.
  handout.checkBundled(Object.keys(metafile.inputs).filter((name) => !name.includes(':')));
  return outputFiles[0]!.text;
}

function browserPlatform(generated: Readonly<Record<string, string>>, adapters: typeof ADAPTERS): Plugin {
  const load = (name: string): { contents: string; resolveDir: string } | undefined => {
    // As an ES module, an adapter that lacks an imported name fails the build.
    const adapter = adapters[name] && `export * from './web/platform/${adapters[name]}';`;
    const contents = generated[name] ?? adapter;
    return contents === undefined ? undefined : { contents, resolveDir: ROOT };
  };
  return {
    name: 'browser-platform',
    setup({ onResolve, onLoad }) {
      onResolve({ filter: /^(node:|generated:|\.|es-module-lexer$)/ }, ({ path, resolveDir }) => {
        const name = path.startsWith('.') ? slashed(relative(ROOT, join(resolveDir, path))) : path;
        return load(name) && { path: name, namespace: 'browser' };
      });
      onLoad({ filter: /./, namespace: 'browser' }, ({ path }) => load(path));
    },
  };
}
