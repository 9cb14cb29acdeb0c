// @ts-check
// For who has installed the workshop as a package. Plain JavaScript, with imports from Node alone.
import { copyFileSync, existsSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join, relative, sep } from 'node:path';
import { copyTree } from '../platform/fs/copy-tree.js';

const NAME = 'rumor-has-it';
/** What package managers and the system put into an empty folder. */
const OF_THE_INSTALL =
  /^(\..*|node_modules|package(-lock)?\.json|pnpm-.*|.*\.(tgz|tar|gz|lockb?|Identifier)|desktop\.ini|Thumbs\.db)$/;

/** Is this the copy that a package manager has put away? @param {string} root */
export function isPutAway(root) {
  return root.split(sep).includes('node_modules');
}

/**
 * Nobody should write below `node_modules`, and Node reads no TypeScript there. So the workshop gets a
 * folder of its own where it is started, once. Its packages are found above it. Answers with the folder;
 * undefined where none can be made, after telling why.
 * @param {string} root @param {string} cwd
 */
export function moveOut(root, cwd) {
  const folder = join(cwd, NAME);
  // People often give their empty folder the name of the workshop.
  const found = workshopAround(cwd) ?? [folder, join(folder, NAME)].find(canStart);
  if (found !== undefined) return found;
  if (isOtherProject(root, folder)) {
    process.stderr.write(`${folder} already exists and is not a workshop folder: try again in an empty folder.\n`);
    return undefined;
  }
  /** @param {string} part */
  const isMade = (part) => part === 'node_modules' || part === '.workshop';
  /** @param {string} path */
  const nameOf = (path) => relative(root, path);
  /** @param {string} path */
  const isOurs = (path) => nameOf(path) !== 'rumor.js' && !nameOf(path).split(sep).some(isMade);
  try {
    copyTree(root, folder, (from, to) => isOurs(from) && isFree(from, to));
    putBackLeftOut(folder);
    if (readdirSync(cwd).every((name) => name === NAME || OF_THE_INSTALL.test(name))) pointThere(cwd);
    // It comes last: where it is, all is, and a copy that was broken off is made again.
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

/** @param {string} folder */
function canStart(folder) {
  return ['rumor.js', 'src/cli/launch.js'].every((name) => existsSync(join(folder, name)));
}

/** Its package.json would stay, and the workshop cannot run with it. @param {string} root @param {string} folder */
function isOtherProject(root, folder) {
  const file = join(folder, 'package.json');
  // The name would not tell: `npm init` takes it from the folder. Ours needs Vitest, also when somebody has edited it.
  return !isFree(join(root, 'package.json'), file) && !readFileSync(file, 'utf8').includes('"vitest"');
}

/**
 * A file that is there already may be somebody's work. Only one whose copy was broken off is written again.
 * @param {string} from
 * @param {string} to
 */
function isFree(from, to) {
  if (!existsSync(to) || statSync(from).isDirectory()) return true;
  const there = readFileSync(to);
  return readFileSync(from).subarray(0, there.length).equals(there);
}

/**
 * People type the command of the package again once they are in the workshop.
 * @param {string} folder
 * @returns {string | undefined}
 */
function workshopAround(folder) {
  if (isPutAway(folder) || dirname(folder) === folder) return undefined;
  const isWorkshop = canStart(folder) && existsSync(join(folder, 'steps'));
  return isWorkshop ? folder : workshopAround(dirname(folder));
}

/**
 * Lets people type our commands in the folder above, too. Without the package.json, `npx rumor` there asks for a
 * stranger's package of that name.
 * @param {string} cwd
 */
function pointThere(cwd) {
  const door = `${NAME}/rumor.js`;
  const pointer = `import('./${door}').catch((error) => {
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
  const there = existsSync(file) ? ofOurInstall(file) : { name: 'workshop', private: true, bin: { rumor: door } };
  if (there === undefined) return;
  const scripts = { start: `node ${door} start`, test: `node ${door} test`, ...there.scripts };
  writeFileSync(file, `${JSON.stringify({ ...there, scripts }, null, 2)}\n`);
}

/** What a package.json holds, if the workshop was installed with it. Any other is left alone. @param {string} file */
function ofOurInstall(file) {
  try {
    const there = JSON.parse(readFileSync(file, 'utf8'));
    return NAME in { ...there.dependencies, ...there.devDependencies } ? there : undefined;
  } catch {
    return undefined;
  }
}

/** npm packs no lock file, .npmrc or .gitignore, so copies of ours travel under other names. @param {string} folder */
function putBackLeftOut(folder) {
  const copies = join(folder, 'src', 'cli', 'left-out');
  for (const name of readdirSync(copies, { recursive: true, encoding: 'utf8' })) {
    if (name.endsWith('.txt')) copyTree(join(copies, name), join(folder, name.replace(/\.txt$/, '')), isFree);
  }
}
