// Which packages are there. Plain JavaScript, with imports from Node alone.
import { existsSync, readFileSync, realpathSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { NPM } from '../../platform/process/npm-command.js';
import { describeConflictError } from '../../platform/fs/merge-conflicts.js';

/** What `package.json` says. Some editors put a mark before its first letter, which Node and npm pass over. @param {string} root */
export function readPackage(root) {
  return JSON.parse(readFileSync(join(root, 'package.json'), 'utf8').replace(/^\uFEFF/, ''));
}

/** What the workshop imports, directly or through other packages, and Node does not find. @param {string} root */
export function missingPackages(root) {
  const [missing, found] = [new Set(), new Set([root])];
  for (const user of found) {
    const { dependencies = {}, optionalDependencies = {} } = readPackage(user);
    const folders = placesForPackages(resolve(user));
    for (const name of Object.keys(dependencies).filter((each) => !(each in optionalDependencies))) {
      const there = folders.map((folder) => join(folder, name)).find(isPackage);
      const isOthers = user === root && there !== undefined && there !== join(folders[0], name);
      if (there === undefined || (isOthers && isOlder(there, dependencies[name]))) missing.add(name);
      else found.add(realpathSync(there));
    }
  }
  return [...missing];
}

/**
 * The installed packages whose versions are not the ones that the workshop asks for, as after an update.
 * @param {string} root
 * @returns {string[]}
 */
export function outdatedPackages(root) {
  const has = (/** @type {string} */ name) => existsSync(join(root, 'node_modules', name));
  const ranges = Object.entries(readPackage(root).dependencies ?? {});
  const outdated = ranges.filter(([name, range]) => isOutside(versionIn(join(root, 'node_modules', name)), range)).map(([name]) => name);
  // Other package managers do not follow npm's lock file.
  const isByNpm = has('.package-lock.json') && !['.modules.yaml', '.yarn-state.yml', '.yarn-integrity'].some(has);
  for (const [path, { version }] of isByNpm ? lockedPackages(root) : []) {
    const installed = versionIn(join(root, path));
    if (version && installed && installed !== version) outdated.push(path.split('node_modules/').at(-1));
  }
  return [...new Set(outdated)];
}

/** @param {string} folder */
function versionIn(folder) {
  try {
    return existsSync(folder) ? readPackage(folder).version : undefined;
  } catch {
    return undefined;
  }
}

/**
 * Understands the ranges that `npm install` writes: `1.2.3`, `~1.2.3` and `^1.2.3`. Any other counts as met.
 * @param {string | undefined} version
 * @param {string} range
 */
function isOutside(version, range) {
  const [, operator, lowest] = /^([~^]?)(\d+\.\d+\.\d+)$/.exec(range) ?? [];
  if (version === undefined || lowest === undefined) return false;
  const [has, needs] = [version, lowest].map((each) => each.split('.', 3).map((part) => parseInt(part, 10)));
  const differing = has.findIndex((part, index) => part !== needs[index]);
  const fixedParts = { '': 3, '~': 2, '^': needs[0] === 0 ? 2 : 1 }[operator];
  return differing !== -1 && (differing < fixedParts || has[differing] < needs[differing]);
}

/** A project in a folder above may have a version that is too old. */
function isOlder(folder, range) {
  const numbersOf = (version) => /\d+(\.\d+)?/.exec(version)?.[0];
  const [has, needs] = [readPackage(folder).version, range].map(numbersOf);
  return has !== undefined && needs !== undefined && has.localeCompare(needs, 'en', { numeric: true }) < 0;
}

/** Where `import` looks: with workspaces, that is above our folder. Unlike `require`, it ignores pnpm's NODE_PATH. */
function placesForPackages(folder) {
  return [join(folder, 'node_modules'), ...(dirname(folder) === folder ? [] : placesForPackages(dirname(folder)))];
}

function isPackage(folder) {
  try {
    return existsSync(folder) && Boolean(readPackage(folder));
  } catch {
    return false;
  }
}

/** The folders that an install makes on this machine, from the root. @param {string} root */
export function packageFolders(root) {
  const fits = (allowed, ours) => allowed === undefined || allowed.includes(ours);
  return lockedPackages(root)
    .filter(([, { os, cpu }]) => fits(os, process.platform) && fits(cpu, process.arch))
    .map(([path]) => path);
}

/** The lock file's entry for each package, with its folder. @param {string} root */
function lockedPackages(root) {
  const lock = join(root, 'package-lock.json');
  const { packages = {} } = JSON.parse((existsSync(lock) && readFileSync(lock, 'utf8').trim()) || '{}');
  return Object.entries(packages).filter(([path]) => path !== '');
}

/** How Windows, macOS and Linux say it. For some of what security software does, Windows knows no word but UNKNOWN. */
const BLOCKED = /\b(EPERM|EACCES)\b|spawn\w* (\S+ )?UNKNOWN|access is denied|has been blocked|has blocked this file|operation not permitted|permission denied|failed to map segment/i;

/** One sentence about an error that means: a program in a package may not run. */
export function tellWhatIsBlocked(error) {
  let text = `${error?.message ?? error}`;
  // rolldown chains one cause for each place where it has looked.
  for (let cause = error?.cause; cause instanceof Error; cause = cause.cause) text += ` ${cause.message}`;
  if (!/spawn|binding|dlopen|\.node\b/.test(text) || !BLOCKED.test(text)) return undefined;
  return 'A program in node_modules was blocked from running, most likely by security software: add an exception, or ask your administrator.';
}

/** One sentence about an error that means: the packages are not all there, may not run, or are those of another system. */
export function tellWhatIsMissing(error) {
  const text = String(error?.message ?? error);
  const missing = /^Cannot find package '((?:@[^\\/']+\/)?[^\\/'.][^\\/']*)' imported/.exec(text)?.[1];
  if (missing !== undefined) return `The package ${missing} is missing: run ${NPM} ci and try again.`;
  const unread = /^Error parsing: (.*package\.json)$/.exec(text)?.[1];
  if (unread !== undefined) return `${unread} cannot be read: save it as JSON, in UTF-8 without a byte order mark (BOM).`;
  const torn = describeConflictError(text);
  if (torn !== undefined) return torn;
  const blocked = tellWhatIsBlocked(error);
  if (blocked !== undefined) return blocked;
  const half = /^The service (was stopped|is no longer running)/.test(text) ? 'esbuild' : HALF_THERE.map((form) => form.exec(text)?.[1]).find((name) => name !== undefined);
  if (half !== undefined) return `The package ${half.replace('\\', '/')} is incomplete or corrupted: run ${NPM} ci and try again; ${IF_AGAIN}.`;
  // Node names no file when one ends in its middle. Ours go through esbuild, which fails in another way.
  if (error instanceof SyntaxError && /at (compileSourceTextModule|wrapSafe) /.test(error.stack)) {
    return `A file in node_modules is corrupted: run ${NPM} ci and try again.`;
  }
  if (!NO_PROGRAM.test(text)) return undefined;
  // If only its program was taken away, esbuild says that the package it needs is the wrong one.
  const isForeign = /another platform/.test(text) && !/("[^"]+") package is present[^"]*\1/.test(text);
  const what = isForeign ? 'The packages were installed for another platform' : 'A binary in node_modules is missing or corrupted';
  return `${what}: run ${NPM} ci --include=optional and try again; ${IF_AGAIN}.`;
}

const NO_PROGRAM = /another platform|Executable not found|Unable to resolve @typescript|native binding|not be found, and is needed by esbuild|find module '[^']*\.node'/;
/** A program that was taken away or emptied looks like one that never came. */
export const IF_AGAIN = 'if that does not help, allow node_modules in your security software';

/** What is said of a package whose files are not all there, or end in their middle: an install was broken off, or the disk was full. */
const HALF_THERE = [
  /^Cannot find module '(esbuild)'/,
  /^Cannot find (?:module|package) '[^']*[\\/]node_modules[\\/]((?:@[^\\/]+[\\/])?[^\\/']+)/,
  /^Invalid package config .*[\\/]node_modules[\\/]((?:@[^\\/]+[\\/])?[^\\/]+)[\\/]package\.json/,
  /^The requested module '((?:@[^/']+\/)?[^./'][^/':]*)(?:\/[^']*)?' does not provide an export/,
];
