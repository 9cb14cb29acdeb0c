// What has to be right before TypeScript can be loaded: the packages, and the module hooks
// that compile our files. Plain JavaScript, with imports from Node alone.
import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { describeMissingFile } from '../platform/fs/missing-file.js';
import { describeBuildFailure } from './bootstrap/build-failure.js';
import { tellWhatIsMissing } from './bootstrap/packages.js';
import { refusePath, refuseTempFolder } from './bootstrap/folders.js';
import { isSetUp, setUp } from './bootstrap/set-up.js';
import { portForUi } from './bootstrap/ui-port.js';
import { findPackageProblem, packageIndexes } from './bootstrap/package-list.js';
import { findConfigProblem } from './bootstrap/check-config.js';

const ROOT = join(dirname(fileURLToPath(import.meta.url)), '..', '..');

/** Commands that are Vitest's own, with whatever flags stand after them. */
const VITEST = {
  test: ['run'],
  'test:programs': ['run', '--project', 'programs'],
  'test:instructor': ['run', '--project', 'instructor'],
  'test:journeys': ['run', '--project', 'journeys'],
  'test:windows': ['run', '--project', 'windows'],
  // Without a terminal, Vitest would run once and exit, taking its page with it.
  ui: ['--ui', '--watch'],
};

const UI_HELP = `See the tests of your steps in a browser, with the Vitest UI.

Usage: node rumor ui [step] [Vitest flags]

The tests rerun when you save. Open bonus tasks appear as skipped. Press q to quit.

Examples:
  node rumor ui                    every step up to your current one
  node rumor ui 04                 only step 04
  node rumor ui --no-open          print the address without opening a browser
  node rumor ui --api.port 51300   use another port
`;

const UNFINISHED = 'The command ended before it had finished, so its output is incomplete. Run it again.';

/** These always need Vitest, which loads faster before the module hooks are registered. */
const RUN_TESTS = ['check', 'verify'];

/** A student edition lacks the files that these commands need. */
const NOT_FOR_STUDENTS = /^(test.*|verify|slides|publish)$/;

/** Learners run these all day, so each has a bundle. They import step code only in child processes. */
const BUNDLED = ['start', 'step', 'list', 'play', 'hint', 'incident'];

/** These start at once. Where they need esbuild, they say themselves that it does not run. */
const EVERYDAY = [...BUNDLED, 'undo', 'help'];

/** @param {readonly string[]} argv */
export async function launch(argv) {
  // Node exits with code 0 once its event loop is empty, even if a promise is still pending.
  const reportUnfinished = () => tell(UNFINISHED);
  process.once('beforeExit', reportUnfinished);
  await runCommand(argv);
  process.off('beforeExit', reportUnfinished);
}

/** @param {readonly string[]} argv */
async function runCommand(argv) {
  const [command = 'start', ...rest] = argv;
  if (command === 'doctor') return (await import('./bootstrap/doctor.js')).main(rest);
  if (argv.slice(0, 2).includes('ui') && argv.some((word) => ['help', '--help', '-h'].includes(word))) {
    process.stdout.write(UI_HELP);
    return;
  }
  const refusal = refusePath(ROOT) ?? refuseTempFolder();
  if (refusal !== undefined) return tell(refusal);
  const conflicts = command === 'update' && !rest.includes('--help') ? await adviseOnConflicts() : undefined;
  const spoiled = conflicts ?? findConfigProblem(ROOT) ?? findPackageProblem(ROOT);
  if (spoiled !== undefined) return tell(spoiled, 2);
  if (NOT_FOR_STUDENTS.test(command) && existsSync(join(ROOT, 'edition', 'edition.json'))) {
    return tell(`${command} needs the instructor's copy, which has the solutions; to test your steps, run npm start.`, 2);
  }
  if (!isSetUp(ROOT) && !(await setUp(ROOT, { retry: command === 'update' }))) return void (process.exitCode = 1);
  try {
    // Vitest would parse a step as a number, and crash on that filter.
    if (command === 'ui' && /^\d\d?$/.test(rest[0] ?? '')) rest[0] = `${rest[0].padStart(2, '0')}-`;
    if (command === 'ui' && !rest.some((flag) => flag.startsWith('--api'))) rest.push(...(await portForUi()));
    if (Object.hasOwn(VITEST, command)) await runVitest(command, rest.map(forVitest));
    else await runOurs(command, argv);
  } catch (error) {
    const sentence = explain(error);
    if (sentence !== undefined) return tell(sentence);
    const failure = describeBuildFailure(error) ?? tellMissingModule(error);
    if (failure === undefined) throw error;
    tell(failure, 2);
  }
}

