/** Interoperability with HashiCorp Serf, on loopback. CI installs it and sets REQUIRE_SERF. */
import { execFile, spawn, spawnSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { describe, expect, onTestFinished, test } from 'vitest';
import { createNode } from '../../../../solutions/06-suspicion/suspicion.ts';
import { SeededRandom } from '../../../../src/host/node/random.ts';
import { runSerfMember } from '../../serf/agent.ts';
import { encodePackets, type MemberRecord } from '../../serf/codec.ts';
import { ROOT, rumorHere } from '../../../../test/unit/support/cli.ts';

const HAS_SERF = process.env.REQUIRE_SERF !== undefined || spawnSync('serf', ['version']).error === undefined;
const EVENTUALLY = { interval: 250 };

/** Below the range from which the system assigns ports, so that no other test's socket takes one before its use. */
let nextPort = 23_000;

/** An agent needs its port for both TCP and UDP. */
async function freePort(): Promise<number> {
  const port = nextPort++;
  const sockets = [createServer().listen(port, '127.0.0.1'), createSocket('udp4').bind(port, '127.0.0.1')];
  const results = await Promise.allSettled(sockets.map((socket) => once(socket, 'listening')));
  await Promise.all(sockets.map((socket) => once(socket.close(), 'close')));
  return results.every(({ status }) => status === 'fulfilled') ? port : freePort();
}

function start(program: string, args: string[]) {
  const child = spawn(program, args);
  onTestFinished(() => void child.kill('SIGKILL'));
  let output = '';
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (data) => (output += data));
  const log = () => output;
  return { child, log, prints: (pattern: RegExp) => expect.poll(log, EVENTUALLY).toMatch(pattern) };
}

async function startAgent(name: string, ...flags: string[]) {
  const address = `127.0.0.1:${await freePort()}`;
  const rpc = `-rpc-addr=127.0.0.1:${await freePort()}`;
  const agent = start('serf', ['agent', `-node=${name}`, `-bind=${address}`, rpc, ...flags]);
  const run = async (command: string, ...args: string[]) =>
    (await promisify(execFile)('serf', [command, rpc, ...args])).stdout;
  const lists = (pattern: RegExp) => expect.poll(() => run('members'), EVENTUALLY).toMatch(pattern);
  // If the agent cannot start, this failure shows its reason.
  await agent.prints(/Serf agent running/);
  await lists(/alive/);
  return { ...agent, address, run, lists };
}

/** Runs the reference node in this process. */
async function startMember(name: string, seed: string) {
  const port = await freePort();
  const interrupt = new AbortController();
  let view: readonly MemberRecord[] = [];
  const running = runSerfMember({
    createNode,
    random: new SeededRandom(port),
    name,
    host: '127.0.0.1',
    port,
    seed,
    signal: interrupt.signal,
    guard: (action) => action(),
    onView: (members) => {
      view = members;
    },
  });
  const leave = () => {
    interrupt.abort();
    return running;
  };
  onTestFinished(leave);
  const sees = (peer: string, status: string) =>
    expect.poll(() => view.find(({ Node }) => Node === peer)?.status, EVENTUALLY).toBe(status);
  await sees(name, 'alive');
  return { port, leave, sees };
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

  test('a member that left and rejoins through a newer agent is not marked as failed', async () => {
    const a = await startAgent('a');
    const b = await startAgent('b', `-join=${a.address}`);
    const node = await startMember('ann', a.address);
    const leaving = b.run('leave');
    await node.sees('b', 'left');
    await leaving;
    const c = await startAgent('c', `-join=${a.address}`);
    await node.sees('c', 'alive');
    // An agent that still remembered the leave would prompt b to refute it.
    a.child.kill('SIGKILL');
    await startAgent('b', `-bind=${b.address}`, `-join=${c.address}`);
    // A join is a push-pull, which the node would otherwise start within 30 seconds.
    await c.run('join', `127.0.0.1:${node.port}`);
    await node.sees('b', 'alive');
    expect(c.log()).not.toMatch(/EventMember(Failed|Leave): b/);
  });

  test('an agent that rejoins through the node and then leaves is listed as left', async () => {
    const a = await startAgent('a');
    const node = await startMember('ann', a.address);
    const bind = `-bind=127.0.0.1:${await freePort()}`;
    for (const seed of [a.address, `127.0.0.1:${node.port}`]) {
      const b = await startAgent('b', bind, `-join=${seed}`);
      await a.lists(/^b .* alive/m);
      await node.sees('b', 'alive');
      await Promise.all([b.run('leave'), once(b.child, 'exit')]);
      await a.lists(/^b .* (left|failed)/m);
      expect(await a.run('members')).toMatch(/^b .* left/m);
    }
  });

  test('the node refutes force-leave', async () => {
    const agent = await startAgent('a');
    // An agent broadcasts a forced leave only if it has another live peer.
    await startAgent('b', `-join=${agent.address}`);
    await startMember('ann', agent.address);
    await agent.lists(/^b .* alive/m);
    await agent.lists(/^ann .* alive/m);
    // The agent marks the member as leaving before this command returns.
    await agent.run('force-leave', 'ann');
    await agent.lists(/^ann .* alive/m);
  });

  test('a relayed suspicion names the original accuser', async () => {
    const agent = await startAgent('a');
    const node = await startMember('ann', agent.address);
    const witness = createSocket('udp4');
    onTestFinished(() => void witness.close());
    const [packet] = encodePackets([{ type: 'suspect', Node: 'a', Incarnation: 5, From: 'witness' }]);
    witness.send(packet!, node.port, '127.0.0.1');
    await agent.prints(/Refuting a suspect message/);
    expect(agent.log()).toContain('Refuting a suspect message (from: witness)');
  });

  test('eight nodes have no tags, and their leaves are not logged as failures', async () => {
    const agent = await startAgent('a');
    const names = Array.from({ length: 8 }, (_, index) => `node${index}`);
    const nodes = await Promise.all(names.map((name) => startMember(name, agent.address)));
    for (const name of names) await agent.lists(new RegExp(`${name} .* alive`));
    expect(await agent.run('members')).not.toContain('role=');
    await Promise.all(nodes.map((node) => node.leave()));
    for (const name of names) await agent.prints(new RegExp(`EventMember(Leave|Failed).*: ${name}`));
    expect(agent.log()).not.toContain('EventMemberFailed');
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
