import { appendFileSync, cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { joinWithOwnCode } from '../../room/join-room.ts';
import { startParticipant } from '../../room/start-participant.ts';
import { openTransports, PROJECTOR_RELAY_NAME } from '../../room/transports.ts';
import { openRelay } from '../../network/relay.ts';
import { CODE } from '../../../../test/unit/cluster/virtual-cluster.ts';
import { ROOT } from '../../../../test/unit/support/cli.ts';
import { temporaryFolder } from '../../../../test/unit/support/code-folder.ts';

/** The solutions, with a line at the start of `handle` in step 04. */
function codeWith(line: string, files = {} as Record<string, string | Buffer>): string {
  const folder = join(temporaryFolder(), 'steps');
  cpSync(join(ROOT, 'solutions'), folder, { recursive: true });
  const file = join(folder, '04-rumor-decay', 'rumor-decay.ts');
  const code = readFileSync(file, 'utf8');
  const start = code.indexOf('{\n', code.indexOf('  handle(event')) + 2;
  writeFileSync(file, `${code.slice(0, start)}${line}\n${code.slice(start)}`);
  for (const [name, text] of Object.entries(files)) {
    writeFileSync(join(folder, '04-rumor-decay', name), text);
    appendFileSync(file, `import './${name}';\n`);
  }
  return folder;
}

async function openProjector() {
  const relay = await openRelay({ host: '127.0.0.1', port: 0 });
  onTestFinished(() => relay.close());
  const projector = { host: '127.0.0.1', port: relay.port };
  // No UDP socket listens on the relay's port, so the node has to reach the projector through the relay.
  const transports = await openTransports({ host: '127.0.0.1', port: 0 }, projector, PROJECTOR_RELAY_NAME);
  const other = startParticipant({
    id: 1,
    code: CODE,
    secret: 'secret',
    transports,
    seeds: [],
    badge: { name: 'the wall' },
  });
  onTestFinished(() => other.leave());
  return { projector, node: other.node };
}

test.each<[string, string, string, Record<string, string | Buffer>?]>([
  ['throws', `if (event.type === 'round') throw new TypeError('no such peer');`, 'no such peer'],
  ['has a typo', 'const = 1;', 'step 04: syntax error: Expected identifier but found "=" (line '],
  ['never returns', `if (event.type === 'round') for (;;);`, 'it is stuck in an infinite loop'],
  ['has a UTF-16 helper', '', 'util.ts, which is encoded as UTF-16', { 'util.ts': Buffer.from('\uFEFF;', 'utf16le') }],
  ['has a helper outside', '', 'imports util.ts, which is outside steps/', { '../../util.ts': '' }],
])(
  'if step 04 %s, the learner is notified and the reference solution takes over',
  async (_what, line, reason, files) => {
    const { projector } = await openProjector();
    const changes: string[] = [];
    await new Promise<void>((done) => {
      const connection = joinWithOwnCode({
        ...{ host: '127.0.0.1', projector, secret: 'secret', name: 'Ann', code: codeWith(line, files) },
        onNews: () => {},
        onChanged: (message) => void changes.push(message),
        onPeerCounts: ({ others }) => void (changes.length > 0 && others > 0 && done()),
      });
      onTestFinished(() => connection.leave());
    });
    expect(changes).toHaveLength(1);
    expect(changes[0]).toContain('Switched to the reference solution for step 04: ');
    expect(changes[0]).toContain(reason);
  },
);

test('an edit to a step that was already written is loaded', async () => {
  const relay = await openRelay({ host: '127.0.0.1', port: 0 });
  onTestFinished(() => relay.close());
  const code = codeWith('');
  const changes: string[] = [];
  const connection = joinWithOwnCode({
    host: '127.0.0.1',
    projector: { host: '127.0.0.1', port: relay.port },
    secret: 'secret',
    name: 'Ann',
    code,
    onNews: () => {},
    onPeerCounts: () => {},
    onChanged: (message) => changes.push(message),
  });
  onTestFinished(() => connection.leave());
  appendFileSync(join(code, '04-rumor-decay', 'rumor-decay.ts'), "throw new Error('the edit ran');\n");
  await expect.poll(() => changes.join()).toContain('the edit ran');
});

test('solved steps, a vote and a help request reach the room, even if the node was still loading', async () => {
  const { projector, node } = await openProjector();
  const connection = joinWithOwnCode({
    host: '127.0.0.1',
    projector,
    secret: 'secret',
    name: 'Ann',
    code: codeWith(''),
    onNews: () => {},
    onPeerCounts: () => {},
    onChanged: () => {},
  });
  onTestFinished(() => connection.leave());
  connection.updateBadge({ solved: [1, 2] });
  connection.updateBadge({ guess: '7a', help: true });
  const badge = () => node.readAll().find(({ value }) => value.includes('Ann'))?.value;
  await expect.poll(badge).toBeDefined();
  expect(JSON.parse(badge()!)).toEqual({ name: 'Ann', solved: [1, 2], guess: '7a', help: true });
});
