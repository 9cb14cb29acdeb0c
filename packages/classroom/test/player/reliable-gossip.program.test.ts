import { spawn } from 'node:child_process';
import { createSocket, type Socket } from 'node:dgram';
import { once } from 'node:events';
import { copyFileSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, onTestFinished, test } from 'vitest';
import { RELIABLE } from '../../../../src/course/content/material.ts';
import { ROOT } from '../../../../src/platform/fs/root.ts';

const HOST = '127.0.0.1';
const folder = mkdtempSync(join(tmpdir(), 'rumor-reliable-'));
const copy = join(folder, 'gossip.ts');
copyFileSync(join(ROOT, RELIABLE.file), copy);
afterAll(() => rmSync(folder, { recursive: true }));

function start(...args: (number | string)[]) {
  return run(copy, args);
}

function run(file: string, args: readonly (number | string)[]) {
  const child = spawn(process.execPath, ['--import', 'tsx', file, ...args.map(String)], { cwd: ROOT });
  const closed = once(child, 'close');
  let output = '';
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (bytes) => (output += String(bytes)));
  async function kill(): Promise<void> {
    child.kill();
    await closed;
  }
  onTestFinished(kill);
  return {
    closed,
    kill,
    output: () => output,
    type: (line: string) => child.stdin.write(`${line}\n`),
    prints: (text: string | RegExp) => expect.poll(() => output).toMatch(text),
  };
}

async function bind(): Promise<Socket> {
  const socket = createSocket('udp4').bind(0, HOST);
  await once(socket, 'listening');
  return socket;
}

async function freePorts(length: number): Promise<number[]> {
  const sockets = await Promise.all(Array.from({ length }, bind));
  const ports = sockets.map((socket) => socket.address().port);
  await Promise.all(sockets.map((socket) => once(socket.close(), 'close')));
  return ports;
}

test('three processes spread a write, detect a crash, and repair the restarted node', async () => {
  const [a, b, c] = (await freePorts(3)) as [number, number, number];
  const [first, second, third] = [start(a, b, c), start(b, a, c), start(c, a, b)];
  third.type('size=1\ncolor=red');
  await first.prints('color is red');
  await third.kill();
  await second.prints(`member/${c} is dead`);
  // This write comes before any sync, when the node does not know which versions it has used.
  const restarted = start(c, a, b);
  restarted.type('color=blue');
  await restarted.prints('size is 1');
  await first.prints('color is blue');
  await second.prints(`member/${c} is alive`);
});

test('a member that has not started is greeted every round, and probed only once it has answered', async () => {
  const late = await bind();
  onTestFinished(() => void late.close());
  const received: string[] = [];
  late.on('message', (bytes) => received.push((JSON.parse(String(bytes)) as { type: string }).type));
  const [port] = await freePorts(1);
  const node = start(port!, late.address().port);
  // A probe would have turned into a suspicion after three rounds.
  await expect.poll(() => received.length).toBeGreaterThan(4);
  expect([...new Set(received)]).toEqual(['sync']);
  expect(node.output()).not.toContain('member/');
  late.send(JSON.stringify({ type: 'sync-reply', updates: [] }), port, HOST);
  await node.prints(`member/${late.address().port} is suspect`);
});

test('importing the file does not start its driver', async () => {
  const importer = join(folder, 'importer.ts');
  writeFileSync(importer, "import { createNode } from './gossip.ts';\nconsole.log(typeof createNode);\n");
  const program = run(importer, []);
  expect([await program.closed, program.output()]).toEqual([[0, null], 'function\n']);
});

test('stray datagrams and bad lines change nothing, and a taken or invalid port gets one message', async () => {
  const peer = await bind();
  onTestFinished(() => void peer.close());
  const ports = [...(await freePorts(1)), peer.address().port];
  const node = start(...ports);
  node.type(`member/1=dead\nbig=${'x'.repeat(9000)}`);
  await node.prints(/such as color=red.*\nNot written/s);
  const messages = [
    null,
    { type: 'push' },
    { type: 'sync', updates: [{ key: 'stray' }] },
    { type: 'ping', origin: -1, target: -1 },
    { type: 'push', update: { key: 'valid', value: 'yes', version: 1, writer: 1 } },
  ];
  for (const text of ['{', ...messages.map((message) => JSON.stringify(message))]) peer.send(text, ports[0], HOST);
  await node.prints('valid is yes');
  expect(node.output()).not.toMatch(/stray|big is|member\/1 /);

  for (const refused of [start(...ports), start('abc')]) {
    expect(await refused.closed).toEqual([2, null]);
    expect(refused.output()).toMatch(/^(Cannot use port|Pass 9001)/m);
    expect(refused.output()).not.toMatch(/^\s+at /m);
  }
});
