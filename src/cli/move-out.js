// @ts-check
// Copies the workshop out of `node_modules` when it was installed as a package. Plain JavaScript, because it runs
// before TypeScript can be loaded.
import {
  copyFileSync,
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join, relative, sep } from 'node:path';
import { PACKED_FILE } from '../platform/fs/packed-file.js';

const NAME = 'rumor-has-it';
/** Files that package managers and the operating system add to an otherwise empty folder. */
const INSTALL_ARTIFACTS =
  /^(\..*|node_modules|package(-lock)?\.json|pnpm-.*|.*\.(tgz|tar|gz|lockb?|Identifier)|desktop\.ini|Thumbs\.db)$/;

/** Whether this copy was installed by a package manager. @param {string} root */
export function isPutAway(root) {
  return root.split(sep).includes('node_modules');
}

/**
 * Copies the workshop into `cwd` on first use, because learners should not edit `node_modules` and Node loads no
 * TypeScript there. Dependencies resolve from the parent folder. Returns the workshop's folder, or prints an error and
 * returns undefined.
 * @param {string} root
 * @param {string} cwd
 */
export function moveOut(root, cwd) {
  const folder = join(cwd, NAME);
  // People often give their empty folder the name of the workshop.
  const found = findEnclosingWorkshop(cwd) ?? [folder, join(folder, NAME)].find(canStart);
  if (found !== undefined) return found;
  if (isOtherProject(root, folder)) {
    process.stderr.write(`${folder} already exists and is not a workshop folder: try again in an empty folder.\n`);
    return undefined;
  }
  /** @param {string} part */
  const isGenerated = (part) => part === 'node_modules' || part === '.workshop';
  /** @param {string} path */
  const nameOf = (path) => relative(root, path);
  /** @param {string} path */
  const shouldCopy = (path) => nameOf(path) !== 'rumor.js' && !nameOf(path).split(sep).some(isGenerated);
  try {
    cpSync(root, folder, {
      recursive: true,
      dereference: true,
      filter: (from, to) => shouldCopy(from) && canOverwrite(from, to),
    });
    restoreUnpackedFiles(folder);
    notePackedSteps(root, folder);
    if (readdirSync(cwd).every((name) => name === NAME || INSTALL_ARTIFACTS.test(name))) writeForwarders(cwd);
    // Copied last to mark the copy as complete, so that an interrupted copy is retried.
    copyFileSync(join(root, 'rumor.js'), join(folder, 'rumor.js'));
  } catch (error) {
    const { code, message } = /** @type {NodeJS.ErrnoException} */ (error);
    const why = `Cannot write the workshop to ${folder} (${code ?? message}).`;
    process.stderr.write(`${why} Try again in a writable folder with enough disk space.\n`);
    return undefined;
  }
  process.stderr.write(`The workshop is in ${folder}. Run your next commands there: cd ${NAME}\n`);
  return folder;
}

/**
 * The package's maker may have worked on the steps. The first command replaces those files: see `packed-steps.ts`.
 * @param {string} root
 * @param {string} folder
 */
function notePackedSteps(root, folder) {
  const steps = join(root, 'steps');
  const names = readdirSync(steps, { recursive: true, encoding: 'utf8' }).filter((name) => name.endsWith('.ts'));
  const texts = names.map((name) => [name.replaceAll(sep, '/'), readFileSync(join(steps, name), 'utf8')]);
  mkdirSync(join(folder, '.workshop'), { recursive: true });
  writeFileSync(join(folder, PACKED_FILE), JSON.stringify(Object.fromEntries(texts)));
}

/** @param {string} folder */
function canStart(folder) {
  return ['rumor.js', 'src/cli/launch.js'].every((name) => existsSync(join(folder, name)));
}

/**
 * Another project's package.json would not be overwritten, and the workshop cannot run with it.
 * @param {string} root
 * @param {string} folder
 */
function isOtherProject(root, folder) {
  const file = join(folder, 'package.json');
  // The name is unreliable, because `npm init` takes it from the folder. Even an edited copy of ours lists Vitest.
  return !canOverwrite(join(root, 'package.json'), file) && !readFileSync(file, 'utf8').includes('"vitest"');
}

/**
 * An existing file may be the learner's work, so only a truncated copy is overwritten.
 * @param {string} from
 * @param {string} to
 */
function canOverwrite(from, to) {
  if (!existsSync(to) || statSync(from).isDirectory()) return true;
  const existing = readFileSync(to);
  return readFileSync(from).subarray(0, existing.length).equals(existing);
}

/**
 * Learners may run the package's command again from inside the workshop.
 * @param {string} folder
 * @returns {string | undefined}
 */
function findEnclosingWorkshop(folder) {
  if (isPutAway(folder) || dirname(folder) === folder) return undefined;
  const isWorkshop = canStart(folder) && existsSync(join(folder, 'steps'));
  return isWorkshop ? folder : findEnclosingWorkshop(dirname(folder));
}

/**
 * Makes the commands work in the parent folder too. Without a package.json there, `npx rumor` would fetch an unrelated
 * package of that name.
 * @param {string} cwd
 */
function writeForwarders(cwd) {
  const entryPoint = `${NAME}/rumor.js`;
  const pointer = `import('./${entryPoint}').catch((error) => {
  if (error.code !== 'ERR_MODULE_NOT_FOUND') throw error;
  console.error('The folder ${NAME} was moved or renamed: run your commands in the new folder.');
  process.exitCode = 1;
});
`;
  writeFileSync(join(cwd, 'rumor.js'), pointer);
  // For `npx rumor`, Windows would open rumor.js as a document. It takes a .cmd first.
  copyFileSync(join(cwd, NAME, 'rumor.cmd'), join(cwd, 'rumor.cmd'));
  // Without it, npm asks its registry for a newer npm when you type a command here.
  if (!existsSync(join(cwd, '.npmrc'))) writeFileSync(join(cwd, '.npmrc'), 'update-notifier=false\n');
  const file = join(cwd, 'package.json');
  const existing = existsSync(file)
    ? readInstallManifest(file)
    : { name: 'workshop', private: true, bin: { rumor: entryPoint } };
  if (existing === undefined) return;
  const scripts = { start: `node ${entryPoint} start`, test: `node ${entryPoint} test`, ...existing.scripts };
  writeFileSync(file, `${JSON.stringify({ ...existing, scripts }, null, 2)}\n`);
}

/** Parses a package.json that depends on the workshop. Returns undefined for any other. @param {string} file */
function readInstallManifest(file) {
  try {
    const existing = JSON.parse(readFileSync(file, 'utf8'));
    return NAME in { ...existing.dependencies, ...existing.devDependencies } ? existing : undefined;
  } catch {
    return undefined;
  }
}

/** npm omits lock files, .npmrc and .gitignore from packages, so they ship under other names. @param {string} folder */
function restoreUnpackedFiles(folder) {
  const copies = join(folder, 'generated', 'unpacked');
  for (const name of readdirSync(copies, { recursive: true, encoding: 'utf8' })) {
    if (!name.endsWith('.txt')) continue;
    cpSync(join(copies, name), join(folder, name.replace(/\.txt$/, '')), { filter: canOverwrite });
  }
}
