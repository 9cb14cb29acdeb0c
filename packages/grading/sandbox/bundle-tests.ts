import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { basename, join, relative, resolve, sep } from 'node:path';
import { build, type BuildFailure, type Plugin } from 'esbuild';
import { describeMissingFile } from '../../../src/platform/fs/missing-file.js';
import { ROOT } from '../../../src/platform/fs/root.ts';
import { slashed } from '../../../src/platform/fs/slashed.ts';
import { testFileOf, type Step } from '../../../src/course/content/step.ts';
import { UsageError } from '../../../src/platform/refusal.ts';
import { TEST_SCOPE } from '../../../src/runner/quick/test-scope.ts';
import { BUNDLED_COURSE } from '../../../src/course/declarations/bundled-course.ts';

/** Everything of ours that goes into a cell. */
export interface Kit {
  /** The process. */
  readonly cell: string;
  /** The body of a function that runs in the realm first, and returns the `Realm`. */
  readonly realm: string;
  /** The tests, by step folder. */
  readonly tests: Readonly<Record<string, string>>;
  /** Changes when anything does that the tests of a step run with, by step folder. */
  readonly fingerprints: Readonly<Record<string, string>>;
}

const HERE = import.meta.dirname;

/** Compiles the pristine tests of this repository, and the cell they run in. */
export async function compileKit(steps: readonly Step[]): Promise<Kit> {
  const files = steps.map((step) => join(ROOT, testFileOf(step)));
  const missing = files.find((file) => !existsSync(file));
  if (missing !== undefined) throw new UsageError(describeMissingFile(ROOT, missing));
  const [[cell], realm, tests] = await Promise.all([
    bundle([join(HERE, 'guest', 'cell.ts')], { platform: 'node' }),
    bundleRealm(),
    bundleTests(files),
  ]);
  const byStep = Object.fromEntries(steps.map((step, i) => [step.folder, tests[i]!]));
  const fingerprints = Object.fromEntries(steps.map(({ folder }) => [folder, createHash('sha256').update(JSON.stringify([process.version, cell, realm, byStep[folder]])).digest('hex')]));
  return { cell: cell!, realm, tests: byStep, fingerprints };
}

/** `sourcemap` adds a comment to the end of each script, and changes nothing else. */
export function bundleTests(files: readonly string[], sourcemap: 'inline' | false = false): Promise<string[]> {
  const { supported, banner, footer, define } = TEST_SCOPE;
  return bundle(files, {
    platform: 'neutral',
    format: 'cjs',
    plugins: [asInRealm(), BUNDLED_COURSE],
    supported,
    banner: { js: banner },
    footer: { js: footer },
    define: { ...DEFINED, ...UNNAMED, ...ABSENT, ...define },
    sourcemap,
  });
}

/**
 * Vitest's `expect` keeps its state on `globalThis`, where a submission could add an equality tester that accepts
 * anything. So it gets a private one, and the classes that it uses but a realm lacks.
 */
const PRIVATE_SCOPE = 'const globalThis = { WeakRef }; class Event {} class URL {} class EventTarget { dispatchEvent() {} }';

async function bundleRealm(): Promise<string> {
  const [[shim], [realm]] = await Promise.all([
    bundle([join(HERE, 'guest', 'test-runner.ts')], { platform: 'neutral', globalName: 'shim' }),
    bundle([join(HERE, 'guest', 'realm.ts')], { platform: 'neutral', globalName: 'opened' }),
  ]);
  return `"use strict";\nconst vitest = ((Proxy) => { ${PRIVATE_SCOPE}\n${shim}\nreturn shim; })(Proxy);\n${realm}\nreturn opened.realm;`;
}

const DEFINED = { 'process.env': '{}', 'import.meta.dirname': '""' };

/**
 * A registered symbol is known to whoever knows its name. An error that carries one of fast-check's is, to it,
 * a case that does not count, and a property without cases is never found to fail.
 */
const UNNAMED = { 'Symbol.for': 'Symbol' };

/** What fast-check looks for and a realm has only a part of. */
const ABSENT = { Buffer: 'undefined' };

/** Returns a complete script for each entry. A file that several of them import is parsed only once. */
async function bundle(entries: readonly string[], options: Parameters<typeof build>[0]): Promise<string[]> {
  const { outputFiles } = await build({
    entryPoints: entries.map((entry, index) => ({ in: entry, out: String(index) })),
    outdir: ROOT,
    bundle: true,
    write: false,
    target: 'es2023',
    format: 'iife',
    logLevel: 'silent',
    mainFields: ['module', 'main'],
    conditions: ['import'],
    define: DEFINED,
    plugins: [BUNDLED_COURSE],
    ...options,
  }).catch((error: Partial<BuildFailure>) => {
    const { location, text } = error.errors?.[0] ?? {};
    // `describeBuildFailure` explains a file in UTF-16.
    throw location && !location.lineText.includes('\0')
      ? new UsageError(`${location.file}:${location.line}: ${text}`)
      : error;
  });
  return entries.map((_, index) => outputFiles!.find(({ path }) => basename(path) === `${index}.js`)!.text);
}

/** What the tests import that a realm does not have, and what stands there instead. */
const STAND_INS: Readonly<Record<string, string>> = {
  // The host stops what does not come back, and the world is forbidden for good.
  [resolve(ROOT, 'src/host/watchdog/cpu-limit.ts')]: 'export const stopIfEndless = (_, body) => body(); export const renewTimeLimit = () => {};',
  [resolve(ROOT, 'src/host/node/forbid-globals.ts')]: 'export const withoutWorld = (body) => body(); export const forbidWorld = () => () => {};',
  [resolve(ROOT, 'src/runner/tests/heartbeat.ts')]: 'export const beat = () => {}; export const tellFailure = () => {}; export const patienceSeconds = () => 2;',
  // Repeating a failed test would count against its time limit, and could change the state that later tests see.
  [resolve(ROOT, 'test/support/gap-checks.ts')]: 'export const checkGaps = () => {}; export const findGapFault = () => {}; export const noteFailure = () => {};',
  [resolve(ROOT, 'src/recording/replicas/frames.ts')]: 'export const failureFrames = () => [];',
  // Replays name paths and hashes; those that need a file are left out of the message afterwards.
  [resolve(ROOT, 'src/platform/fs/root.ts')]: "export const ROOT = '';",
  [resolve(ROOT, 'src/platform/fs/replace-file.ts')]: 'export const replaceFile = () => {};',
  'node:path': "export const join = (...parts) => parts.join('/'); export const resolve = join;",
  'node:crypto': "const hash = { update: () => hash, digest: () => 'saved000' }; export const createHash = () => hash;",
};

/** Leads the imports of the tests: to the stranger's code by name, and to stand-ins for what is no part of a realm. */
function asInRealm(): Plugin {
  const steps = join(ROOT, 'steps');
  return {
    name: 'as-in-realm',
    setup({ onResolve, onLoad }) {
      onResolve({ filter: /.*/ }, ({ path, resolveDir }) => {
        if (path === 'vitest') return { path, external: true };
        const target = path.startsWith('.') ? resolve(resolveDir, path) : path;
        if (target in STAND_INS) return { path: target, namespace: 'stand-in' };
        if (target.startsWith(steps + sep)) return { path: `steps/${slashed(relative(steps, target))}`, external: true };
        if (target.startsWith('node:'))
          return { errors: [{ text: `the tests import ${target}, which is not available in the sandbox` }] };
        return undefined;
      });
      onLoad({ filter: /.*/, namespace: 'stand-in' }, ({ path }) => ({ contents: STAND_INS[path]!, loader: 'js' }));
    },
  };
}
