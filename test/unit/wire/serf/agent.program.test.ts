/** Interoperability with HashiCorp Serf, on loopback. CI installs it and sets REQUIRE_SERF. */
import { execFile, spawn, spawnSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type AddressInfo } from 'node:net';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { describe, expect, onTestFinished, test } from 'vitest';
import { ROOT, rumorHere } from '../../support/cli.ts';

const HAS_SERF = process.env.REQUIRE_SERF !== undefined || spawnSync('serf', ['version']).error === undefined;
const EVENTUALLY = { timeout: 120_000, interval: 250 };

async function freePort() {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  await once(server.close(), 'close');
  return port;
}

function start(program: string, args: string[]) {
  const child = spawn(program, args);
  onTestFinished(() => void child.kill('SIGKILL'));
  let output = '';
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (data) => (output += data));
  return { child, prints: (pattern: RegExp) => expect.poll(() => output, EVENTUALLY).toMatch(pattern) };
}

async function startAgent(name: string, ...flags: string[]) {
  const address = `127.0.0.1:${await freePort()}`;
  const rpc = `-rpc-addr=127.0.0.1:${await freePort()}`;
  const { child } = start('serf', ['agent', `-node=${name}`, `-bind=${address}`, rpc, ...flags]);
  const members = async () => (await promisify(execFile)('serf', ['members', rpc])).stdout;
  const lists = (pattern: RegExp) => expect.poll(members, EVENTUALLY).toMatch(pattern);
  await lists(/alive/);
  return { child, address, lists };
}

async function refusal(...args: string[]) {
  const { code, stderr } = await rumorHere(['serf', '--code', 'solutions', ...args]);
  expect(code).toBe(2);
  return stderr;
}

describe.runIf(HAS_SERF)('with a real agent', () => {
  test('the node joins, each side detects a crash of the other, and the node rejoins and leaves', async () => {
    // Long tags take the compressed member list past 9-bit codes, and a long name needs MessagePack's str8.
    const tag = `-tag=numbers=${Array.from({ length: 150 }, (_, i) => (i * 7).toString(36)).join('')}`;
    const name = `${'a'.repeat(40)}-ann`;
    const first = await startAgent('first', tag);
    const second = await startAgent('second', tag, `-join=${first.address}`);
    const args = ['serf', first.address, '--code', 'solutions', '--name', name, '--port', String(await freePort())];
    const startNode = () => start(process.execPath, [join(ROOT, 'rumor.js'), ...args]);

    const node = startNode();
    await second.lists(/ann .* alive/);
    await node.prints(/second .* alive/);
    node.child.kill('SIGKILL');
    await first.lists(/ann .* failed/);

    const restarted = startNode();
    await first.lists(/ann .* alive/);
    restarted.child.kill('SIGINT');
    await first.lists(/ann .* left/);
    await expect.poll(() => restarted.child.exitCode, EVENTUALLY).toBe(0);

    // With both agents gone, only the node's own failure detector can report them.
    const survivor = startNode();
    await first.lists(/ann .* alive/);
    first.child.kill('SIGKILL');
    second.child.kill('SIGKILL');
    await survivor.prints(/first .* dead/);
  });

  test('an encrypted cluster and a name conflict are explained', async () => {
    const encrypted = await startAgent('secure', `-encrypt=${randomBytes(32).toString('base64')}`);
    expect(await refusal(encrypted.address)).toContain('the cluster is encrypted');
    const { address } = await startAgent('taken');
    expect(await refusal(address, '--name', 'taken')).toContain(`that name belongs to ${address}`);
  });
});

test('an absent agent and invalid arguments are explained', async () => {
  const address = `127.0.0.1:${await freePort()}`;
  expect(await refusal(address)).toContain('no Serf agent responded');
  expect(await refusal('127.0.0.1:70000')).toContain('expected the HOST:PORT');
  expect(await refusal(address, '--host', 'everywhere')).toContain('expected the IPv4 address');
  expect(await refusal(address, '--name', 'a b')).toContain('expected 1 to 128');
});
