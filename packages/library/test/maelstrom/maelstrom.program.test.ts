import { spawn, spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { readEnvelopes, writeEnvelope, type Envelope } from '../../maelstrom/streams.ts';
import { ROOT } from '../../../../test/unit/support/cli.ts';
import { solutionsWith } from '../../../../test/unit/support/code-folder.ts';

const NAMES = ['n0', 'n1', 'n2'];

test('three processes on standard streams: what one client broadcasts, every node reads', async () => {
  const children = new Map(
    NAMES.map((name) => {
      const child = spawn(process.execPath, [join(ROOT, 'rumor.js'), 'maelstrom', '--step', '4', '--code', 'solutions', '--round', '50'], { cwd: ROOT, stdio: ['pipe', 'pipe', 'inherit'] });
      // At the end, gossip may still be on its way to a node that was killed.
      child.stdin.on('error', () => undefined);
      onTestFinished(() => void child.kill('SIGKILL'));
      return [name, child] as const;
    }),
  );
  const waiting = new Map<unknown, (body: Envelope['body']) => void>();
  for (const child of children.values()) {
    readEnvelopes(
      child.stdout,
      (envelope) => {
        const to = children.get(envelope.dest);
        if (to !== undefined) writeEnvelope(to.stdin, envelope);
        else waiting.get(envelope.body['in_reply_to'])?.(envelope.body);
      },
      (line) => expect.fail(`something else on standard output: ${line}`),
    );
  }
  let id = 0;
  const ask = (dest: string, body: Envelope['body']): Promise<Envelope['body']> => {
    const msg_id = ++id;
    writeEnvelope(children.get(dest)!.stdin, { src: 'c1', dest, body: { ...body, msg_id } });
    return new Promise((answer) => waiting.set(msg_id, answer));
  };
  await Promise.all(NAMES.map((name) => ask(name, { type: 'init', node_id: name, node_ids: NAMES })));
  await Promise.all([1, 2, 3].map((message) => ask(NAMES[message % NAMES.length]!, { type: 'broadcast', message })));
  // Each node is asked until it knows all: how long that takes is up to the machine.
  for (const name of NAMES) {
    let read: number[] = [];
    while (read.length < 3) {
      await new Promise((later) => setTimeout(later, 50));
      read = (await ask(name, { type: 'read' }))['messages'] as number[];
    }
    expect(read.toSorted()).toEqual([1, 2, 3]);
  }
});

test.each([
  ["throw new Error('oops');", 'threw Error: oops'],
  ['for (;;);', 'this is probably an infinite loop'],
])('a step with %s ends the node with one sentence', (line, words) => {
  const code = solutionsWith('03-merge/merge.ts', (text) => text.replace(/.*your code starts/, `${line}$&`));
  const input = [{ type: 'init', node_id: 'n0', node_ids: NAMES }, { type: 'broadcast', message: 1 }]
    .map((body) => `${JSON.stringify({ src: 'c1', dest: 'n0', body })}\n`)
    .join('');
  const args = [join(ROOT, 'rumor.js'), 'maelstrom', '--code', code];
  const { status, stderr } = spawnSync(process.execPath, args, { input, encoding: 'utf8', timeout: 180_000 });
  // On a busy machine, Node adds a line about the thread that watches for loops.
  expect([status, stderr]).toEqual([1, expect.stringMatching(`^.*${words}\n(Waiting for the debugger.*\n)?$`)]);
});

test.each([['blind-counter', 0], ['blind', 2]])('--decay %s ends with %i', (decay, code) => {
  const args = [join(ROOT, 'rumor.js'), 'maelstrom', '--code', 'solutions', '--decay', decay];
  expect(spawnSync(process.execPath, args, { input: '' }).status).toBe(code);
});

test('whatever a step prints stays out of the protocol', () => {
  const code = solutionsWith('03-merge/merge.ts', (text) => `console.debug('mine'); console.dir('mine');\n${text}`);
  const args = [join(ROOT, 'rumor.js'), 'maelstrom', '--code', code];
  const { stdout, stderr } = spawnSync(process.execPath, args, { input: '', encoding: 'utf8' });
  expect([stdout, stderr]).toEqual(['', expect.stringContaining('mine')]);
});
