import { spawnSync } from 'node:child_process';
import { copyFileSync, mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { createServer, type AddressInfo } from 'node:net';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { beforeAll, expect, test } from 'vitest';
import { temporaryFolder } from '../../support/code-folder.ts';
import { ROOT } from '../../support/cli.ts';

const onlyHere = async (host: string) => (host === '127.0.0.1' ? undefined : 'EHOSTUNREACH');

const DOCTOR = join(ROOT, 'src', 'cli', 'bootstrap', 'doctor.js');

interface Doctor {
  readonly FACTS: { readonly loadTools: unknown };
  examine(facts: object, flags: readonly string[], write: (text: string) => void): Promise<number>;
}

/** A machine on which everything is right. Port 0 is always free. */
const HEALTHY = {
  root: ROOT,
  node: '26.15.0',
  env: { npm_config_user_agent: 'npm/10.8.2 node/v26.15.0' },
  screen: { isTTY: true, columns: 80, rows: 24, getColorDepth: () => 24 },
  freeMemory: 2 ** 31,
  port: 0,
  now: Date.UTC(2026, 5, 1),
  askNpm: () => ({ status: 1, stdout: '' }),
  loadTools: async () => {},
  neighbour: '192.168.1.1',
  sendDatagram: async (): Promise<string | undefined> => undefined,
};

let doctor: Doctor;
beforeAll(async () => {
  // Plain JavaScript, which also runs where tsx is missing; TypeScript knows nothing of it.
  doctor = (await import(pathToFileURL(DOCTOR).href)) as Doctor;
});

async function told(facts: object, flags: readonly string[] = []): Promise<{ code: number; text: string }> {
  let text = '';
  const code = await doctor.examine({ ...HEALTHY, ...facts }, flags, (more) => (text += more));
  return { code, text };
}

test('a machine on which everything is right is called ready', async () => {
  const { code, text } = await told({});
  expect(code).toBe(0);
  expect(text.split('\n').filter((line) => /^ (--|NO)/.test(line))).toEqual([]);
  expect(text).toContain('This machine is ready. Start with: npm start');
});

test.each([
  ['an npm that is not there', { env: {} }, / NO {2}npm +not found\n +npm comes with Node/],
  ['an npm that Yarn only guesses at', { env: { npm_config_user_agent: 'yarn/4.9.1 npm/?' } }, / NO {2}npm +not found/],
  ["Yarn's Plug'n'Play", { pnp: '3' }, / NO {2}packages .*\n +Vite and tsx cannot find packages/],
  ['packages that are not installed', { root: 'EMPTY' }, / NO {2}packages +\d+ of \d+ missing: .*\n +run: node rumor start/],
  ['tools of another system', { loadTools: () => Promise.reject(new Error('You installed esbuild for another platform')) }, / NO {2}tools +You installed.*\n +run: npm(\.cmd)? ci/],
  ['a path that no address can hold', { root: 'SHARP' }, / NO {2}path +unsupported\n +The build tools cannot load files from a path that contains "#": .+ Move or rename the folder/],
  ['a folder that is a file', { root: 'FILE' }, / NO {2}writing +\w+\n +move the folder/],
  ['a clock that stands at its beginning', { now: 0 }, / NO {2}clock +1970.*\n +set the system clock/],
])('%s is red, with what to do about it, and exit code 1', async (_what, facts, line) => {
  const { code, text } = await told(withRoot(facts));
  expect(text).toMatch(line);
  expect(text).toMatch(/\nFix \d problems? before you start\.\n$/);
  expect(code).toBe(1);
});

test.each([
  ['a pipe', { screen: { isTTY: false } }, / -- {2}terminal +none/],
  ['a small window', { screen: { ...HEALTHY.screen, columns: 60 } }, / -- {2}terminal +60 x 24\n +enlarge the window to at least 80 x 24/],
  ['a terminal without colours', { screen: { ...HEALTHY.screen, getColorDepth: () => 1 } }, / -- {2}terminal +80 x 24, no color/],
  ['a firewall that lets nothing out', { sendDatagram: async () => 'EACCES' }, / -- {2}sockets +cannot send UDP on this machine \(EACCES\)\n +only affects step 08: allow Node in your firewall/],
  ['macOS that was not asked yet', { platform: 'darwin', sendDatagram: onlyHere }, /cannot send UDP to the local .*\n +.*privacy/],
  ['no Wi-Fi', { neighbour: null }, / -- {2}sockets +no local network/],
  ['Linux with a firewall', { platform: 'linux', sendDatagram: onlyHere }, /\(EHOSTUNREACH\)\n +.*firewall/],
  ['WSL', { env: { ...HEALTHY.env, WSL_DISTRO_NAME: 'Debian' } }, / -- {2}sockets +by default, WSL cannot receive UDP/],
  ['a code space', { env: { ...HEALTHY.env, CODESPACES: 'true' } }, / -- {2}sockets +a codespace cannot receive UDP/],
  ['little memory', { freeMemory: 2 ** 28 }, / -- {2}memory +256 MB free\n +close other programs/],
])('%s works, but not as well as it could', async (_what, facts, line) => {
  const { code, text } = await told(facts);
  expect(text).toMatch(line);
  expect(code).toBe(0);
});

test('little free memory is no fault on macOS, which does not count its caches', async () => {
  expect((await told({ freeMemory: 2 ** 27, platform: 'darwin' })).text).toMatch(/ok +memory +128 MB free/);
});

test.each([
  ['lightningcss/index.js', 'require("./lightningcss.node")', /NO {2}tools .*lightningcss.*\n.*security software/],
  ['tsx/esm/api.js', 'require("../dist/tsx.js")', /NO {2}tools .*tsx.*\n +run: npm(\.cmd)? ci/],
  ['typescript/bin/tsc', '', /NO {2}tools +tsc does not run\n +run: npm(\.cmd)? ci/],
  ['typescript/bin/tsc', 'throw new Error("spawnSync tsc EACCES")', /tsc does not run\n +A program in node_modules was blocked/],
])('a tool that does not run is found: %s, %s', async (file, text, line) => {
  const { root } = withRoot({ root: 'EMPTY' }) as { root: string };
  const sound = { 'vite/index.js': '', 'lightningcss/index.js': '', 'tsx/esm/api.js': '' };
  for (const [name, content] of Object.entries({ ...sound, 'typescript/package.json': '{}', [file]: text })) {
    mkdirSync(join(root, 'node_modules', name, '..'), { recursive: true });
    writeFileSync(join(root, 'node_modules', name), content);
  }
  expect((await told({ root, loadTools: doctor.FACTS.loadTools })).text).toMatch(line);
});

test('a port that is taken only matters for the slides', async () => {
  const server = createServer();
  await new Promise<void>((ready) => server.listen(0, '127.0.0.1', ready));
  const { port } = server.address() as AddressInfo;
  const { code, text } = await told({ port });
  server.close();
  expect(text).toContain(`port      ${port} is in use\n               the slides will use another port`);
  expect(code).toBe(0);
});

test('--json prints the same findings for programs', async () => {
  const { code, text } = await told({ now: 0 }, ['--json']);
  const findings = JSON.parse(text) as { name: string; state: string; remedy?: string }[];
  expect(findings.filter(({ state }) => state === 'bad').map(({ name }) => name)).toEqual(['clock']);
  expect(code).toBe(1);
});

test('a flag that does not exist is named, with those that do', () => {
  const { status, stderr } = spawnSync(process.execPath, [join(ROOT, 'rumor.js'), 'doctor', '--jsn'], { encoding: 'utf8' });
  expect([status, stderr]).toEqual([2, 'doctor: unknown argument --jsn; valid flags: --json, --network, --help\n']);
});

/** A folder with a package.json and nothing else, or with a file where `.workshop` should be. */
function withRoot(facts: object): object {
  const { root } = facts as { root?: string };
  if (root === undefined) return facts;
  const folder = root === 'SHARP' ? join(temporaryFolder(), 'c#') : temporaryFolder();
  mkdirSync(folder, { recursive: true });
  copyFileSync(join(ROOT, 'package.json'), join(folder, 'package.json'));
  if (root === 'SHARP') symlinkSync(join(ROOT, 'node_modules'), join(folder, 'node_modules'), 'junction');
  if (root === 'FILE') writeFileSync(join(folder, '.workshop'), '');
  return { ...facts, root: folder };
}

test('the local network is that of the Wi-Fi, not that of a VPN', async () => {
  const { neighbour } = await import(join(ROOT, 'src/cli/bootstrap/doctor.js'));
  const card = (address: string, mac: string) => [{ address, mac, family: 'IPv4', netmask: '255.255.255.0' }];
  const cards = { tun0: card('10.8.0.6', '00:00:00:00:00:00'), wlan0: card('192.168.1.40', 'a4:00:00:00:00:01') };
  expect(neighbour(cards)).toBe('192.168.1.1');
});
