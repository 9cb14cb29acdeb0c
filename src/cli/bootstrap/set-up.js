// Brings the packages, when they are missing. Plain JavaScript, with imports from Node alone.
import { spawn } from 'node:child_process';
import { constants, copyFileSync, existsSync, mkdirSync, readdirSync, readFileSync, renameSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { clearLine, cursorTo } from 'node:readline';
import { setTimeout as pause } from 'node:timers/promises';
import { removeFile, removeFolder } from '../../platform/fs/remove.js';
import { forThisLibc, isInstallIncomplete, missingBinaries, thisLibc } from './native-binaries.js';
import { missingPackages, outdatedPackages, packageFolders } from './packages.js';

/** The offline kit's packages. The path is relative, so that it needs no quoting in a Windows shell. */
const KIT_CACHE = '../cache';
const REPAINT = 200;
const BEAT = 1_000;
const MARK_WIDTH = 40;
/** So many looks without a sign of life, half a minute, and nobody is installing any more. */
const MOST_SILENT = 150;
let count = 0;
/** npm goes on for a while when we are interrupted, so the next start must know its process too. */
let npmPid = 0;
const FLAGS = ['--include=optional', '--no-workspaces', '--ignore-scripts', '--no-audit', '--no-fund', '--loglevel=error'];
/** Settings of npm may name another system or layout, and then we would not find the programs for this one. */
const SYSTEM = ['--install-strategy=hoisted', `--os=${process.platform}`, `--cpu=${process.arch}`];
/** They may also change what npm prints, which we read, or keep it from installing here. */
const AS_USUAL = ['--save', '--no-color', '--no-json', '--no-global', '--location=project', '--no-dry-run', '--no-package-lock-only'];
/** npm waits ten seconds and a minute before it tries again; somebody is looking at the screen. */
const PATIENCE = ['--fetch-retry-mintimeout=1000', '--fetch-retry-maxtimeout=4000'];
/** With working packages, a stalled network may cost one short timeout, so all requests start at once. */
const FAIL_FAST = ['--prefer-offline', '--fetch-retries=0', '--fetch-timeout=10000', '--maxsockets=100'];
/** After an upgrade of the packages has failed, only `update` tries again within this time. */
const RETRY_AFTER_MS = 60 * 60_000;
const NETWORK = /ENOTFOUND|EAI_AGAIN|ECONNREFUSED|ECONNRESET|ETIMEDOUT|ENETUNREACH|EHOSTUNREACH|ERR_SOCKET|ENOTCACHED|E\w+TIMEOUT|network timeout/;
/** What npm says when it gets a web page in place of a package. */
const LOGIN_PAGE = /invalid json response body|E511|EMAXREDIRECT|EINTEGRITY|TAR_BAD_ARCHIVE|ERR_TLS_CERT_ALTNAME/;
/** What npm says behind the proxy of a company, or when its registry is down. */
const PROXY = /^(E40[137]|E5\d\d|\w*CERT|UNABLE_TO_VERIFY)/;
/** npm gives a silent network five minutes a try. It is not stopped sooner, for a slow one gets there in the end. */
const LONG = 60_000;
const TAKES_LONG = '\nStill installing. If it has stalled, press Ctrl-C and try another network or the offline kit.';

/** Is everything there, and no install half done? @param {string} root */
export function isSetUp(root) {
  return isUsable(root) && outdatedPackages(root).length === 0;
}

function isUsable(root) {
  // Under Yarn's Plug'n'Play, what npm has installed is not used.
  return !process.versions.pnp && !isHalfDone(root) && !isInstallIncomplete(root) && missingPackages(root).length === 0;
}

/** What npm, pnpm, Yarn and Yarn 1 write last: their own list of the packages. */
const LISTS = ['.package-lock.json', '.modules.yaml', '.yarn-state.yml', '.yarn-integrity'];

/** A list that is newer than our mark is from a later install by hand. */
function isHalfDone(root) {
  // A copy from a neighbour keeps its mtime, but gets a new ctime.
  const timeOf = (file) => Math.max(statSync(file).mtimeMs, statSync(file).ctimeMs);
  const lists = LISTS.map((list) => join(root, 'node_modules', list)).filter((list) => existsSync(list));
  // If the folder was moved here, only its own ctime is new.
  const lastInstall = Math.max(0, ...lists.flatMap((list) => [list, dirname(list)]).map(timeOf));
  if (!existsSync(markOf(root))) return false;
  const marked = statSync(markOf(root), { throwIfNoEntry: false })?.mtimeMs ?? 0;
  // A mark from the future was made while the clock was wrong, so its date says nothing.
  if (lastInstall === 0 || (marked >= lastInstall && marked < Date.now() + LONG)) return true;
  if (!isInstalling(readMark(root))) forgetMark(root);
  return false;
}

function forgetMark(root) {
  try {
    removeFile(markOf(root));
  } catch {
    // In a folder that cannot be written to, it is looked at again next time.
  }
}

/**
 * Installs what the lock file says, and returns whether a command can run.
 * @param {string} root
 * @param {{ retry?: boolean }} [options] `retry` upgrades outdated packages even if that failed recently
 */
export async function setUp(root, { retry = false } = {}) {
  if (process.versions.pnp) return refuse(PLUG_AND_PLAY);
  const other = /^(pnpm|yarn|bun)\//.exec(process.env.npm_config_user_agent ?? '')?.[1];
  if (other === 'yarn' && ['.pnp.cjs', '.pnp.loader.mjs'].some((name) => existsSync(join(root, name)))) return refuse(PLUG_AND_PLAY);
  await waitForOthers(root);
  if (isSetUp(root)) return true;
  if (isUsable(root)) {
    if (other === undefined) await upgrade(root, retry);
    else say(`Warning: some packages are out of date: run ${other} install.`);
    return true;
  }
  const outdated = outdatedPackages(root);
  if (other !== undefined) {
    // Their install may write no list, and then our mark would stand for ever.
    removeFile(markOf(root));
    return refuse(`Some packages are ${outdated.length > 0 ? 'out of date' : 'missing'}: run ${other} install and try again.`);
  }
  say(`${outdated.length > 0 ? 'The package versions have changed' : 'First-time setup'}: installing packages with npm …`);
  const reason = await tryToInstall(root);
  if (reason === undefined) say('Packages installed.\n');
  return reason === undefined || refuse(adviceFor(reason, root));
}

/** Outdated packages usually still work, so a failure is only a warning. */
async function upgrade(root, retry) {
  const failure = join(root, '.workshop', 'upgrade-failed');
  const failedAt = statSync(failure, { throwIfNoEntry: false })?.mtimeMs ?? 0;
  if (!retry && Math.abs(Date.now() - failedAt) < RETRY_AFTER_MS) return;
  say('The package versions have changed: installing packages with npm …');
  const reason = await replacePackages(root).catch((error) => error.message);
  if (reason === undefined) say('Packages installed.\n');
  else say(`Warning: still using the old packages, because npm could not install the new ones (${reason}). To try again, run node rumor update\n`);
  try {
    if (reason === undefined) removeFile(failure);
    else writeFileSync(failure, `${reason}\n`);
  } catch {
    // In a read-only folder, the next attempt fails before it uses the network.
  }
}

/**
 * Installs into a staging folder, and swaps `node_modules` only if that worked. Returns the reason if it did not.
 * In place, `npm ci` deletes the packages first, and `npm install` drops a native binary that it cannot download.
 */
async function replacePackages(root) {
  const parent = join(root, '.workshop');
  const staging = join(parent, `packages-${process.pid}`);
  mkdirSync(staging, { recursive: true });
  try {
    for (const name of readdirSync(parent)) {
      const pid = /^packages-(\d+)$/.exec(name)?.[1];
      // An interrupted upgrade leaves its staging folder behind.
      if (pid !== undefined && !isRunning(Number(pid))) removeFolder(join(parent, name));
    }
    for (const name of ['package.json', 'package-lock.json', '.npmrc']) {
      if (existsSync(join(root, name))) copyFileSync(join(root, name), join(staging, name));
    }
    const reason = await tryToInstall(staging, `../../${KIT_CACHE}`, FAIL_FAST);
    // Another terminal may have finished first.
    if (reason !== undefined || isSetUp(root)) return reason;
    const [installed, old] = [join(root, 'node_modules'), join(staging, 'old')];
    renameSync(installed, old);
    try {
      renameSync(join(staging, 'node_modules'), installed);
    } catch (error) {
      renameSync(old, installed);
      throw error;
    }
    // npm has corrected a lock file that disagreed with package.json.
    if (!isSetUp(root)) copyFileSync(join(staging, 'package-lock.json'), join(root, 'package-lock.json'));
    return undefined;
  } finally {
    removeFolder(staging);
  }
}

export const PLUG_AND_PLAY =
  'Vite and tsx cannot find packages under Yarn Plug\'n\'Play: add "nodeLinker: node-modules" to .yarnrc.yml next to yarn.lock, run yarn install in that folder, and try again. Or run npm start, which does not need Yarn.';

/** Tries the offline kit, then the network, then npm's own cache. Returns the reason if all fail. */
async function tryToInstall(root, kitCache = KIT_CACHE, networkFlags = PATIENCE) {
  try {
    mkdirSync(dirname(markOf(root)), { recursive: true });
    beat(root);
  } catch (error) {
    return `${error.code}: this folder is not writable`;
  }
  const beats = setInterval(() => beat(root), BEAT);
  const reminder = setTimeout(() => say(TAKES_LONG), LONG);
  // Somebody may have deleted the lock file.
  const how = [existsSync(join(root, 'package-lock.json')) ? 'ci' : 'install', ...FLAGS, ...SYSTEM, ...(thisLibc() ? [`--libc=${thisLibc()}`] : []), ...AS_USUAL];
  // npm rewrites a yarn.lock in the format of Yarn 1, which later Yarns refuse.
  const yarnLock = join(root, 'yarn.lock');
  const ofYarn = existsSync(yarnLock) ? readFileSync(yarnLock) : undefined;
  const isKit = existsSync(join(root, kitCache, '_cacache'));
  let reason = isKit ? await install(root, [...how, '--offline', `--cache=${kitCache}`]) : undefined;
  // A kit that was copied only in part can still be installed from the network.
  if (!isKit || reason !== undefined) reason = await install(root, [...how, ...networkFlags]);
  // An instructor has added a package that the lock file does not know.
  if (reason?.startsWith('EUSAGE')) {
    how[0] = 'install';
    reason = await install(root, [...how, ...networkFlags]);
  }
  // The cached list of a package's versions may be older than the lock file.
  if (reason?.startsWith('ETARGET')) reason = await install(root, [...how, ...networkFlags, '--no-prefer-offline']);
  if (NETWORK.test(reason ?? '') && (await install(root, [...how, '--offline'])) === undefined) reason = undefined;
  clearInterval(beats);
  // The mark must be newer than what npm wrote, or the next start takes this for an install by hand.
  beat(root);
  clearTimeout(reminder);
  if (ofYarn !== undefined) writeFileSync(yarnLock, ofYarn);
  // Behind some proxies npm ends well and has brought nothing.
  const missing = reason === undefined ? missingPackages(root) : [];
  if (missing.length > 0) return `it reported success, but ${missing.join(', ')} ${missing.length === 1 ? 'is' : 'are'} missing`;
  const [outdated] = reason === undefined ? outdatedPackages(root) : [];
  if (outdated !== undefined) return `it reported success, but ${outdated} has the wrong version`;
  const [binary] = reason === undefined ? missingBinaries(root) : [];
  if (binary !== undefined) return `${binary} was not downloaded; the connection may have dropped`;
  if (reason === undefined && isInstallIncomplete(root)) return 'a file was truncated; the disk may be full';
  if (reason === undefined) removeFile(markOf(root));
  return reason;
}

/** Says that this install goes on. The number alone would not do: after a crash it may be that of any other program. */
function beat(root) {
  const text = `${process.pid} ${++count} ${npmPid}`.padEnd(MARK_WIDTH);
  // The file is not emptied first: another window that looks in that moment would think that nobody is installing.
  writeFileSync(markOf(root), text, { flag: constants.O_WRONLY | constants.O_CREAT });
}

/** Stands while an install is under way; after one that was broken off, it stays. */
function markOf(root) {
  return join(root, '.workshop', 'installing');
}

/** `npm start` in one window and `npm test` in another must not install into each other. */
async function waitForOthers(root) {
  let [told, last, silent] = [false, readMark(root), 0];
  while (isInstalling(last) && silent < MOST_SILENT) {
    if (!told) say('Waiting for setup to finish in another terminal …');
    told = true;
    await pause(REPAINT);
    const now = readMark(root);
    silent = now === last ? silent + 1 : 0;
    last = now;
  }
}

function readMark(root) {
  try {
    return readFileSync(markOf(root), 'utf8');
  } catch {
    return '';
  }
}

function isInstalling(mark) {
  const [ours, , npm] = mark.split(' ').map(Number);
  return isRunning(ours) || isRunning(npm);
}

function isRunning(pid) {
  if (!Number.isInteger(pid) || pid <= 0) return false;
  try {
    return process.kill(pid, 0);
  } catch {
    return false;
  }
}

function say(sentence) {
  process.stderr.write(`${sentence}\n`);
}

function refuse(sentence) {
  say(sentence);
  return false;
}

function adviceFor(reason, root) {
  if (existsSync(join(root, KIT_CACHE, '_cacache')) && [NETWORK, PROXY].some((kind) => kind.test(reason))) {
    const advice = 'Copy the whole kit to this machine again, or connect to a network.';
    return `npm could install neither from the kit's cache folder nor from its registry (${reason}). ${advice}`;
  }
  if (LOGIN_PAGE.test(reason)) return `npm received an unexpected response (${reason}). If the Wi-Fi has a login page, log in with a browser and try again.`;
  if (PROXY.test(reason)) return `npm's request was rejected (${reason}). Try another network or the offline kit.`;
  if (!NETWORK.test(reason)) return `npm could not install the packages (${reason}). Fix the problem and try again.`;
  return `npm could not reach its registry (${reason}). Connect to a network and try again, or use the offline kit and follow its README.txt.`;
}

/** Runs npm in `root`, and shows how far it is where there is a terminal. Answers with why it failed. */
function install(root, args) {
  const { command, first, shell } = npmProgram();
  const child = spawn(command, [...first, ...args], { cwd: root, env: withoutWorkspace(process.env), stdio: ['ignore', 'pipe', 'pipe'], windowsHide: true, shell });
  npmPid = child.pid ?? 0;
  beat(root);
  let printed = '';
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (data) => (printed = (printed + data).slice(-8000)));
  const stopShowing = process.stderr.isTTY ? showProgress(root) : () => {};
  return new Promise((resolve) => {
    const end = (reason) => {
      stopShowing();
      resolve(reason);
    };
    child.on('error', (error) => end(`${error.code}: npm was not found; it comes with Node`));
    child.on('close', (code) => end(code === 0 ? undefined : reasonIn(printed)));
  });
}

