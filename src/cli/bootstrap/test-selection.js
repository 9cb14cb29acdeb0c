// @ts-check
// Chooses the Vitest projects for `npm test`. Plain JavaScript, because it runs before the module hooks are registered.
import { existsSync } from 'node:fs';
import { isAbsolute, join, relative, resolve } from 'node:path';
import { importPackages } from './package-list.js';

const QUICK_PROJECTS = ['rooms', 'solutions'];
/** `your-code` takes over the tests of the steps that are begun from `solutions`. */
const FILTERED_PROJECTS = ['your-code', 'course', 'exhaustive', 'programs', 'instructor', 'journeys', 'windows'];
const UPDATE_MODES = ['all', 'new', 'none', 'true', 'false'];

/**
 * Without a filter, only the quick projects run. A filter can match a file in any project.
 * @param {string} root
 * @param {string} cwd the folder in which the command was typed
 * @param {readonly string[]} typed
 * @returns {Promise<{ args: string[], missingPackages: string[] }>} Vitest's arguments, and folders that need `npm ci`
 */
export async function selectTests(root, cwd, typed) {
  // Vitest would take a path after -u for its value, and update every snapshot.
  const args = typed.map((arg, index) =>
    ['-u', '--update'].includes(arg) && !UPDATE_MODES.includes(typed[index + 1] ?? '') ? '--update=all' : arg,
  );
  const { parseCLI } = await import('vitest/node');
  // The parser would print the help, and Vitest would then print it again.
  const toParse = args.filter((arg) => !['--help', '-h'].includes(arg));
  const { filter, options } = parseCLI(['vitest', 'run', ...toParse], { allowUnknownOptions: true });
  const paths = new Map(filter.map(String).map((text) => [text, fromRoot(root, cwd, text)]));
  const searched = options.project === undefined ? [...paths.values()] : [];
  // These run a learner's code or need a browser, so a filter has to name their folder.
  /** @type {import('../command.ts').Project[]} */
  const suites = [{ suite: 'steps', folder: 'steps' }, ...(await importPackages(root)).flatMap(suitesOf)];
  const named = suites.filter(({ folder }) => searched.some((path) => overlaps(path, folder)));
  const projects = [
    ...QUICK_PROJECTS,
    ...(searched.length > 0 ? FILTERED_PROJECTS : []),
    ...named.map(({ suite }) => suite),
  ];
  const packages = new Set(named.flatMap(({ installs = [] }) => installs));
  return {
    args: [...projects.map((name) => `--project=${name}`), ...args.map((arg) => paths.get(arg) ?? arg)],
    missingPackages: [...packages].filter((folder) => !existsSync(join(root, folder, 'node_modules'))),
  };
}

/** @param {import('../command.ts').Package} index */
function suitesOf({ projects = [] }) {
  return projects.filter(({ suite }) => suite !== undefined);
}

/**
 * Whether a path is in the folder, or contains it.
 * @param {string} path
 * @param {string} folder
 */
function overlaps(path, folder) {
  const name = path.replace(/\/?$/, '/');
  return name.startsWith(`${folder}/`) || `${folder}/`.startsWith(name);
}

/**
 * Makes a path relative to the root, where Vitest runs. Any other filter stays as it is.
 * @param {string} root
 * @param {string} cwd
 * @param {string} filter may end with a line number, as in `merge.test.ts:12`
 * @returns {string}
 */
function fromRoot(root, cwd, filter) {
  const text = filter.replaceAll('\\', '/');
  const name = text.replace(/:\d+$|\/$/, '');
  const path = relative(root, resolve(cwd, name)).replaceAll('\\', '/');
  const isInRoot = path !== '' && !path.startsWith('..') && !isAbsolute(path);
  if (!isInRoot || !existsSync(join(root, path))) return text;
  return path + text.slice(name.length);
}