/** A conflict may keep the rest of `update` from loading. The advice replaces files, so it needs a backup. */
async function adviseOnConflicts() {
  const { describeManualConflicts } = await import('../update/git/conflicts.js');
  const { backUpWork } = await import('../update/git/back-up-work.js');
  const advice = describeManualConflicts(ROOT);
  try {
    if (advice !== undefined) backUpWork(ROOT);
    return advice;
  } catch (error) {
    return `A pull left a conflict, and your work cannot be backed up: ${error.message}. Fix that, and try again.`;
  }
}

/** The README offers --plain for every command. This is Vitest's reporter that repaints nothing. */
function forVitest(flag) {
  return flag === '--plain' ? '--reporter=minimal' : flag;
}

function explain(error) {
  const isGone = !existsSync(join(ROOT, 'package.json'));
  return isGone ? `${ROOT} was moved or renamed: start again in the new folder.` : tellWhatIsMissing(error);
}

function tellMissingModule(error) {
  const file = /^Cannot find module '(.+?)' imported from/.exec(error?.message)?.[1];
  return file?.startsWith(ROOT) ? `${describeMissingFile(ROOT, file)}.` : undefined;
}

function tell(sentence, code = 1) {
  process.stderr.write(`${sentence}\n`);
  process.exitCode = code;
}

async function runOurs(command, argv) {
  // Vitest listens for these too, and ends the process where nobody reads what it says.
  process.on('unhandledRejection', (error) => {
    const sentence = explain(error);
    if (sentence === undefined) throw error;
    // Last of all, when the screen has been given back.
    process.once('exit', () => tell(sentence));
    process.exit(1);
  });
  if (RUN_TESTS.includes(command)) await import('vitest/node');
  if (!EVERYDAY.includes(command)) await tryEsbuild();
  const [{ main }, ...indexes] = await loadCli(command);
  await main(
    argv,
    indexes.map((index) => index.default),
  );
}

/** Returns the exports of the command line, and of each package's index. */
async function loadCli(command) {
  const modules = [join(ROOT, 'src', 'cli', 'cli.ts'), ...packageIndexes(ROOT)];
  if (BUNDLED.includes(command)) {
    (await import('../platform/loader/cache.js')).cacheBytecode();
    const { loadProgram } = await import('../platform/loader/bundle.js');
    const unused = command === 'start' ? 'commands' : '(commands|watch)';
    return loadProgram(modules, new RegExp(`^\\./${unused}/(?!${command}\\.ts)`));
  }
  await import('../platform/loader/register.js');
  return Promise.all(modules.map((file) => import(pathToFileURL(file).href)));
}

/** In this process, so that keys, signals and the exit code are Vitest's own. It looks for our settings where it is started. */
async function runVitest(command, args) {
  const problem = await findCourseProblem();
  if (problem !== undefined) return tell(problem, 2);
  // npm has already changed to the root.
  const typedIn = (process.env.npm_lifecycle_event === command && process.env.INIT_CWD) || process.cwd();
  process.chdir(ROOT);
  const program = join(dirname(fileURLToPath(import.meta.resolve('vitest/package.json'))), 'vitest.mjs');
  process.argv = [process.execPath, program, ...VITEST[command], ...args];
  // If its files are damaged, we say so here. Vitest would print a stack trace. It keeps process.argv as it is now.
  await import('vitest/node');
  if (command === 'test') {
    const { selectTests } = await import('./bootstrap/test-selection.js');
    const selection = await selectTests(ROOT, typedIn, args);
    const installs = selection.missingPackages.map((folder) => `npm ci --prefix ${folder}`);
    if (installs.length > 0) return tell(`These tests run in a browser. First run ${installs.join(' and ')}.`, 2);
    process.argv.splice(process.argv.length - args.length, args.length, ...selection.args);
  }
  await tryEsbuild();
  // Vitest shows the cursor again when the process exits, but it does not listen for Ctrl+Break.
  process.once(process.platform === 'win32' ? 'SIGBREAK' : 'SIGQUIT', () => process.exit(1));
  await import(pathToFileURL(program).href);
}

/** Vitest's configuration reads the course too, but would report a problem with a stack trace. */
async function findCourseProblem() {
  const { Refusal } = await import('../platform/refusal.ts');
  try {
    (await import('../update/starters/own-starters.ts')).addOwnStarters(ROOT);
    return undefined;
  } catch (error) {
    if (error instanceof Refusal) return error.message;
    throw error;
  }
}

/** Vitest starts without esbuild, and so do our files once they are cached. What needs it later would not say why it fails. */
async function tryEsbuild() {
  const esbuild = await import('esbuild');
  await esbuild.transform('');
  await esbuild.stop();
}