/** `npm start -w …` hands its choice on, and npm refuses it beside `--no-workspaces`. */
function withoutWorkspace(env) {
  return Object.fromEntries(Object.entries(env).filter(([name]) => !/^npm_config_(workspaces?|local_prefix|omit)$/i.test(name)));
}

/** npm's own program needs no shell, where we find it. */
function npmProgram() {
  const program = join('node_modules', 'npm', 'bin', 'npm-cli.js');
  const besideNode = [program, join('..', 'lib', program)].map((path) => join(dirname(process.execPath), path));
  const found = [process.env.npm_execpath, ...besideNode].find((path) => path?.endsWith('npm-cli.js') && existsSync(path));
  return found === undefined ? { command: 'npm', first: [], shell: process.platform === 'win32' } : { command: process.execPath, first: [found], shell: false };
}

/** What npm says first, without its ornament: `ENOTFOUND: request to … failed`. */
function reasonIn(printed) {
  const lines = printed.split('\n').flatMap((line) => /^npm (?:error|ERR!) (?:network )?(.+)/.exec(line)?.[1] ?? []);
  const code = lines.find((line) => line.startsWith('code '))?.slice('code '.length);
  const text = lines.find((line) => !/^(code|errno|syscall|A complete log)\b/.test(line)) ?? printed.trim().split('\n')[0];
  return [code, text].filter((part) => part !== undefined && part !== '').join(': ').slice(0, 200) || 'no reason given';
}

function showProgress(root) {
  const folders = forThisLibc(packageFolders(root));
  const timer = setInterval(() => {
    const there = folders.filter((path) => existsSync(join(root, path, 'package.json'))).length;
    cursorTo(process.stderr, 0);
    process.stderr.write(`  ${there} of ${folders.length} packages `);
  }, REPAINT);
  return () => {
    clearInterval(timer);
    cursorTo(process.stderr, 0);
    clearLine(process.stderr, 1);
  };
}
