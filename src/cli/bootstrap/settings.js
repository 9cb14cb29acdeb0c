// @ts-check
// Plain JavaScript, with imports from Node alone: the tools that read these files have not been loaded yet.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { tellMissingFile } from '../../platform/fs/missing-file.js';
import { CONFLICT } from '../../platform/fs/merge-conflicts.js';
import { withoutFences } from '../../course/content/without-fences.js';

/** With a broken package.json, Node usually stops before any of our code runs. */
const SETTINGS = ['package.json', 'tsconfig.json', 'vitest.config.ts', 'package-lock.json', 'steps/tsconfig.json'];
/** These are copied or shown as text, so no parser would stop at the marks. */
const GIVEN = /^solutions\/[^/]+\/[\w-]+\.ts$|\/(tsconfig\.json|README\.md|hints\.md)$/;

/** One sentence if the settings are broken, or git has left conflicts in what is given. @param {string} root */
export function refuseSettings(root) {
  const missing = ['package.json', 'tsconfig.json'].map((name) => join(root, name)).find((file) => !existsSync(file));
  if (missing !== undefined) return `${tellMissingFile(root, missing)}.`;
  const renamed = existsSync(join(root, 'steps')) ? undefined : readdirSync(root).find((name) => /^steps$/i.test(name));
  if (renamed !== undefined) return `The folder ${renamed} must be named steps (lowercase): rename it.`;
  const inSteps = ['steps', 'solutions'].flatMap((top) => below(root, top)).flatMap((step) => below(root, step));
  /** @param {string} name */
  const textOf = (name) => (existsSync(join(root, name)) ? readFileSync(join(root, name), 'utf8') : '');
  if (textOf('vitest.config.ts').includes('\0')) return 'vitest.config.ts is encoded as UTF-16: save it as UTF-8.';
  const names = [...SETTINGS, 'steps/console.d.ts', ...inSteps.filter((name) => GIVEN.test(name))];
  // A lesson may show a conflict as an example.
  /** @param {string} name */
  const withoutExamples = (name) => (name.endsWith('.md') ? withoutFences(textOf(name)) : textOf(name));
  const torn = names.filter((name) => /^<{7} /m.test(withoutExamples(name)));
  if (torn.length === 0) {
    const all = names.filter((name) => name.endsWith('.json')).map((name) => whyNotJson(name, textOf(name)));
    return all.find(Boolean);
  }
  /** @param {string} name */
  const lineOf = (name) =>
    withoutExamples(name)
      .split('\n')
      .findIndex((line) => line.startsWith('<<<<<<< ')) + 1;
  const places = torn.map((name) => `${name}:${lineOf(name)}`).join(', ');
  return `${torn.length > 1 ? 'Each of ' : ''}${places} ${CONFLICT}.`;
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
    // Node does not always say where. Then it is the first word that JSON does not have, or a comma too many.
    const words = text.replace(/"(?:\\.|[^"\\])*"|true|false|null|\d[\d.eE+-]*/g, (word) => '0'.repeat(word.length));
    const odd = words.search(/[^-0{}[\]:, \t\r\n]|[,:[]\s*[,}]|,\s*]/);
    const at = Number(/position (\d+)/.exec(String(error))?.[1] ?? odd);
    const where = at < 0 ? '' : ` at line ${text.slice(0, at).split('\n').length}`;
    return `${name} is not valid JSON${where}: undo your last change and save the file as UTF-8.`;
  }
}

/**
 * @param {string} root
 * @param {string} folder
 */
function below(root, folder) {
  try {
    return readdirSync(join(root, folder)).map((name) => `${folder}/${name}`);
  } catch {
    return [];
  }
}
