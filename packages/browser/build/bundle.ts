import { dirname, join, sep } from 'node:path';
import { build, type Plugin } from 'esbuild';
import type { Handout } from '../../publishing/handouts.ts';
import { ROOT } from '../../../src/platform/fs/root.ts';
import { BUNDLED_COURSE } from '../../../src/course/declarations/bundled-course.ts';

const OWN_PACKAGE = join(import.meta.dirname, '..') + sep;
const PACKAGES = dirname(OWN_PACKAGE) + sep;

/**
 * Another package's modules do nothing on import, so a script needs only those whose exports it uses. The answer must
 * not depend on the importer: esbuild keeps the first one that arrives, and two builds would then differ.
 */
const ONLY_WHAT_IS_USED: Plugin = {
  name: 'only-what-is-used',
  setup({ onResolve }) {
    onResolve({ filter: /^\..*\.ts$/ }, ({ path: relative, resolveDir }) => {
      const path = join(resolveDir, relative);
      return path.startsWith(PACKAGES) && !path.startsWith(OWN_PACKAGE) ? { path, sideEffects: false } : undefined;
    });
  },
};

/** Bundles a file of this package into one script. `generated` holds the source of each `generated:` module. */
export async function bundle(
  handout: Handout,
  entry: string,
  generated: Readonly<Record<string, string>>,
): Promise<string> {
  const { outputFiles, metafile } = await build({
    absWorkingDir: ROOT,
    metafile: true,
    entryPoints: [join(import.meta.dirname, '..', entry)],
    bundle: true,
    write: false,
    minify: true,
    target: ['es2023', 'safari16.4'],
    logLevel: 'silent',
    tsconfigRaw: { compilerOptions: { alwaysStrict: true } },
    define: { global: 'globalThis', 'process.env': '{}', 'process.platform': '"browser"' },
    plugins: [virtualModules(generated), BUNDLED_COURSE, ONLY_WHAT_IS_USED],
  });
  // An input with a colon in its name is not a file.
  handout.checkBundled(Object.keys(metafile.inputs).filter((name) => !name.includes(':')));
  return outputFiles[0]!.text;
}

function virtualModules(generated: Readonly<Record<string, string>>): Plugin {
  // The lexer's WebAssembly build starts faster, but a browser may refuse to compile it.
  const lexer = "export * from 'es-module-lexer/minimal/js';";
  const sources: typeof generated = { ...generated, 'es-module-lexer/minimal': lexer };
  return {
    name: 'virtual-modules',
    setup({ onResolve, onLoad }) {
      onResolve({ filter: /^(generated:|es-module-lexer\/minimal$)/ }, ({ path }) => ({ path, namespace: 'virtual' }));
      onLoad({ filter: /./, namespace: 'virtual' }, ({ path }) => ({ contents: sources[path], resolveDir: ROOT }));
    },
  };
}
