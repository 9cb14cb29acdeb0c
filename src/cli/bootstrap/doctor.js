// Is this machine ready for the workshop? Plain JavaScript without imports from packages, so that it
// also runs where they are missing, or are those of another system.
import { spawnSync } from 'node:child_process';
import { createSocket } from 'node:dgram';
import { mkdirSync, statSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { createServer } from 'node:net';
import { freemem, networkInterfaces } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { NPM } from '../../platform/process/npm-command.js';
import { removeFile } from '../../platform/fs/remove.js';
import { releaseOf } from '../../platform/release.js';
import { refusePath, refuseTempFolder } from './folders.js';
import { isInstallIncomplete } from './native-binaries.js';
import { IF_AGAIN, missingPackages, outdatedPackages, readPackage, tellWhatIsBlocked } from './packages.js';
import { PLUG_AND_PLAY } from './set-up.js';
import { findConfigProblem } from './check-config.js';
import { isTunnel, PHYSICAL } from '../../wire/network-interfaces.js';
import { charsetIn, charsetProblem } from '../../terminal/charset.js';

const SCREEN = { columns: 80, rows: 24 };
const OLDEST_CLOCK = Date.UTC(2025, 0, 1);
const MOST_DRIFT = 60_000;
const MEGABYTE = 2 ** 20;

/**
 * @typedef {object} Finding
 * @property {string} name
 * @property {'good' | 'fair' | 'bad'} state `fair`: works, but not as well as it could
 * @property {string} found
 * @property {string} [remedy] what to do about it
 */

/** @returns {Finding} */
function workshop({ root }) {
  return good('workshop', `version ${releaseOf(root)}`);
}

/** @returns {Finding} */
function node({ node: version }) {
  return good('Node', `v${version}`);
}

/** @returns {Finding} */
function npm({ env, askNpm }) {
  // Yarn and pnpm say "npm/?".
  const byAgent = /\bnpm\/(\d\S*)/.exec(env.npm_config_user_agent ?? '');
  if (byAgent !== null) return good('npm', byAgent[1]);
  const asked = askNpm();
  const version = asked.status === 0 ? asked.stdout.trim() : '';
  return version === '' ? bad('npm', 'not found', 'npm comes with Node: reinstall Node from https://nodejs.org') : good('npm', version);
}

/** @returns {Finding} */
function packages({ root, pnp }) {
  if (pnp) return bad('packages', "in Yarn's Plug'n'Play", PLUG_AND_PLAY);
  const { dependencies } = readPackage(root);
  const count = Object.keys(dependencies).length;
  const missing = missingPackages(root);
  const outdated = outdatedPackages(root);
  if (missing.length === 0 && outdated.length > 0) return bad('packages', `out of date: ${outdated.join(', ')}`, 'run: node rumor update   (installs them)');
  if (missing.length === 0) return good('packages', `${count} installed, with their dependencies`);
  return bad('packages', `${missing.length} of ${count} missing: ${missing.join(', ')}`, 'run: node rumor start   (installs them; if you are offline, see the README in the offline kit)');
}

/** Some packages come in a version for each system; a folder copied from another machine has the wrong one. */
async function tools({ root, loadTools }) {
  try {
    // Half a binary would crash this process.
    if (isInstallIncomplete(root)) throw new Error('the install did not finish');
    await loadTools(root);
    return good('tools', `esbuild, rolldown, lightningcss, tsx and tsc run on ${process.platform} ${process.arch}`);
  } catch (error) {
    const reason = String(error?.message ?? error).trim().split('\n')[0];
    const install = `run: ${NPM} ci --include=optional   (do not copy node_modules from another machine)`;
    const remedy = tellWhatIsBlocked(error) ?? `${install}; ${IF_AGAIN}`;
    return bad('tools', reason.slice(0, 100), remedy);
  }
}

/** @returns {Finding} */
function terminal({ screen }) {
  const { columns, rows, isTTY } = screen;
  if (!isTTY) return fair('terminal', 'none: output is piped or redirected', 'run this in the terminal that you will use');
  if (columns < SCREEN.columns || rows < SCREEN.rows) {
    return fair('terminal', `${columns} x ${rows}`, `enlarge the window to at least ${SCREEN.columns} x ${SCREEN.rows} to see everything`);
  }
  const depth = screen.getColorDepth();
  if (depth < 4) return fair('terminal', `${columns} x ${rows}, no color`, 'symbols carry the same information. For color, unset NO_COLOR');
  return good('terminal', `${columns} x ${rows}, color`);
}

/**
 * No program can see the terminal's font, so the learner judges a sample.
 * @returns {Finding}
 */
function symbols({ env, screen }) {
  const problem = charsetProblem(env);
  if (problem !== undefined) return bad('symbols', problem, 'correct the variable, or unset it');
  if (charsetIn(env) === 'ascii') return good('symbols', 'ASCII, because RUMOR_CHARSET=ascii');
  return good('symbols', `if ${screen.isTTY ? '◉⠒⠒▸❍ is not two nodes and an arrow' : 'pictures have boxes or gaps'}, set RUMOR_CHARSET=ascii`);
}

/** @returns {Finding} */
function path({ root }) {
  const refusal = refusePath(root);
  if (refusal !== undefined) return bad('path', 'unsupported', refusal);
  return root.includes('%') ? fair('path', 'works, except for serving slides', 'the path contains "%": use slides build instead of slides') : good('path', root);
}

/** @returns {Finding} */
function writing({ root }) {
  const refusal = refuseTempFolder();
  if (refusal !== undefined) return bad('writing', 'cannot create temporary files', refusal);
  const folder = join(root, '.workshop');
  const file = join(folder, `doctor-${process.pid}`);
  try {
    mkdirSync(folder, { recursive: true });
    writeFileSync(file, '');
    const drift = Math.abs(statSync(file).mtimeMs - Date.now());
    removeFile(file);
    if (drift > MOST_DRIFT) return fair('writing', "allowed, but the disk's clock differs from this machine's", 'if saves are not detected, move the folder from the network drive to a local disk');
    return good('writing', 'allowed in this folder');
  } catch (error) {
    return bad('writing', String(error.code ?? error.message), 'move the folder somewhere writable, such as your home folder');
  }
}

/** @returns {Promise<Finding>} */
function port({ port: wanted }) {
  return new Promise((resolve) => {
    const server = createServer();
    server.once('error', () => resolve(fair('port', `${wanted} is in use`, 'the slides will use another port')));
    server.listen(wanted, '127.0.0.1', () => server.close(() => resolve(good('port', `${wanted} is free for the slides`))));
  });
}

/** Step 08 sends datagrams. Whether they arrive from elsewhere cannot be seen from inside; what often keeps them out can. */
async function sockets({ env, platform, neighbour, sendDatagram }) {
  const own = await sendDatagram('127.0.0.1');
  if (own !== undefined) return fair('sockets', `cannot send UDP on this machine (${own})`, 'only affects step 08: allow Node in your firewall');
  const guest = env.WSL_DISTRO_NAME !== undefined ? 'by default, WSL' : env.CODESPACES === 'true' ? 'a codespace' : undefined;
  if (guest !== undefined) return fair('sockets', `${guest} cannot receive UDP from other machines`, 'only affects step 08; a local cluster still works');
  if (neighbour === null) return fair('sockets', 'no local network found', 'turn on Wi-Fi or plug in a cable');
  if (neighbour === undefined) return good('sockets', 'can send UDP on this machine');
  const out = await sendDatagram(neighbour);
  if (out === undefined) return good('sockets', 'can send UDP on this machine and to the local network');
  const remedy = platform === 'darwin' ? ALLOW_ON_MAC : 'allow Node in your firewall and turn off any VPN';
  return fair('sockets', `cannot send UDP to the local network (${out})`, `only affects step 08 across machines: ${remedy}`);
}

const ALLOW_ON_MAC =
  'give this terminal Local Network access in the macOS privacy settings and reopen it, ' +
  "or use Apple's own Terminal, which needs no permission";

/** @returns {Finding} */
function clock({ now: milliseconds }) {
  const now = new Date(milliseconds);
  if (now.getTime() > OLDEST_CLOCK) return good('clock', now.toISOString().slice(0, 16).replace('T', ' '));
  return bad('clock', now.toISOString(), 'set the system clock, or npm will reject TLS certificates');
}

/** @returns {Finding} */
function memory({ freeMemory, platform }) {
  const free = Math.round(freeMemory / MEGABYTE);
  // macOS does not count caches as free, so the figure is small on a healthy machine too.
  if (platform === 'darwin') return good('memory', `${free} MB free; macOS frees more as needed`);
  return free > 700 ? good('memory', `${free} MB free`) : fair('memory', `${free} MB free`, 'close other programs: the workshop needs about 700 MB');
}

/** @returns {Finding} */
function good(name, found) {
  return { name, state: 'good', found };
}

/** @returns {Finding} */
function fair(name, found, remedy) {
  return { name, state: 'fair', found, remedy };
}

/** @returns {Finding} */
function bad(name, found, remedy) {
  return { name, state: 'bad', found, remedy };
}

/** A new PowerShell runs no scripts, and npm is one there. */
const START = process.platform === 'win32' ? 'npm start   (if PowerShell blocks it: node rumor start)' : 'npm start';
const SIGNS = { good: 'ok', fair: '--', bad: 'NO' };

/** @param {readonly Finding[]} findings */
function render(findings) {
  const lines = findings.flatMap(({ name, state, found, remedy }) => [
    ` ${SIGNS[state]}  ${name.padEnd(9)} ${found}`,
    ...(remedy === undefined ? [] : [`     ${' '.repeat(9)} ${remedy}`]),
  ]);
  const bads = findings.filter(({ state }) => state === 'bad').length;
  const verdict = bads === 0 ? `This machine is ready. Start with: ${START}` : `Fix ${bads} ${bads === 1 ? 'problem' : 'problems'} before you start.`;
  return [...lines, '', verdict, ''].join('\n');
}

/** Looks at everything. Answers with the exit code, after telling what was found. */
export async function examine(facts, flags, write) {
  const findings = [];
  // With broken settings, the tools would fail too, and blame the install.
  const installed = facts.spoiled === undefined ? [packages, tools] : [() => bad('settings', 'broken', facts.spoiled)];
  for (const check of [workshop, node, npm, path, ...installed, terminal, symbols, writing, memory, port, sockets, clock]) findings.push(await check(facts));
  write(flags.includes('--json') ? `${JSON.stringify(findings, null, 2)}\n` : render(findings));
  return findings.some(({ state }) => state === 'bad') ? 1 : 0;
}

/** Sends one byte to port 9, where such things are thrown away. Answers with the code of the error, if there is one. */
function sendDatagram(host) {
  return new Promise((resolve) => {
    const socket = createSocket('udp4');
    const end = (error) => {
      socket.close();
      resolve(error?.code);
    };
    socket.once('error', end);
    socket.send('.', 9, host, end);
  });
}

/** The first address of the local network that this machine is in: often that of the router. Null without one. */
export function neighbour(interfaces = networkInterfaces()) {
  const all = Object.entries(interfaces).flatMap(([name, list]) => list.map((card) => ({ ...card, name })));
  const cards = all.filter((card) => card.family === 'IPv4' && !card.internal && !isTunnel(card));
  cards.sort((a, b) => Number(PHYSICAL.test(b.name)) - Number(PHYSICAL.test(a.name)));
  const firsts = cards.map((own) => {
    const [address, mask] = [own.address, own.netmask].map((text) => text.split('.').map(Number));
    return address.map((part, i) => (part & mask[i]) | (i === 3 ? 1 : 0)).join('.');
  });
  // In the networks of Docker and of virtual machines, the first address is our own.
  return firsts.find((first) => cards.every(({ address }) => address !== first)) ?? null;
}

/** What there is to know about this machine. Tests put other facts in its place. */
export const FACTS = {
  root: join(dirname(fileURLToPath(import.meta.url)), '..', '..', '..'),
  node: process.versions.node,
  pnp: process.versions.pnp,
  env: process.env,
  screen: process.stdout,
  freeMemory: freemem(),
  platform: process.platform,
  port: 5173,
  now: Date.now(),
  sendDatagram,
  askNpm: () => spawnSync('npm --version', { shell: true, encoding: 'utf8' }),
  loadTools: async (root) => {
    const { transform } = await import('esbuild');
    await transform('let a: number', { loader: 'ts' });
    await import('vite');
    await import('vitest/node');
    const require = createRequire(join(root, 'package.json'));
    require('tsx/esm/api');
    // It is a package of Vite's, which loads it only when it builds the slides.
    createRequire(require.resolve('vite'))('lightningcss');
    const tsc = join(dirname(require.resolve('typescript/package.json')), 'bin', 'tsc');
    const { stdout, stderr } = spawnSync(process.execPath, [tsc, '--version'], { encoding: 'utf8' });
    // An emptied program may end well, and says nothing.
    if (!/\d\.\d/.test(stdout ?? '')) throw new Error(`tsc does not run\n${stderr}`);
  },
};

const HELP = `Check that this machine is ready for the workshop.

usage: node rumor doctor [--json] [--network]

  --json     print the results as JSON
  --network  also test network access by sending one byte to the first address on the local network
`;

/** `node rumor doctor`, which has to work where nothing else does. Leaves the exit code in `process.exitCode`. */
export async function main(flags) {
  const unknown = flags.find((flag) => !['--json', '--network', '--plain', '--help', '-h', '--'].includes(flag));
  // In front of its dashes, npm keeps a flag for itself.
  const isKept = (name) => process.env.npm_lifecycle_event === 'doctor' && process.env[`npm_config_${name}`] === 'true';
  flags = [...flags, ...['json', 'network'].filter(isKept).map((name) => `--${name}`)];
  if (unknown !== undefined) {
    process.stderr.write(`doctor: unknown argument ${unknown}; valid flags: --json, --network, --help\n`);
    process.exitCode = 2;
  } else if (flags.some((flag) => flag === '--help' || flag === '-h')) process.stdout.write(HELP);
  else {
    const asked = flags.includes('--network') ? { neighbour: neighbour() } : {};
    const facts = { ...FACTS, ...asked, spoiled: findConfigProblem(FACTS.root) };
    process.exitCode = await examine(facts, flags, (text) => process.stdout.write(text));
  }
}
