import { spawn, spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { expect, onTestFinished, test } from 'vitest';
import { roomFolder } from './room-folder.ts';
import { ROOT } from '../../../../test/unit/support/cli.ts';
import { temporaryFolder } from '../../../../test/unit/support/code-folder.ts';
import { drive, HAS_TERMINAL } from '../../../../test/unit/support/terminal.ts';

const NAMESPACE_FLAGS = ['--map-root-user', '--net'];
const ADD_INTERFACE = 'ip link add wlan0 type veth peer name other && ip link set other up && ip link set wlan0 up';
const HOTSPOT = 'ip address add 172.20.10.2/28 dev wlan0';
const HAS_NAMESPACES = spawnSync('unshare', [...NAMESPACE_FLAGS, 'sh', '-c', ADD_INTERFACE]).status === 0;

/** Starts a command in its own network namespace. `move` simulates switching to a hotspot. */
function onWifi(command: string) {
  const before = `ip link set lo up && ${ADD_INTERFACE} && ip address add 192.168.1.5/24 dev wlan0`;
  const script = `${before} && exec "$0" rumor.js ${command}`;
  const child = spawn('unshare', [...NAMESPACE_FLAGS, 'sh', '-c', script, process.execPath], {
    cwd: roomFolder().root,
  });
  onTestFinished(() => void child.kill('SIGKILL'));
  const inside = ['--target', String(child.pid), '--user', '--net', '--preserve-credentials'];
  const move = (change = `ip address flush dev wlan0 && ${HOTSPOT}`) =>
    spawnSync('nsenter', [...inside, 'sh', '-c', change]);
  return { lines: createInterface({ input: child.stdout }), move };
}

test.runIf(HAS_NAMESPACES)('the invitation follows the instructor to a hotspot', async () => {
  const { lines, move } = onWifi('room --secret abc');
  const invitations: string[] = [];
  for await (const line of lines) {
    if (!line.includes('with: ')) continue;
    if (invitations.push(line.replace(/.*with: /, '')) === 2) break;
    move();
  }
  expect(invitations).toEqual(['node rumor room 192.168.1.5 abc', 'node rumor room 172.20.10.2 abc']);
});

test.runIf(HAS_NAMESPACES)('the members of an open cluster stay connected after a network change', async () => {
  const flags = '--open --nodes 3 --code solutions --round 200 --rounds 150 --json';
  const { lines, move } = onWifi(`cluster ${flags} --script "write 0=a@20"`);
  let hasConverged = false;
  for await (const line of lines) {
    const { round, errors } = JSON.parse(line);
    if (round === 5) move();
    hasConverged = round > 20 && errors.length === 0;
    if (hasConverged) break;
  }
  expect(hasConverged).toBe(true);
});

test.runIf(HAS_NAMESPACES).each(['192.168.1.5', 'wlan0'])('a room at %s reports losing its address', async (host) => {
  const { lines, move } = onWifi(`room --host ${host}`);
  let last = '';
  for await (last of lines) {
    if (last.includes('with: ')) move();
    if (last.includes('no longer')) break;
  }
  expect(last).toContain('no longer has the address 192.168.1.5');
});

test.runIf(HAS_NAMESPACES)('suggests a second address that appears later', async () => {
  const { lines, move } = onWifi('room');
  let last = '';
  for await (last of lines) {
    if (last.includes('with: ')) move(HOTSPOT);
    if (last.includes('--host')) break;
  }
  expect(last).toContain('--host 172.20.10.2');
});

test.runIf(HAS_NAMESPACES && HAS_TERMINAL)('a live invitation warns, and follows the network', async () => {
  const pid = join(temporaryFolder(), 'pid');
  const offline = `unshare ${NAMESPACE_FLAGS.join(' ')} sh -c 'ip link set lo up; echo $$ > ${pid}; exec "$@"' sh`;
  const cluster = drive(ROOT, ['cluster', '--open', '--nodes 2', '--code solutions', '--round 200'], offline);
  expect(await cluster.shows(/--join 127[^]*q quit/)).toContain('cannot reach');
  const inside = ['--target', readFileSync(pid, 'utf8').trim(), '--user', '--net', '--preserve-credentials'];
  spawnSync('nsenter', [...inside, 'sh', '-c', `${ADD_INTERFACE} && ${HOTSPOT}`]);
  await cluster.shows(/--join 172.20.10.2(?![^]*cannot reach)/);
  cluster.press('q');
  await cluster.ended;
});

test.runIf(HAS_NAMESPACES)('a room warns when the network goes down', async () => {
  const { lines, move } = onWifi('room');
  let last = '';
  for await (last of lines) {
    if (last.includes('with: ')) move('ip address flush dev wlan0');
    if (last.includes('cannot reach')) break;
  }
  expect(last).toContain('cannot reach');
});

test.runIf(HAS_NAMESPACES)('an open cluster does not mistake its own address for a seed', async () => {
  const seeds = '--join 127.0.0.1:9 --join 192.168.1.5:7946 --secret a';
  const { lines } = onWifi(`cluster --open ${seeds} --nodes 1 --code solutions --round 100 --rounds 1`);
  let last = '';
  for await (last of lines);
  expect(last).toContain('no response from 127.0.0.1:9');
});
