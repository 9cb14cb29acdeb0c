// @ts-check
// Plain JavaScript that imports only Node built-ins, because it runs before the tools that read these files.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describeMissingFile } from '../../platform/fs/missing-file.js';
import { CONFLICT } from '../../platform/fs/merge-conflicts.js';
import { withoutFences } from '../../course/content/without-fences.js';
import { PACKAGE_LIST } from './package-list.js';

/** With a broken package.json, Node usually stops before any of our code runs. */
const SETTINGS = [
  'package.json',
  'tsconfig.json',
  'vitest.config.ts',
  'package-lock.json',
  'steps/tsconfig.json',
  PACKAGE_LIST,
];
/** These files are copied or displayed as text, so no parser would report their conflict markers. */
const PROVIDED_FILES = /^solutions\/[^/]+\/[\w-]+\.ts$|\/(tsconfig\.json|README\.md|hints\.md)$/;

/** Returns an error message if a config file is invalid or a provided file has merge conflicts. @param {string} root */
export function findConfigProblem(root) {
  const missing = ['package.json', 'tsconfig.json'].map((name) => join(root, name)).find((file) => !existsSync(file));
  if (missing !== undefined) return `${describeMissingFile(root, missing)}.`;
  const renamed = existsSync(join(root, 'steps')) ? undefined : readdirSync(root).find((name) => /^steps$/i.test(name));
  if (renamed !== undefined) return `The folder ${renamed} must be named steps (lowercase): rename it.`;
  const inSteps = ['steps', 'solutions']
    .flatMap((top) => listFolder(root, top))
    .flatMap((step) => listFolder(root, step));
  /** @param {string} name */
  const textOf = (name) => (existsSync(join(root, name)) ? readFileSync(join(root, name), 'utf8') : '');
  if (textOf('vitest.config.ts').includes('\0')) return 'vitest.config.ts is encoded as UTF-16: save it as UTF-8.';
  const names = [...SETTINGS, 'steps/console.d.ts', ...inSteps.filter((name) => PROVIDED_FILES.test(name))];
  // A lesson may show a conflict as an example.
  /** @param {string} name */
  const withoutExamples = (name) => (name.endsWith('.md') ? withoutFences(textOf(name)) : textOf(name));
  const conflicted = names.filter((name) => /^<{7} /m.test(withoutExamples(name)));
  if (conflicted.length === 0) {
    const all = names.filter((name) => name.endsWith('.json')).map((name) => whyNotJson(name, textOf(name)));
    return all.find(Boolean);
  }
  /** @param {string} name */
  const lineOf = (name) =>
    withoutExamples(name)
      .split('\n')
      .findIndex((line) => line.startsWith('<<<<<<< ')) + 1;
  const places = conflicted.map((name) => `${name}:${lineOf(name)}`).join(', ');
  return `${conflicted.length > 1 ? 'Each of ' : ''}${places} ${CONFLICT}.`;
}

/**
 * TypeScript allows comments and trailing commas in its settings, and npm does not.
 * @param {string} name
 * @param {string} saved
 */
function whyNotJson(name, saved) {
  /**
   * @param {string} all
   * @param {string} [string]
   */
  const blank = (all, string) => string ?? all.replace(/./g, ' ');
  const bare = saved.replace(/("(?:\\.|[^"\\])*")|\/\/.*|\/\*[^]*?\*\//g, blank).replace(/,(?=\s*[\]}])/g, ' ');
  const text = (name.includes('tsconfig') ? bare : saved).replace(/^\uFEFF/, '');
  try {
    JSON.parse(text.trimEnd() || '{}');
    return undefined;
  } catch (error) {
    const mark = text.split('\n').findIndex((line) => /^([=>|])\1{6}/.test(line)) + 1;
    if (mark > 0) return `${name}:${mark} ${CONFLICT}.`;
    // Node does not always report a position. Fall back to the first invalid token or extra comma.
    const words = text.replace(/"(?:\\.|[^"\\])*"|true|false|null|\d[\d.eE+-]*/g, (word) => '0'.repeat(word.length));
    const invalidAt = words.search(/[^-0{}[\]:, \t\r\n]|[,:[]\s*[,}]|,\s*]/);
    const at = Number(/position (\d+)/.exec(String(error))?.[1] ?? invalidAt);
    const where = at < 0 ? '' : ` at line ${text.slice(0, at).split('\n').length}`;
    return `${name} is not valid JSON${where}: undo your last change and save the file as UTF-8.`;
  }
}

/**
 * @param {string} root
 * @param {string} folder
 */
function listFolder(root, folder) {
  try {
    return readdirSync(join(root, folder)).map((name) => `${folder}/${name}`);
  } catch {
    return [];
  }
}
